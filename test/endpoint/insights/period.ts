const secondMs = 1000;
const minuteMs = 60 * secondMs;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;

/** Each unit's length in ms and its maximum count. */
const units: readonly (readonly [names: readonly string[], ms: number, most: number])[] = [
  [['ms', 'msec', 'millisecond'], 1, 1000],
  [['s', 'sec', 'second'], secondMs, 60],
  [['m', 'min', 'minute'], minuteMs, 60],
  [['h', 'hr', 'hour'], hourMs, 24],
  [['d', 'day'], dayMs, Infinity],
  [['w', 'week'], 7 * dayMs, Infinity],
];

/**
 * Converts `5m`, `1hr` or `2days` to ms, capped at the unit's maximum; undefined if invalid. Months
 * and longer are not supported. Source: CloudWatch Logs User Guide, datetime functions.
 */
export function periodMs(text: string): number | undefined {
  const [, count = '', name = ''] = /^(\d+)([a-z]+)$/i.exec(text) ?? [];
  const unit = units.find(([names]) => names.some((one) => name === one || name === `${one}s`));
  if (unit === undefined) return undefined;
  const [, ms, most] = unit;
  return Math.min(Number(count), most) * ms;
}
