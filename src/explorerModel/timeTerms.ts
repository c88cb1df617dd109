import { timeTerm } from '../audit/search/filterSearch';

/** The terms for all between two times, Unix µs, both included: whole seconds, so that they can be read. An infinite one is left open. */
export function timeTerms(from: number, to: number): readonly string[] {
  const second = (usecs: number): bigint => BigInt(Math.floor(usecs / 1e6)) * 1_000_000n;
  return [
    Number.isFinite(from) ? timeTerm('since', second(from)) : undefined,
    Number.isFinite(to) ? timeTerm('until', second(to) + 1_000_000n) : undefined,
  ].filter((term) => term !== undefined);
}
