import { dayMs, hourMs, minuteMs, secondMs } from '../../log/time/units';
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
  const midnight = format.dayStart(from * 1000) / 1000;
  const ticks: TimeTick[] = [];
  const start = midnight + Math.floor((from - midnight) / intervalMs) * intervalMs;
  for (let even = start; even <= to; even += intervalMs) {
    // Midnight moves by an hour when the clocks change.
    const time = intervalMs >= dayMs ? format.dayStart((even + dayMs / 2) * 1000) / 1000 : even;
    if (time < from || time > to) continue;
    const isMidnight = format.dayStart(time * 1000) === time * 1000;
    const label =
      intervalMs >= dayMs || isMidnight
        ? format.date(time * 1000)
        : intervalMs < minuteMs
          ? format.time(time * 1000)
          : format.minute(time * 1000);
    ticks.push({ time, label });
  }
  return ticks;
}
