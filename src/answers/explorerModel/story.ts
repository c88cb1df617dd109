import * as l10n from '@vscode/l10n';
import type { RuleSet } from '../../cluster/findings/rules/rule';
import type { Incident } from '../../cluster/findings/words/incident';
import { noSearch, type Search, type TermCondition, within } from '../../log/search/search';
import type { SearchedTime } from '../../log/search/searchTimes';
import type { Steps } from '../../log/slices';
import { printable } from '../../log/text/printable';
import { LogSet } from '../logSet';
import { verdictOf } from '../questions/audit';
import type { HistorySubject } from '../questions/life';
import type { Clock } from './clock';
import { EventActions } from './columns/eventActions';
import { EventColumns } from './columns/eventColumns';
import { foundEvents } from './columns/foundEvents';
import { exploredLog } from './exploredLog';
import { IncidentMarks } from './overview/incidentMarks';
import { keyNotes } from './overview/lanes';
import { locateIncidents } from './overview/openIncidents';
import { type Subject, subjectFinding, subjectsOf } from './overview/subjectFinding';
import type { Words } from './shown';
import { EventFolds } from './table/eventFolds';
import { type StoryLine, storyLines } from './storyLines';

/** What the explorer shows for a key or user. */
export interface Story {
  /** What it is; a sentence for each key that has the label. */
  readonly about: readonly Words[];
  /** Oldest first. */
  readonly lines: readonly StoryLine[];
  /** All incidents of the logs. */
  readonly incidents: readonly Incident[];
}

/**
 * @param period limits the lines. They are still explained by all events.
 * @throws HumanError if the logs are not those of one cluster
 */
export function* storyOf(
  all: LogSet,
  subject: HistorySubject,
  { rules, clock, period }: { rules: RuleSet; clock: Clock; period: SearchedTime | undefined },
): Steps<Story> {
  const { logs: replayed } = yield* all.record();
  const timed = all.logs.filter(({ log }, at) => log.length === replayed[at]?.table.length);
  const set = timed.length === all.logs.length ? all : new LogSet(timed);
  const record = yield* set.record();
  const [logs, events] = [set.logs.map(exploredLog), new EventColumns()];
  yield* events.read(logs);
  const actions = new EventActions(events);
  yield* actions.explain(record);
  const explored = { logs, events, record, names: record.names, clock };
  const verdict = yield* verdictOf(set, rules);
  const { incidents } = yield* locateIncidents(verdict, explored);
  const incidentMarks = yield* IncidentMarks.of(incidents, events.length);
  const terms = [{ wanted: conditionOf(subject), isNot: false, from: 0, to: 0 }];
  const search: Search = within(yield* set.withLabels({ ...noSearch, terms }), period);
  const [order, { locked }] = ['oldest' as const, actions.lockouts];
  const found = yield* foundEvents(search, logs, events);
  const folds = yield* EventFolds.of(explored, found, { order, alone: locked });
  const context = { ...explored, folds, order, locked, incidentMarks, columns: [], missing: [] };
  const notes = keyNotes(explored, search).map(({ time, line }) => ({ time, line: line() }));
  return {
    about: subjectsOf(search).flatMap((one) =>
      one ? [subjectFinding(one, record, explored)?.words ?? unknownWords(one)] : [],
    ),
    lines: [...storyLines(context), ...notes].sort((one, other) => one.time - other.time),
    incidents: verdict.incidents,
  };
}

function unknownWords({ key, user }: Subject): Words {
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
