/** Finds an account that logs in after a far longer pause than any before, or for the first time in weeks. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import { weekUsecs } from '../../../../log/time/units';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause, type Wording } from '../../activity/wording';
import { formatLength, formatName } from '../../../phrases';
import { dayOf, countDays, eachInSteps, longestPause } from '../../../series';
import type { Detection, Detector, DetectorRun } from '../detector';
import type { Measure } from '../finding';
import {
  mergeAdminLogins,
  isAdmin,
  isReconnection,
  listClientLogins,
  UsualHours,
} from './offHours';
import { findOlderLogins } from './olderLogins';

/** A pause of this many times the longest before stands out, even with little history. */
const clearFactor = 7;
/** With little history, a pause must be this much longer than `retiredAfter`. */
const shortHistoryMarginUsecs = weekUsecs;

export const returningAccounts: Detector<LoginRow> = {
  rules: ['unusual-login'],
  needs: ['whole log', ({ retiredAfter }) => retiredAfter],
  isCircumstantial: true,
  *find(context) {
    for (const logins of listClientLogins(context)) yield* findReturns(logins, context);
  },
};

function describeReturn({ user }: LoginRow, { measured, days }: Measure): Wording {
  const length = formatLength(measured, days === 0 ? 'down' : 'nearest');
  const action =
    days === 0
      ? l10n.t('logged in for the first time in at least {0}', length)
      : l10n.t('logged in after {0} of silence', length);
  const asCause = l10n.t(
    days === 0 ? 'at least {0} without a login' : '{0} without a login',
    length,
  );
  return { ...describeClause(formatName(user), action), asCause };
}

function formatEarlierLogins({ usual = 0, days = 0 }: Measure): string {
  if (days === 0) return l10n.t('The log has no earlier login of this account.');
  if (days === 1) return l10n.t('Before that it had logged in on only one day.');
  return l10n.t(
    'Before that it had logged in on {0} days, with pauses of at most {1}.',
    days,
    formatLength(usual, 'up'),
  );
}

function* findReturns(logins: Activity, context: AuditContext): DetectorRun<Detection<LoginRow>> {
  const { facts, thresholds } = context;
  const { retiredAfter, unusedAfter, rhythmDays, pauseFactor } = thresholds;
  const { times, user } = logins;
  const found: { readonly index: number; readonly measure: Measure }[] = [];
  const { leftUsecs: older = -Infinity } =
    (yield* context.shared(findOlderLogins)).get(logins.subject) ?? {};
  let days = 0;
  let longest = 0;
  /** Measures the silence before a login. An account that was still logged in, or at work, was not silent. */
  const silenceBefore = (at: number, time: number): number => {
    const created =
      facts.userAt(user ?? logins.loginOf(at).user, time)?.created?.timeUsecs ?? -Infinity;
    const left =
      at === 0 ? facts.firstUsecs : (logins.loginOf(at - 1).untilUsecs ?? times[at - 1] ?? 0);
    const worked = context
      .workOf(logins.subject)
      .filter(({ firstUsecs }) => firstUsecs < time)
      .map((one) => one.usecsAt(one.indexAt(time) - 1));
    const stayed = older < time || at === 0 ? older : left;
    const end = Math.min(time, facts.unreadFromUsecs);
    return end - Math.max(left, stayed, ...worked, facts.completeSinceUsecsAt(end), created);
  };
  yield* eachInSteps(times.length, (at) => {
    const time = times[at] ?? 0;
    const before = times[at - 1] ?? facts.firstUsecs;
    const limit =
      days >= rhythmDays
        ? Math.max(retiredAfter, pauseFactor * longest)
        : Math.max(retiredAfter + shortHistoryMarginUsecs, clearFactor * longest);
    const measured = time - before >= limit ? silenceBefore(at, time) : 0;
    if (measured >= limit && !isReconnection(logins, at, context))
      found.push({ index: at, measure: { unit: 'µs', measured, usual: longest, limit, days } });
    if (at === 0 || dayOf(time) > dayOf(before)) days++;
    if (at > 0) longest = Math.max(longest, time - before);
  });
  for (const { index, measure } of found) {
    const login = logins.loginRowAt(index);
    if (login === undefined) continue;
    const { days: before = 0, usual = 0 } = measure;
    const isClear = before >= rhythmDays && measure.measured >= clearFactor * usual;
    const isThin = !isClear && (yield* isRareVisit(logins, index, measure, context));
    if (isThin && measure.measured < unusedAfter) continue;
    yield {
      rule: 'unusual-login',
      activity: logins,
      question: 'back',
      rows: [login],
      measure,
      lowered: [isThin && 'thin-past'],
      describe: () => describeReturn(login, measure),
      why: () => formatEarlierLogins(measure),
    };
  }
}

/**
 * Whether the account may simply be one that is seldom needed. That does not excuse a login at an hour
 * at which neither it nor the admins work. A crypto user is excused only for a few weeks,
 * or if its later pauses are as long.
 */
function* isRareVisit(
  logins: Activity,
  index: number,
  { measured, days = 0 }: Measure,
  context: AuditContext,
): Steps<boolean> {
  const { pauseFactor, routineDays, pastDays, rhythmDays, unusedAfter } = context.thresholds;
  const later = logins.times.subarray(index);
  const [time = 0] = later;
  const hours = new UsualHours(context.thresholds);
  const admins = (yield* context.shared(mergeAdminLogins))?.times ?? [];
  for (const one of [...admins, ...logins.times]
    .filter((other) => other < time)
    .sort((a, b) => a - b))
    hours.add(one);
  const isOdd = hours.days >= pastDays && hours.isUnusual(time);
  if (isAdmin(logins)) return !isOdd;
  if (countDays(later) >= routineDays && pauseFactor * longestPause(later) >= measured) return true;
  // If earlier logins may have expired, one day of history says nothing about an account's pauses.
  const isUnknown = days === 0 || (days === 1 && !context.facts.record.isFromStart);
  // Someone who works on and off may have been on holiday.
  return !isOdd && (isUnknown || days >= rhythmDays) && measured < unusedAfter;
}
