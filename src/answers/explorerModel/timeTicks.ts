import { dayMs, hourMs, minuteMs, msToUsecs, secondMs, usecsToMs } from '../../log/time/units';
import type { TimeFormatter } from './timeFormatter';

export interface TimeTick {
  /** Unix ms. */
  readonly time: number;
  readonly label: string;
}

/** Possible tick intervals, in ms. Each is at most twice the last, so a chart has at least half of `maxTicks`. */
const intervalsMs = [
  ...[1, 2, 3, 5, 10, 15, 30].map((count) => count * secondMs),
  ...[1, 2, 3, 5, 10, 15, 30].map((count) => count * minuteMs),
  ...[1, 2, 3, 6, 12].map((count) => count * hourMs),
  ...[1, 2, 4, 7, 10, 14, 28, 56, 91, 182, 364, 728, 1456].map((count) => count * dayMs),
];

/** Round times in a range of Unix ms, few enough that their labels do not overlap. */
export function chooseTimeTicks(
  from: number,
  to: number,
  format: TimeFormatter,
  maxTicks = 8,
): readonly TimeTick[] {
  const intervalMs = intervalsMs.find((one) => (to - from) / one <= maxTicks) ?? to - from;
  const midnight = usecsToMs(format.dayStart(msToUsecs(from)));
  const ticks: TimeTick[] = [];
  const start = midnight + Math.floor((from - midnight) / intervalMs) * intervalMs;
  for (let even = start; even <= to; even += intervalMs) {
    // Midnight moves by an hour when the clocks change.
    const time =
      intervalMs >= dayMs ? usecsToMs(format.dayStart(msToUsecs(even + dayMs / 2))) : even;
    if (time < from || time > to) continue;
    const isMidnight = format.dayStart(msToUsecs(time)) === msToUsecs(time);
    const label =
      intervalMs >= dayMs || isMidnight
        ? format.date(msToUsecs(time))
        : intervalMs < minuteMs
          ? format.time(msToUsecs(time))
          : format.minute(msToUsecs(time));
    ticks.push({ time, label });
  }
  return ticks;
}
