import {
  isInDateRange,
  nextTimeOfDay,
  parseNamedTime,
  parseTimeBack,
  type TimeContext,
  type LogTimes,
} from '../time/timeInput';
import type { UsecsRange } from '../time/units';

/** The reference for relative times, Unix µs. */
export interface SearchClock extends TimeContext {
  readonly now: number;
  /** For a range without a start of its own: an end such as `17:00` is the first after this time. */
  readonly start?: number | undefined;
}

export const allTimes: UsecsRange = { from: -Infinity, to: Infinity };

/** The reference when there is no log: times are relative to now. */
export function clockOfNow(now: number): SearchClock {
  return { near: now, first: 0, last: now, now };
}

/** The reference for logs that have ended: their last event, or now if they have no times. */
export function clockOfLogs(times: LogTimes | undefined, now: number): SearchClock {
  if (times === undefined || !Number.isFinite(times.last)) return clockOfNow(now);
  return { now, near: times.last, first: times.first, last: times.last };
}

/** Whether a range overlaps the time from a log's first event to its last. */
export function overlapsLog({ from, to }: UsecsRange, { first, last }: LogTimes): boolean {
  return from < to && first < to && last >= from;
}

/**
 * Parses any form that `parseTimeBack` accepts: `2h`, `now-3d`, `yesterday`, `2026-03-12T03:12Z`.
 * @param since the start of the range; a time of day then means its next occurrence
 * @returns Unix µs, or undefined if invalid
 */
export function parseSearchTime(
  text: string,
  clock: SearchClock,
  since?: number,
): number | undefined {
  const typed = text.trim();
  const usecs =
    (since === undefined ? undefined : nextTimeOfDay(typed, { ...clock, near: since })) ??
    parseTimeBack(typed, clock);
  return usecs !== undefined && isInDateRange(usecs) && usecs >= 0 ? usecs : undefined;
}

/**
 * Parses the end of a range. A time of day and `+10m` are relative to its start. If the start is
 * itself relative, like `2d`, then `04:00` means the most recent 04:00.
 * @param start the start as typed
 * @param from the parsed start
 */
export function parseSearchEnd(
  end: string,
  start: string,
  from: number,
  clock: SearchClock,
): number | undefined {
  if (/^\s*\+/.test(end)) {
    return parseSearchTime(end, { ...clock, near: from, last: from });
  }
  const last = parseSearchTime(end, clock);
  const isDistance = isRelativeTime(start, clock);
  return isDistance && last !== undefined && last > from ? last : parseSearchTime(end, clock, from);
}

/** Whether a time is relative, like `2h`. */
export function isRelativeTime(text: string, clock: SearchClock): boolean {
  const later = { ...clock, near: clock.near + 1, last: clock.last + 1, now: clock.now + 1 };
  const usecs = parseSearchTime(text, clock);
  return usecs !== undefined && parseSearchTime(text, later) === usecs + 1;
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
