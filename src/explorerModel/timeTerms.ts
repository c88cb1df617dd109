import { timeTerm } from '../audit/search/filterSearch';

/**
 * The terms for an inclusive range, Unix µs, widened to whole seconds for readability. An infinite
 * end is omitted.
 */
export function timeTerms(from: number, to: number): readonly string[] {
  const second = (usecs: number): bigint => BigInt(Math.floor(usecs / 1e6)) * 1_000_000n;
  return [
    Number.isFinite(from) ? timeTerm('since', second(from)) : undefined,
    Number.isFinite(to) ? timeTerm('until', second(to) + 1_000_000n) : undefined,
  ].filter((term) => term !== undefined);
}
