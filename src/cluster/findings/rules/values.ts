import { wildcardTest, type TextTest } from '../../../log/text/wildcard';
import { parseDuration } from '../../../log/time/duration';

/**
 * A column's type. `length` is a duration in µs, `age` is a `DurationBounds`, and `times` counts
 * earlier events. A rule may write a `TextKind` in several ways: see `ruleValues.ts`.
 */
export type ColumnKind = 'number' | 'flag' | 'length' | 'age' | 'times' | 'text' | TextKind;
export type TextKind = 'user' | 'opcode' | 'key' | 'hsm' | 'role' | 'keyKind' | 'origin';

/** Counts some events before a row: those within a duration in µs, or else all. */
export type EarlierEvents = (within?: number) => number;

/** A duration that the log shows only to lie between two limits, in µs. */
export interface DurationBounds {
  readonly least: number;
  readonly most: number;
}

/** Undefined if the log does not say. */
export type FactValue = string | number | boolean | DurationBounds | EarlierEvents | undefined;

/** A condition on a column: a value, a list of alternatives, or a comparison. */
export type Condition =
  | string
  | number
  | boolean
  | readonly (string | number)[]
  | {
      readonly not?: string | number | readonly (string | number)[];
      /** A number, or a duration such as `90d`. */
      readonly atLeast?: number | string;
      readonly lessThan?: number | string;
      /** Counts only the earlier events within this duration, such as `10m`. */
      readonly within?: string;
    };

/** Conditions by column, all of which must hold. An unknown value never matches. */
export type Where = Readonly<Record<string, Condition>>;

export function isList(condition: Condition): condition is readonly (string | number)[] {
  return Array.isArray(condition);
}

type Test = (value: FactValue) => boolean;

/**
 * Compiles a condition. An unknown value never matches, so missing events cannot cause a finding.
 */
export function compileCondition(condition: Condition): Test {
  if (typeof condition !== 'object') return compileOneOf([condition]);
  if (isList(condition)) return compileOneOf(condition);
  const isExcluded = condition.not === undefined ? undefined : compileCondition(condition.not);
  const [atLeast, lessThan, within] = [condition.atLeast, condition.lessThan, condition.within].map(
    (one) => (one === undefined ? undefined : parseAmount(one)),
  );
  return (value) => {
    if (value === undefined || isExcluded?.(value) === true) return false;
    const number = typeof value === 'function' ? value(within) : value;
    const least = typeof number === 'object' ? number.least : Number(number);
    const most = typeof number === 'object' ? number.most : least;
    return (
      (atLeast === undefined || least >= atLeast) && (lessThan === undefined || most < lessThan)
    );
  };
}

/** Like `compileCondition`, but an unknown value or a range matches if it could meet the condition. */
export function compileMayMatch(condition: Condition): Test {
  const test = compileCondition(condition);
  return (value) =>
    value === undefined ||
    test(typeof value === 'object' ? { least: value.most, most: value.least } : value);
}

/** Compiles the conditions of a rule or an exception. */
export function compileWhere(where: Where): (row: { value(column: string): FactValue }) => boolean {
  const tests = Object.entries(where).map(([column, condition]) => ({
    column,
    test: compileCondition(condition),
  }));
  return (row) => {
    for (const { column, test } of tests) if (!test(row.value(column))) return false;
    return true;
  };
}

/** Text is compared without case. In it, `*` is a wildcard and `\*` a literal asterisk. */
function compileOneOf(wanted: readonly (string | number | boolean)[]): Test {
  const all = wanted.map((one) => String(one).toLowerCase());
  const texts = new Set(all.filter((text) => !text.includes('*')));
  const patterns = all.filter((text) => text.includes('*')).map(patternTest);
  const amounts = wanted.map((one) => (typeof one === 'string' ? parseAmount(one) : one));
  return (value) => {
    if (typeof value === 'string') {
      const text = value.toLowerCase();
      return texts.has(text) || patterns.some((isLike) => isLike(text));
    }
    if (typeof value === 'function') return wanted.includes(value());
    return amounts.some((one) => one === value);
  };
}

/** The values that a condition accepts, in lower case, for an index. Undefined for ranges and wildcards. */
export function exactValues(condition: Condition): readonly unknown[] | undefined {
  if (typeof condition === 'object' && !isList(condition)) return undefined;
  const wanted = [condition].flat();
  if (wanted.some((one) => String(one).includes('*'))) return undefined;
  const amounts = wanted.map((one) => (typeof one === 'string' ? parseAmount(one) : one));
  return [...wanted.map((one) => String(one).toLowerCase()), ...amounts];
}

export function exactForm(value: FactValue): unknown {
  if (typeof value === 'string') return value.toLowerCase();
  return typeof value === 'function' ? value() : value;
}

/** Escapes wildcards. */
export function escapeWildcards(text: string): string {
  return text.replaceAll('*', '\\*');
}

function patternTest(pattern: string): TextTest {
  return wildcardTest(pattern.split(/(?<!\\)\*/).map((part) => part.replaceAll('\\*', '*')));
}

/** Parses a duration such as `90d` to µs, or NaN. Numbers pass through. */
export function parseAmount(wanted: number | string): number {
  if (typeof wanted === 'number') return wanted;
  const length = parseDuration(wanted);
  return length === undefined || length.months > 0 ? NaN : length.usecs;
}
