import { firstAtLeast } from '../../../../log/collections/binarySearch';
import { getOrAdd } from '../../../../log/collections/maps';
import { median } from '../../../../log/collections/median';
import { dayUsecs, type UsecsRange } from '../../../../log/time/units';
import type { Activity } from '../../activity/activity';
import type { Thresholds } from '../../rules/rule';

/** Work that rests on most days shows what is usual once its weekday has this many samples. */
const minWeeks = 3;

/** The median work in the same hours of other days. */
export interface UsualWork {
  readonly count: number;
  /** When the first act would have come, Unix µs. */
  readonly dueUsecs: number;
  /** How many days it was compared with. */
  readonly days: number;
}

export interface DayComparison {
  /** Acts that are closer together than this, in µs, count as one moment. */
  readonly grain: number;
  /** How many moments make a stretch busy. */
  readonly least: number;
  /** The median number of moments that the other days must reach. */
  readonly needed: number;
  /** Whether later days count too, because there are few earlier ones. */
  readonly isEarly: boolean;
  /** Earlier silences, which say nothing about what is usual. */
  readonly excluded: readonly UsecsRange[];
}

/**
 * Measures the same hours on other days. Weekdays on which those hours are never busy are days of rest,
 * and are left out unless the stretch itself falls on one. That way, no time zone is needed.
 * @param times ascending
 * @returns undefined unless the stretch is nearly always busy
 */
export function measureUsualWork(
  times: Float64Array,
  { from, to }: UsecsRange,
  { grain, least, needed, isEarly, excluded }: DayComparison,
  { comparedDays, pastDays, restDays, usualPercent }: Thresholds,
): UsualWork | undefined {
  const first = times[0] ?? 0;
  const last = times.at(-1) ?? 0;
  const reach = comparedDays * dayUsecs;
  const nearby = excluded.filter((one) => one.to > from - reach && one.from < to + reach);
  const sampleAt = (back: number): Sample | [] => {
    const start = from - back * dayUsecs;
    const end = to - back * dayUsecs;
    if (start < first - dayUsecs / 2 || end > last || (start < to && end > from)) return [];
    if (nearby.some((one) => start < one.to && end > one.from)) return [];
    const index = firstAtLeast(times, start);
    const count = firstAtLeast(times, end) - index;
    // An empty stretch before the first act may only mean that the log had not begun.
    if (start < first && count === 0) return [];
    const moments = countMoments(times.subarray(index, index + count), grain, needed);
    return { count, moments, wait: (times[index] ?? 0) - start };
  };
  /** Samples one weekday in each compared week. 0 is the weekday of the stretch itself. */
  const samplesOn = (weekday: number): readonly Sample[] => {
    const backs = [];
    for (let back = weekday; back <= comparedDays; back += 7) backs.push(back);
    for (let back = weekday - 7; isEarly && back >= -comparedDays; back -= 7) backs.push(back);
    return backs.flatMap(sampleAt);
  };
  const isBusy = ({ moments }: Sample): boolean => moments >= least;
  const isUsual = (some: readonly Sample[]): boolean =>
    100 * some.filter(isBusy).length >= usualPercent * some.length;
  const same = samplesOn(0);
  if (!isUsual(same)) return undefined;
  const weekdays = [1, 2, 3, 4, 5, 6].map(samplesOn).filter(({ length }) => length > 0);
  const working = weekdays.filter((own) => own.some(isBusy));
  const compared = [same, ...working].flat();
  const restsOften = weekdays.length - working.length > restDays;
  if (same.length < pastDays && !isUsual(compared)) return undefined;
  if (restsOften ? same.length < minWeeks : compared.length < pastDays) return undefined;
  const typical = same.length > 0 ? same : compared;
  if (!(median(typical.map(({ moments }) => moments)) >= needed)) return undefined;
  return {
    count: median(typical.map(({ count }) => count)),
    dueUsecs: from + median(typical.map(({ wait }) => wait)),
    days: compared.length,
  };
}

/** What the stretch had on another day: its acts, their moments, and the time until the first in µs. */
interface Sample {
  readonly count: number;
  readonly moments: number;
  readonly wait: number;
}

/** Counts acts that are at least `grain` apart, so that a batch is not taken for steady work. */
function countMoments(times: Float64Array, grain: number, most: number): number {
  let moments = 0;
  for (let at = 0; at < times.length && moments < most; moments++)
    at = Math.max(at + 1, firstAtLeast(times, (times[at] ?? 0) + grain));
  return moments;
}

/** Each silence asks, and a cluster that is deleted every night has thousands. */
const overdueLimits = new WeakMap<Activity, Map<Thresholds, number>>();

/**
 * The shortest pause that means that a scheduled job has missed runs, in µs. Infinity if the work has no
 * steady schedule.
 */
export function findOverdueLimit(activity: Activity, thresholds: Thresholds): number {
  const limits = getOrAdd(overdueLimits, activity, () => new Map<Thresholds, number>());
  return getOrAdd(limits, thresholds, () => measureOverdueLimit(activity, thresholds));
}

function measureOverdueLimit(activity: Activity, thresholds: Thresholds): number {
  const { stopLength, stopRuns, schedulePercent, scheduleRuns, usualPercent } = thresholds;
  const { times } = activity;
  const starts = Array.from(activity.runs(stopLength), ({ from }) => times[from] ?? 0);
  const pauses = starts.slice(1).map((time, at) => time - (starts[at] ?? 0));
  const interval = median(pauses);
  const overdue = (stopRuns + 0.5) * interval;
  const others = pauses.filter(
    (pause) => 100 * Math.abs(pause - interval) > schedulePercent * interval,
  );
  const steady = pauses.length - others.length;
  // Nights and weekends interrupt a schedule, always for about as long.
  const rest = median(others.filter((pause) => pause > overdue));
  const slips = others.filter(
    (pause) => !(pause > overdue && Math.abs(pause - rest) <= interval / 2),
  );
  const isSchedule =
    steady >= Math.max(scheduleRuns, pauses.length / 2) &&
    100 * (pauses.length - slips.length + 1) >= usualPercent * pauses.length;
  if (!isSchedule) return Infinity;
  // A job that now and then misses a run must miss twice as many.
  return slips.filter((pause) => pause > interval && pause <= overdue).length > 1
    ? 2 * overdue
    : overdue;
}
