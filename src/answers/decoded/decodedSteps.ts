import * as l10n from '@vscode/l10n';
import type { ClusterRecords } from '../../cluster/record/clusterRecords';
import type { Steps } from '../../log/slices';
import { printable } from '../../log/text/printable';
import { copyCells } from './copyCells';
import { none, tableCell, type EventContext } from '../../log/export/decodedCell';
import {
  columnTitle,
  mergedColumns,
  maxColumnWidths,
  type EventColumn,
} from '../../log/export/decodedColumns';
import { noteBefore, noteLine } from './decodedNote';
import { DecodedView } from './decodedView';
import { type NamedLog, logName, streamOfRow } from '../namedLog';
import type { EventOrder, TimelineOptions } from '../timeline';
import { LogSet } from '../logSet';
import { unchangedRows } from '../../log/table/unchangedRows';
import { unclearParts } from './unclearParts';
import { ViewLines } from './viewLines';
import { labelsVersion } from '../labelSearch';

export interface ViewRequest extends Partial<TimelineOptions> {
  readonly logs: readonly NamedLog[];
  readonly columns: readonly EventColumn[];
  /** Size limit of the text. A final note counts the events that do not fit. */
  readonly maxCharacters: number;
}

/** Events per step: about 0.5 ms. */
const stepLength = 64;

/**
 * Builds a decoded view in steps. Text outside events is never dropped silently: a note gives its
 * position. A filtered view has a note about the filter instead.
 * @param previous an earlier view of the same logs, whose unchanged lines are reused
 */
export function* decodedSteps(request: ViewRequest, previous?: DecodedView): Steps<DecodedView> {
  const { logs } = request;
  const search = request.search?.text ?? '';
  const isMerged = logs.length > 1;
  const columns = isMerged ? mergedColumns(request.columns) : request.columns;
  const set = new LogSet(logs, previous?.parts.set);
  const records =
    search !== '' || columns.includes('by') || columns.includes('copies')
      ? yield* set.senders()
      : undefined;
  const names = yield* set.names();
  const labels = labelsVersion(names);
  const wanted = request.search && (yield* set.withLabels(request.search));
  const order = yield* set.timeline({ duplicates: 'keep', ...request, search: wanted });
  yield;
  const hsmOf = (log: number, row: number): string | undefined =>
    streamOfRow(logs[log], row) ?? logs[log]?.fileName;
  const entryHsm = (entry: number): string | undefined =>
    hsmOf(order.logs[entry] ?? 0, order.rows[entry] ?? 0);
  const copies =
    records !== undefined && columns.includes('copies')
      ? yield* copyCells(order, {
          tables: logs.map(({ log }) => log.table),
          records,
          hsmOf: (log, row) => hsmOf(log, row) ?? l10n.t('log {0}', log + 1),
        })
      : new Map<number, string>();
  yield;
  const unknown = wanted?.faults.filter((one) => one.isUnknownLabel ?? one.isLeftOut) ?? [];
  const unclear = [
    ...unclearNotes(logs),
    ...unknown.map(({ sentence }) => sentence),
    ...(wanted?.notes ?? []),
  ];
  const isLikeOlder =
    previous?.columns.join() === columns.join() &&
    previous.parts.unclear.join() === unclear.join() &&
    previous.parts.labels === labels;
  const older = isLikeOlder ? previous : undefined;
  const same = older === undefined ? noneSame : sameEntries(older, request, order, copies, records);
  const widths = columns.map((column, index) =>
    Math.max(older?.parts.widths[index] ?? 0, columnTitle(column).length),
  );

  // Format the cells first: they determine the column widths.
  const end = order.length - same.last;
  const cells: string[] = [];
  let characters = 0;
  let fits = same.first;
  for (; fits < end && characters <= request.maxCharacters; fits++) {
    if (fits % stepLength === 0) yield;
    const log = logs[order.logs[fits] ?? 0];
    const row = order.rows[fits] ?? 0;
    const event = log?.log.event(row);
    const context: EventContext = {
      stream: entryHsm(fits),
      labelAt: names?.labelAt,
      who: columns.includes('by') ? records?.by(order.logs[fits] ?? 0, row) : undefined,
    };
    columns.forEach((column, index) => {
      const cell =
        column === 'copies'
          ? (copies.get(fits) ?? none)
          : event === undefined
            ? none
            : tableCell(event, column, context);
      cells.push(cell);
      characters += cell.length + 2;
      const width = Math.min(cell.length, maxColumnWidths[column]);
      if (width > (widths[index] ?? 0)) widths[index] = width;
    });
  }
  if (older !== undefined && same !== noneSame && !isLaidOutLike(older, widths)) {
    return yield* decodedSteps(request); // a wider column moves every line
  }

  const lines = new ViewLines(order.length, request.maxCharacters);
  if (same.first > 0 && older !== undefined) {
    lines.takeFrom(older, 0, older.parts.lineOfEntry[same.first - 1] ?? 0, 0);
  } else {
    lines.addNote(row(columns.map(columnTitle), widths));
    for (const note of [...missingNotes(logs), ...unclear]) lines.addNote(noteLine(note));
    if (search !== '') {
      lines.addNote(noteLine(l10n.t('Only these events are shown: {0}', printable(search, 240))));
    } else if (order.length === 0) {
      lines.addNote(noteLine(noEvents(logs)));
    }
  }
  const hasNotes = search === '';
  const addNote = (log: NamedLog | undefined, row: number): void => {
    const note = hasNotes && log !== undefined ? noteBefore(log.log, row) : undefined;
    if (note !== undefined) lines.addNote(note);
  };
  for (let entry = same.first; entry < fits && !lines.isFull; entry++) {
    if (entry % (stepLength * 8) === 0) yield;
    addNote(logs[order.logs[entry] ?? 0], order.rows[entry] ?? 0);
    const at = (entry - same.first) * columns.length;
    lines.addEvent(row(cells.slice(at, at + columns.length), widths));
  }
  if (older !== undefined && same.last > 0 && !lines.isFull && fits === end) {
    addNote(logs[order.logs[end] ?? 0], order.rows[end] ?? 0);
    const oldEnd = older.parts.order.length;
    lines.takeFrom(
      older,
      older.parts.lineOfEntry[oldEnd - same.last] ?? 0,
      older.parts.lineOfEntry[oldEnd - 1] ?? 0,
      order.length - oldEnd,
    );
  }
  if (lines.eventCount < order.length) {
    lines.addNote(
      noteLine(
        l10n.t(
          '{0} more events do not fit into one tab. The explorer shows all of them.',
          order.length - lines.eventCount,
        ),
      ),
    );
  } else {
    for (const log of logs) {
      addNote(log, log.log.length);
      for (const note of log.notes ?? []) lines.addNote(noteLine(note));
    }
  }
  yield;
  return new DecodedView({
    ...lines.done(),
    logs,
    set,
    search,
    columns,
    widths,
    order,
    copies,
    records,
    unclear,
    names,
    labels,
  });
}

/** A header alone would look as if the events were still to come. */
function noEvents(logs: readonly NamedLog[]): string {
  return logs.every(({ log }) => log.content.length === 0)
    ? l10n.t('This log is empty.')
    : l10n.t('There are no audit events in it. Check that it is a CloudHSM audit log.');
}

function row(cells: readonly string[], widths: readonly number[]): string {
  const last = cells.length - 1;
  return cells.map((cell, at) => (at === last ? cell : cell.padEnd(widths[at] ?? 0))).join('  ');
}

function isLaidOutLike(view: DecodedView, widths: readonly number[]): boolean {
  const last = widths.length - 1;
  return widths.every((width, index) => index === last || width === view.parts.widths[index]);
}

/** How many leading and trailing entries are unchanged from an earlier view. */
interface SameEntries {
  readonly first: number;
  readonly last: number;
}

/** Notes on incomplete logs. A note names its logs unless it applies to all of them. */
function missingNotes(logs: readonly NamedLog[]): readonly string[] {
  const sentences = new Set(logs.map(({ missing }) => missing));
  return [...sentences].flatMap((sentence) => {
    if (sentence === undefined) return [];
    if (sentences.size === 1) return [sentence];
    const names = logs.filter(({ missing }) => missing === sentence).map(logName);
    return [`${names.join(', ')}: ${sentence}`];
  });
}

/** Notes on the parts of each log that could not be parsed. */
function unclearNotes(logs: readonly NamedLog[]): readonly string[] {
  return logs.flatMap((log) =>
    unclearParts(log).map(({ sentence }) =>
      logs.length === 1 ? sentence : `${logName(log) ?? none}: ${sentence}`,
    ),
  );
}

const noneSame: SameEntries = { first: 0, last: 0 };

function sameEntries(
  older: DecodedView,
  { logs, search }: ViewRequest,
  order: EventOrder,
  copies: ReadonlyMap<number, string>,
  records: ClusterRecords | undefined,
): SameEntries {
  const old = older.parts;
  if (records !== undefined && old.records?.agreesWith(records) !== true) return noneSame;
  if (older.omittedCount > 0 || old.logs.length !== logs.length || old.order.length === 0)
    return noneSame;
  if (old.search !== (search?.text ?? '')) return noneSame;
  // Text that is read from a file on demand cannot be compared with what the file held before.
  if ([...old.logs, ...logs].some(({ isOnDisk }) => isOnDisk === true)) return noneSame;
  if (
    old.logs.some(
      (log, index) => logName(log) !== logName(logs[index]) || log.missing !== logs[index]?.missing,
    )
  ) {
    return noneSame;
  }
  const rows = logs.map(({ log }, index) => unchangedRows(old.logs[index]?.log ?? log, log));
  const isSame = (oldEntry: number, entry: number, shift: (log: number) => number): boolean => {
    const log = order.logs[entry] ?? 0;
    const [oldRow, row] = [old.order.rows[oldEntry] ?? 0, order.rows[entry] ?? 0];
    return (
      old.order.logs[oldEntry] === log &&
      oldRow + shift(log) === row &&
      // A container names the stream outside the event's text.
      streamOfRow(old.logs[log], oldRow) === streamOfRow(logs[log], row) &&
      old.copies.get(oldEntry) === copies.get(entry)
    );
  };
  const length = Math.min(old.order.length, order.length);
  let first = 0;
  while (
    first < length &&
    isSame(first, first, () => 0) &&
    (order.rows[first] ?? 0) < (rows[order.logs[first] ?? 0]?.first ?? 0)
  )
    first++;
  const grown = (log: number): number =>
    (logs[log]?.log.length ?? 0) - (old.logs[log]?.log.length ?? 0);
  let last = 0;
  for (; last < length - first; last++) {
    const entry = order.length - 1 - last;
    const oldEntry = old.order.length - 1 - last;
    const log = order.logs[entry] ?? 0;
    const fromEnd = (logs[log]?.log.length ?? 0) - (order.rows[entry] ?? 0);
    if (fromEnd > (rows[log]?.last ?? 0) || !isSame(oldEntry, entry, grown)) break;
    // Notes contain line numbers, which have shifted, so they cannot be reused.
    const line = old.lineOfEntry[oldEntry] ?? 0;
    if (last > 0 && old.lineOfEntry[oldEntry + 1] !== line + 1) break;
  }
  return first + last === 0 ? noneSame : { first, last };
}
