import * as l10n from '@vscode/l10n';
import type { RuleSet } from '../../cluster/findings/rules/rule';
import { byTime } from '../../cluster/findings/series';
import type { Incident } from '../../cluster/findings/words/incident';
import { noSearch, type Search, type TermCondition, within } from '../../log/search/search';
import type { SearchedTime } from '../../log/search/searchTimes';
import type { Steps } from '../../log/slices';
import { printable } from '../../log/text/printable';
import type { LogSet } from '../logSet';
import { verdictOf } from '../questions/audit';
import type { HistorySubject } from '../questions/life';
import type { Clock } from './clock';
import { EventActions } from './columns/eventActions';
import { EventColumns } from './columns/eventColumns';
import { EventMarks } from './columns/eventMarks';
import { foundEvents } from './columns/foundEvents';
import { exploredLog } from './exploredLog';
import { incidentEvents } from './overview/incidentEvents';
import { IncidentMarks } from './overview/incidentMarks';
import { keyNotes } from './overview/lanes';
import { locateIncidents } from './overview/openIncidents';
import { type SearchSubject, subjectFinding, subjectsOf } from './overview/subjectFinding';
import type { Words } from './shown';
import { EventFolds } from './table/eventFolds';
import type { LineContext } from './table/eventLines';
import { type StoryLine, storyLines } from './storyLines';

/** What the explorer shows for a key, a user or an incident. */
export interface Story {
  /** A summary of the user or key. If several keys share a label, each has one. */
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
  set: LogSet,
  subject: HistorySubject,
  { rules, clock, period }: { rules: RuleSet; clock: Clock; period: SearchedTime | undefined },
): Steps<Story> {
  const explored = yield* exploredOf(set, clock);
  const { logs, events, record } = explored;
  const verdict = yield* verdictOf(set, rules);
  const { incidents } = yield* locateIncidents(verdict, explored);
  const incidentMarks = yield* IncidentMarks.of(incidents, events.length);
  const terms = [{ wanted: conditionOf(subject), isNot: false, from: 0, to: 0 }];
  const search: Search = within(yield* set.withLabels({ ...noSearch, terms }), period);
  const lines = yield* linesOf(explored, yield* foundEvents(search, logs, events), incidentMarks);
  const notes = keyNotes(explored, search).map(({ time, line }) => ({ time, line: line() }));
  return {
    about: subjectsOf(search).flatMap((one) =>
      one ? [subjectFinding(one, record, explored)?.words ?? unknownWords(one)] : [],
    ),
    lines: [...lines, ...notes].sort(byTime),
    incidents: verdict.incidents,
  };
}

/** The events of each incident, as the explorer shows them. The incidents must come from this set. */
export function* incidentStories(
  set: LogSet,
  incidents: readonly Incident[],
  clock: Clock,
): Steps<readonly Story[]> {
  const explored = yield* exploredOf(set, clock);
  const stories: Story[] = [];
  for (const incident of incidents) {
    const found = new EventMarks(0, explored.events.length);
    found.keepPlaces((yield* incidentEvents(incident, explored)).events, false);
    const lines = yield* linesOf(explored, found, new IncidentMarks());
    stories.push({ about: [], lines: lines.toSorted(byTime), incidents });
  }
  return stories;
}

function* exploredOf(set: LogSet, clock: Clock) {
  const record = yield* set.record();
  // The record has an empty table for a log without times.
  const logs = set.logs
    .map(exploredLog)
    .map((log, at) => ({ ...log, table: record.logs[at]?.table ?? log.table }));
  const events = new EventColumns();
  yield* events.read(logs);
  const actions = new EventActions(events);
  yield* actions.explain(record);
  return { logs, events, record, names: record.names, clock, locked: actions.lockouts.locked };
}

function* linesOf(
  explored: Pick<LineContext, 'logs' | 'record' | 'names' | 'clock' | 'locked'> & {
    events: EventColumns;
  },
  found: EventMarks,
  incidentMarks: IncidentMarks,
): Steps<readonly StoryLine[]> {
  const order = 'oldest';
  const folds = yield* EventFolds.of(explored, found, { order, alone: explored.locked });
  return storyLines({ ...explored, folds, order, incidentMarks, columns: [], missing: [] });
}

function unknownWords({ key, user }: SearchSubject): Words {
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
