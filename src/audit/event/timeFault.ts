import type { TimeValue } from '../text/values';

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
export function timeFault(value: string, time: TimeValue): TimeFault | undefined {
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
