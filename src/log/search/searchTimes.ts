import {
  isInDateRange,
  nextDateUsecs,
  nextTimeOfDayUsecs,
  parseNamedTime,
  parseTimeBackUsecs,
  type TimeContext,
  type LogTimes,
} from '../time/timeInput';
import type { UsecsRange } from '../time/units';

/** The reference for relative times, Unix µs. */
export interface SearchClock extends TimeContext {
  readonly nowUsecs: number;
  /** For a range without a start of its own: an end such as `17:00` is the first after this time. */
  readonly startUsecs?: number | undefined;
}

export const allTimes: UsecsRange = { from: -Infinity, to: Infinity };

/** The reference when there is no log: times are relative to now. */
export function clockOfNow(nowUsecs: number): SearchClock {
  return { nearUsecs: nowUsecs, firstUsecs: 0, lastUsecs: nowUsecs, nowUsecs };
}

/** The reference for logs that have ended: their last event, or now if they have no times. */
export function clockOfLogs(times: LogTimes | undefined, nowUsecs: number): SearchClock {
  if (times === undefined || !Number.isFinite(times.lastUsecs)) return clockOfNow(nowUsecs);
  return {
    nowUsecs,
    nearUsecs: times.lastUsecs,
    firstUsecs: times.firstUsecs,
    lastUsecs: times.lastUsecs,
    lastCredibleUsecs: times.lastCredibleUsecs,
  };
}

/** Whether a range overlaps the time from a log's first event to its last. */
export function overlapsLog(
  { from, to }: UsecsRange,
  { firstUsecs, lastUsecs }: LogTimes,
): boolean {
  return from < to && firstUsecs < to && lastUsecs >= from;
}

/**
 * Parses any form that `parseTimeBackUsecs` accepts: `2h`, `now-3d`, `yesterday`, `2026-03-12T03:12Z`.
 * @param sinceUsecs the start of the range; a time of day then means its next occurrence
 * @returns Unix µs, or undefined if invalid
 */
export function parseSearchUsecs(
  text: string,
  clock: SearchClock,
  sinceUsecs?: number,
): number | undefined {
  const typed = text.trim();
  const usecs =
    (sinceUsecs === undefined
      ? undefined
      : nextTimeOfDayUsecs(typed, { ...clock, nearUsecs: sinceUsecs })) ??
    parseTimeBackUsecs(typed, clock);
  return usecs !== undefined && isInDateRange(usecs) && usecs >= 0 ? usecs : undefined;
}

/**
 * Parses the end of a range. A time of day, a date without a year and `+10m` are relative to its start.
 * If the start is itself relative, like `2d`, then `04:00` means the most recent 04:00.
 * @param start the start as typed
 * @param fromUsecs the parsed start
 */
export function parseSearchEndUsecs(
  end: string,
  start: string,
  fromUsecs: number,
  clock: SearchClock,
): number | undefined {
  if (/^\s*\+/.test(end)) {
    return parseSearchUsecs(end, { ...clock, nearUsecs: fromUsecs, lastUsecs: fromUsecs });
  }
  const last = parseSearchUsecs(end, clock);
  const isDistance = isRelativeTime(start, clock);
  if (isDistance && last !== undefined && last > fromUsecs) return last;
  const usecs = parseSearchUsecs(end, clock, fromUsecs);
  const isBefore = usecs !== undefined && usecs < fromUsecs;
  return isBefore ? (nextDateUsecs(end, fromUsecs, clock) ?? usecs) : usecs;
}

/** Whether a time is relative, like `2h`. */
export function isRelativeTime(text: string, clock: SearchClock): boolean {
  const later = {
    ...clock,
    nearUsecs: clock.nearUsecs + 1,
    lastUsecs: clock.lastUsecs + 1,
    lastCredibleUsecs: (clock.lastCredibleUsecs ?? clock.nearUsecs) + 1,
    nowUsecs: clock.nowUsecs + 1,
  };
  const usecs = parseSearchUsecs(text, clock);
  return usecs !== undefined && parseSearchUsecs(text, later) === usecs + 1;
}

/** The day, minute, second or fraction of a second that a pasted time names. */
export function parsePastedPeriod(text: string, clock: SearchClock): UsecsRange | undefined {
  // The log prints the month first.
  const named = parseNamedTime(text.replace(/^(\d\d)\/(\d\d)\/(\d\d)/, '20$3-$1-$2'), clock);
  if (named === undefined) return undefined;
  const digits = /usecs:/i.test(text) ? 6 : /:\d\d[.,](\d{1,6})/.exec(text)?.[1]?.length;
  const to = digits === undefined ? named.to + 1 : named.from + 10 ** (6 - digits);
  return { from: named.from, to };
}
