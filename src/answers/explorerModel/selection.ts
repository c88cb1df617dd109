import type { Steps } from '../../log/collections/slices';
import { ClientFolds } from './client/clientFolds';
import { type FoundClientRows, findClientRows, countClientValues } from './client/clientSelection';
import { EventFolds, type FoldOptions } from './table/eventFolds';
import { type TableTop, foldTableTop } from './table/topFolds';
import type { ExplorerFacts } from './explorerFacts';
import { facetFields, buildFacet, mergeValueCounts } from './overview/facets';
import { EventSet } from './columns/eventSet';
import { fingerprintSearch, findMatchingEvents } from './columns/foundEvents';
import { isEmptySearch, noSearch, type Search, searchedIncident } from '../../log/search/search';
import { allTimes } from '../../log/search/searchTimes';
import { findSearchedHsms, type SearchedHsms, hasOneHsm } from './searchedHsms';
import { limitToScope } from './streamScope';
import type { Facet } from './viewModel';
import { type KindCounts, countFieldValues, countFound } from './columns/valueCounts';

/** The result of a search, with its counts. */
export interface SearchSelection {
  /** The search as it was typed, and limited to the scope. */
  readonly typed: Search;
  readonly search: Search;
  readonly fingerprint: string;
  readonly folds: EventFolds;
  /** If `folds` has only the top of the table: how many lines are final. Counts are always whole. */
  readonly topLines: number | undefined;
  /** The matches. `foundAnyTime` ignores a closed time range. */
  readonly found: EventSet;
  readonly foundAnyTime: EventSet;
  readonly counts: KindCounts;
  /** How many events the scope hides, if it hides all that match or a part of an incident; otherwise 0. */
  readonly outOfScope: number;
  readonly hsms: SearchedHsms | undefined;
  readonly facets: readonly Facet[];
  readonly clientRows: FoundClientRows;
  readonly clientFolds: ClientFolds;
  /** The filter of the Findings view. It is empty in a search for one incident, so that all stay listed. */
  readonly findingsFilter: Pick<SearchSelection, 'search' | 'found' | 'clientRows'>;
}

/**
 * Runs a search. Searches that match the same events share their folds and counts.
 * @param earlier cached selections for the same events and order; most keystrokes hit one
 */
export function* buildSelection(
  typed: Search,
  facts: ExplorerFacts,
  options: FoldOptions,
  earlier: readonly SearchSelection[],
  top?: TableTop,
): Steps<SearchSelection> {
  const { logs, events, clients, format, counts: all } = facts;
  const search = limitToScope(typed, facts.scope);
  const fingerprint = fingerprintSearch(search, events, all.kinds);
  const same = earlier.find((one) => one.fingerprint === fingerprint);
  const found = same?.found ?? (yield* findMatchingEvents(search, logs, events));
  const isTimed = search.time.from !== -Infinity && search.time.to !== Infinity;
  const foundAnyTime = isTimed
    ? (same?.foundAnyTime ??
      (yield* findMatchingEvents({ ...search, time: allTimes }, logs, events)))
    : found;
  const { folds, topLines } = (same?.topLines === undefined ? same : undefined) ??
    (top && (yield* foldTableTop(facts, found, options, top))) ?? {
      folds: yield* EventFolds.build(facts, found, options),
      topLines: undefined,
    };
  const counts =
    same?.counts ?? (isEmptySearch(typed) ? facts.scopeCounts : yield* countFound(facts, found));
  const clientRows = yield* findClientRows(clients, search);
  const facets = yield* buildFacets({ search, counts, clientRows }, facts, earlier);
  return {
    typed,
    search,
    fingerprint,
    folds,
    topLines,
    found,
    foundAnyTime,
    counts,
    outOfScope: yield* countOutOfScope(typed, found, facts),
    hsms: yield* findSearchedHsms(search, facts),
    facets,
    clientRows,
    clientFolds: yield* ClientFolds.build(clients.rows, clientRows.found, options, format),
    findingsFilter:
      searchedIncident(search) === undefined
        ? { search, found, clientRows }
        : {
            search: noSearch,
            found: new EventSet(0, events.length),
            clientRows: yield* findClientRows(clients, limitToScope(noSearch, facts.scope)),
          },
  };
}

function* countOutOfScope(typed: Search, found: EventSet, facts: ExplorerFacts): Steps<number> {
  if (facts.scope === undefined || isEmptySearch(typed)) return 0;
  const shown = found.count();
  if (shown > 0 && searchedIncident(typed) === undefined) return 0;
  return (yield* findMatchingEvents(typed, facts.logs, facts.events)).count() - shown;
}

function* buildFacets(
  { search, counts, clientRows }: Pick<SearchSelection, 'search' | 'counts' | 'clientRows'>,
  facts: ExplorerFacts,
  earlier: readonly SearchSelection[],
): Steps<Facet[]> {
  const { logs, events, clients, counts: all } = facts;
  const facets: (Facet | undefined)[] = [];
  for (const field of facetFields) {
    if (field === 'hsm' && hasOneHsm(facts)) continue;
    yield;
    // A facet ignores its own field's terms, so that it still offers the other values.
    const terms = search.terms.filter(({ wanted, isScope }) => isScope ?? wanted.kind !== field);
    let own = counts;
    if (terms.length < search.terms.length) {
      const others = { ...search, terms };
      const wanted = fingerprintSearch(others, events, all.kinds);
      const known = earlier.find((one) => one.fingerprint === wanted)?.counts;
      own = isEmptySearch(others)
        ? all
        : (known ?? (yield* countFound(facts, yield* findMatchingEvents(others, logs, events))));
    }
    const ownRows =
      terms.length < search.terms.length
        ? yield* findClientRows(clients, { ...search, terms })
        : clientRows;
    const ofEvents = countFieldValues(events, own, field);
    const listed = new Map(ofEvents.values);
    const isWanted = (key: string): boolean => listed.has(key) || search.text.includes(key);
    const values = mergeValueCounts(ofEvents, countClientValues(clients, ownRows, field, isWanted));
    facets.push(buildFacet(field, values, search, facts));
  }
  return facets.filter((facet) => facet !== undefined);
}

/** Folds all matches again. The order matters: it decides where a fold of scattered events is listed. */
export function* foldAllMatches(
  selection: SearchSelection,
  facts: ExplorerFacts,
  options: FoldOptions,
): Steps<SearchSelection> {
  const { clients, format } = facts;
  const { found, clientRows } = selection;
  return {
    ...selection,
    folds: yield* EventFolds.build(facts, found, options),
    topLines: undefined,
    clientFolds: yield* ClientFolds.build(clients.rows, clientRows.found, options, format),
  };
}

/** Counts the events that the tab shows without a search. */
export function* countInScope(facts: ExplorerFacts): Steps<KindCounts> {
  const { scope, logs, events, counts } = facts;
  if (scope === undefined) return counts;
  return yield* countFound(facts, yield* findMatchingEvents(scope.search, logs, events));
}
