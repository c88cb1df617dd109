import * as l10n from '@vscode/l10n';
import type { Steps } from '../../log/collections/slices';
import type { Search } from '../../log/search/search';
import {
  diagnoseSearch,
  formatOffer,
  type Diagnosis,
  type Matches,
} from '../../log/search/searchDiagnosis';
import type { KnownValue } from '../../log/search/suggestions';
import { printable } from '../../log/text/printable';
import { withLabels } from '../logSet/labelSearch';
import { unreadTimesOfSearch, type ExplorerFacts } from './explorerFacts';
import { resolveIncidentTerms } from './incidentSearch';
import { countMatches } from './matchCounts';
import { searchAction } from './overview/emptyState';
import type { RichText } from './viewModel';

/** Says why a search may not find what was meant in the explorer's logs. It keeps the latest answer. */
export class ExplorerDiagnosis {
  private latest: { readonly search: Search; readonly diagnosis: Diagnosis } | undefined;

  /** Until the logs are read and replayed, any term may yet match. */
  isDue(search: Search, { record, state, events, clients }: ExplorerFacts): boolean {
    const isReady =
      !state.isReading && (events.length === 0 ? clients.rows.length > 0 : record !== undefined);
    return isReady && this.latest?.search !== search && search.text !== '';
  }

  /** From the first step on, the search is no longer due. Until the last, an earlier diagnosis of its text stays. */
  *update(
    search: Search,
    found: number,
    facts: ExplorerFacts,
    values: () => readonly KnownValue[],
  ): Steps<void> {
    const before = this.latest?.search.text === search.text ? this.latest.diagnosis : undefined;
    this.latest = { search, diagnosis: before ?? { sentences: [] } };
    this.latest = { search, diagnosis: yield* diagnose(search, found, facts, values) };
  }

  /** A diagnosis stays while terms are added after it, so that the table does not jump. Its offer would lose them. */
  textFor(typed: string): RichText | undefined {
    if (this.latest === undefined) return undefined;
    const { search, diagnosis } = this.latest;
    if (typed === search.text) return renderDiagnosis(diagnosis);
    const isExtended = typed.startsWith(`${search.text.trimEnd()} `);
    return isExtended ? renderDiagnosis({ sentences: diagnosis.sentences }) : undefined;
  }
}

function diagnose(
  search: Search,
  found: number,
  facts: ExplorerFacts,
  values: () => readonly KnownValue[],
): Steps<Diagnosis> {
  const { events, clients, names } = facts;
  function* count(asked: Search): Steps<Matches> {
    const resolved = withLabels(resolveIncidentTerms(asked, facts), names);
    const matches = yield* countMatches(resolved, facts);
    return { count: matches.events + matches.clientLines };
  }
  return diagnoseSearch(search, found, count, values, {
    isScript: false,
    tested: unreadTimesOfSearch(facts, search).length > 0 ? 'fetched' : 'all',
    content: clients.rows.length === 0 ? 'events' : events.length > 0 ? 'both' : 'client lines',
  });
}

/** The diagnosis with its offer as a link; undefined if there is nothing to say. */
function renderDiagnosis({ sentences, offer, atOtherTimes }: Diagnosis): RichText | undefined {
  if (sentences.length === 0) return undefined;
  const outOfTime =
    atOtherTimes === undefined ? [] : l10n.t('No event matches in this time range.');
  const text = sentences.concat(outOfTime).join(' ');
  if (offer === undefined) return [{ text }];
  // No text of a search has this character, because it is printed escaped.
  const [before = '', after = ''] = formatOffer(offer, '\0').split('\0');
  const { id, label } = searchAction(offer.text, printable(offer.text, 80));
  return [{ text: `${text} ${before}` }, { text: label, action: id }, { text: after }];
}
