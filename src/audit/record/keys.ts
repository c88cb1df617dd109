import type { ExactNumber } from '../text/exactNumber';
import type { Hsm, HsmLife } from './hsms';
import type { Change, Life, Mark } from './presence';

/** How a key came into the cluster. */
export type KeyOrigin = 'generated' | 'imported' | 'derived';

/** A key of the cluster from its making to its end. */
export interface KeyLife extends Life {
  readonly handle: ExactNumber;
  /** Token keys stay and are copied to all HSMs, session keys go with their connection. */
  readonly kind: 'token' | 'session' | undefined;
  readonly origin: KeyOrigin | undefined;
  /** Whether it went with its connection: no event says so. */
  readonly wentUnseen: boolean;
}

interface ChainedMark extends Mark {
  readonly before: ChainedMark | undefined;
}

class Key implements KeyLife {
  told: 'token' | 'session' | undefined;
  ending: Change | undefined;
  appeared: Change | undefined;
  wentUnseen = false;
  /** The one that made it. */
  session: ExactNumber = 0;
  /** The other HSMs that have it, the latest first. A chain takes less memory than an array. */
  private more: ChainedMark | undefined;

  /** @param first the HSM that has it first, and since when */
  constructor(
    private readonly keys: Keys,
    readonly handle: ExactNumber,
    public made: Change | undefined,
    public origin: KeyOrigin | undefined,
    private readonly first: Hsm,
    readonly since: number,
  ) {}

  get ended(): Change | undefined {
    return this.wentUnseen && !this.keys.hasCopies ? undefined : this.ending;
  }

  get kind(): 'token' | 'session' | undefined {
    return this.told ?? (this.ended !== undefined && this.wentUnseen ? 'session' : undefined);
  }

  get isKept(): boolean {
    return this.kind !== 'session';
  }

  // There are many keys, and most are on one HSM only.
  get marks(): readonly Mark[] {
    const marks: Mark[] = [];
    for (let mark = this.more; mark !== undefined; mark = mark.before) marks.push(mark);
    marks.push({ hsm: this.first, time: this.since, isThere: true });
    return marks.reverse();
  }

  get keptOn(): readonly Hsm[] {
    return none;
  }

  /** Gives a key its making after its copy was read. */
  wasMade(hsm: HsmLife, change: Change): void {
    this.made = change;
    this.appeared = undefined;
    this.isOn(hsm, change.time);
  }

  isOn(hsm: HsmLife, time: number): void {
    if (hsm === this.first) return;
    for (let mark = this.more; mark !== undefined; mark = mark.before) {
      if (mark.hsm === hsm) return;
    }
    this.more = { hsm, time, isThere: true, before: this.more };
  }
}

const none: readonly Hsm[] = [];

/** By how much the clocks of two HSMs may differ, in µs. */
const clockSkew = 1_000_000;

/** All keys of a cluster, as its events tell them one behind the other. */
export class Keys {
  readonly all: KeyLife[] = [];
  private readonly latest = new Map<ExactNumber, Key>();
  /** The key that was added last, and the highest handle: they answer most questions without the large map. */
  private newest: Key | undefined;
  private highest: ExactNumber = 0;
  /** The keys of each connection that may be session keys. */
  private readonly loose = new Map<object, Key[]>();
  /**
   * Whether the log shows that keys are copied from HSM to HSM: only then one that is not copied is a session key, and
   * goes with its connection.
   */
  hasCopies = false;
  /** Whether the log begins with the cluster, so that no key is older. */
  isFromStart = false;
  /** Keys that were first seen as they entered an HSM, in the order of time. */
  private readonly arrived: Key[] = [];

  private find(handle: ExactNumber): Key | undefined {
    if (handle > this.highest) return undefined;
    return this.newest?.handle === handle ? this.newest : this.latest.get(handle);
  }

  private add(
    handle: ExactNumber,
    made: Change | undefined,
    origin: KeyOrigin | undefined,
    hsm: HsmLife,
    time: number,
  ): Key {
    const key = new Key(this, handle, made, origin, hsm, time);
    this.all.push(key);
    this.latest.set(handle, key);
    this.newest = key;
    if (handle > this.highest) this.highest = handle;
    return key;
  }

  /** @param connection the one that made it, any object that stands for it */
  make(
    handle: ExactNumber,
    origin: KeyOrigin,
    hsm: HsmLife,
    change: Change,
    connection: object | undefined,
    session: ExactNumber,
  ): void {
    const known = this.find(handle);
    if (known !== undefined && known.ending === undefined) {
      if (known.appeared !== undefined && change.time - known.appeared.time < clockSkew) {
        known.origin = origin;
        known.wasMade(hsm, change);
        return;
      }
      // What a key is derived from may be what the event names.
      if (origin === 'derived') {
        known.isOn(hsm, change.time);
        return;
      }
      known.ending = change; // it went unseen, and another one got its handle
    }
    const key = this.add(handle, change, origin, hsm, change.time);
    if (connection === undefined) return;
    key.session = session;
    const loose = this.loose.get(connection);
    if (loose === undefined) this.loose.set(connection, [key]);
    else loose.push(key);
  }

  /** An event shows that the HSM has a key. */
  seen(handle: ExactNumber, hsm: HsmLife, change: Change, isEntering = false): Key {
    let key = this.find(handle);
    if (key?.wentUnseen === true) {
      // It did not go with its connection after all.
      key.wentUnseen = false;
      key.ending = undefined;
      key.told = 'token';
    }
    if (key?.ending !== undefined) key = undefined;
    if (key === undefined) {
      key = this.add(handle, undefined, undefined, hsm, change.time);
      if (isEntering || this.isFromStart) key.appeared = change;
      if (isEntering) this.arrived.push(key);
    }
    key.isOn(hsm, change.time);
    return key;
  }

  /** A copy of it leaves an HSM or enters one: only token keys are copied. */
  copied(handle: ExactNumber, hsm: HsmLife, change: Change, isEntering: boolean): void {
    this.seen(handle, hsm, change, isEntering).told = 'token';
    this.hasCopies = true;
  }

  /** The log of an HSM lacks events since a time: new keys that reached the others meanwhile were made on it. */
  addGap(hsm: HsmLife, from: number): void {
    if (!this.isFromStart || !Number.isFinite(from)) return;
    const before = this.arrived.findLastIndex(({ since }) => since <= from);
    for (const key of this.arrived.splice(before + 1)) {
      if (key.appeared !== undefined) key.wasMade(hsm, { ...key.appeared, isCopy: true });
    }
  }

  /** @param isToken whether the command is the one for token keys */
  delete(handle: ExactNumber, hsm: HsmLife, change: Change, isToken: boolean): void {
    const known = this.find(handle);
    // Another HSM does the same later.
    if (known?.ending !== undefined && !known.wentUnseen) return;
    const key = this.seen(handle, hsm, change);
    key.ending = change;
    if (isToken) key.told = 'token';
    else key.told ??= 'session';
  }

  /**
   * A connection ends: with it the keys that were neither copied nor deleted.
   *
   * @param session where only that session of it ends
   */
  disconnect(connection: object, change: Change, session?: ExactNumber): void {
    const made = this.loose.get(connection);
    if (made === undefined) return;
    if (session === undefined) this.loose.delete(connection);
    for (const key of made) {
      if (key.told !== undefined || key.ending !== undefined) continue;
      if (session !== undefined && key.session !== session) continue;
      key.ending = change;
      key.wentUnseen = true;
    }
  }
}
