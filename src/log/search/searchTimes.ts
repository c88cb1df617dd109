import { isMoment, nextTimeOfDay, parseTimeBack, type TimeContext } from '../time/timeInput';

/** The reference for relative times, Unix µs. */
export type SearchClock = TimeContext & { readonly now: number };

/** The range [from, to), Unix µs. */
export interface SearchedTime {
  readonly from: number;
  readonly to: number;
  /** Never set: see `TimeRange`. */
  readonly unit?: 'µs';
}

export const allTimes: SearchedTime = { from: -Infinity, to: Infinity };

/** The reference when there is no log: times are relative to now. */
export function clockOfNow(now: number): SearchClock {
  return { near: now, first: 0, last: now, now };
}

/**
 * Parses any form that `parseTimeBack` accepts: `2h`, `now-3d`, `yesterday`, `2026-03-12T03:12Z`.
 * @param since the start of the range; a time of day then means its next occurrence
 * @returns Unix µs, or undefined if invalid
 */
export function readTime(text: string, clock: SearchClock, since?: number): number | undefined {
  const typed = text.trim();
  const usecs =
    (since === undefined ? undefined : nextTimeOfDay(typed, { ...clock, near: since })) ??
    parseTimeBack(typed, clock);
  return usecs !== undefined && isMoment(usecs) && usecs >= 0 ? usecs : undefined;
}

/**
 * Parses the end of a range. A time of day and `+10m` are relative to its start. If the start is
 * itself relative, like `2d`, then `04:00` means the most recent 04:00.
 * @param start the start as typed
 * @param from the parsed start
 */
export function readEnd(
  end: string,
  start: string,
  from: number,
  clock: SearchClock,
): number | undefined {
  if (/^\s*\+/.test(end)) {
    return readTime(end, { ...clock, near: from, last: from });
  }
  const last = readTime(end, clock);
  const isDistance = isFromClock(start, clock);
  return isDistance && last !== undefined && last > from ? last : readTime(end, clock, from);
}

/** Whether a time is relative, like `2h`. */
function isFromClock(text: string, clock: SearchClock): boolean {
  const later = {
    near: clock.near + 1,
    first: clock.first,
    last: clock.last + 1,
    now: clock.now + 1,
  };
  const usecs = readTime(text, clock);
  return usecs !== undefined && readTime(text, { ...clock, ...later }) === usecs + 1;
}
