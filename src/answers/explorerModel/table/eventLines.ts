import * as l10n from '@vscode/l10n';
import { shortHsm } from '../../../log/event/hsmId';
import { tableCell } from '../../../log/export/decodedCell';
import type { EventColumn } from '../../../log/export/decodedColumns';
import { OutcomeCode } from '../../../log/event/outcome';
import { termOf } from '../../../log/search/searchTerms';
import { printable } from '../../../log/text/printable';
import type { Clock } from '../clock';
import type { EventFolds } from './eventFolds';
import { idOf } from '../columns/eventIds';
import type { EventKind } from '../columns/eventKinds';
import type { LineEvents } from './lineEvents';
import type { MissingEvents } from '../missingEvents';
import { type IncidentMarks, toneOf } from '../overview/incidentMarks';
import type { OpenIncident } from '../overview/openIncidents';
import { searchAround } from '../surroundings';
import { whatHappenedAt, whatHappenedIn, userPart, type SentenceContext } from './sentences';
import { type EventLine, type Line, type Part, type Words, textOf } from '../shown';

export interface LineContext extends SentenceContext {
  readonly clock: Clock;
  readonly order: 'newest' | 'oldest';
  /** The positions of the events that most likely locked a user. */
  readonly locked: ReadonlySet<number>;
  readonly columns: readonly EventColumn[];
  readonly missing: readonly MissingEvents[];
  readonly incidentMarks: IncidentMarks;
}

export function foldLine(context: LineContext, fold: number, isOpen: boolean): EventLine {
  const { folds, clock, order } = context;
  const line = folds.summaryOf(fold);
  const what = whatHappenedIn(context, line);
  const repeated =
    line.actions === 1 ? undefined : repetition(line, regularPause(folds, line), order, clock);
  const fold_ = line.count === 1 ? 'none' : isOpen ? 'open' : 'closed';
  const shown = eventLine(context, line.face, line.kind, what, line.hsms, repeated);
  return marked({ ...shown, fold: fold_ }, context.incidentMarks.inFold(folds, fold));
}

/** The line for one event inside an open fold. */
export function innerLine(context: LineContext, event: number): EventLine {
  const { folds } = context;
  const place = folds.shown[event] ?? 0;
  const kind = folds.events.kindAt(place);
  if (kind === undefined) throw new RangeError(`no event ${event}`);
  const what = whatHappenedAt(context, place, kind);
  const shown = eventLine(context, place, kind, what, [kind.hsm], undefined);
  return marked({ ...shown, fold: 'inner' }, context.incidentMarks.at(place));
}

function marked(line: EventLine, open: OpenIncident | undefined): EventLine {
  if (open === undefined) return line;
  const { incident } = open;
  return {
    ...line,
    incident: { level: toneOf(incident), title: l10n.t('Incident: {0}', incident.headline) },
    label: l10n.t('{0}, part of an incident', line.label),
  };
}

function eventLine(
  { logs, names, folds, clock, locked, columns, missing }: LineContext,
  place: number,
  kind: EventKind,
  happened: Words,
  hsms: readonly string[],
  repeated: EventLine['repeated'],
): Omit<EventLine, 'fold'> {
  const time = folds.events.timeAt(place);
  const { opcode } = kind.facts;
  const who = whoWords(kind);
  const lock: Part = {
    text: ` · ${l10n.t('probably locks the user on this HSM')}`,
    look: 'failed',
  };
  const what = locked.has(place) ? [...happened, lock] : happened;
  const words = [clock.time(time), textOf(who), textOf(what), repeated?.times, repeated?.words];
  const { log, row } = folds.events.eventAt(place);
  const event = columns.length === 0 ? undefined : logs[log]?.log.eventAlone(row);
  const cells =
    event &&
    columns.map((column) =>
      tableCell(event, column, { stream: kind.hsm, labelAt: names?.labelAt }),
    );
  const gaps = missing
    .filter(({ from, to }) => from < time && time < to)
    .map(({ hsm }) => ({
      name: shortHsm(hsm),
      title: l10n.t('Events of {0} are missing here', printable(hsm)),
    }));
  return {
    kind: 'event',
    id: idOf(logs, folds.events, place),
    // An event without a time stays under the heading of the event before it.
    day: clock.day(folds.events.columns.times[place] ?? NaN),
    time: clock.time(time),
    fullTime: clock.full(time),
    who,
    what,
    ...(repeated && { repeated }),
    hsms: hsms.map((name) => ({ name: shortHsm(name), title: printable(name) })),
    ...(cells && { cells }),
    isFailed: kind.facts.ended === OutcomeCode.failure,
    terms: [
      folds.events.kinds.hsmTerm(kind.hsm),
      ...(opcode === undefined ? [] : [termOf('opcode', opcode)]),
    ],
    around: searchAround(time),
    ...(gaps.length > 0 && { missing: gaps }),
    label: [...words, ...(cells ?? [])].filter((one) => one !== undefined && one !== '').join(', '),
  };
}

/** Who sent the command; empty if unknown. */
export function whoWords({ who, isInferred }: EventKind): readonly Part[] {
  if (who === undefined) return [];
  const part = userPart(who);
  return [isInferred ? { ...part, look: 'inferred' } : part];
}

/** A repetition is regular if its median pause is within this fraction of the mean. */
const maxUnevenness = 0.25;

/**
 * `79×`, `since 03:05:07, every 7 s`. Counts rounds, not their copies on other HSMs.
 * @param pause the time between two rounds in seconds, if it is regular
 */
export function repetition(
  { rounds, from, to }: Pick<LineEvents, 'rounds' | 'from' | 'to'>,
  pause: number | undefined,
  order: 'newest' | 'oldest',
  clock: Clock,
): NonNullable<EventLine['repeated']> {
  const times = l10n.t('{0}×', clock.count(rounds));
  const end = clock.time(order === 'newest' ? from : to);
  if (end === '') return { times, words: '' };
  const other = order === 'newest' ? l10n.t('since {0}', end) : l10n.t('until {0}', end);
  const words = pause ? l10n.t('{0}, every {1}', other, formatPause(pause)) : other;
  return { times, words };
}

/** The mean pause between a line's repetitions, in seconds; undefined if the latest ones are irregular. */
function regularPause({ events }: EventFolds, { counted, rounds }: LineEvents): number | undefined {
  const { rootDistance } = events.columns;
  const last = counted.subarray(-64);
  const starts = Array.from(
    new Set(last.map((place) => place - (rootDistance[place] ?? 0))),
    (place) => events.timeAt(place),
  ).filter(Number.isFinite);
  const pauses = Float64Array.from(
    starts.slice(1),
    (time, before) => time - (starts[before] ?? 0),
  ).sort();
  const median = (pauses[(pauses.length - 1) >> 1] ?? 0) / 1e6;
  const span = events.timeAt(counted.at(-1) ?? 0) - events.timeAt(counted[0] ?? 0);
  const mean = span / 1e6 / (rounds - 1);
  const isRegular = rounds > 2 && median >= 1 && Math.abs(median - mean) <= maxUnevenness * mean;
  return isRegular ? mean : undefined;
}

function formatPause(seconds: number): string {
  return seconds < 90
    ? l10n.t('{0} s', Math.round(seconds))
    : l10n.t('{0} min', Math.round(seconds / 60));
}

/** A table line as tab-separated text that is clear without its heading and its styles. */
export function lineText(line: Line): string {
  if (line.kind === 'day') return textOf(line.words.slice(0, 1));
  if (line.kind !== 'event') return `${line.fullTime}\t\t${textOf(line.words)}`;
  const { fullTime, who, what, repeated, hsms } = line;
  const by = who[0]?.look === 'inferred' ? l10n.t('{0} (inferred)', textOf(who)) : textOf(who);
  const times =
    repeated === undefined ? '' : ` (${`${repeated.times} ${repeated.words}`.trimEnd()})`;
  const cells = [fullTime, by, textOf(what) + times, hsms.map(({ title }) => title).join(' ')];
  return [...cells, ...(line.cells ?? [])].join('\t');
}
