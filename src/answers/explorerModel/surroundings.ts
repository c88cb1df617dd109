import { timeTerms } from '../../log/search/searchText';

/** Half an hour, in µs. */
const marginUsecs = 1800e6;

/** The search for everything around a time or a range, Unix µs. Without a time it finds all. */
export function searchAround(fromUsecs: number, toUsecs = fromUsecs): string {
  return Number.isFinite(fromUsecs)
    ? timeTerms(Math.max(0, fromUsecs - marginUsecs), toUsecs + marginUsecs).join(' ')
    : '';
}
