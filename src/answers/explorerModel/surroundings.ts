import { timeTerms } from '../../log/search/searchText';

/** Half an hour, in µs. */
const marginUsecs = 1800e6;

/** The search for everything around a time or a range, Unix µs. Without a time it finds all. */
export function searchAround(from: number, to = from): string {
  return Number.isFinite(from)
    ? timeTerms(Math.max(0, from - marginUsecs), to + marginUsecs).join(' ')
    : '';
}
