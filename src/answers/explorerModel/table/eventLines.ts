import * as l10n from '@vscode/l10n';
import { concatArrays } from '../../../log/collections/typedArrays';
import { shortHsm } from '../../../log/syntax/hsmId';
import { formatTableCell } from '../../../log/export/decodedCell';
import { columnTitle, type EventColumn } from '../../../log/export/decodedColumns';
import { OutcomeCode } from '../../../log/event/outcome';
import { certificateOperationByName } from '../../../log/reference/certificateEvents';
import { opcodeByStem } from '../../../log/reference/opcodes';
import { opcodeOfName } from '../../../cluster/describe/eventOpcode';
import { formatTerm } from '../../../log/search/searchTerms';
import { printable } from '../../../log/text/printable';
import type { TimeFormatter } from '../timeFormatter';
import { eventIdAt } from '../columns/eventIds';
import type { EventKind } from '../columns/eventKinds';
import type { FoldSummary } from './foldSummary';
import type { MissingEvents } from '../missingEvents';
import { type IncidentMarks, toneOf } from '../overview/incidentMarks';
import type { LocatedIncident } from '../overview/locatedIncidents';
import { searchAround } from '../surroundings';
import { formatLevel } from '../../../cluster/findings/rules/ruleWording';
import { formatRowLabel } from './rowLabel';
import { describeEventAt, describeFold, userPart, type SentenceContext } from './sentences';
import {
  type EventLineView,
  type TableLine,
  type RichTextPart,
  type RichText,
  toPlainText,
  toQualifiedText,
} from '../viewModel';
import { secondUsecs, usecsToSeconds } from '../../../log/time/units';

export interface TableContext extends SentenceContext {
  readonly format: TimeFormatter;
  readonly order: 'newest' | 'oldest';
  /** The positions of the events that most likely locked a user. */
  readonly locked: ReadonlySet<number>;
  readonly columns: readonly EventColumn[];
  readonly missing: readonly MissingEvents[];
  readonly incidentMarks: IncidentMarks;
  readonly hasOneHsm?: boolean;
}

export function buildFoldLine(context: TableContext, fold: number, isOpen: boolean): EventLineView {
  const { folds, format, order } = context;
  const line = folds.summarise(fold);
  const what = describeFold(context, line);
  const repeated =
    line.actions === 1
      ? undefined
      : formatRepetition(line, findRegularPause(context, line), order, format);
  const state = line.count === 1 ? 'none' : isOpen ? 'open' : 'closed';
  const view = buildEventLine(context, line.representative, line.kind, what, line.hsms, repeated);
  const firstId = eventIdAt(context.logs, folds.events, folds.firstPosition(fold));
  const opcodes = describeOpcodes([line.kind, ...line.kinds]);
  const incident = context.incidentMarks.inFold(folds, fold);
  return markIncident({ ...view, opcodes, fold: state, firstId }, incident);
}

/** The line for one event inside an open fold. */
export function buildInnerLine(context: TableContext, event: number): EventLineView {
  const { folds } = context;
  const position = folds.positions[event] ?? 0;
  const kind = folds.events.kindAt(position);
  if (kind === undefined) throw new RangeError(`no event ${event}`);
  const what = describeEventAt(context, position, kind);
  const view = buildEventLine(context, position, kind, what, [kind.hsm], undefined);
  const opcodes = describeOpcodes([kind]);
  return markIncident({ ...view, opcodes, fold: 'inner' }, context.incidentMarks.at(position));
}

/** Names each opcode once, with its short meaning. */
function describeOpcodes(kinds: readonly EventKind[]): readonly string[] {
  const byName = new Map(kinds.map(({ facts }) => [facts.opcode ?? '', facts]));
  byName.delete('');
  return Array.from(byName, ([name, facts]) => {
    const known = facts.isCertificate
      ? certificateOperationByName(name)
      : (opcodeOfName(name) ?? opcodeByStem(name));
    const meaning = known === undefined ? l10n.t('Unknown opcode') : l10n.t(known.short);
    return `${printable(name, 64)}: ${meaning}`;
  });
}

function markIncident(line: EventLineView, located: LocatedIncident | undefined): EventLineView {
  if (located === undefined) return line;
  const { incident } = located;
  return {
    ...line,
    incident: { level: toneOf(incident), title: l10n.t('Incident: {0}', incident.headline) },
    label: l10n.t('{0}, part of an incident ({1})', line.label, formatLevel(incident.level)),
  };
}

function buildEventLine(
  { logs, names, folds, format, locked, columns, missing, hasOneHsm }: TableContext,
  position: number,
  kind: EventKind,
  happened: RichText,
  hsms: readonly string[],
  repeated: EventLineView['repeated'],
): Omit<EventLineView, 'fold'> {
  const time = folds.events.usecsAt(position);
  const { opcode } = kind.facts;
  const who = formatSenderCell(kind);
  const lock: RichTextPart = {
    text: ` · ${l10n.t('probably locks the user on this HSM')}`,
    look: 'failed',
  };
  const what = locked.has(position) ? [...happened, lock] : happened;
  const { log, row } = folds.events.eventAt(position);
  const event = columns.length === 0 ? undefined : logs[log]?.log.eventAlone(row);
  const cells =
    event &&
    columns.map((column) =>
      formatTableCell(event, column, { stream: kind.hsm, labelAt: names?.labelAt }),
    );
  const gaps = missing
    .filter(({ from, to }) => from < time && time < to)
    .map(({ hsm }) => ({
      name: shortHsm(hsm),
      title: l10n.t('Events of {0} are missing here', printable(hsm)),
    }));
  const line: Omit<EventLineView, 'fold' | 'label'> = {
    kind: 'event',
    id: eventIdAt(logs, folds.events, position),
    // An event without a time stays under the heading of the event before it.
    day: format.day(folds.events.columns.times[position] ?? NaN),
    time: format.time(time),
    fullTime: format.full(time),
    who,
    what,
    ...(repeated && { repeated }),
    hsms: hsms.map((name) => ({ name: shortHsm(name), title: printable(name) })),
    ...(cells && { cells }),
    isFailed: kind.facts.ended === OutcomeCode.failure,
    terms: [
      ...(hasOneHsm ? [] : [folds.events.kinds.hsmTerm(kind.hsm)]),
      ...(opcode === undefined ? [] : [formatTerm('opcode', opcode)]),
    ],
    around: searchAround(time),
    ...(gaps.length > 0 && { missing: gaps }),
  };
  // The table of a single HSM has no column for it.
  const shown = {
    ...line,
    hsms: hasOneHsm ? [] : line.hsms,
    cells: columns.map((column, at) => (cells?.[at] ? `${columnTitle(column)}: ${cells[at]}` : '')),
  };
  return { ...line, label: formatRowLabel(shown, time, format) };
}

/** Who sent the command; empty if unknown. */
export function formatSenderCell({ who, isInferred }: EventKind): readonly RichTextPart[] {
  if (who === undefined) return [];
  const part = userPart(who);
  return [isInferred ? { ...part, look: 'inferred' } : part];
}

/** A repetition is regular if every pause is within this fraction of the mean, or within a second of it. */
const maxUnevenness = 0.1;

/**
 * `79×`, `since 03:05:07, every 7 s`. Counts rounds, not their copies on other HSMs.
 * @param pause the time between two rounds in seconds, if it is regular
 */
export function formatRepetition(
  { rounds, from, to }: Pick<FoldSummary, 'rounds' | 'from' | 'to'>,
  pause: number | undefined,
  order: 'newest' | 'oldest',
  format: TimeFormatter,
): NonNullable<EventLineView['repeated']> {
  const times = l10n.t('{0}×', format.count(rounds));
  const end = format.time(order === 'newest' ? from : to);
  if (end === '') return { times, content: '' };
  const other = order === 'newest' ? l10n.t('since {0}', end) : l10n.t('until {0}', end);
  const content = pause ? l10n.t('{0}, every {1}', other, formatPause(pause)) : other;
  return { times, content };
}

/** The mean pause between a line's repetitions, in seconds; undefined unless all pauses are alike. */
function findRegularPause(context: TableContext, line: FoldSummary): number | undefined {
  const { events } = context.folds;
  const { counted, rounds } = includeLockouts(context, line);
  const { rootDistance } = events.columns;
  const rootOf = (position = 0): number => position - (rootDistance[position] ?? 0);
  let previous = rootOf(counted[0]);
  const span = events.usecsAt(rootOf(counted.at(-1))) - events.usecsAt(previous);
  const meanUsecs = span / (rounds - 1);
  if (rounds < 3 || !(meanUsecs >= secondUsecs)) return undefined;
  const tolerance = Math.max(secondUsecs, maxUnevenness * meanUsecs);
  for (const position of counted) {
    const root = rootOf(position);
    if (root === previous) continue;
    const pause = events.usecsAt(root) - events.usecsAt(previous);
    if (!(Math.abs(pause - meanUsecs) <= tolerance)) return undefined;
    previous = root;
  }
  return usecsToSeconds(meanUsecs);
}

/** The attempt that locks a user has a line of its own, but is one of the repetitions around it. */
function includeLockouts(
  { folds, locked }: TableContext,
  line: FoldSummary,
): Pick<FoldSummary, 'counted' | 'rounds'> {
  const first = line.counted[0] ?? 0;
  const last = line.counted.at(-1) ?? 0;
  const lockouts = [...locked].filter(
    (position) =>
      first < position && position < last && folds.events.kindAt(position) === line.kind,
  );
  if (lockouts.length === 0) return line;
  const counted = concatArrays(Uint32Array, [line.counted, lockouts]);
  return { counted: counted.toSorted(), rounds: line.rounds + lockouts.length };
}

function formatPause(seconds: number): string {
  return seconds < 90
    ? l10n.t('{0} s', Math.round(seconds))
    : l10n.t('{0} min', Math.round(seconds / 60));
}

/** A table line as tab-separated text that is clear without its heading and its styles. */
export function formatTableLine(line: TableLine): string {
  if (line.kind === 'day' || line.kind === 'divider') return toPlainText(line.content.slice(0, 1));
  if (line.kind !== 'event') return `${line.fullTime}\t\t${toPlainText(line.content)}`;
  const { fullTime, who, what, repeated, hsms } = line;
  const by = toQualifiedText(who, l10n.t('(inferred)'));
  const times =
    repeated === undefined ? '' : ` (${`${repeated.times} ${repeated.content}`.trimEnd()})`;
  const cells = [fullTime, by, toPlainText(what) + times, hsms.map(({ title }) => title).join(' ')];
  return [...cells, ...(line.cells ?? [])].join('\t');
}
