import { dayMs, hourMs, minuteMs, msToUsecs, secondMs, usecsToMs } from '../../log/time/units';
import type { TimeFormatter } from './timeFormatter';

export interface TimeTick {
  readonly timeMs: number;
  readonly label: string;
  /** Whether the label gives the year, which then holds for the following ones. */
  readonly hasYear?: boolean;
}

/** Possible tick intervals, in ms. Each is at most twice the last, so a chart has at least half of `maxTicks`. */
const intervalsMs = [
  ...[1, 2, 3, 5, 10, 15, 30].map((count) => count * secondMs),
  ...[1, 2, 3, 5, 10, 15, 30].map((count) => count * minuteMs),
  ...[1, 2, 3, 6, 12].map((count) => count * hourMs),
  ...[1, 2, 4, 7, 10, 14, 28, 56, 91, 182, 364, 728, 1456].map((count) => count * dayMs),
];

/**
 * Round times in a range of Unix ms, few enough that their labels do not overlap. A year is given
 * once, and the current one only after another.
 */
export function chooseTimeTicks(
  fromMs: number,
  toMs: number,
  format: TimeFormatter,
  dateForm: 'date' | 'shortDate',
  maxTicks = 8,
): readonly TimeTick[] {
  const intervalMs = intervalsMs.find((one) => (toMs - fromMs) / one <= maxTicks) ?? toMs - fromMs;
  const midnight = usecsToMs(format.dayStartUsecs(msToUsecs(fromMs)));
  const ticks: TimeTick[] = [];
  const start = midnight + Math.floor((fromMs - midnight) / intervalMs) * intervalMs;
  let year = format.year(format.nowMs());
  for (let even = start; even <= toMs; even += intervalMs) {
    // Midnight moves by an hour when the clocks change.
    const timeMs =
      intervalMs >= dayMs ? usecsToMs(format.dayStartUsecs(msToUsecs(even + dayMs / 2))) : even;
    if (timeMs < fromMs || timeMs > toMs) continue;
    const usecs = msToUsecs(timeMs);
    if (intervalMs >= dayMs || format.dayStartUsecs(usecs) === usecs) {
      const hasYear = format.year(timeMs) !== year;
      year = format.year(timeMs);
      ticks.push({ timeMs, label: format[dateForm](usecs, hasYear), hasYear });
    } else {
      const label = intervalMs < minuteMs ? format.time(usecs) : format.minute(usecs);
      ticks.push({ timeMs, label });
    }
  }
  return ticks;
}
