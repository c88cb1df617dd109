import { isMoment, lengthBack, namedTime, parseTimeInput } from './timeInput';

const usecsASecond = 1_000_000;

/** What `start` and `end` mean, Unix µs. */
export interface LogTimes {
  readonly first: number;
  readonly last: number;
}

/**
 * Reads a moment in any form of `parseTimeBack`. A time to the second or the millisecond means all of it: an event is
 * mostly shown without its last digits, and is to be included when its time is typed.
 *
 * @param now Unix ms
 * @returns Unix µs; undefined for anything else
 */
export function parseMoment(text: string, now: number, log?: LogTimes): number | undefined {
  const typed = text.trim();
  const { first = 0, last = now * 1000 } = log ?? {};
  // A time of day, or a day without its year, is one of the log.
  const context = { near: last, first, last, now: now * 1000 };
  const usecs = lengthBack(typed, now * 1000) ?? parseTimeInput(typed, context);
  if (usecs === undefined || !isMoment(usecs) || usecs < 0) return undefined;
  const named = /\d/.test(typed) ? namedTime(typed, context) : undefined;
  if (named?.from !== usecs || named.to - named.from >= usecsASecond) return usecs;
  const step = usecs % usecsASecond === 0 ? usecsASecond : usecs % 1000 === 0 ? 1000 : 1;
  return usecs + step - 1;
}
