import type { Steps } from '../../log/slices';
import { ClientFolds } from './client/clientFolds';
import { type FoundClientRows, findClientRows, clientValues } from './client/clientSelection';
import { EventFolds, type FoldOptions } from './table/eventFolds';
import { type TableTop, topFolds } from './table/topFolds';
import type { Explored } from './explored';
import { facetFields, facetOf, withValues } from './overview/facets';
import { EventMarks } from './columns/eventMarks';
import { fingerprintOf, foundEvents } from './columns/foundEvents';
import { isEmptySearch, noSearch, type Search, searchedIncident } from '../../log/search/search';
import { allTimes } from '../../log/search/searchTimes';
import { findSearchedHsms, type SearchedHsms } from './searchedHsms';
import type { Facet } from './shown';
import { type KindCounts, countsOf, countFound } from './columns/valueCounts';

/** The result of a search, with its counts. */
export interface Selection {
  readonly search: Search;
  readonly fingerprint: string;
  readonly folds: EventFolds;
  /** If `folds` has only the top of the table: how many lines are final. Counts are always whole. */
  readonly topLines: number | undefined;
  /** The matches. `foundEver` ignores a closed time range. */
  readonly found: EventMarks;
  readonly foundEver: EventMarks;
  readonly counts: KindCounts;
  readonly hsms: SearchedHsms | undefined;
  readonly facets: readonly Facet[];
  readonly clientRows: FoundClientRows;
  readonly clientFolds: ClientFolds;
  /** The filter of the Findings view. It is empty in a search for one incident, so that all stay listed. */
  readonly ofFindings: Pick<Selection, 'search' | 'found' | 'clientRows'>;
}

/**
 * Runs a search. Searches that match the same events share their folds and counts.
 * @param earlier cached selections for the same events and order; most keystrokes hit one
 */
export function* selectionOf(
  search: Search,
  explored: Explored,
  options: FoldOptions,
  earlier: readonly Selection[],
  top?: TableTop,
): Steps<Selection> {
  const { logs, events, clients, clock, counts: all } = explored;
  const fingerprint = fingerprintOf(search, events, all.kinds);
  const same = earlier.find((one) => one.fingerprint === fingerprint);
  const found = same?.found ?? (yield* foundEvents(search, logs, events));
  const isTimed = search.time.from !== -Infinity && search.time.to !== Infinity;
  const foundEver = isTimed
    ? (same?.foundEver ?? (yield* foundEvents({ ...search, time: allTimes }, logs, events)))
    : found;
  const { folds, topLines } = (same?.topLines === undefined ? same : undefined) ??
    (top && (yield* topFolds(explored, found, options, top))) ?? {
      folds: yield* EventFolds.of(explored, found, options),
      topLines: undefined,
    };
  const counts = same?.counts ?? (isEmptySearch(search) ? all : yield* countFound(explored, found));
  const clientRows = yield* findClientRows(clients, search);
  const facets: (Facet | undefined)[] = [];
  for (const field of facetFields) {
    yield;
    // A facet ignores its own field's terms, so that it still offers the other values.
    const terms = search.terms.filter(({ wanted }) => wanted.kind !== field);
    let own = counts;
    if (terms.length < search.terms.length) {
      const others = { ...search, terms };
      const wanted = fingerprintOf(others, events, all.kinds);
      const known = earlier.find((one) => one.fingerprint === wanted)?.counts;
      own = isEmptySearch(others)
        ? all
        : (known ?? (yield* countFound(explored, yield* foundEvents(others, logs, events))));
    }
    const ownRows =
      terms.length < search.terms.length
        ? yield* findClientRows(clients, { ...search, terms })
        : clientRows;
    const ofEvents = countsOf(events, own, field);
    const listed = new Map(ofEvents.values);
    const isWanted = (key: string): boolean => listed.has(key) || search.text.includes(key);
    const values = withValues(ofEvents, clientValues(clients, ownRows, field, isWanted));
    facets.push(facetOf(field, values, search, explored));
  }
  return {
    search,
    fingerprint,
    folds,
    topLines,
    found,
    foundEver,
    counts,
    hsms: yield* findSearchedHsms(search, explored),
    facets: facets.filter((facet) => facet !== undefined),
    clientRows,
    clientFolds: yield* ClientFolds.of(clients.rows, clientRows.found, options.order, clock),
    ofFindings:
      searchedIncident(search) === undefined
        ? { search, found, clientRows }
        : {
            search: noSearch,
            found: new EventMarks(0, events.length),
            clientRows: yield* findClientRows(clients, noSearch),
          },
  };
}

/** Folds all matches again. The order matters: it decides where a fold of scattered events is listed. */
export function* foldedWhole(
  selection: Selection,
  explored: Explored,
  options: FoldOptions,
): Steps<Selection> {
  const { clients, clock } = explored;
  const { found, clientRows } = selection;
  return {
    ...selection,
    folds: yield* EventFolds.of(explored, found, options),
    topLines: undefined,
    clientFolds: yield* ClientFolds.of(clients.rows, clientRows.found, options.order, clock),
  };
}
