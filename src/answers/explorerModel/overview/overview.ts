import { columnTitle, maxColumnWidths } from '../../../log/export/decodedColumns';
import { timeTerms } from '../../../log/search/searchText';
import type { Steps } from '../../../log/collections/slices';
import { type UsecsRange, usecsToMs } from '../../../log/time/units';
import { buildBars, findChartRange } from './chart';
import { countClientValues } from '../client/clientSelection';
import { describeCoverage } from './coverage';
import { buildEmptyState } from './emptyState';
import { type ExplorerFacts, unreadTimesOfSearch } from '../explorerFacts';
import { mergeValueCounts } from './facets';
import { limitLanes, type HsmLane } from './laneLimit';
import { buildHsmLanes, buildHistoryLanes } from './lanes';
import { allTimes } from '../../../log/search/searchTimes';
import type { KnownValue } from '../../../log/search/suggestions';
import { timePresets } from '../timePresets';
import type { SearchSelection } from '../selection';
import type { EventChart, Overview } from '../viewModel';
import { searchSubjectOf } from './subjectBanner';
import { type CountedField, countFieldValues } from '../columns/valueCounts';
import { chooseBanners } from './banners';
import * as l10n from '@vscode/l10n';
import type { TimeFormatter } from '../timeFormatter';
import type { Search } from '../../../log/search/search';
import { countLabels, keysWithHandle } from '../columns/keyLabels';
import { findTermState } from '../../../log/search/searchEdits';
import { leaveScopeAction, type StreamScope } from '../streamScope';
import { printable } from '../../../log/text/printable';
import { hasOneHsm } from '../searchedHsms';

/** The chart zooms in on a selected range if the logs span more than this multiple of it. */
const maxTimesLonger = 50;

/** The part of the overview that does not depend on the table's layout. */
export type OverviewContent = Omit<
  Overview,
  'version' | 'lines' | 'hasMoreLines' | 'marks' | 'order'
>;

export function* buildOverview(
  facts: ExplorerFacts,
  selection: SearchSelection,
): Steps<OverviewContent> {
  const { format } = facts;
  const { search, facets } = selection;
  return {
    ...buildLoadStatus(facts, selection),
    search: search.text,
    scope: facts.scope && buildScopeChip(facts.scope),
    hasHsmColumn: !hasOneHsm(facts),
    hint: searchHint(facets),
    faults: search.faults,
    findings: chooseBanners(facts, selection),
    chart: yield* buildChart(facts, selection),
    facets,
    zone: format.zone,
    times: timeChoices(search, format),
  };
}

/** The part of the overview that changes during loading, even without new events. */
export function buildLoadStatus(
  facts: ExplorerFacts,
  selection: SearchSelection,
): Pick<Overview, 'coverage' | 'empty' | 'live' | 'isGrowing' | 'columns'> {
  const { state } = facts;
  const coverage = describeCoverage(facts, selection);
  const isEmpty = coverage.shown === 0 && !state.isReading;
  return {
    coverage,
    empty: isEmpty ? buildEmptyState(facts, selection) : undefined,
    live: state.live,
    isGrowing: state.isGrowing === true,
    columns: (state.columns ?? []).map((column) => ({
      title: columnTitle(column),
      width: maxColumnWidths[column],
    })),
  };
}

function* buildChart(
  facts: ExplorerFacts,
  selection: SearchSelection,
): Steps<EventChart | undefined> {
  const { record } = facts;
  const { search, foundAnyTime, found, clientRows } = selection;
  const { time } = search;
  const subject = searchSubjectOf(search);
  const whole = findChartRange(facts, selection, allTimes);
  const own = findChartRange(facts, selection, time);
  if (whole === undefined || own === undefined) return undefined;
  // Highlight a closed range within the whole chart, unless it would be too narrow to see.
  const isChosen =
    found !== foundAnyTime && own.to - own.from >= (whole.to - whole.from) / maxTimesLonger;
  const span = isChosen ? whole : own;
  const rows = isChosen ? clientRows.foundAnyTime : clientRows.found;
  const lanes =
    record &&
    (subject === undefined
      ? buildHsmLanes(record, selection, span, facts)
      : yield* buildHistoryLanes(record, subject, selection, span, facts));
  return {
    ...(yield* buildBars(facts, isChosen ? foundAnyTime : found, rows, span)),
    ...(isChosen && { chosen: [usecsToMs(time.from), usecsToMs(time.to)] }),
    unread: unreadTimesOfSearch(facts, selection.search).map(({ from, to }) => [
      Math.max(usecsToMs(from), span.from),
      Math.min(usecsToMs(to), span.to),
    ]),
    hidesBars:
      record !== undefined &&
      subject?.key !== undefined &&
      keysWithHandle(facts, subject.key, subject.only).length === 1,
    lanes: limitLanes(keepUsefulLanes(lanes ?? [], selection, facts), search, facts),
  };
}

/** Keeps the lanes of the scope. With one HSM, only the lifetime of a key or user is worth a lane. */
function keepUsefulLanes(
  lanes: readonly HsmLane[],
  { hsms }: SearchSelection,
  facts: ExplorerFacts,
): readonly HsmLane[] {
  const own = lanes.filter(({ hsm }) => facts.scope === undefined || hsms?.names.has(hsm));
  if (!hasOneHsm(facts)) return own;
  return own.filter(({ isLifetime }) => isLifetime).map((lane) => ({ ...lane, name: '' }));
}

function buildScopeChip({ streams }: StreamScope): Overview['scope'] {
  const names = streams.map((name) => printable(name, 128));
  return {
    label: names.length === 1 ? names.join() : l10n.t('{0} streams', names.length),
    title: names.join('\n'),
    remove: leaveScopeAction(),
  };
}

/** Names the first user and key of the filters. */
function searchHint(facets: Overview['facets']): string {
  const terms = facets.flatMap(({ values }) => values.map(({ term }) => term));
  const [user, key] = [/^(?:user|by):[\w.@-]{1,32}$/, /^key:\d+$/].map(
    (form) => terms.find((term) => form.test(term)) ?? [],
  );
  return l10n.t('Search: {0}', [user ?? [], 'failed', key ?? [], 'since:2h'].flat().join(', '));
}

/** The items of the time menu: the presets, plus the searched range if it is a custom one. */
function timeChoices({ text, time }: Search, format: TimeFormatter): Overview['times'] {
  const usual = timePresets().map(({ label, term }) => ({
    label,
    term,
    isChosen: findTermState(text, term) === 'only' && time.to === Infinity,
  }));
  const term = timeTerms(time.from, time.to - 1).join(' ');
  if (term === '' || usual.some(({ isChosen }) => isChosen)) return usual;
  return [...usual, { label: formatRange(time, format), term, isChosen: true }];
}

function formatRange({ from, to }: UsecsRange, format: TimeFormatter): string {
  if (to === Infinity) return l10n.t('Since {0}', format.moment(from));
  return from === -Infinity ? l10n.t('Until {0}', format.moment(to)) : format.span(from, to - 1);
}

const suggested = ['user', 'by', 'what', 'is', 'key', 'hsm', 'opcode'] as const;

/** The values of all events and client rows in the scope, for suggestions and spelling corrections. */
export function collectKnownValues(facts: ExplorerFacts): readonly KnownValue[] {
  const { events, scopeCounts: counts, clients } = facts;
  const ofClients = (field: CountedField): ReadonlyMap<string, number> => {
    if (field === 'user' || field === 'opcode') return new Map();
    // An HSM is suggested both by its id and by its address.
    const asPrinted =
      field === 'hsm'
        ? countClientValues({ ...clients, hsms: [] }, clients.rows, field).values
        : [];
    return new Map([...countClientValues(clients, clients.rows, field).values, ...asPrinted]);
  };
  const printed = suggested.flatMap((field) => {
    const more = [...ofClients(field)];
    const ofEvents = countFieldValues(events, counts, field);
    const { values } = mergeValueCounts(ofEvents, { values: more, all: more.length });
    return values.map(([value, count]) => ({ field, value, count }));
  });
  return [...countLabels(facts), ...printed];
}
