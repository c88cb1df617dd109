import { firstAtLeast } from '../../../log/collections/binarySearch';
import { orderByTime } from '../../../log/ordering/orderByTime';
import type { Verb } from '../../../log/reference/opcode';
import type { Steps } from '../../../log/collections/slices';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { dayUsecs } from '../../../log/time/units';
import { isUnknownOpcode } from '../../record/commands';
import type { EventRef } from '../../record/recordLog';
import { IntegerList, none, NumberList } from '../../record/tables/columns';
import type { Login } from '../../record/tables/loginColumns';
import { dayOf, eachInSteps, shortestSpan } from '../../series';
import { arePairs } from './actionWording';
import type { RecordFacts } from './recordFacts';
import type { Sender } from './senders';
import { ActionRow } from './tables/actionTable';
import { toLoginRow, type LoginRow } from './tables/loginTable';

/** A key of unknown kind counts as persistent. */
export type ObjectClass =
  | 'persistent keys'
  | 'session keys'
  | 'users'
  | 'admins'
  | 'own password'
  | 'quorum'
  | 'cluster';

/** A kind of command, such as the export of a persistent key. All acts of an activity are of one kind. */
export interface Act {
  /** `copy` extracts a key for another HSM, `run` is any other command, and `fail` is a failure. */
  readonly verb: Verb | 'login' | 'backup' | 'copy' | 'run' | 'fail';
  readonly object: ObjectClass;
  /** Distinguishes acts with the same verb: the opcode for `run`, and the response for `fail`. */
  readonly detail?: string | undefined;
  /** Whether its keys are only assumed to be persistent, because the log does not show their kind. */
  readonly isKindUnknown?: boolean;
  readonly isOfPairs?: boolean;
}

/** Accounts that a job creates over and over. */
export interface AccountFamily {
  /** Printable: `ci_*`. */
  readonly label: string;
  /** Whether its accounts are deleted again within `shortLife`. */
  readonly isShortLived: boolean;
}

export type ActivitySubject = Sender | AccountFamily;

/** How many acts are sampled to find the kind of their keys. */
const maxSample = 64;

/** A range of an activity's acts by index, [from, to). */
export interface ActRange {
  readonly from: number;
  readonly to: number;
  /** Never set: see `MsRange`. */
  readonly unit?: 'index';
}

/** One subject's acts of one kind, in time order. It stores times and event refs, and builds rows on demand. */
export class Activity implements Act {
  readonly verb: Act['verb'];
  readonly object: ObjectClass;
  readonly detail: string | undefined;
  readonly refs = new NumberList<EventRef>();
  private readonly timeList = new NumberList();
  /** For logins, the index of each among the record's logins. */
  private readonly logins = new IntegerList();
  private knownKeys: Int32Array | undefined;
  private knownDays: Activity['perDay'] | undefined;

  constructor(
    private readonly facts: RecordFacts,
    readonly subject: ActivitySubject,
    { verb, object, detail }: Act,
  ) {
    this.verb = verb;
    this.object = object;
    this.detail = detail;
  }

  /** Merges activities of one kind into one activity of the given subject. */
  static *merge(
    parts: readonly [Activity, ...Activity[]],
    subject: ActivitySubject,
  ): Steps<Activity> {
    const [first] = parts;
    if (parts.length === 1 && first.subject === subject) return first;
    const joined = new Activity(first.facts, subject, first);
    for (const part of parts) yield* eachInSteps(part.count, (at) => joined.copyAct(part, at));
    return yield* joined.sortByTime();
  }

  /** The same acts, sorted by time if they were not added in that order. */
  *sortByTime(): Steps<Activity> {
    if (shortestSpan(this.times, 2) >= 0) return this;
    const order = yield* orderByTime(this.times);
    const sorted = new Activity(this.facts, this.subject, this);
    yield* eachInSteps(order.length, (at) => sorted.copyAct(this, order[at] ?? 0));
    return sorted;
  }

  /** @param login for a login, its index among the record's logins */
  add(ref: EventRef, timeUsecs: number, login = none): void {
    if (login !== none) this.logins.add(login);
    this.refs.add(ref);
    this.timeList.add(timeUsecs);
    this.knownDays = undefined;
  }

  get count(): number {
    return this.timeList.length;
  }

  get firstUsecs(): number {
    return this.usecsAt(0);
  }

  get lastUsecs(): number {
    return this.usecsAt(this.count - 1);
  }

  /** The index of the first act at or after a time, which is also how many came before it. */
  indexAt(timeUsecs: number): number {
    return firstAtLeast(this.times, timeUsecs);
  }

  /** How many acts are in [from, to). */
  countBetween(fromUsecs: number, toUsecs: number): number {
    return this.indexAt(toUsecs) - this.indexAt(fromUsecs);
  }

  /** The UTC days that have acts, each by its start in Unix µs. */
  get perDay(): readonly { readonly dayStartUsecs: number; readonly count: number }[] {
    if (this.knownDays !== undefined) return this.knownDays;
    const days = [];
    for (let from = 0; from < this.count;) {
      const start = dayOf(this.usecsAt(from)) * dayUsecs;
      const to = Math.max(from + 1, this.indexAt(start + dayUsecs));
      days.push({ dayStartUsecs: start, count: to - from });
      from = to;
    }
    return (this.knownDays = days);
  }

  private copyAct(from: Activity, index: number): void {
    this.add(from.refs.at(index), from.usecsAt(index), from.logins.at(index));
  }

  filter(isKept: (index: number) => boolean): Activity {
    const kept = new Activity(this.facts, this.subject, this);
    for (let index = 0; index < this.count; index++) if (isKept(index)) kept.copyAct(this, index);
    return kept;
  }

  /** The user name; undefined for a family, an unnamed sender or the service. */
  get user(): string | undefined {
    return typeof this.subject === 'string' ? this.subject : undefined;
  }

  get isUnnamed(): boolean {
    return this.subject === undefined || typeof this.subject === 'symbol';
  }

  /** Whether an unnamed sender is identified by its user id or by its connection. */
  get knownBy(): 'id' | 'connection' | undefined {
    if (typeof this.subject !== 'symbol') return undefined;
    return typeof this.facts.record.senderTraceOf(this.refs.at(0)) === 'string'
      ? 'id'
      : 'connection';
  }

  get isOfUnknownCommand(): boolean {
    return this.verb === 'run' && isUnknownOpcode(this.detail ?? '');
  }

  /** A key that is equal for all activities with the same kind of act. */
  get kind(): string {
    return `${this.verb} ${this.object} ${this.detail ?? ''}`;
  }

  private get sample(): readonly ActionRow[] {
    const { count } = this;
    const length = Math.min(count, maxSample);
    return Array.from({ length }, (_, at) => this.rowAt(Math.floor((at * count) / length)));
  }

  get isOfPairs(): boolean {
    return this.verb === 'create' && arePairs(this.sample);
  }

  get isKindUnknown(): boolean {
    if (this.object !== 'persistent keys') return false;
    return this.sample.some(({ key, keyKind }) => key !== undefined && keyKind === undefined);
  }

  /** Unix µs. */
  get times(): Float64Array {
    return this.timeList.values();
  }

  usecsAt(index: number): number {
    return this.timeList.at(index);
  }

  rowAt(index: number): ActionRow {
    return new ActionRow(this.facts, this.refs.at(index), this.usecsAt(index));
  }

  rows({ from, to }: ActRange = { from: 0, to: this.count }): ActionRow[] {
    return Array.from({ length: to - from }, (_, at) => this.rowAt(from + at));
  }

  /** Splits the acts into runs at each pause longer than `pause`, and after each `longest`. */
  *runs(
    pause: number,
    { from: first, to: end }: ActRange = { from: 0, to: this.count },
    longest = Infinity,
  ): Generator<ActRange, void, undefined> {
    const { times } = this;
    for (let from = first; from < end;) {
      const to = endOfRun(times, from, end, pause, longest);
      yield { from, to };
      from = to;
    }
  }

  /** The key of each act, as its index among the record's keys, or `none`. */
  *readKeys(): Steps<Int32Array> {
    if (this.knownKeys !== undefined) return this.knownKeys;
    const { facts } = this;
    const keys = new Int32Array(this.count);
    let previous: ExactNumber | undefined;
    yield* eachInSteps(this.count, (at) => {
      const [first] = facts.keysOf(this.refs.at(at));
      // If an event names two keys, the one that the previous event also named is the wrapping key.
      const handle = first === previous ? (facts.otherKeyOf(this.refs.at(at)) ?? first) : first;
      previous = first;
      keys[at] = handle === undefined ? none : facts.record.keys.indexAt(handle, this.usecsAt(at));
    });
    return (this.knownKeys = keys);
  }

  /** The login of an act. Like the next two methods, it is only for an activity of logins. */
  loginOf(index: number): Login {
    return this.facts.record.logins.at(this.logins.at(index));
  }

  loginRowAt(index: number): LoginRow | undefined {
    if (index < 0 || index >= this.count) return undefined;
    return toLoginRow(this.facts, this.loginOf(index));
  }

  /** The first login later than a time. */
  loginAfter(timeUsecs: number): LoginRow | undefined {
    return this.loginRowAt(this.indexAt(timeUsecs + 1));
  }
}

function endOfRun(
  times: Float64Array,
  from: number,
  end: number,
  pause: number,
  longest: number,
): number {
  const limit = (times[from] ?? 0) + longest;
  let to = from + 1;
  while (to < end && (times[to] ?? 0) - (times[to - 1] ?? 0) <= pause && (times[to] ?? 0) < limit)
    to++;
  return to;
}
