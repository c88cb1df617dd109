import { countUnchangedRows } from '../../log/table/unchangedRows';
import { logName, streamOfRow } from '../input/namedLog';
import type { DecodedContent, DecodedParts, DecodedView } from './decodedView';

/** How many leading and trailing entries are unchanged from an earlier view. */
export interface SameEntries {
  readonly first: number;
  readonly last: number;
}

/** The same counts for the rows of each log. */
type SameRows = readonly SameEntries[];

export function findSameEntries(older: DecodedView | undefined, next: DecodedContent): SameEntries {
  if (older === undefined || !canReuseLines(older, next)) return { first: 0, last: 0 };
  const old = older.parts;
  const rows = next.logs.map(({ log }, index) =>
    countUnchangedRows(old.logs[index]?.log ?? log, log),
  );
  const length = Math.min(old.order.length, next.order.length);
  const first = countFirst(old, next, rows, length);
  return { first, last: countLast(old, next, rows, length - first) };
}

function canReuseLines({ parts: old, omittedCount }: DecodedView, next: DecodedContent): boolean {
  const { logs, search, records } = next;
  if (records !== undefined && old.records?.agreesWith(records) !== true) return false;
  if (omittedCount > 0 || old.order.length === 0) return false;
  if (old.search !== search || old.logs.length !== logs.length) return false;
  // Text that is read from a file on demand cannot be compared with what the file held before.
  if ([...old.logs, ...logs].some(({ isOnDisk }) => isOnDisk === true)) return false;
  return old.logs.every(
    (log, index) => logName(log) === logName(logs[index]) && log.missing === logs[index]?.missing,
  );
}

function countFirst(old: DecodedParts, next: DecodedContent, rows: SameRows, max: number): number {
  const { order } = next;
  for (let entry = 0; entry < max; entry++) {
    const isUnchanged = (order.rows[entry] ?? 0) < (rows[order.logs[entry] ?? 0]?.first ?? 0);
    if (!isUnchanged || !isSameEntry(old, entry, next, entry, 0)) return entry;
  }
  return max;
}

function countLast(old: DecodedParts, next: DecodedContent, rows: SameRows, max: number): number {
  const { order, logs } = next;
  for (let count = 0; count < max; count++) {
    const entry = order.length - 1 - count;
    const oldEntry = old.order.length - 1 - count;
    const log = order.logs[entry] ?? 0;
    const length = logs[log]?.log.length ?? 0;
    const isUnchanged = length - (order.rows[entry] ?? 0) <= (rows[log]?.last ?? 0);
    const addedRows = length - (old.logs[log]?.log.length ?? 0);
    if (!isUnchanged || !isSameEntry(old, oldEntry, next, entry, addedRows)) return count;
    // Notes contain line numbers, which have shifted, so they cannot be reused.
    const line = old.lineOfEntry[oldEntry] ?? 0;
    if (count > 0 && old.lineOfEntry[oldEntry + 1] !== line + 1) return count;
  }
  return max;
}

function isSameEntry(
  old: DecodedContent,
  oldEntry: number,
  { order, logs, copies }: DecodedContent,
  entry: number,
  addedRows: number,
): boolean {
  const log = order.logs[entry] ?? 0;
  const [oldRow, row] = [old.order.rows[oldEntry] ?? 0, order.rows[entry] ?? 0];
  return (
    old.order.logs[oldEntry] === log &&
    oldRow + addedRows === row &&
    // A container names the stream outside the event's text.
    streamOfRow(old.logs[log], oldRow) === streamOfRow(logs[log], row) &&
    old.copies.get(oldEntry) === copies.get(entry)
  );
}
