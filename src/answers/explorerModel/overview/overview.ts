import { columnTitle, maxColumnWidths } from '../../../log/export/decodedColumns';
import { timeTerms } from '../../../log/search/searchText';
import type { Steps } from '../../../log/slices';
import { barsOf, chartSpan } from './chart';
import { clientValues } from '../client/clientSelection';
import { coverageOf } from './coverage';
import { emptyState } from './emptyState';
import { type Explored, unreadFor } from '../explored';
import { withValues } from './facets';
import { limitLanes } from './laneLimit';
import { hsmLanes, lifeLanes } from './lanes';
import { allTimes, type SearchedTime } from '../../../log/search/searchTimes';
import type { KnownValue } from '../../../log/search/suggestions';
import { recentTimes } from '../recentTimes';
import type { Selection } from '../selection';
import type { Chart, Overview } from '../shown';
import { subjectOf } from './subjectFinding';
import { type CountedField, countsOf } from '../columns/valueCounts';
import { topFindings } from './topFindings';
import * as l10n from '@vscode/l10n';
import type { Clock } from '../clock';
import type { Search } from '../../../log/search/search';
import { stateOf } from '../../../log/search/searchTerms';
import { labelValues, livesOfKey } from '../columns/keyLabels';

/** The chart zooms in on a selected range if the logs span more than this multiple of it. */
const maxTimesLonger = 50;

/** The part of the overview that does not depend on the table's layout. */
export type OverviewContent = Omit<
  Overview,
  'version' | 'lines' | 'hasMoreLines' | 'marks' | 'order'
>;

export function* overviewOf(
  explored: Explored,
  selection: Selection,
  values: () => readonly KnownValue[],
): Steps<OverviewContent> {
  const { clock } = explored;
  const { search, facets } = selection;
  return {
    ...loadingOverview(explored, selection, values),
    search: search.text,
    hint: searchHint(facets),
    faults: search.faults,
    findings: topFindings(explored, selection),
    chart: yield* chartOf(explored, selection),
    facets,
    zone: clock.zone,
    times: timeChoices(search, clock),
  };
}

/** The part of the overview that changes during loading, even without new events. */
export function loadingOverview(
  explored: Explored,
  selection: Selection,
  values: () => readonly KnownValue[],
): Pick<Overview, 'coverage' | 'empty' | 'live' | 'columns'> {
  const { state } = explored;
  const coverage = coverageOf(explored, selection);
  const isEmpty = coverage.shown === 0 && !state.isReading;
  return {
    coverage,
    empty: isEmpty ? emptyState(explored, selection.search, values()) : undefined,
    live: state.live,
    columns: (state.columns ?? []).map((column) => ({
      title: columnTitle(column),
      width: maxColumnWidths[column],
    })),
  };
}

function* chartOf(explored: Explored, selection: Selection): Steps<Chart | undefined> {
  const { record } = explored;
  const { search, foundEver, found, clientRows } = selection;
  const { time } = search;
  const subject = subjectOf(search);
  const whole = chartSpan(explored, selection, allTimes);
  const own = chartSpan(explored, selection, time);
  if (whole === undefined || own === undefined) return undefined;
  // Highlight a closed range within the whole chart, unless it would be too narrow to see.
  const isChosen =
    found !== foundEver && own.to - own.from >= (whole.to - whole.from) / maxTimesLonger;
  const span = isChosen ? whole : own;
  const rows = isChosen ? clientRows.foundEver : clientRows.found;
  const lanes =
    record &&
    (subject === undefined
      ? hsmLanes(record, selection, span, explored)
      : yield* lifeLanes(record, subject, selection, span, explored));
  return {
    ...(yield* barsOf(explored, isChosen ? foundEver : found, rows, span)),
    ...(isChosen && { chosen: [time.from / 1000, time.to / 1000] }),
    unread: unreadFor(explored, selection.search).map(({ from, to }) => [
      Math.max(from / 1000, span.from),
      Math.min(to / 1000, span.to),
    ]),
    hidesBars:
      record !== undefined &&
      subject?.key !== undefined &&
      livesOfKey(explored, subject.key, subject.only).length === 1,
    lanes: limitLanes(lanes ?? [], search, explored),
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
function timeChoices({ text, time }: Search, clock: Clock): Overview['times'] {
  const usual = recentTimes().map(({ label, term }) => ({
    label,
    term,
    isChosen: stateOf(text, term) === 'only' && time.to === Infinity,
  }));
  const term = timeTerms(time.from, time.to - 1).join(' ');
  if (term === '' || usual.some(({ isChosen }) => isChosen)) return usual;
  return [...usual, { label: formatRange(time, clock), term, isChosen: true }];
}

function formatRange({ from, to }: SearchedTime, clock: Clock): string {
  if (to === Infinity) return l10n.t('Since {0}', clock.moment(from));
  return from === -Infinity ? l10n.t('Until {0}', clock.moment(to)) : clock.span(from, to - 1);
}

const suggested = ['user', 'by', 'what', 'is', 'key', 'hsm', 'opcode'] as const;

/** The values of all events and client rows, for suggestions and spelling corrections. */
export function knownValues(explored: Explored): readonly KnownValue[] {
  const { events, counts, clients } = explored;
  const ofClients = (field: CountedField): ReadonlyMap<string, number> => {
    if (field === 'user' || field === 'opcode') return new Map();
    // An HSM is suggested both by its id and by its address.
    const asPrinted =
      field === 'hsm' ? clientValues({ ...clients, hsms: [] }, clients.rows, field).values : [];
    return new Map([...clientValues(clients, clients.rows, field).values, ...asPrinted]);
  };
  const printed = suggested.flatMap((field) => {
    const more = [...ofClients(field)];
    const ofEvents = countsOf(events, counts, field);
    const { values } = withValues(ofEvents, { values: more, all: more.length });
    return values.map(([value, count]) => ({ field, value, count }));
  });
  return [...labelValues(explored), ...printed];
}
