import { knownResponse } from '../../../../log/search/searchableTexts';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs } from '../../../../log/time/units';
import { roleOfUserType } from '../../../record/clusterState';
import { wrongPasswordCode } from '../../../record/lockouts';
import { rowOf, type EventRef } from '../../../record/recordLog';
import { copyDelayUsecs } from '../../../record/tables/copies';
import type { AuditContext } from '../../activity/auditContext';
import type { RecordFacts } from '../../activity/recordFacts';
import type { FactRow, Involved } from '../../activity/tables/factRow';
import type { LoginRow } from '../../activity/tables/loginTable';
import type { FactValue } from '../../rules/values';
import {
  endUsecsOf,
  flatMapInSteps,
  lengthOf,
  longestPause,
  splitRuns,
  startUsecsOf,
  itemTimesUsecs,
  type Timed,
} from '../../../series';

/** Why a login was refused. With `other`, the HSM may or may not have tested the password. */
export type RefusalCause = 'wrong password' | 'wrong role' | 'no such user' | 'other';

/** A refused login, with the columns of the `logins` table that exceptions can test. */
export class Refusal implements FactRow {
  readonly sure = 'recorded';

  constructor(
    private readonly facts: RecordFacts,
    readonly event: EventRef,
    readonly timeUsecs: number,
    readonly user: string,
  ) {}

  get cause(): RefusalCause {
    const response = this.facts.record.tableOf(this.event).facts(rowOf(this.event));
    if (response?.responseCode === wrongPasswordCode) return 'wrong password';
    if (response === undefined || knownResponse(response)?.login !== 'no such user') return 'other';
    // An HSM gives one response for an unknown name and for a known name under another role.
    const roles = this.facts
      .usersAt(this.user, this.timeUsecs)
      .map(({ type }) => roleOfUserType(type));
    const claimed = roleOfUserType(response.userType);
    const isOther = (role: string | null): boolean => role !== null && role !== claimed;
    return claimed !== null && roles.length > 0 && roles.every(isOther)
      ? 'wrong role'
      : 'no such user';
  }

  /** Whether the HSM may have tested a password. */
  get mayBeGuess(): boolean {
    const { cause } = this;
    return cause === 'wrong password' || cause === 'other';
  }

  get amounts(): FactRow['amounts'] {
    return { refusals: 1 };
  }

  get events(): readonly EventRef[] {
    return [this.event];
  }

  get involved(): Involved {
    return { users: [this.user], hsms: [this.facts.hsmOf(this.event)] };
  }

  value(column: string): FactValue {
    const { facts, event } = this;
    if (column === 'user') return this.user;
    if (column === 'hsm') return facts.hsmOf(event);
    if (column !== 'role') return undefined;
    return roleOfUserType(facts.record.tableOf(event).userType(rowOf(event))) ?? undefined;
  }
}

/** One user's refusals without a long pause. A successful login does not end a series. */
export interface RefusalSeries {
  readonly user: string;
  readonly rows: readonly Refusal[];
  /** The times of the first and last refusal, Unix µs. */
  readonly timeUsecs: number;
  readonly lastUsecs: number;
  /** The user's first login after the last refusal, however late. */
  readonly nextLogin: LoginRow | undefined;
  /** Whether more refusals were to be expected at the end of the period. */
  readonly isOngoing: boolean;
}

/** All series of refused logins, by user and in time order. */
export function* findRefusalSeries(
  context: AuditContext,
): Steps<ReadonlyMap<string, readonly RefusalSeries[]>> {
  const { facts } = context;
  const { logins } = context.history;
  const all = new Map<string, readonly RefusalSeries[]>();
  for (const [user, own] of facts.refusedLogins.byUser) {
    const refusals = yield* flatMapInSteps(own, ({ ref, timeUsecs }) => {
      const refusal = new Refusal(facts, ref, timeUsecs, user);
      // An HSM that lacks a user refuses a login that the others accept.
      const next = logins.get(user)?.loginAfter(timeUsecs - copyDelayUsecs)?.timeUsecs ?? Infinity;
      return next >= timeUsecs + copyDelayUsecs || refusal.cause !== 'no such user'
        ? [refusal]
        : [];
    });
    const lastReadLogin = findLastReadLoginUsecs(user, context);
    const resting = findRestStart(refusals, lastReadLogin, context);
    const seriesOf = (rows: readonly Refusal[]): RefusalSeries => {
      const nextLogin = logins.get(user)?.loginAfter(endUsecsOf(rows));
      const hasSucceeded = nextLogin !== undefined && nextLogin.timeUsecs <= lastReadLogin;
      const isLast = rows.at(-1) === refusals.at(-1);
      const isOngoing =
        endUsecsOf(rows) === resting || isStillGoing(rows, hasSucceeded, context, isLast);
      return {
        user,
        rows,
        timeUsecs: startUsecsOf(rows),
        lastUsecs: endUsecsOf(rows),
        nextLogin,
        isOngoing,
      };
    };
    all.set(user, context.splitOccasions(refusals).map(seriesOf));
  }
  return all;
}

/** A user's last login in the time that was read, or -Infinity. One that a search has found ends no failure. */
export function findLastReadLoginUsecs(user: string, { history, facts }: AuditContext): number {
  const unread = facts.blind.holesOfAllHsms;
  return history.logins.get(user)?.times.findLast((time) => !unread.has(time)) ?? -Infinity;
}

/**
 * A client that is refused day after day may rest overnight. If one may be resting at the end of the period,
 * returns the end of its last series that is long enough for a finding. Times are Unix µs.
 */
function findRestStart(
  refusals: readonly Refusal[],
  lastLogin: number,
  context: AuditContext,
): number | undefined {
  const { refusalsWithoutLogin, habitOccasions } = context.thresholds;
  const unread = context.facts.blind.holesOfAllHsms;
  const unresolved = refusals.filter(({ timeUsecs }) => timeUsecs > lastLogin);
  const runs = splitRuns(unresolved, dayUsecs);
  const recent =
    runs.findLast((run) => run.some((one) => !unread.has(one.timeUsecs))) ?? runs.at(-1) ?? [];
  const series = context
    .splitOccasions(recent)
    .filter(({ length }) => length >= refusalsWithoutLogin);
  const silence = unread.longestReadPart(endUsecsOf(recent), context.horizonUsecs);
  const isResting = silence <= longestPause(itemTimesUsecs(recent));
  return isResting && series.length > habitOccasions ? endUsecsOf(series.flat()) : undefined;
}

/**
 * Whether the next failure of a series is not yet overdue at the end of the period, going by the time that was read.
 * An HSM that has logged none of the failures does not show their end, unless it has logged a success.
 * @param hasSucceeded whether a success has followed, which may be that of another client
 * @param isLast false if another series of the same failure has followed
 */
export function isStillGoing(
  rows: readonly (Timed & { readonly event: EventRef })[],
  hasSucceeded: boolean,
  { facts, horizonUsecs, thresholds }: AuditContext,
  isLast = true,
): boolean {
  const { blind } = facts;
  const isUnseen = ({ event }: (typeof rows)[number]): boolean =>
    blind.hasHole(endUsecsOf(rows), horizonUsecs, [{ name: facts.hsmOf(event) }]);
  const unread = !hasSucceeded && rows.every(isUnseen) ? blind.holes : blind.holesOfAllHsms;
  const lastPause = lengthOf(rows.slice(-2));
  const due =
    thresholds.alikeFactor * Math.max(lastPause, lengthOf(rows) / Math.max(1, rows.length - 1));
  const maxWait = hasSucceeded ? due : Math.max(due, thresholds.graceTime);
  // Of the series that only a search has found, the last stands for all.
  const silence =
    isLast || !unread.has(startUsecsOf(rows))
      ? unread.longestReadPart(endUsecsOf(rows), horizonUsecs)
      : horizonUsecs - endUsecsOf(rows);
  return silence <= Math.min(thresholds.occasionPause, maxWait);
}
