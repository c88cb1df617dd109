import { getOrAdd } from '../../../log/collections/maps';
import { OutcomeCode } from '../../../log/event/outcome';
import type { ReplayCommand } from '../../../log/reference/opcode';
import { verbOf } from '../../../cluster/record/commands';
import { hourUsecs } from '../../../log/time/units';
import type { EventColumns } from '../columns/eventColumns';
import type { EventKind } from '../columns/eventKinds';
import { FailureReach } from './failureReach';
import type { MovedEvents } from './gatheredLines';
import { isPrelude, preferNamingCopy } from './foldSummary';

/** A longer pause, in µs, starts a new line. */
const maxPauseUsecs = hourUsecs;
/** A run of this many routine actions folds into one line even if they differ. */
const minRoutineActions = 6;

const routineCommands: ReadonlySet<ReplayCommand> = new Set<ReplayCommand>([
  'connect',
  'login',
  'logout',
  'finalize',
  'close-session',
]);
const keyCommands: ReadonlySet<ReplayCommand> = new Set<ReplayCommand>([
  'generate-key',
  'import-key',
  'destroy-key',
]);

/** Routine work is what a crypto user does successfully and without lasting effect. */
export function isRoutine({ facts, command }: EventKind, isOnSessionKey: boolean): boolean {
  if (facts.ended !== OutcomeCode.success) return false;
  if (keyCommands.has(command)) return isOnSessionKey;
  const isOfUser = facts.userType === undefined || facts.userType === 'CN_CRYPTO_USER';
  return routineCommands.has(command) && isOfUser;
}

/** Two entries per kind, the second for session keys: the user's number if it is routine work, otherwise 0. */
function routineUsers(kinds: readonly EventKind[]): Int32Array {
  const numbers = new Map<string | undefined, number>([[undefined, 0]]);
  const users = new Int32Array(kinds.length * 2);
  kinds.forEach((kind, at) => {
    const user = getOrAdd(numbers, kind.who, () => numbers.size);
    if (isRoutine(kind, false)) users[at * 2] = user;
    if (isRoutine(kind, true)) users[at * 2 + 1] = user;
  });
  return users;
}

/** -1 if two non-negative numbers are equal, otherwise 0. */
const equalMask = (one: number, other: number): number => ((one ^ other) - 1) >> 31;

/**
 * Finds where each table line starts, in batches. A line is one action, consecutive equal actions,
 * a failure that recurs within a few lines, or one user's routine work. The wrong password that
 * locks a user gets its own line, and so does each share of a key, which may be with other users.
 */
export class FoldBuilder {
  firsts = new Uint32Array(0);
  length = 0;
  readonly moved: MovedEvents[] = [];
  private index = 0;
  /** The previous action's `foldClass`, or -1 if nothing may join its line. */
  private lastClass = -1;
  private lastKey = 0;
  private lastTime = -Infinity;
  /** No line may go on at or after this time, such as midnight. */
  private limit = -Infinity;
  /** The current run of routine work: its user, first line and length. */
  private runUser = 0;
  private runLine = 0;
  private runActions = 0;
  private readonly foldClasses: Int32Array;
  private readonly isPrelude: Uint8Array;
  private readonly users: Int32Array;
  private readonly isSessionKey: Uint8Array;
  /** By kind: 1 if it joins an earlier line even across other events. */
  private readonly joins: Uint8Array;
  private readonly isShare: Uint8Array;
  private readonly isFailure: Uint8Array;
  private readonly reach = new FailureReach();
  /** By `foldClass`: the latest line that such actions can join, its keys and the time of its last event. */
  private readonly openLine: Uint32Array;
  private readonly openKey: Uint32Array;
  private readonly openTime: Float64Array;

  constructor(
    private readonly events: EventColumns,
    private readonly positions: Uint32Array,
    private readonly findLimit: (usecs: number) => number,
    private readonly alone: ReadonlySet<number>,
  ) {
    const { all } = events.kinds;
    this.foldClasses = Int32Array.from(all, (kind) => kind.foldClass);
    this.isPrelude = Uint8Array.from(all, (kind) => Number(isPrelude(kind)));
    this.users = routineUsers(all);
    // Sized for all keys even before the replay: one out-of-bounds read deoptimizes the loop for good.
    this.isSessionKey = new Uint8Array(events.keyHandles.length);
    this.isSessionKey.set(events.keyHandles.isSessionKey);
    this.joins = Uint8Array.from(all, ({ facts, command }) =>
      Number(facts.ended === OutcomeCode.failure || command === 'connect'),
    );
    this.isFailure = Uint8Array.from(all, ({ facts }) =>
      Number(facts.ended === OutcomeCode.failure),
    );
    this.isShare = Uint8Array.from(all, ({ facts }) =>
      Number(facts.ended === OutcomeCode.success && verbOf(facts.opcode ?? '') === 'share'),
    );
    const room = all.reduce((most, kind) => Math.max(most, kind.foldClass), 0) + 1;
    this.openLine = new Uint32Array(room);
    this.openKey = new Uint32Array(room);
    this.openTime = new Float64Array(room).fill(-Infinity);
  }

  /**
   * Processes about `count` events.
   * @returns whether any remain
   */
  next(count: number): boolean {
    const { length } = this.positions;
    const end = Math.min(this.index + count, length);
    this.makeRoom(end - this.index);
    while (this.index < end) {
      if (this.addAction()) this.addPlainEvents(end - 1);
    }
    return this.index < length;
  }

  /** Grows `firsts` to a size extrapolated from the lines so far, because large arrays trigger garbage collection. */
  private makeRoom(more: number): void {
    const { firsts, length, index, positions } = this;
    if (firsts.length >= length + more) return;
    const expected = Math.ceil((1.25 * length * positions.length) / Math.max(index, 1));
    this.firsts = new Uint32Array(Math.min(expected + more, positions.length));
    this.firsts.set(firsts.subarray(0, length));
  }

  /** Adds the next action. Returns whether it was a plain single event: more of those are likely to follow. */
  private addAction(): boolean {
    const { positions, joins, index: start } = this;
    const { keys, times, kinds } = this.events.columns;
    const end = this.findActionEnd(start);
    const representative = this.findRepresentative(start, end);
    const kind = kinds[representative] ?? 0;
    const key = keys[representative] ?? 0;
    const isAlone = (this.isShare[kind] === 1 && key !== 0) || this.hasLockout(start, end);
    const time = times[positions[start] ?? 0] ?? 0;
    const foldClass = this.foldClasses[kind] ?? 0;
    const isAfterBreak = this.passesLimit(time) || time - this.lastTime > maxPauseUsecs;
    const isSame =
      !isAfterBreak && !isAlone && this.lastClass === foldClass && this.lastKey === key;
    const user = isAlone ? 0 : (this.users[kind * 2 + (this.isSessionKey[key] ?? 0)] ?? 0);
    this.updateRun(user, isAfterBreak);
    this.index = end;
    this.lastTime = times[positions[end - 1] ?? 0] ?? 0;
    this.lastClass = isAlone ? -1 : foldClass;
    this.lastKey = key;
    if (this.isFailure[kind] === 1) this.reach.noteFailure(start, end);
    if (joins[kind] === 1 && !isAlone && user === 0) {
      if (!isSame) this.joinOrOpen(start, kind, key, time);
      this.openKey[foldClass] = key;
      this.openTime[foldClass] = this.lastTime;
      return false;
    }
    if (!isSame) this.firsts[this.length++] = start;
    if (++this.runActions >= minRoutineActions) this.length = this.runLine + 1;
    return end === start + 1 && !isAlone;
  }

  private findActionEnd(start: number): number {
    const { positions } = this;
    const { rootDistance } = this.events.columns;
    const first = positions[start] ?? 0;
    const root = first - (rootDistance[first] ?? 0);
    let end = start + 1;
    for (; end < positions.length; end++) {
      const position = positions[end] ?? 0;
      const distance = rootDistance[position] ?? 0;
      if (distance === 0 || position - distance !== root) break;
    }
    return end;
  }

  /** The position of an action's first event that is not a prelude, or else of its last. */
  private findRepresentative(start: number, end: number): number {
    const { kinds } = this.events.columns;
    let index = start;
    while (index < end - 1 && this.isPrelude[kinds[this.positions[index] ?? 0] ?? 0] === 1) index++;
    return preferNamingCopy(this.events, this.positions, index, end);
  }

  private hasLockout(start: number, end: number): boolean {
    const { kinds } = this.events.columns;
    for (let index = start; index < end; index++) {
      const position = this.positions[index] ?? 0;
      // Only failures are in `alone`, and the set lookup is the slowest operation here.
      if (this.joins[kinds[position] ?? 0] === 1 && this.alone.has(position)) return true;
    }
    return false;
  }

  /** Starts a new run of routine work, unless the same user carries on without a break. */
  private updateRun(user: number, isAfterBreak: boolean): void {
    if (user !== 0 && user === this.runUser && !isAfterBreak) return;
    this.runUser = user;
    this.runLine = this.length;
    this.runActions = 0;
  }

  private passesLimit(time: number): boolean {
    if (time < this.limit) return false;
    this.limit = Number.isFinite(time) ? this.findLimit(time) : -Number.MAX_VALUE;
    this.openTime.fill(-Infinity);
    return true;
  }

  /** Adds the action at index `from` to an earlier line of equal actions, or starts one. */
  private joinOrOpen(from: number, kind: number, key: number, time: number): void {
    const foldClass = this.foldClasses[kind] ?? 0;
    const line = this.openLine[foldClass] ?? 0;
    if (
      this.openKey[foldClass] === key &&
      time - (this.openTime[foldClass] ?? 0) <= maxPauseUsecs &&
      (this.isFailure[kind] === 0 || this.reach.reaches(line, this.firsts[line] ?? 0, this.length))
    ) {
      const moved = { line, from };
      this.moved.push(moved);
      this.reach.noteJoin(moved);
      return;
    }
    this.openLine[foldClass] = this.length;
    this.firsts[this.length++] = from;
  }

  /**
   * Fast path of `addAction` for single events that follow no pause and join no earlier line. Uses
   * masks (-1 for true, 0 for false) because branches on the next event's user are unpredictable.
   */
  private addPlainEvents(end: number): void {
    const { positions, firsts, foldClasses, joins, isShare, users, isSessionKey } = this;
    const { rootDistance, keys, times, kinds } = this.events.columns;
    const latest = Math.min(this.limit, this.lastTime + maxPauseUsecs);
    let { index, length, lastClass, lastKey, runUser, runLine, runActions } = this;
    for (; index < end; index++) {
      const position = positions[index] ?? 0;
      const kind = kinds[position] ?? 0;
      if (joins[kind] === 1 || rootDistance[positions[index + 1] ?? 0] !== 0) break;
      if (isShare[kind] === 1 || (times[position] ?? 0) >= latest) break;
      const key = (keys[position] ?? 0) | 0;
      const foldClass = foldClasses[kind] ?? 0;
      const user = users[(kind << 1) | (isSessionKey[key] ?? 0)] ?? 0;
      const goesOn = equalMask(user, runUser) & ~equalMask(user, 0);
      runLine = (runLine & goesOn) | (length & ~goesOn);
      runActions = (runActions & goesOn) + 1;
      const isSame = equalMask(foldClass, lastClass) & equalMask(key, lastKey);
      const isShort = (runActions - minRoutineActions) >> 31;
      firsts[length] = index;
      length = (((length + isSame) & isShort) | (runLine & ~isShort)) + 1;
      runUser = user;
      lastClass = foldClass;
      lastKey = key;
    }
    this.lastTime = times[positions[index - 1] ?? 0] ?? 0;
    this.index = index;
    this.length = length;
    this.lastClass = lastClass;
    this.lastKey = lastKey;
    this.runUser = runUser;
    this.runLine = runLine;
    this.runActions = runActions;
  }
}
