import { dayMs, minuteMs } from '../../src/log/time/units';
import { until } from './until';

/**
 * Waits until the next minute lies within one UTC day. For tests in VS Code, whose clock must run.
 * @param pastMs how much of the past must lie in that day too
 */
export function avoidMidnight(pastMs = 0): Promise<void> {
  const isClear = (): boolean => {
    const sinceMidnightMs = Date.now() % dayMs;
    return sinceMidnightMs >= pastMs && sinceMidnightMs < dayMs - minuteMs;
  };
  return until('midnight has passed', isClear, pastMs + 2 * minuteMs);
}
