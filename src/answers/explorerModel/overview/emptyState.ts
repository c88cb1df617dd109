import * as l10n from '@vscode/l10n';
import { needsLabels, searchedIncident, isEmptySearch } from '../../../log/search/search';
import { type ExplorerFacts, findTimeEnds } from '../explorerFacts';
import type { PageAction, Overview } from '../viewModel';
import { withTime } from '../../../log/search/searchEdits';
import { joinSentences } from '../../../cluster/phrases';
import type { SearchSelection } from '../selection';
import { leaveScopeAction } from '../streamScope';

/** The message for an empty table. Offers a wider time range; the diagnosis replaces it if a term is to blame. */
export function buildEmptyState(
  facts: ExplorerFacts,
  selection: SearchSelection,
): Overview['empty'] {
  const { events, verdict, format, state } = facts;
  const { rows } = facts.clients;
  const search = selection.typed;
  const expiry = state.findExpiry?.(selection.search);
  const cause = expiry?.isWhole === true ? expiry.sentence : undefined;
  if (events.length + rows.length === 0) {
    return { content: [{ text: cause ?? l10n.t('No audit events found.') }], actions: [] };
  }
  const hasTime = search.time.from > -Infinity || search.time.to < Infinity;
  if (facts.scope !== undefined && (isEmptySearch(search) || (cause !== undefined && !hasTime))) {
    const text = cause ?? l10n.t('No audit events found in this stream.');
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
    return {
      content: [{ text: cause ?? joinSentences(l10n.t('No event matches.'), expiry?.sentence) }],
      actions: [],
    };
  const [, end = Infinity] = findTimeEnds(facts) ?? [];
  const hasEnded = end < from && !state.isReading && !state.unread?.some((part) => part.to > end);
  const text = hasEnded
    ? l10n.t('No event matches in this time range. The log ends {0}.', format.at(end))
    : l10n.t('No event matches in this time range.');
  return {
    content: [{ text: cause ?? joinSentences(text, expiry?.sentence) }],
    actions: [searchAction(withTime(search.text, ''), l10n.t('Search all times'))],
  };
}

/** An action that runs another search. */
export function searchAction(search: string, label: string): PageAction {
  return { kind: 'search', search, label };
}
