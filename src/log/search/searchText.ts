import { OutcomeCode, type Outcome } from '../event/outcome';
import { isoMicroseconds } from '../time/moments';
import { secondsToBigUsecs, secondUsecs, type UsecsRange, usecsToSeconds } from '../time/units';
import type { Search } from './search';
import { appendTerms, applyEdits } from './searchEdits';
import type { SearchField } from './searchFields';
import { formatTerm } from './searchTerms';
import { quoteSearchValue, type Offsets } from './searchTokens';
import { parseSyntax } from './searchSyntax';

/** The values of `is:`. */
export const outcomeValues: Readonly<Record<Outcome, string>> = {
  success: 'ok',
  failure: 'failed',
  unknown: 'unknown',
};

/** The value of `is:` for an `OutcomeCode`. */
export function outcomeValue(code: number): string {
  if (code === OutcomeCode.success) return outcomeValues.success;
  return code === OutcomeCode.failure ? outcomeValues.failure : outcomeValues.unknown;
}

/** The search for a time range. An open end is omitted. */
export function searchOfTime({ from, to }: UsecsRange): string {
  const term = (field: 'since' | 'until', usecs: number): string =>
    usecs > 0 && usecs <= Number.MAX_SAFE_INTEGER
      ? (timeTerm(field, BigInt(Math.round(usecs))) ?? '')
      : '';
  return appendTerms(term('since', from), term('until', to));
}

/** The text of a search with its scope, but without `since:`, `until:` and the terms that are left out. */
export function formatTerms({ text, terms }: Search): string {
  const scope = terms.flatMap(({ isScope, typed }) => (isScope ? typed : []));
  const isUsed = ({ from, to }: Offsets): boolean =>
    terms.some((term) => !term.isScope && term.from >= from && term.from < to);
  const unused = (parseSyntax(text) ?? []).filter((node) => !isUsed(node));
  return appendTerms(
    applyEdits(
      text,
      unused.map(({ from, to }) => ({ from, to, text: '' })),
    ).trim(),
    ...scope,
  );
}

/** Makes relative times such as `since:2h` absolute, for use in a URI. */
export function withFixedTimes(search: Search): string {
  return appendTerms(formatTerms(search), searchOfTime(search.time));
}

/** An absolute UTC term, safe to store. */
export function timeTerm(field: 'since' | 'until', usecs: bigint): string | undefined {
  const time = isoMicroseconds(usecs)?.replace(/\.?0+Z$/, 'Z');
  return time === undefined ? undefined : `${field}:${time}`;
}

/** The term that matches any of the values exactly; '' if there are none. */
export function formatAnyOfTerm(field: SearchField, values: readonly string[]): string {
  if (values.length === 0) return '';
  // Without quotes, an id would also match a stream that begins with it, such as its copy.
  const terms = values.map((value) =>
    field === 'hsm' ? quoteSearchValue(value) : formatTerm(field, value).slice(field.length + 1),
  );
  return `${field}:${terms.join(',')}`;
}

/**
 * The terms for an inclusive range, Unix µs, widened to whole seconds for readability. An infinite
 * end is omitted.
 */
export function timeTerms(fromUsecs: number, toUsecs: number): readonly string[] {
  const second = (usecs: number): bigint => secondsToBigUsecs(Math.floor(usecsToSeconds(usecs)));
  return [
    Number.isFinite(fromUsecs) ? timeTerm('since', second(fromUsecs)) : undefined,
    Number.isFinite(toUsecs) ? timeTerm('until', second(toUsecs) + BigInt(secondUsecs)) : undefined,
  ].filter((term) => term !== undefined);
}
