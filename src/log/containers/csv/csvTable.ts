import { lineEnd } from '../../syntax/fieldLine';
import type { Container } from '../container';
import { ContainerHead } from '../containerHead';
import { rebuildFromCells, hasMoreNames, findMessageColumn } from './columns';
import {
  parseCsvRecord,
  parseCsvRows,
  type CsvCell,
  type Separator,
  separators,
} from './csvRecord';
import { CsvRecords } from './csvRecords';
import { findEventCell, isEventCell, isLineOfEvent } from './eventCell';

/**
 * CSV with either a quoted message column or one column per field; one container per separator.
 * Logs Insights exports `@message` and optionally `@timestamp`, `@logStream`, `@log` and `@ptr`.
 * The console exports `timestamp,message`. Collectors, Athena and our own exports use other
 * columns.
 * Source: Amazon CloudWatch Logs user guide, "Export Logs Insights query results".
 */
export const csvTable: readonly Container[] = separators.map((separator) => ({
  name: 'csv',
  isText: false,
  // A line of JSON may look like a header.
  recognises: ({ text, isJson }) => !isJson && isTable(text, separator),
  unwrap: (sink, options) => new CsvRecords(sink, options, separator),
}));

/** If the start of a file can be CSV, returns it with blanks for the text in its quoted cells. */
export function blankQuotedCells({ text, isJson }: ContainerHead): ContainerHead | undefined {
  const separator = isJson ? undefined : separators.find((one) => isTable(text, one));
  if (separator === undefined) return undefined;
  const header = parseCsvRecord(text, 0, true, separator);
  let blanked = '';
  for (let at = header?.next ?? 0; at < text.length;) {
    const record = parseCsvRecord(text, at, true, separator);
    if (record === undefined) break;
    const { cells, next } = record;
    // A command above a JSON document can look like a header, and the JSON's strings must stay. So a cell is blanked
    // only if its row fits the header, or if it has a line break, which no JSON string has.
    const isRow = cells.length === header?.cells.length && !/^\s*[[{]/.test(text.slice(at, next));
    for (const cell of cells) {
      const isQuoted =
        cell.quoted && (cell.end + 1 >= text.length || endsWhole(text, cell, separator));
      if (isQuoted && (isRow || text.slice(cell.start, cell.end).includes('\n')))
        blanked = (blanked + text.slice(blanked.length, cell.start)).padEnd(cell.end);
    }
    at = next;
  }
  return new ContainerHead(blanked + text.slice(blanked.length));
}

function isTable(head: string, separator: Separator): boolean {
  const header = parseCsvRecord(head, 0, false, separator);
  if (header === undefined || header.lost !== undefined) return false;
  if (!header.cells.every((cell) => endsWhole(head, cell, separator))) return false;
  if (!isLineOfEvent(head, 0)) {
    if (findEventCell(head, header) >= 0) return true; // it has no header
    const names = header.cells.map(({ start, end }) => head.slice(start, end).trim());
    // A single word is a header only if an event follows.
    if (names.length === 1 && isSingleEventRecord(head, header.next, separator)) return true;
    if (findMessageColumn(names) >= 0) return names.length > 1 || names[0] === '@message';
  }
  return holdsEvent(head, header.next, separator) || holdsFields(head, separator);
}

/** Whether a closing quote is directly followed by a separator or newline, unlike in JSON. */
function endsWhole(head: string, { end, quoted }: CsvCell, separator: Separator): boolean {
  return !quoted || (head[end] === '"' && [separator, '\r', '\n'].includes(head.charAt(end + 1)));
}

/** Whether the record at `start` is a single quoted event. */
function isSingleEventRecord(head: string, start: number, separator: Separator): boolean {
  const [cell, ...others] = parseCsvRecord(head, start, true, separator)?.cells ?? [];
  return cell !== undefined && others.length === 0 && isEventCell(head, cell);
}

/**
 * Records sampled. Allows for titles, and for a damaged first event whose lines each parse as a
 * record.
 */
const maxSampledRecords = 32;

function holdsEvent(head: string, start: number, separator: Separator): boolean {
  let at = start;
  for (let left = maxSampledRecords; left > 0 && at < head.length; left--) {
    const record = parseCsvRecord(head, at, true, separator);
    if (record === undefined) return false;
    const cell = record.cells[findEventCell(head, record)];
    if (cell !== undefined && record.cells.length > 1 && !isLineOfEvent(head, at)) {
      // A JSON line looks the same up to its first escape.
      return (
        parseCsvRecord(head, at, false, separator) !== undefined ||
        /[\r\n]/.test(head.slice(cell.start, cell.end))
      );
    }
    at = cell === undefined ? record.next : lineEnd(head, at) + 1;
  }
  return false;
}

/** Whether some record forms an event when an earlier one is used as the header. */
function holdsFields(head: string, separator: Separator): boolean {
  let names: readonly string[] = [];
  let left = maxSampledRecords;
  for (const row of parseCsvRows(head, separator)) {
    if (left-- === 0 || isLineOfEvent(row.text, 0)) return false;
    const cells = row.cells.map((cell) => cell.trim());
    if (cells.every((cell) => cell === '')) continue;
    if (names.length > 1 && rebuildFromCells(names, cells) !== undefined) return true;
    if (hasMoreNames(cells, names)) names = cells;
  }
  return false;
}
