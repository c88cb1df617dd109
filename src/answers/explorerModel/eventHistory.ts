import * as l10n from '@vscode/l10n';
import type { RuleSet } from '../../cluster/findings/rules/rule';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { byTime } from '../../cluster/series';
import type { Incident } from '../../cluster/findings/wording/incident';
import {
  noSearch,
  type Search,
  type TermCondition,
  limitToPeriod,
  termOf,
} from '../../log/search/search';
import type { Steps } from '../../log/collections/slices';
import { printable } from '../../log/text/printable';
import type { UsecsRange } from '../../log/time/units';
import type { LogSet } from '../logSet/logSet';
import { auditLogs } from '../questions/audit';
import type { HistorySubject } from '../questions/subjectHistory';
import type { TimeFormatter } from './timeFormatter';
import { EventActions } from './columns/eventActions';
import { EventColumns } from './columns/eventColumns';
import { EventSet } from './columns/eventSet';
import { findMatchingEvents } from './columns/foundEvents';
import { toExploredLog } from './exploredLog';
import { locateIncidentEvents } from './overview/incidentEvents';
import { IncidentMarks } from './overview/incidentMarks';
import { buildKeyNotes } from './overview/lanes';
import { locateIncidents } from './overview/locatedIncidents';
import { type SearchSubject, buildSubjectBanner, searchSubjectsOf } from './overview/subjectBanner';
import type { RichText } from './viewModel';
import { EventFolds } from './table/eventFolds';
import type { TableContext } from './table/eventLines';
import { type HistoryLine, buildHistoryLines } from './historyLines';

/** What the explorer shows for a key, a user or an incident. */
export interface EventHistory {
  /** A summary of the user or key. If several keys share a label, each has one. */
  readonly about: readonly RichText[];
  /** Oldest first. */
  readonly lines: readonly HistoryLine[];
  /** All incidents of the logs. */
  readonly incidents: readonly Incident[];
}

/**
 * @param period limits the lines. They are still explained by all events.
 * @throws HumanError if the logs are not those of one cluster
 */
export function* buildEventHistory(
  set: LogSet,
  subject: HistorySubject,
  {
    rules,
    format,
    period,
  }: { rules: RuleSet; format: TimeFormatter; period: UsecsRange | undefined },
): Steps<EventHistory> {
  const facts = { ...(yield* buildEventFacts(set, yield* set.record())), format };
  const { logs, events, record } = facts;
  const verdict = yield* auditLogs(set, rules);
  const { incidents } = yield* locateIncidents(verdict, facts);
  const incidentMarks = yield* IncidentMarks.build(incidents, events.length);
  const terms = [termOf(conditionOf(subject))];
  const search: Search = limitToPeriod(yield* set.withLabels({ ...noSearch, terms }), period);
  const lines = yield* buildLines(
    facts,
    yield* findMatchingEvents(search, logs, events),
    incidentMarks,
  );
  const notes = buildKeyNotes(facts, search).map(({ timeUsecs, line }) => ({
    timeUsecs,
    line: line(),
  }));
  return {
    about: searchSubjectsOf(search).flatMap((one) =>
      one
        ? [buildSubjectBanner(one, record, { ...facts, verdict })?.content ?? describeUnknown(one)]
        : [],
    ),
    lines: [...lines, ...notes].sort(byTime),
    incidents: verdict.incidents,
  };
}

/** The events of each incident, as the explorer shows them. The incidents must come from this set. */
export function* buildIncidentHistories(
  set: LogSet,
  incidents: readonly Incident[],
  format: TimeFormatter,
): Steps<readonly EventHistory[]> {
  const facts = { ...(yield* buildEventFacts(set, yield* set.record())), format };
  const histories: EventHistory[] = [];
  for (const incident of incidents) {
    const found = new EventSet(0, facts.events.length);
    found.keepPositions((yield* locateIncidentEvents(incident, facts)).events, false);
    const lines = yield* buildLines(facts, found, new IncidentMarks());
    histories.push({ about: [], lines: lines.toSorted(byTime), incidents });
  }
  return histories;
}

/** The merged events with their senders, and what else their sentences need. */
export interface EventFacts extends Pick<TableContext, 'logs' | 'names' | 'locked'> {
  readonly events: EventColumns;
  readonly record: ClusterRecord;
}

export function* buildEventFacts(set: LogSet, record: ClusterRecord): Steps<EventFacts> {
  // The record has an empty table for a log without times.
  const logs = set.logs.map(toExploredLog).map((log, at) => ({
    ...log,
    table: record.logs[at]?.table ?? log.table,
    repeats: record.logs[at]?.repeats,
  }));
  const events = new EventColumns();
  yield* events.read(logs);
  const actions = new EventActions(events);
  yield* actions.annotate(record);
  return { logs, events, record, names: record.names, locked: actions.lockouts.locked };
}

function* buildLines(
  facts: EventFacts & Pick<TableContext, 'format'>,
  found: EventSet,
  incidentMarks: IncidentMarks,
): Steps<readonly HistoryLine[]> {
  const order = 'oldest';
  const folds = yield* EventFolds.build(facts, found, { order, alone: facts.locked });
  const context = { ...facts, folds, order, incidentMarks, columns: [], missing: [] } as const;
  return buildHistoryLines(context).map((one) => withShownNames(one, facts.record));
}

/** A history is pasted into tickets, so it hides the passwords that the explorer's rows show as names. */
function withShownNames(one: HistoryLine, { hiddenNames }: ClusterRecord): HistoryLine {
  const { line } = one;
  if (line.kind !== 'event') return one;
  const show = (parts: RichText): RichText =>
    parts.map((part) =>
      part.term?.startsWith('user:') === true && hiddenNames.hides(part.text)
        ? { text: hiddenNames.show(part.text) }
        : part,
    );
  return { ...one, line: { ...line, who: show(line.who), what: show(line.what) } };
}

function describeUnknown({ key, user }: SearchSubject): RichText {
  const text =
    user === undefined
      ? l10n.t('Key {0}: this log does not show that it existed.', String(key))
      : l10n.t('User {0}: this log does not show that it existed.', printable(user, 64));
  return [{ text }];
}

function conditionOf(subject: HistorySubject): TermCondition {
  const exactly = (text: string) => [{ text, typed: text, isQuoted: true }];
  if ('label' in subject) return { kind: 'key', numbers: [], labels: exactly(subject.label) };
  return subject.user === undefined
    ? { kind: 'key', numbers: [BigInt(subject.key)] }
    : { kind: 'user', values: exactly(subject.user) };
}
