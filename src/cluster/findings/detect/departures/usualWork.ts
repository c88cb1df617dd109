import { groupedBy } from '../../../../log/maps';
import { firstAtLeast } from '../../../../log/ordering/binarySearch';
import { median } from '../../../../log/ordering/median';
import type { Activity } from '../../activity/activity';
import type { Thresholds } from '../../rules/rule';
import { day, week } from '../../series';

/** A stretch of time, in Unix µs. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** What the same stretch of other days had. All are medians. */
export interface UsualWork {
  readonly count: number;
  /** How many of those acts are at least `grain` apart. Counting stops at a limit. */
  readonly moments: number;
  /** When the first act would have come, Unix µs. */
  readonly due: number;
  /** How many days it was compared with. */
  readonly days: number;
}

export interface Comparison {
  /** The least time between two moments, in µs. */
  readonly grain: number;
  /** How many moments make a stretch busy, and where to stop counting. */
  readonly least: number;
  readonly most: number;
  /** Whether later days count too, because there are few earlier ones. */
  readonly isEarly: boolean;
  /** Earlier silences, which say nothing about what is usual. */
  readonly excluded: readonly Stretch[];
}

/**
 * Measures the same hours on other days. Weekdays on which those hours are never busy are days of rest,
 * and are left out unless the stretch itself falls on one. That way, no time zone is needed.
 * @param times ascending
 * @returns undefined unless the stretch is nearly always busy
 */
export function usualWork(
  times: Float64Array,
  { from, to }: Stretch,
  { grain, least, most, isEarly, excluded }: Comparison,
  { comparedDays, pastDays, restDays, usualPercent }: Thresholds,
): UsualWork | undefined {
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  const countAt = (back: number): number =>
    firstAtLeast(times, to - back * day) - firstAtLeast(times, from - back * day);
  // Most pauses are ordinary, and the last weeks show that at a glance.
  const weeks = Math.ceil((to - from) / week);
  const isQuiet = (back: number): boolean => from - back * day >= first && countAt(back) < least;
  if (isQuiet(7 * weeks) && isQuiet(7 * weeks + 7)) return undefined;
  const others = [];
  for (let back = isEarly ? -comparedDays : 1; back <= comparedDays; back++) {
    const [start, end] = [from - back * day, to - back * day];
    if (start < first - day / 2 || end > last || (start < to && end > from)) continue;
    if (excluded.some((one) => start < one.to && end > one.from)) continue;
    const index = firstAtLeast(times, start);
    const count = firstAtLeast(times, end) - index;
    // An empty stretch before the first act may only mean that the log had not begun.
    if (start < first && count === 0) continue;
    const moments = momentsOf(times.subarray(index, index + count), grain, most);
    others.push({
      weekday: ((back % 7) + 7) % 7,
      count,
      moments,
      wait: (times[index] ?? 0) - start,
    });
  }
  const weekdays = [...groupedBy(others, ({ weekday }) => weekday)];
  const working = weekdays.filter(
    ([weekday, own]) => weekday === 0 || own.some(({ moments }) => moments >= least),
  );
  const compared = working.flatMap(([, own]) => own);
  const isUsual = (some: typeof compared): boolean =>
    100 * some.filter(({ moments }) => moments >= least).length >= usualPercent * some.length;
  const same = compared.filter(({ weekday }) => weekday === 0);
  const isWeekly = same.length >= restDays && weekdays.length - working.length > restDays;
  if (!isUsual(same) || (same.length < pastDays && !isUsual(compared))) return undefined;
  if (!isWeekly && (compared.length < pastDays || weekdays.length - working.length > restDays))
    return undefined;
  const typical = same.length > 0 ? same : compared;
  return {
    count: median(typical.map(({ count }) => count)),
    moments: median(typical.map(({ moments }) => moments)),
    due: from + median(typical.map(({ wait }) => wait)),
    days: compared.length,
  };
}

/** Counts acts that are at least `grain` apart, so that a batch is not taken for steady work. */
function momentsOf(times: Float64Array, grain: number, most: number): number {
  let moments = 0;
  for (let at = 0; at < times.length && moments < most; moments++)
    at = Math.max(at + 1, firstAtLeast(times, (times[at] ?? 0) + grain));
  return moments;
}

/**
 * The shortest pause that means that a scheduled job has missed runs, in µs. Infinity if the work has no
 * steady schedule.
 */
export function overdueAfter(activity: Activity, thresholds: Thresholds): number {
  const { stopLength, stopRuns, schedulePercent, scheduleRuns, usualPercent } = thresholds;
  const { times } = activity;
  const starts = Array.from(activity.runs(stopLength), ({ from }) => times[from] ?? 0);
  const pauses = starts.slice(1).map((time, at) => time - (starts[at] ?? 0));
  const beat = median(pauses);
  const overdue = (stopRuns + 0.5) * beat;
  const others = pauses.filter((pause) => 100 * Math.abs(pause - beat) > schedulePercent * beat);
  const steady = pauses.length - others.length;
  // Nights and weekends interrupt a schedule, always for about as long.
  const rest = median(others.filter((pause) => pause > overdue));
  const slips = others.filter((pause) => !(pause > overdue && Math.abs(pause - rest) <= beat / 2));
  const isSchedule =
    steady >= Math.max(scheduleRuns, pauses.length / 2) &&
    100 * (pauses.length - slips.length + 1) >= usualPercent * pauses.length;
  if (!isSchedule) return Infinity;
  // A job that now and then misses a run must miss more.
  return slips.filter((pause) => pause > beat && pause <= overdue).length > 1
    ? thresholds.alikeFactor * overdue
    : overdue;
}
