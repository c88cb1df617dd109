import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import { shortHsm } from '../../../log/syntax/hsmId';
import { OutcomeCode } from '../../../log/event/outcome';
import { isSameUser } from '../../../log/table/sender';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import { printable } from '../../../log/text/printable';
import { type MsRange, msToUsecs, usecsToMs } from '../../../log/time/units';
import type { HsmLane } from './laneLimit';
import { toPlainText } from '../viewModel';
import { addTo, groupBy } from '../../../log/collections/maps';
import { markLabelOf, thinMarks } from './historyMarks';
import type { Hsm } from '../../../cluster/record/tables/hsms';
import { isOnHsm, type Lifetime } from '../../../cluster/record/tables/presence';
import { categoryOf } from '../../../log/event/category';
import type { Search } from '../../../log/search/search';
import type { SearchSelection } from '../selection';
import { EventSet } from '../columns/eventSet';
import { type ExplorerFacts, unreadTimesOfHsm } from '../explorerFacts';
import { spanSeveralClusters } from '../exploredLog';
import { formatEventKeys, describeKind } from '../table/sentences';
import { type SearchSubject, isExport, searchSubjectOf } from './subjectBanner';
import { formatRowLabel } from '../table/rowLabel';
import type { InsertedLine } from '../table/tableLines';
import { keysWithHandle } from '../columns/keyLabels';

/** A chart lane per HSM, with its restarts, its end, and breaks for missing or unread events. */
export function buildHsmLanes(
  record: ClusterRecord,
  { hsms: searched }: SearchSelection,
  span: MsRange,
  facts: ExplorerFacts,
): readonly HsmLane[] {
  const { missing, state, format } = facts;
  const { currentHsms } = state;
  const missingByHsm = groupBy(missing, ({ hsm }) => hsm);
  // A silent HSM has no gap, so its lane goes on, unless it is gone or only guessed.
  const endOf = ({ name, endedUsecs, lastUsecs }: Hsm): number =>
    endedUsecs ??
    (record.isGuessed(name) || currentHsms?.includes(name) === false ? lastUsecs : Infinity);
  const inSpan = (usecs: number): number =>
    Math.min(Math.max(usecsToMs(usecs), span.from), span.to);
  const isIn = (usecs: number): boolean =>
    usecsToMs(usecs) >= span.from && usecsToMs(usecs) < span.to;
  const isBeforeSearched = ({ lastUsecs }: Hsm): boolean =>
    lastUsecs < (searched?.ends[0] ?? -Infinity);
  return record.hsms
    .filter((hsm) => !isBeforeSearched(hsm))
    .filter((hsm) => usecsToMs(endOf(hsm)) >= span.from && usecsToMs(hsm.firstUsecs) <= span.to)
    .map((hsm) => {
      const spans: [number, number][] = [];
      let from = hsm.firstUsecs;
      const breaks = [...(missingByHsm.get(hsm.name) ?? []), ...unreadTimesOfHsm(facts, hsm.name)];
      for (const gap of breaks.sort((one, other) => one.from - other.from)) {
        if (gap.from > endOf(hsm)) break;
        if (gap.from >= from) spans.push([inSpan(from), inSpan(gap.from)]);
        from = Math.max(from, gap.to);
      }
      spans.push([inSpan(from), inSpan(endOf(hsm))]);
      const restarts = hsm.restartsUsecs.filter(isIn).map((time) => ({
        timeMs: usecsToMs(time),
        title: l10n.t('Restarted at {0}', format.moment(time)),
        isWarning: false,
      }));
      const end = hsm.endedUsecs;
      const ended =
        end === undefined || !isIn(end)
          ? []
          : [{ timeMs: usecsToMs(end), title: l10n.t('Its log ended'), isWarning: false }];
      return {
        hsm: hsm.name,
        name: shortHsm(hsm.name),
        title: printable(hsm.name),
        spans: spans.filter(([start, stop], index) => stop > start || index === 0),
        ...(ended.length > 0 && { after: l10n.t('HSM deleted') }),
        marks: [...restarts, ...ended],
      };
    });
}

/** The categories that get a mark in a key's lanes. */
const keyCategories: ReadonlySet<string | undefined> = new Set([
  'key',
  'key deletion',
  'key export',
  'key import',
]);

/** A chart lane for each HSM that held a key or user: for how long, and what was done to it there. */
export function* buildHistoryLanes(
  record: ClusterRecord,
  subject: SearchSubject,
  { folds: { events }, found, counts }: SearchSelection,
  span: MsRange,
  { format, names, state }: ExplorerFacts,
): Steps<readonly HsmLane[]> {
  const entries: readonly Lifetime[] =
    subject.key === undefined
      ? record.users.filter(({ name }) => isSameUser(name, subject.user))
      : keysWithHandle({ events }, subject.key, subject.only);
  const { columns, kinds } = events;
  const marks = new Map<string, HsmLane['marks'][number][]>();
  const isMarked = Uint8Array.from(kinds.all, ({ facts, user, target }, kind) => {
    if (counts.kinds[kind] === 0) return 0;
    const category = categoryOf(facts.opcode ?? '');
    return Number(
      subject.key === undefined
        ? category === 'user' && isSameUser(target ?? user, subject.user)
        : keyCategories.has(category),
    );
  });
  const marked = new EventSet(0, events.length, found);
  yield* marked.keep(columns.kinds, isMarked);
  for (const position of yield* thinMarks(marked, events, span)) {
    const kind = events.kindAt(position);
    if (kind === undefined) continue;
    const time = columns.times[position] ?? NaN;
    const what = toPlainText(describeKind(kind, formatEventKeys(events, names, position)));
    const mark = {
      timeMs: usecsToMs(time),
      title: l10n.t('{0}: {1}', format.moment(events.usecsAt(position)), what),
      label: markLabelOf(kind),
      isWarning: kind.facts.ended === OutcomeCode.failure || isExport(kind),
    };
    addTo(marks, kind.hsm, mark);
  }
  return record.hsms.flatMap((hsm) => {
    const isGone = state.currentHsms?.includes(hsm.name) === false;
    const to = isGone ? Math.min(span.to, usecsToMs(hsm.lastUsecs)) : span.to;
    const spans = entries.flatMap((entry) => findHeldRanges(entry, hsm, { ...span, to }));
    const own = marks.get(hsm.name) ?? [];
    if (spans.length === 0 && own.length === 0) return [];
    const isRestored = hsm.restores.some(({ atUsecs }) => usecsToMs(atUsecs) === spans[0]?.[0]);
    const hasEnded =
      hsm.endedUsecs !== undefined && usecsToMs(hsm.endedUsecs) === spans.at(-1)?.[1];
    return {
      hsm: hsm.name,
      name: shortHsm(hsm.name),
      title: printable(hsm.name),
      isLifetime: true,
      spans,
      marks: own,
      ...(isRestored && { isInferred: true, before: l10n.t('from a backup') }),
      ...(hasEnded && { after: l10n.t('HSM deleted') }),
    };
  });
}

/** Table notes for what happened to a key without an event of its own. */
export function buildKeyNotes(
  { record, events, logs, format }: Pick<ExplorerFacts, 'record' | 'events' | 'logs' | 'format'>,
  search: Search,
): readonly InsertedLine[] {
  const { key, only } = searchSubjectOf(search) ?? {};
  const [entry, ...others] = key === undefined ? [] : keysWithHandle({ events }, key, only);
  if (record === undefined || entry === undefined || others.length > 0 || spanSeveralClusters(logs))
    return [];
  const note = (at: number, text: string): InsertedLine => ({
    timeUsecs: at,
    line: () => ({
      kind: 'note',
      time: format.time(at),
      fullTime: format.full(at),
      content: [{ text }],
      label: formatRowLabel({ who: [], what: [{ text }], hsms: [] }, at, format),
    }),
  });
  const span = { from: usecsToMs(search.time.from), to: usecsToMs(search.time.to) };
  return record.hsms.flatMap((hsm) => {
    const name = shortHsm(hsm.name);
    const restored = l10n.t('{0} was restored from a backup, most likely with the key', name);
    const deleted = l10n.t('Its copy was deleted with HSM {0}', name);
    return findHeldRanges(entry, hsm, span).flatMap(([from, to]) => [
      ...(hsm.restores.some(({ atUsecs }) => usecsToMs(atUsecs) === from)
        ? [note(msToUsecs(from), restored)]
        : []),
      ...(usecsToMs(hsm.endedUsecs ?? NaN) === to ? [note(msToUsecs(to), deleted)] : []),
    ]);
  });
}

/** The ranges in which an HSM held the key or user, Unix ms. */
function findHeldRanges(
  entry: Lifetime,
  hsm: Hsm,
  { from, to }: MsRange,
): readonly (readonly [number, number])[] {
  const changes = [
    hsm.firstUsecs,
    entry.created?.timeUsecs,
    entry.ended?.timeUsecs,
    hsm.endedUsecs,
    ...hsm.restores.map(({ atUsecs }) => atUsecs),
    ...entry.marks.flatMap((mark) => (mark.hsm === hsm ? mark.timeUsecs : [])),
  ].flatMap((time) => (time !== undefined && Number.isFinite(time) ? time : []));
  const times = [...new Set([msToUsecs(from), ...changes, msToUsecs(to)])].sort(
    (one, other) => one - other,
  );
  const spans: [number, number][] = [];
  times.forEach((time, index) => {
    const next = times[index + 1];
    if (next === undefined || usecsToMs(next) <= from || usecsToMs(time) >= to) return;
    if (entry.created !== undefined && time < entry.created.timeUsecs) return;
    if (!isOnHsm(entry, hsm, time)) return;
    const last = spans.at(-1);
    if (last?.[1] === usecsToMs(time)) last[1] = Math.min(usecsToMs(next), to);
    else spans.push([Math.max(usecsToMs(time), from), Math.min(usecsToMs(next), to)]);
  });
  return spans;
}
