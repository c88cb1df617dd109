import { dayMs, hourMs, minuteMs, msToUsecs, secondMs, usecsToMs } from '../../log/time/units';
import type { TimeFormatter } from './timeFormatter';

export interface TimeTick {
  readonly timeMs: number;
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
  fromMs: number,
  toMs: number,
  format: TimeFormatter,
  maxTicks = 8,
): readonly TimeTick[] {
  const intervalMs = intervalsMs.find((one) => (toMs - fromMs) / one <= maxTicks) ?? toMs - fromMs;
  const midnight = usecsToMs(format.dayStartUsecs(msToUsecs(fromMs)));
  const ticks: TimeTick[] = [];
  const start = midnight + Math.floor((fromMs - midnight) / intervalMs) * intervalMs;
  for (let even = start; even <= toMs; even += intervalMs) {
    // Midnight moves by an hour when the clocks change.
    const timeMs =
      intervalMs >= dayMs ? usecsToMs(format.dayStartUsecs(msToUsecs(even + dayMs / 2))) : even;
    if (timeMs < fromMs || timeMs > toMs) continue;
    const isMidnight = format.dayStartUsecs(msToUsecs(timeMs)) === msToUsecs(timeMs);
    const label =
      intervalMs >= dayMs || isMidnight
        ? format.date(msToUsecs(timeMs))
        : intervalMs < minuteMs
          ? format.time(msToUsecs(timeMs))
          : format.minute(msToUsecs(timeMs));
    ticks.push({ timeMs, label });
  }
  return ticks;
}
