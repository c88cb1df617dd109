import type { TimeFormatter } from '../timeFormatter';

/** The events that Live has added. */
export interface Arrivals {
  /** Up to when the log had been read before. */
  readonly sinceUsecs: number;
  /** Events from this time on are new. It may be before `sinceUsecs`, because CloudWatch gets events late. */
  readonly fromUsecs: number;
}

/** The time at which every fold ends: the next midnight, or the start of the arrivals. Unix µs. */
export function findFoldLimitUsecs(
  usecs: number,
  format: TimeFormatter,
  arrivals: Arrivals | undefined,
): number {
  const midnight = format.nextDayUsecs(usecs);
  return arrivals !== undefined && usecs < arrivals.fromUsecs
    ? Math.min(midnight, arrivals.fromUsecs)
    : midnight;
}
