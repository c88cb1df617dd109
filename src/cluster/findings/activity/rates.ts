import * as l10n from '@vscode/l10n';
import { firstAtLeast } from '../../../log/collections/binarySearch';
import { formatInteger } from '../../../log/text/quantities';
import { dayUsecs } from '../../../log/time/units';
import { formatTimes } from '../../phrases';
import { dayOf, countDays, longestPause } from '../../series';
import type { UnreadTimes } from '../../unreadTimes';
import type { Activity } from './activity';
import type { AuditContext } from './auditContext';

/** The largest relative error that a rounded rate may have. */
const tolerance = 0.18;
/** Work counts as daily, weekly and so on if its interval is at most this many times that period. */
const slack = 1.2;
/** Occasional work needs this many days for a rate. Three monthly runs span only two months. */
const minDays = 5;

/**
 * Says how often something happens, per the shortest period in which it usually does: `about 195 a day`,
 * `about 9 each working day`, `about 6 a month`. It is the count over the days from the first time to the last.
 * @param times ascending, Unix µs
 */
export function formatRate(times: Float64Array): string {
  const first = dayOf(times[0] ?? 0);
  const last = dayOf(times.at(-1) ?? 0);
  const days = countDays(times);
  if (days < 2) return l10n.t('{0} so far', formatTimes(times.length));
  const interval = (last - first) / (days - 1);
  const span = last - first + 1;
  if (days < minDays && interval > slack)
    return l10n.t('{0} in {1} days', formatTimes(times.length), formatInteger(span));
  // Work that goes on around the clock fills only a part of its first and last day.
  const covered = ((times.at(-1) ?? 0) - (times[0] ?? 0) + longestPause(times)) / dayUsecs;
  const perDay = times.length / Math.min(span, covered);
  const onWorkingDays = findWorkingDayRate(times, first, last, days);
  if (onWorkingDays !== undefined)
    return onWorkingDays === 1
      ? l10n.t('about once each working day')
      : l10n.t('about {0} each working day', formatInteger(onWorkingDays));
  const periods = [
    [1, l10n.t('a day')],
    [7, l10n.t('a week')],
    [30.4, l10n.t('a month')],
    [91.3, l10n.t('a quarter')],
    [365.25, l10n.t('a year')],
  ] as const;
  const [length, period] =
    periods.find(([one]) => interval <= slack * one && isRound(perDay * one)) ?? periods[4];
  const rate = perDay * length;
  if (rate < 1 && !isRound(rate)) return l10n.t('less than once {0}', period);
  const count = Math.round(rate);
  return count === 1
    ? l10n.t('about once {0}', period)
    : l10n.t('about {0} {1}', formatInteger(count), period);
}

/** Adds the commands that the rate of a routine leaves out, unless they vanish in its rounding. */
export function formatRoutineRate(
  { times, count }: Activity,
  total: number,
  unread: UnreadTimes,
): string {
  const rate = unread.isEmpty ? formatRate(times) : formatReadRate(times, unread);
  const apart = total - count;
  if (apart <= (countDays(times, minDays) < minDays ? 0 : count / 20)) return rate;
  return l10n.t('{0}, plus {1} in incidents', rate, formatInteger(apart));
}

/** The results of a search count in the total, but not in the rate. */
function formatReadRate(times: Float64Array, unread: UnreadTimes): string {
  const read = unread.closeHoles(times);
  return countDays(read, 2) < 2
    ? unread.atLeast(formatTimes(times.length))
    : l10n.t('{0} in the time that was read', formatRate(read));
}

/** Formats an activity's rate before a time, without incidents. If too few acts remain, gives its total count. */
export function formatUsualRate(
  activity: Activity,
  context: AuditContext,
  untilUsecs = Infinity,
): string {
  const own = context.withoutIncidentLogins(activity);
  const usual = context.facts.unread.closeHoles(own.times.subarray(0, own.indexAt(untilUsecs)));
  if (countDays(usual, 2) > 1) return formatRate(usual);
  return l10n.t('{0} so far', formatTimes(activity.indexAt(untilUsecs)));
}

function isRound(rate: number): boolean {
  return Math.abs(Math.round(rate) - rate) <= tolerance * rate;
}

/** The rate on Monday to Friday, if nearly all of those days have the work and weekends hardly any. */
function findWorkingDayRate(
  times: Float64Array,
  first: number,
  last: number,
  days: number,
): number | undefined {
  // Day 2 of 1970 was a Saturday.
  const isWeekend = (one: number): boolean => (one + 5) % 7 < 2;
  let weekdays = 0;
  let onWeekends = 0;
  for (let one = first; one <= last; one++) {
    if (!isWeekend(one)) weekdays++;
    else
      onWeekends += firstAtLeast(times, (one + 1) * dayUsecs) - firstAtLeast(times, one * dayUsecs);
  }
  const rate = (times.length - onWeekends) / weekdays;
  const isFit = weekdays <= last - first && 20 * onWeekends < times.length;
  return isFit && slack * days >= weekdays && isRound(rate) ? Math.round(rate) : undefined;
}
