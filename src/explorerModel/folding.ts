import { Ended } from '../audit/event/ended';
import type { Command } from '../audit/record/commands';
import type { EventColumns } from './eventColumns';
import type { EventKind } from './eventKinds';
import type { MovedEvents } from './gatheredLines';

/** What is further apart, in µs, stands on two lines. */
const longestPause = 3_600_000_000;
/** So many actions of everyday work are one line, also where they are not equal. */
const fewestRoutine = 6;

const everyday: ReadonlySet<Command> = new Set<Command>([
  'connect',
  'login',
  'logout',
  'finalize',
  'close-session',
]);
const onKeys: ReadonlySet<Command> = new Set<Command>([
  'generate-key',
  'import-key',
  'destroy-key',
]);

/** Whether a line may stand for it among unequal events: the work of a crypto user that leaves nothing behind. */
function isRoutine({ facts, command }: EventKind, isOnSessionKey: boolean): boolean {
  if (facts.ended !== Ended.success) return false;
  if (onKeys.has(command)) return isOnSessionKey;
  const isOfUser = facts.userType === undefined || facts.userType === 'CN_CRYPTO_USER';
  return everyday.has(command) && isOfUser;
}

/** Two numbers a kind, the second for events on session keys: the user whose everyday work it is, or 0. */
function routineUsers(kinds: readonly EventKind[]): Int32Array {
  const numbers = new Map<string | undefined, number>([[undefined, 0]]);
  const users = new Int32Array(kinds.length * 2);
  kinds.forEach((kind, at) => {
    const user = numbers.get(kind.who) ?? numbers.size;
    numbers.set(kind.who, user);
    if (isRoutine(kind, false)) users[at * 2] = user;
    if (isRoutine(kind, true)) users[at * 2 + 1] = user;
  });
  return users;
}

/** -1 where two numbers that are not negative are equal, else 0. */
const equalMask = (one: number, other: number): number => ((one ^ other) - 1) >> 31;

/** Finds out where lines begin, some events at a time. */
export class Folding {
  firsts = new Uint32Array(0);
  length = 0;
  readonly moved: MovedEvents[] = [];
  private index = 0;
  /** What the last action said: its kind and its keys; -1 where nothing may be added to it. */
  private lastAlike = -1;
  private lastKey = 0;
  private lastTime = -Infinity;
  private midnight = -Infinity;
  /** Who does everyday work, the line that began it, and how many actions there were since. */
  private runUser = 0;
  private runLine = 0;
  private runActions = 0;
  private readonly alike: Int32Array;
  private readonly isConnection: Uint8Array;
  private readonly users: Int32Array;
  private readonly ofSessions: Uint8Array;
  /** Kinds whose events are added to their line also where others came between. */
  private readonly joins: Uint8Array;
  /** Of what is alike the last such line, its keys, and when its last event came. */
  private readonly openLine: Uint32Array;
  private readonly openKey: Uint32Array;
  private readonly openTime: Float64Array;

  constructor(
    private readonly events: EventColumns,
    private readonly shown: Uint32Array,
    private readonly nextDay: (usecs: number) => number,
    private readonly alone: ReadonlySet<number>,
  ) {
    const { all } = events.kinds;
    this.alike = Int32Array.from(all, (kind) => kind.alike);
    this.isConnection = Uint8Array.from(all, (kind) => Number(kind.command === 'connect'));
    this.users = routineUsers(all);
    // As long as there are keys, also before all are explained: a read past the end slows the loop for good.
    this.ofSessions = new Uint8Array(events.named.length);
    this.ofSessions.set(events.named.ofSessions);
    this.joins = Uint8Array.from(all, ({ facts, command }) =>
      Number(facts.ended === Ended.failure || command === 'connect'),
    );
    const room = all.reduce((most, kind) => Math.max(most, kind.alike), 0) + 1;
    this.openLine = new Uint32Array(room);
    this.openKey = new Uint32Array(room);
    this.openTime = new Float64Array(room).fill(-Infinity);
  }

  /**
   * Goes on over about so many events.
   *
   * @returns whether there are more
   */
  next(count: number): boolean {
    const { length } = this.shown;
    const end = Math.min(this.index + count, length);
    this.makeRoom(end - this.index);
    while (this.index < end) {
      if (this.addAction()) this.addPlainEvents(end - 1);
    }
    return this.index < length;
  }

  /** Expects the remaining events to fold like those so far: large arrays bring on garbage collections. */
  private makeRoom(more: number): void {
    const { firsts, length, index, shown } = this;
    if (firsts.length >= length + more) return;
    const expected = Math.ceil((1.25 * length * shown.length) / Math.max(index, 1));
    this.firsts = new Uint32Array(Math.min(expected + more, shown.length));
    this.firsts.set(firsts.subarray(0, length));
  }

  /** @returns whether it was a single event that joins no earlier line: more of those are likely to follow */
  private addAction(): boolean {
    const { shown, joins, alone, index: start } = this;
    const { behind, keys, times, kinds } = this.events.columns;
    const first = shown[start] ?? 0;
    const root = first - (behind[first] ?? 0);
    let face = first;
    let last = first;
    // Only failures stand alone, and a look into the set takes longer than all else here.
    let isAlone = joins[kinds[first] ?? 0] === 1 && alone.has(first);
    let index = start + 1;
    for (; index < shown.length; index++) {
      const place = shown[index] ?? 0;
      const distance = behind[place] ?? 0;
      if (distance === 0 || place - distance !== root) break;
      // A connection is there for the login that comes on it.
      if (this.isConnection[kinds[face] ?? 0] === 1) face = place;
      isAlone ||= joins[kinds[place] ?? 0] === 1 && alone.has(place);
      last = place;
    }
    const kind = kinds[face] ?? 0;
    const key = keys[face] ?? 0;
    const time = times[first] ?? 0;
    const own = this.alike[kind] ?? 0;
    const isLater = this.beginsDay(time) || time - this.lastTime > longestPause;
    const isSame = !isLater && !isAlone && this.lastAlike === own && this.lastKey === key;
    const user = isAlone ? 0 : (this.users[kind * 2 + (this.ofSessions[key] ?? 0)] ?? 0);
    if (user === 0 || user !== this.runUser || isLater) {
      this.runUser = user;
      this.runLine = this.length;
      this.runActions = 0;
    }
    this.index = index;
    this.lastTime = times[last] ?? 0;
    this.lastAlike = isAlone ? -1 : own;
    this.lastKey = key;
    if (joins[kind] === 1 && !isAlone && user === 0) {
      if (!isSame) this.joinOrOpen(start, own, key, time);
      this.openKey[own] = key;
      this.openTime[own] = this.lastTime;
      return false;
    }
    if (!isSame) this.firsts[this.length++] = start;
    if (++this.runActions >= fewestRoutine) this.length = this.runLine + 1;
    return first === last && !isAlone;
  }

  private beginsDay(time: number): boolean {
    if (time < this.midnight) return false;
    this.midnight = Number.isFinite(time) ? this.nextDay(time) : -Number.MAX_VALUE;
    this.openTime.fill(-Infinity);
    return true;
  }

  /** Adds the action at an index to an earlier line of equal ones, or begins such a line. */
  private joinOrOpen(from: number, alike: number, key: number, time: number): void {
    if (this.openKey[alike] === key && time - (this.openTime[alike] ?? 0) <= longestPause) {
      this.moved.push({ line: this.openLine[alike] ?? 0, from });
      return;
    }
    this.openLine[alike] = this.length;
    this.firsts[this.length++] = from;
  }

  /**
   * Does what `addAction` does, as long as each action is one event, follows no pause and joins no earlier line. It
   * computes with masks (-1 for yes, 0 for no), as the processor cannot predict whose event is next.
   */
  private addPlainEvents(end: number): void {
    const { shown, firsts, alike, joins, users, ofSessions } = this;
    const { behind, keys, times, kinds } = this.events.columns;
    const latest = Math.min(this.midnight, this.lastTime + longestPause);
    let { index, length, lastAlike, lastKey, runUser, runLine, runActions } = this;
    for (; index < end; index++) {
      const place = shown[index] ?? 0;
      const kind = kinds[place] ?? 0;
      if (joins[kind] === 1 || behind[shown[index + 1] ?? 0] !== 0) break;
      if ((times[place] ?? 0) >= latest) break;
      const key = (keys[place] ?? 0) | 0;
      const own = alike[kind] ?? 0;
      const user = users[(kind << 1) | (ofSessions[key] ?? 0)] ?? 0;
      const goesOn = equalMask(user, runUser) & ~equalMask(user, 0);
      runLine = (runLine & goesOn) | (length & ~goesOn);
      runActions = (runActions & goesOn) + 1;
      const isSame = equalMask(own, lastAlike) & equalMask(key, lastKey);
      const isShort = (runActions - fewestRoutine) >> 31;
      firsts[length] = index;
      length = (((length + isSame) & isShort) | (runLine & ~isShort)) + 1;
      runUser = user;
      lastAlike = own;
      lastKey = key;
    }
    this.lastTime = times[shown[index - 1] ?? 0] ?? 0;
    this.index = index;
    this.length = length;
    this.lastAlike = lastAlike;
    this.lastKey = lastKey;
    this.runUser = runUser;
    this.runLine = runLine;
    this.runActions = runActions;
  }
}
