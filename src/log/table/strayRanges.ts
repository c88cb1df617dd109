import type { TextSpan } from '../syntax/auditEvent';
import type { Steps } from '../collections/slices';
import { lineEnd } from '../syntax/fieldLine';
import { maxPrefixLength } from '../syntax/linePrefix';
import { isUsualPrefix } from '../syntax/scriptPrefix';
import { SpanLocator } from '../syntax/textPositions';
import { nextMaskContext, maskSecrets } from '../text/secrets';
import type { AuditLog } from './auditLog';
import { otherTextStart } from '../syntax/filler';

/** A summary of the text that belongs to no event. */
export interface StrayTextSummary {
  readonly places: number;
  /** The first line of the first place. */
  readonly first: TextSpan;
}

/** Text outside events, from its first word to the start of event `row` or the end of the log. */
export interface StrayRange {
  readonly row: number;
  readonly start: number;
  readonly end: number;
}

/** Finds the text outside events, in steps. Returns undefined if there is none. */
export function* summariseStrayText(log: AuditLog): Steps<StrayTextSummary | undefined> {
  let places = 0;
  let first: TextSpan | undefined;
  for (const range of findStrayRanges(log)) {
    if (range === undefined) {
      yield;
      continue;
    }
    places++;
    first ??= firstStrayLine(log, range.row, range.start, range.end);
  }
  return first && { places, first };
}

/** Yields each range of text outside events, and undefined where the caller may pause. */
export function* findStrayRanges(
  log: AuditLog,
): Generator<StrayRange | undefined, void, undefined> {
  const { table } = log;
  let row = 0;
  for (const { piece, rows } of table.parts()) {
    yield undefined;
    for (const behind = row + rows; row < behind; row = piece.form.isUnbroken ? behind : row + 1) {
      const range = findStrayRange(log, row);
      if (range !== undefined) yield range;
    }
  }
  const last = findStrayRange(log, table.length);
  if (last !== undefined) yield last;
}

/** The text outside events before a row's event. Pass `log.length` for the text after the last event. */
export function findStrayRange(log: AuditLog, row: number): StrayRange | undefined {
  const { content, table } = log;
  const next = row < table.length ? table.start(row) : content.length;
  const prefix = prefixBefore(log, row);
  const isUsual =
    prefix !== '' &&
    isUsualPrefix(prefix, [prefixBefore(log, row - 1), prefixBefore(log, row + 1)]);
  const end = isUsual ? next - prefix.length : next;
  const start = otherTextStart(content, row === 0 ? 0 : table.end(row - 1), end);
  if (start < end) return { row, start, end };
  // A time is filler only on a line of its own.
  return !isUsual && /\d/.test(prefix) ? { row, start: next - prefix.length, end } : undefined;
}

/** The text before a row's event on its first line. */
function prefixBefore({ content, table }: AuditLog, row: number): string {
  if (row < 0 || row >= table.length) return '';
  const end = table.start(row);
  if (end === 0 || content.charCodeAt(end - 1) === 0x0a) return ''; // fast path
  const from = Math.max(row === 0 ? 0 : table.end(row - 1), end - maxPrefixLength - 1);
  const text = content.slice(from, end);
  const line = text.slice(text.lastIndexOf('\n') + 1);
  return line.length > maxPrefixLength ? '' : line.trimStart();
}

/** How many characters before stray text are searched for a line that announces a password. */
const maxAboveLength = 2048;

/**
 * The text in [start, end), which follows event `row - 1`, trimmed and without passwords. A blank line
 * ends an event, but not a YAML block that began directly below it.
 */
export function readStrayText(log: AuditLog, row: number, start: number, end: number): string {
  const from = row === 0 ? start : Math.max(log.table.start(row - 1), start - maxAboveLength);
  const lines = log.content.slice(from, start).split('\n');
  const indent = lines.pop() ?? '';
  const above = lines.reduce<string | undefined>(
    (soFar, line) => nextMaskContext(line, soFar),
    undefined,
  );
  const text = log.content.slice(start, end);
  return maskSecrets(above === undefined ? text : indent + text, above).trim();
}

/** The first line of [start, end), a range that follows event `row - 1`. */
export function firstStrayLine(log: AuditLog, row: number, start: number, end: number): TextSpan {
  const from = row === 0 ? { offset: 0, line: 0, column: 0 } : log.eventPosition(row - 1);
  const text = log.content.slice(from.offset, end);
  const at = start - from.offset;
  const line = text.slice(at, lineEnd(text, at));
  return new SpanLocator(text, 0, from).span(at, at + line.trimEnd().length);
}
