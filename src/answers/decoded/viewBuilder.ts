import * as l10n from '@vscode/l10n';
import type { Steps } from '../../log/collections/slices';
import { printable } from '../../log/text/printable';
import { buildCopyCells } from './copyCells';
import { emptyCell, formatTableCell, type CellContext } from '../../log/export/decodedCell';
import {
  columnTitle,
  mergedColumns,
  maxColumnWidths,
  type EventColumn,
} from '../../log/export/decodedColumns';
import { describeTextBefore, formatNoteLine } from './decodedNote';
import { DecodedView, type DecodedContent } from './decodedView';
import { type NamedLog, logName, streamOfRow } from '../input/namedLog';
import type { TimelineOptions } from '../input/timeline';
import { LogSet } from '../logSet/logSet';
import { findSameEntries, type SameEntries } from './sameEntries';
import { findUnparsedParts } from './unparsedParts';
import { ViewLines } from './viewLines';
import { labelsVersion } from '../logSet/labelSearch';

export interface DecodedViewRequest extends Partial<TimelineOptions> {
  readonly logs: readonly NamedLog[];
  readonly columns: readonly EventColumn[];
  /** Size limit of the text. A final note counts the events that do not fit. */
  readonly maxCharacters: number;
}

/** Events per step: about 0.5 ms. */
const eventsPerStep = 64;

/** The cells of the entries [from, to), line by line, and the column widths that they need. */
interface FormattedCells {
  readonly from: number;
  readonly to: number;
  readonly cells: readonly string[];
  readonly widths: readonly number[];
}

/**
 * Builds a decoded view in steps. Text outside events is never dropped silently: a note gives its
 * position. A filtered view has a note about the filter instead.
 * @param previous an earlier view of the logs. Reusing its lines keeps a growing view quick, and its cursor in place.
 */
export function* buildDecodedView(
  request: DecodedViewRequest,
  previous?: DecodedView,
): Steps<DecodedView> {
  const content = yield* selectContent(request, previous?.parts.set);
  const older = previous && isComparable(previous.parts, content) ? previous : undefined;
  const same = findSameEntries(older, content);
  const formatted = yield* formatCells(content, same, request.maxCharacters, older?.parts.widths);
  const { widths } = formatted;
  if (older !== undefined && same.first + same.last > 0 && !isLaidOutLike(older, widths))
    return yield* buildDecodedView(request); // a wider column moves every line

  const lines = new ViewLines(content.order.length, request.maxCharacters);
  if (older !== undefined && same.first > 0)
    lines.copyLines(older, 0, older.parts.lineOfEntry[same.first - 1] ?? 0, 0);
  else addHeader(lines, content, widths);
  yield* addEvents(lines, content, formatted);
  if (older !== undefined && formatted.to === content.order.length - same.last)
    reuseLastLines(lines, content, older, same.last);
  addFooter(lines, content);
  yield;
  return new DecodedView({ ...content, ...lines.finish(), widths });
}

/** Runs the search, and replays the logs if the search or a column needs it. */
function* selectContent(request: DecodedViewRequest, previous?: LogSet): Steps<DecodedContent> {
  const { logs } = request;
  const search = request.search?.text ?? '';
  const columns = logs.length > 1 ? mergedColumns(request.columns) : request.columns;
  const set = new LogSet(logs, previous);
  const needsReplay = search !== '' || columns.includes('by') || columns.includes('copies');
  const records = needsReplay ? yield* set.senders() : undefined;
  const names = yield* set.names();
  const labels = labelsVersion(names);
  const wanted = request.search && (yield* set.withLabels(request.search));
  const order = yield* set.timeline({ duplicates: 'keep', ...request, search: wanted });
  yield;
  const copies =
    records !== undefined && columns.includes('copies')
      ? yield* buildCopyCells(order, {
          tables: logs.map(({ log }) => log.table),
          records,
          hsmOf: (log, row) => hsmOf(logs[log], row) ?? l10n.t('log {0}', log + 1),
        })
      : new Map<number, string>();
  yield;
  const unknown = wanted?.faults.filter((one) => one.isUnknownLabel ?? one.isLeftOut) ?? [];
  const headerNotes = [
    ...describeUnparsed(logs),
    ...unknown.map(({ sentence }) => sentence),
    ...(wanted?.notes ?? []),
  ];
  return { logs, set, search, columns, order, copies, records, headerNotes, names, labels };
}

function hsmOf(log: NamedLog | undefined, row: number): string | undefined {
  return streamOfRow(log, row) ?? log?.fileName;
}

function isComparable(
  old: DecodedContent,
  { columns, headerNotes, labels }: DecodedContent,
): boolean {
  const hasSameNotes = old.headerNotes.join() === headerNotes.join();
  return hasSameNotes && old.columns.join() === columns.join() && old.labels === labels;
}

/** Formats the entries that cannot be reused, as far as they fit. */
function* formatCells(
  { logs, columns, order, copies, records, names }: DecodedContent,
  { first: from, last }: SameEntries,
  maxCharacters: number,
  minWidths: readonly number[] = [],
): Steps<FormattedCells> {
  const widths = columns.map((one, at) => Math.max(minWidths[at] ?? 0, columnTitle(one).length));
  const cells: string[] = [];
  let characters = 0;
  let entry = from;
  for (; entry < order.length - last && characters <= maxCharacters; entry++) {
    if (entry % eventsPerStep === 0) yield;
    const log = order.logs[entry] ?? 0;
    const row = order.rows[entry] ?? 0;
    const event = logs[log]?.log.event(row);
    const who = columns.includes('by') ? records?.senderAt(log, row) : undefined;
    const context: CellContext = { stream: hsmOf(logs[log], row), labelAt: names?.labelAt, who };
    columns.forEach((column, index) => {
      const text =
        column === 'copies' ? copies.get(entry) : event && formatTableCell(event, column, context);
      const cell = text ?? emptyCell;
      cells.push(cell);
      characters += cell.length + 2;
      const width = Math.min(cell.length, maxColumnWidths[column]);
      if (width > (widths[index] ?? 0)) widths[index] = width;
    });
  }
  return { from, to: entry, cells, widths };
}

function addHeader(lines: ViewLines, content: DecodedContent, widths: readonly number[]): void {
  const { logs, columns, headerNotes, search, order } = content;
  lines.addNote(joinCells(columns.map(columnTitle), widths));
  for (const note of [...describeMissing(logs), ...headerNotes])
    lines.addNote(formatNoteLine(note));
  if (search !== '')
    lines.addNote(
      formatNoteLine(l10n.t('Only these events are shown: {0}', printable(search, 240))),
    );
  else if (order.length === 0 && !logs.some(isUnread))
    lines.addNote(formatNoteLine(explainNoEvents(logs)));
}

function* addEvents(lines: ViewLines, content: DecodedContent, body: FormattedCells): Steps<void> {
  const { columns, order } = content;
  for (let entry = body.from; entry < body.to && !lines.isFull; entry++) {
    if (entry % (eventsPerStep * 8) === 0) yield;
    noteStrayText(lines, content, order.logs[entry] ?? 0, order.rows[entry] ?? 0);
    const at = (entry - body.from) * columns.length;
    lines.addEvent(joinCells(body.cells.slice(at, at + columns.length), body.widths));
  }
}

/** Copies the lines of the last `count` entries from an older view. */
function reuseLastLines(
  lines: ViewLines,
  content: DecodedContent,
  older: DecodedView,
  count: number,
): void {
  if (count === 0 || lines.isFull) return;
  const { logs, rows, length } = content.order;
  const { lineOfEntry, order } = older.parts;
  noteStrayText(lines, content, logs[length - count] ?? 0, rows[length - count] ?? 0);
  const shift = length - order.length;
  lines.copyLines(older, lineOfEntry.at(-count) ?? 0, lineOfEntry.at(-1) ?? 0, shift);
}

function addFooter(lines: ViewLines, content: DecodedContent): void {
  const omitted = content.order.length - lines.eventCount;
  if (omitted > 0) {
    const text = l10n.t(
      '{0} more events do not fit into one tab. The explorer shows all of them.',
      omitted,
    );
    lines.addNote(formatNoteLine(text));
    return;
  }
  for (const [index, { log, notes = [] }] of content.logs.entries()) {
    noteStrayText(lines, content, index, log.length);
    for (const note of notes) lines.addNote(formatNoteLine(note));
  }
}

/** Adds a note on any text before a row that is not an event, unless the view is filtered. */
function noteStrayText(lines: ViewLines, content: DecodedContent, log: number, row: number): void {
  const named = content.search === '' ? content.logs[log] : undefined;
  const note = named && describeTextBefore(named.log, row);
  if (note !== undefined) lines.addNote(note);
}

/** Whether nothing of a log was read, so that it may well have events. */
function isUnread({ log, missing }: NamedLog): boolean {
  return missing !== undefined && log.content.length === 0;
}

/** Explains a view without events. A header alone would look as if they were still loading. */
function explainNoEvents(logs: readonly NamedLog[]): string {
  return logs.every(({ log }) => log.content.length === 0)
    ? l10n.t('This log is empty.')
    : l10n.t('There are no audit events in it. Check that it is a CloudHSM audit log.');
}

function joinCells(cells: readonly string[], widths: readonly number[]): string {
  const last = cells.length - 1;
  return cells.map((cell, at) => (at === last ? cell : cell.padEnd(widths[at] ?? 0))).join('  ');
}

function isLaidOutLike(view: DecodedView, widths: readonly number[]): boolean {
  const last = widths.length - 1;
  return widths.every((width, index) => index === last || width === view.parts.widths[index]);
}

/** Notes on incomplete logs. A note names its logs unless it applies to all of them. */
function describeMissing(logs: readonly NamedLog[]): readonly string[] {
  const sentences = new Set(logs.map(({ missing }) => missing));
  return [...sentences].flatMap((sentence) => {
    if (sentence === undefined) return [];
    if (sentences.size === 1) return [sentence];
    const names = logs.filter(({ missing }) => missing === sentence).map(logName);
    return [`${names.join(', ')}: ${sentence}`];
  });
}

/** Notes on the parts of each log that could not be parsed. */
function describeUnparsed(logs: readonly NamedLog[]): readonly string[] {
  return logs.flatMap((log) =>
    findUnparsedParts(log).map(({ sentence }) =>
      logs.length === 1 ? sentence : `${logName(log) ?? emptyCell}: ${sentence}`,
    ),
  );
}
