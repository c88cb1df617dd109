import * as l10n from '@vscode/l10n';
import { printable } from '../../../log/text/printable';
import { needsLabels, type Search, searchedIncident } from '../../../log/search/search';
import { findCorrection, type KnownValue, formatCorrection } from '../../../log/search/suggestions';
import { type ExplorerFacts, findTimeEnds } from '../explorerFacts';
import type { PageAction, Overview } from '../viewModel';
import { suggestColonSyntax } from '../../../log/search/colonSyntax';
import { withTime } from '../../../log/search/searchEdits';

/** The message for an empty table. Offers a spelling correction or a wider time range. */
export function buildEmptyState(
  facts: ExplorerFacts,
  search: Search,
  values: readonly KnownValue[],
): Overview['empty'] {
  const { events, verdict, format, state } = facts;
  const { rows } = facts.clients;
  if (events.length + rows.length === 0) {
    return { content: [{ text: l10n.t('No audit events found.') }], actions: [] };
  }
  if (needsLabels(search))
    return { content: [{ text: l10n.t('Matching the key list with the log…') }], actions: [] };
  if (searchedIncident(search) !== undefined && verdict === undefined && events.length > 0)
    return { content: [{ text: l10n.t('Checking the rules…') }], actions: [] };
  const withColons = suggestColonSyntax(search.text);
  if (withColons !== undefined) {
    const text = l10n.t('No event matches. To search a field, write a colon instead of “=”.');
    return { content: [{ text }], actions: [searchAction(withColons, printable(withColons, 64))] };
  }
  const correction = findCorrection(search, values);
  if (correction !== undefined) {
    const { typed, search: meant } = correction;
    const name = formatCorrection(correction);
    return {
      content: [
        { text: `${l10n.t('No event contains {0}.', printable(typed, 64))} ` },
        { text: l10n.t('Did you mean {0}?', name) },
      ],
      actions: [searchAction(meant, name)],
    };
  }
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

/** An action that runs another search. `parseSearchAction` parses its id. */
export function searchAction(search: string, label: string): PageAction {
  return { id: `search ${search}`, label };
}

/** The search in an action id; undefined for other actions. */
export function parseSearchAction(id: string): string | undefined {
  return id.startsWith('search ') ? id.slice('search '.length) : undefined;
}
