import { sessionInConnection } from '../event/sessionHandle';
import type { ExactNumber } from '../text/exactNumber';
import type { Connection } from './connections';
import type { Hsm, HsmLife } from './hsms';
import { KeyColumns, KeyIs } from './keyColumns';
import { IntegerList, none } from './numberList';
import type { Life } from './presence';
import type { TimedEvent } from './recordLog';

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

/** By how much the clocks of two HSMs may differ, in µs. */
const clockSkew = 1_000_000;

/** All keys of a cluster, as its events tell them one behind the other. */
export class Keys {
  readonly all: KeyColumns;
  /** Whether the log begins with the cluster, so that no key is older. */
  isFromStart = false;
  /** By the number of a handle, the last key that had it. */
  private readonly latest = new IntegerList();
  /** The keys that may be session keys: the last one of each connection, and of each key the one before it. */
  private readonly lastLoose = new IntegerList();
  private readonly looseBefore = new IntegerList();
  /** The session that made each of them, within its connection. */
  private readonly sessions = new IntegerList();
  /** Keys that were first seen as they entered an HSM, in the order of time. */
  private readonly arrived: number[] = [];

  constructor(hsms: readonly Hsm[]) {
    this.all = new KeyColumns(hsms);
  }

  private add(number: number, bits: number, hsm: HsmLife, event: TimedEvent): number {
    const key = this.all.add(number, bits, hsm, event);
    this.latest.set(number, key);
    return key;
  }

  /** @param origin a bit of `KeyIs` */
  make(
    handle: ExactNumber,
    origin: number,
    hsm: HsmLife,
    event: TimedEvent,
    connection: Connection | undefined,
    session: ExactNumber,
  ): void {
    const { all } = this;
    const number = all.handles.numberOf(handle);
    const known = this.latest.at(number);
    if (known !== none && !all.is(known, KeyIs.ended)) {
      if (all.is(known, KeyIs.appeared) && event.time - all.beginTime.at(known) < clockSkew) {
        all.begin.set(known, event.place);
        all.beginTime.set(known, event.time);
        this.wasMade(known, hsm, origin);
        return;
      }
      // What a key is derived from may be what the event names.
      if (origin === KeyIs.derived) {
        all.addMark(known, hsm, event.time);
        return;
      }
      all.setEnd(known, event); // it went unseen, and another one got its handle
    }
    const key = this.add(number, KeyIs.made | origin, hsm, event);
    if (connection === undefined) return;
    this.sessions.set(key, sessionInConnection(session));
    this.addLoose(connection, key);
  }

  private addLoose({ index }: Connection, key: number): void {
    this.looseBefore.set(key, this.lastLoose.at(index));
    this.lastLoose.set(index, key);
  }

  /** Gives a key its making after its copy was read. */
  private wasMade(key: number, hsm: HsmLife, bits: number): void {
    this.all.setBits(key, KeyIs.made | bits, KeyIs.appeared);
    this.all.addMark(key, hsm, this.all.beginTime.at(key));
  }

  /** An event shows that the HSM has a key. */
  seen(handle: ExactNumber, hsm: HsmLife, event: TimedEvent, isEntering = false): number {
    const { all } = this;
    const number = all.handles.numberOf(handle);
    const known = this.latest.at(number);
    if (known === none || this.isDeleted(known)) {
      const key = this.add(number, isEntering || this.isFromStart ? KeyIs.appeared : 0, hsm, event);
      if (isEntering) this.arrived.push(key);
      return key;
    }
    // It did not go with its connection after all.
    if (all.is(known, KeyIs.goneUnseen))
      all.setBits(known, KeyIs.token, KeyIs.goneUnseen | KeyIs.ended);
    all.addMark(known, hsm, event.time);
    return known;
  }

  private isDeleted(key: number): boolean {
    return this.all.is(key, KeyIs.ended) && !this.all.is(key, KeyIs.goneUnseen);
  }

  /** A copy of it leaves an HSM or enters one: only token keys are copied. */
  copied(handle: ExactNumber, hsm: HsmLife, event: TimedEvent, isEntering: boolean): void {
    this.all.setBits(this.seen(handle, hsm, event, isEntering), KeyIs.token);
    this.all.hasCopies = true;
  }

  /** The log of an HSM lacks events since a time: new keys that reached the others meanwhile were made on it. */
  addGap(hsm: HsmLife, from: number): void {
    if (!this.isFromStart || !Number.isFinite(from)) return;
    const before = this.arrived.findLastIndex((key) => this.all.since.at(key) <= from);
    for (const key of this.arrived.splice(before + 1)) {
      if (this.all.is(key, KeyIs.appeared)) this.wasMade(key, hsm, KeyIs.madeInGap);
    }
  }

  /** @param isToken whether the command is the one for token keys */
  delete(handle: ExactNumber, hsm: HsmLife, event: TimedEvent, isToken: boolean): void {
    const known = this.latest.at(this.all.handles.numberOf(handle));
    // Another HSM does the same later.
    if (known !== none && this.isDeleted(known)) return;
    this.all.setEnd(this.seen(handle, hsm, event), event, isToken ? KeyIs.token : KeyIs.destroyed);
  }

  /**
   * A connection ends: with it the keys that were neither copied nor deleted.
   *
   * @param session where only that session of it ends
   */
  disconnect(connection: Connection, event: TimedEvent, session?: ExactNumber): void {
    let next = this.lastLoose.at(connection.index);
    this.lastLoose.set(connection.index, none);
    while (next !== none) {
      const key = next;
      next = this.looseBefore.at(key);
      if (this.all.is(key, KeyIs.token | KeyIs.ended)) continue;
      const isGone =
        session === undefined || this.sessions.at(key) === sessionInConnection(session);
      if (isGone) this.all.setEnd(key, event, KeyIs.goneUnseen);
      else this.addLoose(connection, key);
    }
  }
}
