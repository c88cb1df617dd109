/** The precision of a time text, in µs: 1,000 for `03:12:07.140`, a minute for `03:12`. */
export function timeUnit(words: string): number {
  const [, second, fraction = ''] = /\d\d:\d\d(?::(\d\d)(?:\.(\d{1,6}))?)?/.exec(words) ?? [];
  return second === undefined ? 60_000_000 : 10 ** (6 - fraction.length);
}
