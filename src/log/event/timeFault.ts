import type { TimeValue } from '../syntax/values';
import { minuteUsecs } from '../time/units';

/**
 * What is wrong with an event's date text and `usecs`:
 * - `unread`: neither can be parsed
 * - `different`: they disagree
 * - `half`: only one can be parsed
 * - `minute`: only the date text can, and it has no seconds
 * - `cut`: `usecs` is truncated
 * - `joined`: they agree but other text follows, as when the next line lost its beginning
 */
export type TimeFault = 'unread' | 'different' | 'half' | 'minute' | 'cut' | 'joined';

/**
 * @param value the value of a `Time` line
 * @param time the result of `parseTime(value)`
 */
export function findTimeFault(value: string, time: TimeValue): TimeFault | undefined {
  const { textUsecs, usecs, usecsEnd } = time;
  if (textUsecs === undefined && usecs === undefined) return value === '' ? undefined : 'unread';
  if (usecs === undefined) {
    if (/usecs?:\s*\d/.test(value)) return 'cut';
    return /:\d\d:\d\d/.test(value) ? 'half' : 'minute';
  }
  if (textUsecs === undefined) return 'half';
  if (usecs !== textUsecs) return 'different';
  return /\w/.test(value.slice(usecsEnd)) ? 'joined' : undefined;
}

/** The precision of a time text, in µs: 1,000 for `03:12:07.140`, a minute for `03:12`. */
export function timePrecision(text: string): number {
  const [, second, fraction = ''] = /\d\d:\d\d(?::(\d\d)(?:\.(\d{1,6}))?)?/.exec(text) ?? [];
  return second === undefined ? minuteUsecs : 10 ** (6 - fraction.length);
}
