import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { maxSearchResults, type SearchResult } from './logSearch';
import { formatIsoRange, formatMoreParts } from '../model/timeRange';

/** Missing ranges to list. */
const maxNamed = 3;

/** Explains which ranges a failed or capped search left out. Undefined for a complete search. */
export function incompleteSearchMessage({ unread, failure }: SearchResult): string | undefined {
  if (unread.length === 0) return undefined;
  const times = unread.slice(0, maxNamed).map((range) => formatIsoRange(range));
  const rest = unread.length - maxNamed;
  if (rest > 0) times.push(formatMoreParts(rest));
  const reason = failure
    ? printable(failure.message, 1024)
    : l10n.t(
        'The search stopped at {0} events. Search a shorter time, or for less.',
        maxSearchResults.toLocaleString(),
      );
  // Put the missing ranges first, as a narrow window cuts off the line.
  return l10n.t('Not searched to the end: {0}. {1}', times.join(', '), reason);
}
