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

/** What a line may stand for besides equal events: the work of a crypto user that leaves nothing behind. */
const Routine = { none: 0, always: 1, onSessionKeys: 2 } as const;

function routineOf({ facts, command }: EventKind): number {
  if (facts.ended !== Ended.success) return Routine.none;
  if (onKeys.has(command)) return Routine.onSessionKeys;
  const isOfUser = facts.userType === undefined || facts.userType === 'CN_CRYPTO_USER';
  return everyday.has(command) && isOfUser ? Routine.always : Routine.none;
}

/** Finds out where lines begin, some events at a time. */
export class Folding {
  firsts = new Uint32Array(0);
  length = 0;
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
  private readonly alike: Uint32Array;
  private readonly isConnection: Uint8Array;
  private readonly routines: Uint8Array;
  private readonly ofSessions: Uint8Array;
  private readonly who: Uint32Array;
  /** Kinds whose events are added to their line also where others came between. */
  private readonly joins: Uint8Array;
  /** Of what is alike the last such line, its keys, and when its last event came. */
  private readonly openLine: Uint32Array;
  private readonly openKey: Uint32Array;
  private readonly openTime: Float64Array;
  readonly moved: MovedEvents[] = [];

  constructor(
    private readonly events: EventColumns,
    private readonly shown: Uint32Array,
    private readonly nextDay: (usecs: number) => number,
    private readonly alone: ReadonlySet<number>,
  ) {
    const { all } = events.kinds;
    this.alike = Uint32Array.from(all, (kind) => kind.alike);
    this.isConnection = Uint8Array.from(all, (kind) => Number(kind.command === 'connect'));
    this.routines = Uint8Array.from(all, routineOf);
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
    const users = new Map<string | undefined, number>([[undefined, 0]]);
    this.who = Uint32Array.from(all, (kind) => {
      const number = users.get(kind.who) ?? users.size;
      users.set(kind.who, number);
      return number;
    });
  }

  /**
   * Goes on over about so many events.
   *
   * @returns whether there are more
   */
  next(count: number): boolean {
    this.makeRoom(Math.min(this.length + count, this.shown.length));
    const { shown, events, firsts, alike, isConnection, routines, who, alone } = this;
    const { joins, openLine, openKey, openTime, ofSessions } = this;
    const { behind, keys, times, kinds } = events.columns;
    const { length } = shown;
    const end = Math.min(this.index + count, length);
    let { index, lastAlike, lastKey } = this;
    while (index < end) {
      if (this.runUser !== 0 && (this.runActions === 1 || this.runActions >= fewestRoutine)) {
        const behindRun = this.endOfRun(index, end);
        if (behindRun > index && this.runActions + behindRun - index >= fewestRoutine) {
          const place = shown[behindRun - 1] ?? 0;
          this.runActions += behindRun - index;
          lastAlike = alike[kinds[place] ?? 0] ?? 0;
          lastKey = keys[place] ?? 0;
          this.lastTime = times[place] ?? 0;
          index = behindRun;
        }
      }
      const start = index;
      const first = shown[index] ?? 0;
      const root = first - (behind[first] ?? 0);
      let face = first;
      let last = first;
      // Only failures stand alone, and a look into the set takes longer than all else here.
      let isAlone = joins[kinds[first] ?? 0] === 1 && alone.has(first);
      for (index++; index < length; index++) {
        const place = shown[index] ?? 0;
        const distance = behind[place] ?? 0;
        if (distance === 0 || place - distance !== root) break;
        // A connection is there for the login that comes on it.
        if (isConnection[kinds[face] ?? 0] === 1) face = place;
        isAlone ||= joins[kinds[place] ?? 0] === 1 && alone.has(place);
        last = place;
      }
      const kind = kinds[face] ?? 0;
      const key = keys[face] ?? 0;
      const time = times[first] ?? 0;
      const isNextDay = time >= this.midnight;
      if (isNextDay) {
        this.midnight = Number.isFinite(time) ? this.nextDay(time) : -Number.MAX_VALUE;
        this.openTime.fill(-Infinity);
      }
      const isLater = isNextDay || time - this.lastTime > longestPause;
      const isSame = !isLater && !isAlone && lastAlike === alike[kind] && lastKey === key;
      const routine = routines[kind] ?? 0;
      const isRoutine =
        routine !== Routine.none &&
        !isAlone &&
        (routine === Routine.always || ofSessions[key] === 1);
      const user = isRoutine ? (who[kind] ?? 0) : 0;
      if (user !== 0 || this.runUser !== 0) this.addToRun(user, isLater);
      const own = alike[kind] ?? 0;
      this.lastTime = times[last] ?? 0;
      if (joins[kind] === 1 && !isAlone && user === 0) {
        const isOpen = openKey[own] === key && time - (openTime[own] ?? 0) <= longestPause;
        if (!isSame && isOpen) this.moved.push({ line: openLine[own] ?? 0, from: start });
        else if (!isSame) {
          openLine[own] = this.length;
          firsts[this.length++] = start;
        }
        openKey[own] = key;
        openTime[own] = this.lastTime;
      } else if (!isSame) firsts[this.length++] = start;
      lastAlike = isAlone ? -1 : own;
      lastKey = key;
    }
    this.index = index;
    this.lastAlike = lastAlike;
    this.lastKey = lastKey;
    if (index < length) return true;
    this.addToRun(0, true);
    return false;
  }

  private makeRoom(lines: number): void {
    if (this.firsts.length >= lines) return;
    const wider = new Uint32Array(Math.min(lines * 3, this.shown.length));
    wider.set(this.firsts.subarray(0, this.length));
    this.firsts = wider;
  }

  /** How far the everyday work goes on in actions of one event each: most of a large log, and little to ask of each. */
  private endOfRun(from: number, end: number): number {
    const { shown, who, routines, runUser, ofSessions } = this;
    const { behind, keys, times, kinds } = this.events.columns;
    const latest = Math.min(this.midnight, this.lastTime + longestPause);
    let index = from;
    for (; index < end - 1; index++) {
      const place = shown[index] ?? 0;
      const kind = kinds[place] ?? 0;
      // Routine.onSessionKeys is the second bit, so that this needs no branch.
      const allowed = Routine.always | ((ofSessions[keys[place] ?? 0] ?? 0) << 1);
      if (who[kind] !== runUser || ((routines[kind] ?? 0) & allowed) === 0) break;
      if (behind[shown[index + 1] ?? 0] !== 0 || (times[place] ?? 0) >= latest) break;
    }
    return index;
  }

  /** Enough everyday work of one user is one line, also where its actions are not equal. */
  private addToRun(user: number, isLater: boolean): void {
    if (user === 0 || user !== this.runUser || isLater) {
      if (this.runUser !== 0 && this.runActions >= fewestRoutine) this.length = this.runLine + 1;
      this.runUser = user;
      this.runLine = this.length;
      this.runActions = 0;
    }
    this.runActions++;
  }
}
