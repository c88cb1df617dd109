import { timeLength } from '../time/timeLength';
import type { Condition } from './rule';

/**
 * What a column holds: a text, a number, yes or no, a length of time in µs, or how long before the row's time each of
 * some events came, in µs.
 */
export type ColumnKind = 'text' | 'number' | 'flag' | 'length' | 'times';

/** A value of a row; undefined where the log does not say. */
export type Value = string | number | boolean | readonly number[] | undefined;

type Comparison = Exclude<
  Condition,
  string | number | boolean | readonly (string | number)[] | undefined
>;

function isList(condition: Condition): condition is readonly (string | number)[] {
  return Array.isArray(condition);
}

/** Whether a value is what a condition asks for. What is not known never is: silence accuses nobody. */
export function meets(value: Value, condition: Condition): boolean {
  if (value === undefined) return false;
  if (typeof condition !== 'object') return isSame(value, condition);
  if (isList(condition)) return condition.some((one) => isSame(value, one));
  const { not, atLeast, lessThan } = condition;
  if (not !== undefined && meets(value, not)) return false;
  const number = numberOf(value, condition);
  if (atLeast !== undefined && !(number >= amount(atLeast))) return false;
  return lessThan === undefined || number < amount(lessThan);
}

/** Text may have `*` for any characters, and `\*` for an asterisk. */
function isSame(value: NonNullable<Value>, wanted: string | number | boolean): boolean {
  if (typeof value === 'string') return isLike(value, String(wanted));
  if (typeof value === 'object') return value.length === wanted;
  return value === (typeof wanted === 'string' ? amount(wanted) : wanted);
}

/** The condition that only this text meets. */
export function literal(text: string): string {
  return text.replaceAll('*', '\\*');
}

function isLike(value: string, wanted: string): boolean {
  if (!wanted.includes('*')) return value === wanted;
  const [first = '', ...others] = wanted
    .split(/(?<!\\)\*/)
    .map((part) => part.replaceAll('\\*', '*'));
  const last = others.pop();
  if (last === undefined) return value === first;
  if (value.length < first.length + last.length) return false;
  if (!value.startsWith(first) || !value.endsWith(last)) return false;
  const end = value.length - last.length;
  let at = first.length;
  for (const part of others) {
    const found = value.indexOf(part, at);
    if (found < 0 || found + part.length > end) return false;
    at = found + part.length;
  }
  return true;
}

function numberOf(value: NonNullable<Value>, { within }: Comparison): number {
  if (typeof value !== 'object') return Number(value);
  if (within === undefined) return value.length;
  const longest = amount(within);
  return value.filter((before) => before <= longest).length;
}

/** What lengths of time mean: rules have a few, and test many rows with them. */
const lengths = new Map<string, number>();

/** A number, or a length of time such as `90d` in µs; NaN for anything else. */
export function amount(wanted: number | string): number {
  if (typeof wanted === 'number') return wanted;
  let usecs = lengths.get(wanted);
  if (usecs === undefined) {
    const length = timeLength(wanted);
    usecs = length === undefined || length.months > 0 ? NaN : length.usecs;
    lengths.set(wanted, usecs);
  }
  return usecs;
}
