import * as l10n from '@vscode/l10n';
import type { Search } from '../../log/search/search';
import {
  type KnownValue,
  type Suggestions,
  suggestCompletions,
} from '../../log/search/suggestions';
import { formatEventCount, formatInteger, pluralise } from '../../log/text/quantities';
import type { ExplorerFacts } from './explorerFacts';
import { countIfQuick, type MatchCounts } from './matchCounts';

/**
 * Completes the word before the caret. A value says what the whole search would find with it, unless
 * that is too slow to count.
 * @param parse makes the search that the tab would run for a text
 */
export function completeSearch(
  text: string,
  caret: number,
  values: readonly KnownValue[],
  facts: ExplorerFacts,
  parse: (text: string) => Search,
): Suggestions {
  const { from, items } = suggestCompletions(text, caret, values);
  const ofValues = items.filter(({ isValue }) => isValue);
  const searches = ofValues.map(({ insert }) =>
    parse(text.slice(0, from) + insert + text.slice(caret)),
  );
  const counts = countIfQuick(searches, facts) ?? [];
  const counted = ofValues
    .map((item, at) => ({ item, found: counts[at] }))
    .sort((one, other) => Number(isNothing(one.found)) - Number(isNothing(other.found)))
    .map(({ item, found }) => ({
      ...item,
      detail: [item.detail || [], found ? formatMatches(found) : []].flat().join(' · '),
    }));
  return { from, items: [...items.filter(({ isValue }) => !isValue), ...counted] };
}

function isNothing(found: MatchCounts | undefined): boolean {
  return found?.events === 0 && found.clientLines === 0;
}

function formatMatches({ events, clientLines }: MatchCounts): string {
  if (clientLines === 0) return formatEventCount(events);
  if (events === 0) return pluralise(clientLines, '1 client line', '{0} client lines');
  return l10n.t('{0} events and client lines', formatInteger(events + clientLines));
}
