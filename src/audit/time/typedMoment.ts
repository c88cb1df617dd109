import { isMoment, lengthBack, namedTime, parseTimeInput } from './timeInput';

const usecsASecond = 1_000_000;

/** What `start` and `end` mean, Unix µs. */
export interface LogTimes {
  readonly first: number;
  readonly last: number;
}

/**
 * Parses any form that `parseTimeBack` accepts. A time given to the second or millisecond resolves
 * to the end of that unit: displayed times are truncated, and typing one should include its event.
 * @param now Unix ms
 * @returns Unix µs, or undefined
 */
export function parseMoment(text: string, now: number, log?: LogTimes): number | undefined {
  const typed = text.trim();
  const { first = 0, last = now * 1000 } = log ?? {};
  // A missing date or year is taken from the log.
  const context = { near: last, first, last, now: now * 1000 };
  const usecs = lengthBack(typed, now * 1000) ?? parseTimeInput(typed, context);
  if (usecs === undefined || !isMoment(usecs) || usecs < 0) return undefined;
  const named = /\d/.test(typed) ? namedTime(typed, context) : undefined;
  if (named?.from !== usecs || named.to - named.from >= usecsASecond) return usecs;
  const step = usecs % usecsASecond === 0 ? usecsASecond : usecs % 1000 === 0 ? 1000 : 1;
  return usecs + step - 1;
}
