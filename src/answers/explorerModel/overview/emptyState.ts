import * as l10n from '@vscode/l10n';
import {
  needsLabels,
  type Search,
  searchedIncident,
  isEmptySearch,
} from '../../../log/search/search';
import { type ExplorerFacts, findTimeEnds } from '../explorerFacts';
import type { PageAction, Overview } from '../viewModel';
import { withTime } from '../../../log/search/searchEdits';
import { leaveScopeAction } from '../streamScope';

/** The message for an empty table. Offers a wider time range; the diagnosis replaces it if a term is to blame. */
export function buildEmptyState(facts: ExplorerFacts, search: Search): Overview['empty'] {
  const { events, verdict, format, state } = facts;
  const { rows } = facts.clients;
  if (events.length + rows.length === 0) {
    return { content: [{ text: l10n.t('No audit events found.') }], actions: [] };
  }
  if (facts.scope !== undefined && isEmptySearch(search)) {
    const text = l10n.t('No audit events found in this stream.');
    return { content: [{ text }], actions: [leaveScopeAction()] };
  }
  if (needsLabels(search))
    return { content: [{ text: l10n.t('Matching the key list with the log…') }], actions: [] };
  if (searchedIncident(search) !== undefined && verdict === undefined && events.length > 0)
    return { content: [{ text: l10n.t('Checking the rules…') }], actions: [] };
  const { from, to } = search.time;
  const before = events.positionAt(from) + rows.positionAt(from);
  const after = events.length - events.positionAt(to) + rows.length - rows.positionAt(to);
  if (before + after === 0)
    return { content: [{ text: l10n.t('No event matches.') }], actions: [] };
  const [, end = Infinity] = findTimeEnds(facts) ?? [];
  const hasEnded = end < from && !state.isReading && !state.unread?.some((part) => part.to > end);
  const text = hasEnded
    ? l10n.t('No event matches in this time range. The log ends {0}.', format.at(end))
    : l10n.t('No event matches in this time range.');
  return {
    content: [{ text }],
    actions: [searchAction(withTime(search.text, ''), l10n.t('Search all times'))],
  };
}

/** An action that runs another search. */
export function searchAction(search: string, label: string): PageAction {
  return { kind: 'search', search, label };
}
