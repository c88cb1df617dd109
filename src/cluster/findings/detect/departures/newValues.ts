import { firstAtLeast } from '../../../../log/collections/binarySearch';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs } from '../../../../log/time/units';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { dayOf, countDays, eachInSteps, splitRuns } from '../../../series';

/** An occasion on which a routine used a new key, or one that it had not used for a long time. */
export interface NewValue {
  /** The indexes of its acts in the activity. */
  readonly indexes: readonly number[];
  /** The first act of each value that was used before. */
  usual(): readonly number[];
  /** How many acts came before it, and on how many days. */
  readonly earlier: number;
  readonly days: number;
  /** For a value that is used again: how long it had been unused in the time that was read, in µs. */
  readonly pause: number | undefined;
  /** Whether it went on to be used on enough days to be part of the routine. */
  readonly isAdopted: boolean;
}

/** What is known of one value. Times are Unix µs. */
interface Use {
  readonly first: number;
  readonly began: number;
  last: number;
  longestPause: number;
  days: number;
  /** The acts of the occasion on which it is new or back, until that occasion ends. */
  open: number[] | undefined;
}

/**
 * Finds the new values of a routine. If new values are normal for it, as with a key for each tenant,
 * there are none.
 * @param values for each act; negative if it is unknown
 * @param needsRepeat whether to require a day on which the routine used no new value
 */
export function* findNewValues(
  activity: Activity,
  values: Int32Array,
  needsRepeat: boolean,
  context: AuditContext,
): Steps<readonly NewValue[]> {
  const { occasionPause, retiredAfter, pauseFactor, routineDays } = context.thresholds;
  const { times } = activity;
  const { unread } = context.facts;
  const uses = new Map<number, Use>();
  const starts: { use: Use; time: number; indexes: number[]; pause: number | undefined }[] = [];
  yield* eachInSteps(times.length, (at) => {
    const value = values[at] ?? -1;
    const time = times[at] ?? 0;
    if (value < 0) return;
    let use = uses.get(value);
    const pause = time - (use?.last ?? time);
    const unused = unread.readLength(time - pause, time);
    // The routine must have gone on in the meantime, with other values.
    const isBack =
      use !== undefined &&
      unused >= Math.max(retiredAfter, pauseFactor * use.longestPause) &&
      countDays(times.subarray(activity.indexAt(use.last + dayUsecs), at), routineDays + 1) >
        routineDays;
    if (use === undefined || isBack) {
      use ??= { first: at, began: time, last: time, longestPause: 0, days: 1, open: undefined };
      uses.set(value, use);
      use.open = [];
      starts.push({ use, time, indexes: use.open, pause: isBack ? unused : undefined });
    } else if (pause > occasionPause || time - (times[use.open?.[0] ?? 0] ?? 0) >= dayUsecs)
      use.open = undefined;
    use.open?.push(at);
    if (dayOf(time) > dayOf(use.last)) use.days++;
    use.longestPause = Math.max(use.longestPause, unused);
    use.last = time;
  });
  const { startPeriod, learningPeriod, routineSpan, novelDays, patternFactor } = context.thresholds;
  const novel = starts.filter(({ use, time, pause }) => {
    const age = time - activity.firstUsecs;
    const isRoutine =
      use.days >= routineDays && (dayOf(use.last) - dayOf(use.began)) * dayUsecs >= routineSpan;
    return pause !== undefined || !(age < startPeriod || (age < learningPeriod && isRoutine));
  });
  const allDays = new Set(novel.map(({ time }) => dayOf(time))).size;
  const usualDays = countDays(times) - 1 - allDays;
  const hasPattern =
    (allDays <= novelDays || allDays * patternFactor <= usualDays) &&
    !(needsRepeat && usualDays < 1);
  const workDays = activity.perDay.map((one) => dayOf(one.dayStartUsecs));
  const daysBefore = (time: number): number => firstAtLeast(workDays, dayOf(time));
  let novelDaysSoFar = 0;
  let today = NaN;
  // A value that broke the pattern at the time stays a finding, however many new values follow.
  const kept = novel.filter(({ time }) => {
    if (dayOf(time) !== today) [novelDaysSoFar, today] = [novelDaysSoFar + 1, dayOf(time)];
    return hasPattern || novelDaysSoFar * patternFactor <= daysBefore(time) - novelDaysSoFar;
  });
  const acts = kept
    .flatMap((start) =>
      start.indexes.map((index) => ({ index, timeUsecs: times[index] ?? 0, start })),
    )
    .sort((one, other) => one.index - other.index);
  return splitRuns(acts, occasionPause).map((own) => {
    const { index = 0, timeUsecs = 0, start } = own[0] ?? {};
    return {
      indexes: own.map((act) => act.index),
      usual: () => [...uses.values()].flatMap(({ first }) => (first < index ? first : [])),
      earlier: index,
      days: daysBefore(timeUsecs),
      pause: start?.pause,
      isAdopted: own.some(
        (act) => act.start.pause === undefined && act.start.use.days >= routineDays,
      ),
    };
  });
}
