import { isMoment, nextTimeOfDay, parseTimeBack, type TimeContext } from '../time/timeInput';

/** What times are typed against: all of it in Unix µs. */
export type SearchClock = TimeContext & { readonly now: number };

/** A range of time in Unix µs: `from` belongs to it, `to` does not. */
export interface SearchedTime {
  readonly from: number;
  readonly to: number;
}

export const allTimes: SearchedTime = { from: -Infinity, to: Infinity };

/** The clock where no log is known: times go from now. */
export function clockOfNow(now: number): SearchClock {
  return { near: now, first: 0, last: now, now };
}

/**
 * Reads a time in all forms of `parseTimeBack`: `2h`, `now-3d`, `yesterday`, `2026-03-12T03:12Z`.
 *
 * @param since what it is the end of: a time of day is then the first one after that
 * @returns Unix µs; undefined for anything else
 */
export function readTime(text: string, clock: SearchClock, since?: number): number | undefined {
  const typed = text.trim();
  const usecs =
    (since === undefined ? undefined : nextTimeOfDay(typed, { ...clock, near: since })) ??
    parseTimeBack(typed, clock);
  return usecs !== undefined && isMoment(usecs) && usecs >= 0 ? usecs : undefined;
}

/**
 * Reads where a range ends. A time of day and `+10m` go from where it begins, but `2d` names no day: until `04:00` is
 * then the last one.
 *
 * @param start what was typed for the beginning, and `from` the time that it is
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

/** Whether a text names a time only together with a clock, as `2h` does. */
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
