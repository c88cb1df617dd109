import type { ExactNumber } from '../../../log/text/exactNumber';
import { HandleNumbers } from './handleNumbers';
import type { Hsm, HsmEntry } from './hsms';
import { IntegerList, none, NumberList } from './columns';
import type { PresenceMark } from './presence';
import { noEvent, type EventRef, type TimedEvent } from '../recordLog';

/** The flags of a key. */
export const KeyIs = {
  /** `begin` is its creation. */
  created: 1,
  /** It was created in a gap; `begin` is its copy on another HSM. */
  createdInGap: 2,
  /** `begin` is its first event, and it is not older than the log. */
  appeared: 4,
  generated: 8,
  imported: 16,
  derived: 32,
  /** An event shows that it is a token key. */
  token: 64,
  /** `end` is set. */
  ended: 128,
  /** Deleted with the command for session keys, on the connection that created it. */
  destroyed: 256,
  /** `end` is the end of its connection, which it outlives unless it is a session key. */
  disconnected: 512,
  /** Another connection has used it. */
  usedElsewhere: 1024,
  /** A later key has its handle. */
  replaced: 2048,
} as const;

/** All keys of a cluster in typed arrays, which the garbage collector skips. A key is its index; times are Unix µs. */
export class KeyColumns {
  readonly handles = new HandleNumbers();
  /** Numbers of `handles`. */
  readonly handle = new IntegerList();
  readonly begin = new NumberList<EventRef>();
  readonly beginTime = new NumberList();
  readonly end = new NumberList<EventRef>();
  readonly endTime = new NumberList();
  /** When it was first seen on an HSM. */
  readonly since = new NumberList();
  /** Who created it, as an index of `sessionKeyBalances`; `none` if the creation is not in the log. */
  private readonly creator = new IntegerList();
  /** For each creator, its keys that are `destroyed` minus its other keys. */
  private readonly sessionKeyBalances: number[] = [];
  private readonly bits = new IntegerList();
  private readonly firstHsm = new IntegerList();
  /** The other HSMs that have it, as a linked list in `marks`, newest first. */
  private readonly lastMark = new IntegerList();
  private readonly marks = {
    hsm: new IntegerList(),
    time: new NumberList(),
    before: new IntegerList(),
  };

  /** @param hsms ordered by `index` */
  constructor(readonly hsms: readonly Hsm[]) {}

  get length(): number {
    return this.handle.length;
  }

  add(handle: number, bits: number, hsm: HsmEntry, { ref, timeUsecs }: TimedEvent): number {
    this.handle.add(handle);
    this.bits.add(bits);
    this.firstHsm.add(hsm.index);
    this.since.add(timeUsecs);
    this.begin.add(ref);
    this.beginTime.add(timeUsecs);
    this.end.add(noEvent);
    this.endTime.add(NaN);
    return this.length - 1;
  }

  /** Whether a key has any of the given `KeyIs` flags. */
  is(key: number, bits: number): boolean {
    return (this.bits.at(key) & bits) !== 0;
  }

  setBits(key: number, set: number, cleared = 0): void {
    this.bits.set(key, (this.bits.at(key) & ~cleared) | set);
  }

  setEnd(key: number, { ref, timeUsecs }: TimedEvent, bits = 0): void {
    this.end.set(key, ref);
    this.endTime.set(key, timeUsecs);
    this.setBits(key, KeyIs.ended | bits);
  }

  /** @param creator numbered from 0 */
  setCreator(key: number, creator: number): void {
    this.creator.set(key, creator);
    this.sessionKeyBalances[creator] = (this.sessionKeyBalances[creator] ?? 0) - 1;
  }

  /** Records that a key's own connection deleted it with the command for session keys. */
  setDestroyed(key: number): void {
    const creator = this.creator.at(key);
    this.setBits(key, KeyIs.destroyed);
    this.sessionKeyBalances[creator] = (this.sessionKeyBalances[creator] ?? 0) + 2;
  }

  /** Records the first time a key is seen on an HSM. */
  addMark(key: number, { index }: HsmEntry, timeUsecs: number): void {
    if (this.firstHsm.at(key) === index) return;
    const { marks, lastMark } = this;
    for (let mark = lastMark.at(key); mark !== none; mark = marks.before.at(mark)) {
      if (marks.hsm.at(mark) === index) return;
    }
    marks.before.add(lastMark.at(key));
    lastMark.set(key, marks.hsm.length);
    marks.hsm.add(index);
    marks.time.add(timeUsecs);
  }

  isFirstOn(key: number, { index }: HsmEntry): boolean {
    return this.firstHsm.at(key) === index;
  }

  marksOf(key: number): readonly PresenceMark[] {
    const { hsm, time, before } = this.marks;
    const all: PresenceMark[] = [];
    for (let mark = this.lastMark.at(key); mark !== none; mark = before.at(mark)) {
      all.push(this.mark(hsm.at(mark), time.at(mark)));
    }
    all.push(this.mark(this.firstHsm.at(key), this.since.at(key)));
    return all.reverse();
  }

  private mark(index: number, timeUsecs: number): PresenceMark {
    const hsm = this.hsms[index];
    if (hsm === undefined) throw new RangeError(`no HSM ${index}`);
    return { hsm, timeUsecs, isThere: true };
  }

  handleOf(key: number): ExactNumber {
    return this.handles.handle(this.handle.at(key));
  }

  hasEnded(key: number): boolean {
    if (!this.is(key, KeyIs.disconnected)) return this.is(key, KeyIs.ended);
    return this.is(key, KeyIs.replaced) || this.kindOf(key) === 'session';
  }

  /**
   * A missing copy proves nothing: a lone HSM copies no key, and the service copies keys without an
   * event. So a session key is one that its own connection destroyed, or whose creator does that to
   * most of its keys.
   */
  kindOf(key: number): 'token' | 'session' | undefined {
    if (this.is(key, KeyIs.token)) return 'token';
    if (this.is(key, KeyIs.destroyed)) return 'session';
    const creator = this.creator.at(key);
    if (creator === none || this.is(key, KeyIs.usedElsewhere)) return undefined;
    return (this.sessionKeyBalances[creator] ?? 0) > 0 ? 'session' : undefined;
  }
}
