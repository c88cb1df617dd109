import * as l10n from '@vscode/l10n';
import { UnreadTimes } from '../../cluster/unreadTimes';
import type { Steps } from '../../log/collections/slices';
import type { Search } from '../../log/search/search';
import {
  diagnoseSearch,
  formatOffer,
  type Diagnosis,
  type Matches,
} from '../../log/search/searchDiagnosis';
import { applyEdits } from '../../log/search/searchEdits';
import { listSearchParts } from '../../log/search/searchProposals';
import { formatTerm } from '../../log/search/searchTerms';
import type { KnownValue } from '../../log/search/suggestions';
import { printable } from '../../log/text/printable';
import { withLabels } from '../logSet/labelSearch';
import { unreadTimesOfSearch, type ExplorerFacts } from './explorerFacts';
import { resolveIncidentTerms } from './incidentSearch';
import { countMatches } from './matchCounts';
import { hasFilterPattern } from './unreadQuery';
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

function* diagnose(
  search: Search,
  found: number,
  facts: ExplorerFacts,
  values: () => readonly KnownValue[],
): Steps<Diagnosis> {
  const { events, clients, names, state } = facts;
  // The empty table names the cause, and no term is to blame.
  if (found === 0 && state.findExpiry?.(search)?.isWhole === true) return { sentences: [] };
  function* count(asked: Search): Steps<Matches> {
    const resolved = withLabels(resolveIncidentTerms(asked, facts), names);
    const matches = yield* countMatches(resolved, facts);
    return { count: matches.events + matches.clientLines };
  }
  const unread = unreadTimesOfSearch(facts, search);
  const diagnosis = yield* diagnoseSearch(search, found, count, values, {
    isScript: false,
    tested: unread.length > 0 ? 'fetched' : 'all',
    content: clients.rows.length === 0 ? 'events' : events.length > 0 ? 'both' : 'client lines',
  });
  const isUnread = new UnreadTimes(unread).overlaps(search.time.from, search.time.to - 1);
  if (!isUnread || events.length === 0 || diagnosis.offer?.isSlip === true) return diagnosis;
  const text = proposeKeyTerms(search, found, values);
  if (text === undefined) return diagnosis;
  const hint = l10n.t('CloudWatch can search the time that was not read for a key.');
  return {
    sentences: [...diagnosis.sentences, hint],
    offer: { text, isSlip: false, count: undefined },
  };
}

/** The search with `key:` before each number that may be a key's handle; undefined if CloudWatch needs no such help. */
function proposeKeyTerms(
  search: Search,
  found: number,
  values: () => readonly KnownValue[],
): string | undefined {
  if (hasFilterPattern(search)) return undefined;
  // Beside results, a number is more likely a response code, unless a key has it.
  const mayBeKey = (number: string): boolean =>
    found === 0 || values().some(({ field, value }) => field === 'key' && value === number);
  const edits = listSearchParts(search.text)
    .filter(({ typed, node }) => /^[1-9]\d*$/.test(typed) && !node.isNot && mayBeKey(typed))
    .map(({ from, to, typed }) => ({ from, to, text: formatTerm('key', typed) }));
  return edits.length === 0 ? undefined : applyEdits(search.text, edits);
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
  const action = { kind: 'search', search: offer.text } as const;
  return [
    { text: `${text} ${before}` },
    { text: printable(offer.text, 80), action },
    { text: after },
  ];
}
