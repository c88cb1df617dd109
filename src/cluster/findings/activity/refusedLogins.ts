import { addTo } from '../../../log/collections/maps';
import { firstAtLeast, partitionPoint } from '../../../log/collections/binarySearch';
import type { Steps } from '../../../log/collections/slices';
import { isMasked } from '../../../log/text/masking';
import type { ClusterRecord } from '../../record/clusterRecord';
import { wrongPasswordCode } from '../../record/lockouts';
import { noEvent, type EventRef, rowOf, type TimedEvent } from '../../record/recordLog';
import { Unsuccessful } from '../../record/tables/eventLists';
import type { EarlierEvents } from '../rules/values';
import { eachInSteps, itemTimesUsecs } from '../../series';
import type { AuditedEvents } from './auditedEvents';

/** Limits the evidence to the most recent attempts. */
const maxEvents = 20;

/** The wrong passwords before one login. */
export interface WrongPasswords {
  /** Counts those within a duration before the login, or else all. */
  readonly count: EarlierEvents;
  /** Unix µs; undefined if there are none. */
  readonly firstUsecs: number | undefined;
  /** The most recent ones. */
  readonly events: readonly EventRef[];
}

export const noWrongPasswords: WrongPasswords = {
  count: () => 0,
  firstUsecs: undefined,
  events: [],
};

/** The refused logins of each user name, in time order. Each is counted once across all HSMs. */
export class RefusedLogins {
  private constructor(
    readonly byUser: ReadonlyMap<string, readonly TimedEvent[]>,
    /** Only the wrong passwords. */
    private readonly attempts: ReadonlyMap<string, readonly TimedEvent[]>,
    private readonly logins: ReadonlyMap<string, Float64Array>,
    readonly total: number,
    /** The logins that failed only because someone was logged in already. They are no refusals. */
    readonly secondLogins: ReadonlyMap<string, readonly TimedEvent[]>,
    /** The successful logins, if the record cannot follow them because a log mixes HSMs. */
    readonly mixedLogins: ReadonlyMap<string, readonly TimedEvent[]>,
  ) {}

  static *read(record: ClusterRecord, events: AuditedEvents): Steps<RefusedLogins> {
    const [byUser, total] = yield* groupByUser(record, events, Unsuccessful.refusedLogin);
    const [second] = yield* groupByUser(record, events, Unsuccessful.secondLogin);
    const isWrong = ({ ref }: TimedEvent): boolean =>
      record.tableOf(ref).responseCode(rowOf(ref)) === wrongPasswordCode;
    const attempts = new Map<string, readonly TimedEvent[]>();
    for (const [user, own] of byUser)
      if (own.some(isWrong)) attempts.set(user, own.filter(isWrong));
    const [mixed] = yield* groupByUser(record, events, ...(record.isMixed ? ['CN_LOGIN'] : []));
    const logins = new Map<string, Float64Array>();
    for (const [user, own] of record.logins.timesOf(byUser.keys()))
      if (own.length > 0) logins.set(user, own.values());
    for (const [user, own] of mixed) logins.set(user, Float64Array.from(itemTimesUsecs(own)));
    return new RefusedLogins(byUser, attempts, logins, total, second, mixed);
  }

  /** A user's refusals in an inclusive time range, Unix µs, as indexes [from, to) of all of them. */
  during(user: string | undefined, startUsecs: number, endUsecs: number) {
    const all = this.byUser.get(user ?? '') ?? [];
    return { all, from: indexAt(all, startUsecs), to: indexAt(all, endUsecs + 1) };
  }

  /** A user's wrong passwords before a login, since the previous one or the account's creation. Unix µs. */
  before(user: string, loginUsecs: number, createdUsecs: () => number): WrongPasswords {
    const attempts = this.attempts.get(user);
    if (attempts === undefined) return noWrongPasswords;
    const since = Math.max(this.loginBefore(user, loginUsecs), createdUsecs());
    const [from, to] = [indexAt(attempts, since + 1), indexAt(attempts, loginUsecs + 1)];
    if (from >= to) return noWrongPasswords;
    return {
      count: (within = Infinity) => to - Math.max(from, indexAt(attempts, loginUsecs - within)),
      firstUsecs: attempts[from]?.timeUsecs,
      events: attempts.slice(Math.max(from, to - maxEvents), to).map(({ ref }) => ref),
    };
  }

  /** A user's wrong passwords between its last login and a time, inclusive, and its next login. Unix µs. */
  sinceLastLogin(user: string, atUsecs: number) {
    const [since, all] = [this.loginBefore(user, atUsecs + 1), this.attempts.get(user) ?? []];
    const logins = this.logins.get(user);
    const attempts = all.filter(({ timeUsecs }) => timeUsecs > since && timeUsecs <= atUsecs);
    return { attempts, nextLogin: logins?.find((time) => time > atUsecs) ?? Infinity };
  }

  /** Lists a user's refusals of any cause between its last login and a time, Unix µs. */
  unresolved(user: string, atUsecs: number): readonly TimedEvent[] {
    const { all, from, to } = this.during(user, this.loginBefore(user, atUsecs + 1) + 1, atUsecs);
    return all.slice(from, to);
  }

  private loginBefore(user: string, login: number): number {
    const times = this.logins.get(user) ?? new Float64Array();
    return times[firstAtLeast(times, login) - 1] ?? -Infinity;
  }
}

function indexAt(events: readonly TimedEvent[], time: number): number {
  return partitionPoint(events.length, (at) => (events[at]?.timeUsecs ?? 0) < time);
}

/** The events of some lists by user name, and their number. */
function* groupByUser(record: ClusterRecord, events: AuditedEvents, ...lists: (number | string)[]) {
  const { refs, times } = yield* events.readOriginals(...lists);
  const byUser = new Map<string, TimedEvent[]>();
  yield* eachInSteps(refs.length, (at) => {
    const [ref = noEvent, timeUsecs = 0] = [refs[at], times[at]];
    const user = record.tableOf(ref).user(rowOf(ref));
    if (user !== undefined && !isMasked(user))
      addTo(byUser, record.userName(user), { ref, timeUsecs });
  });
  return [byUser, refs.length] as const;
}
