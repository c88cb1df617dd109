import { partitionPoint } from '../collections/binarySearch';
import { commonPrefixLength } from '../text/logText';
import type { AuditLog } from './auditLog';

/** The number of leading and trailing events that are the same as in an earlier version. */
export interface UnchangedRows {
  readonly first: number;
  readonly last: number;
}

/** Compares the text of two versions of a log. A live tail appends; older pages are prepended. */
export function countUnchangedRows(before: AuditLog, now: AuditLog): UnchangedRows {
  if (before === now) return { first: now.length, last: 0 };
  const same = commonPrefixLength(before.text, now.text);
  let first = partitionPoint(before.length, (row) => before.table.end(row) < same);
  // The previously last event may have gained lines.
  first = Math.min(first, now.length);
  if (first > 0 && !isSameRow(before, first - 1, now, first - 1, 0)) first = 0;

  const sameEnd = commonSuffixLength(before.text, now.text);
  const shift = now.text.length - before.text.length;
  let last =
    before.length -
    partitionPoint(before.length, (row) => before.table.start(row) <= before.text.length - sameEnd);
  last = Math.min(last, now.length - first, before.length - first);
  if (last > 0 && !isSameRow(before, before.length - last, now, now.length - last, shift)) last = 0;
  return { first: Math.max(0, first), last: Math.max(0, last) };
}

function isSameRow(
  before: AuditLog,
  oldRow: number,
  now: AuditLog,
  newRow: number,
  shift: number,
): boolean {
  return (
    before.table.start(oldRow) + shift === now.table.start(newRow) &&
    before.table.end(oldRow) + shift === now.table.end(newRow)
  );
}

/** Comparing whole blocks is fast. Only the first differing block is compared by character. */
const piece = 1 << 16;

function commonSuffixLength(one: string, other: string): number {
  const length = Math.min(one.length, other.length);
  const pieceAt = (text: string, at: number): string =>
    text.slice(Math.max(0, text.length - at - piece), text.length - at);
  let at = 0;
  while (at < length && pieceAt(one, at) === pieceAt(other, at)) at += piece;
  at = Math.min(at, length);
  while (
    at < length &&
    one.charCodeAt(one.length - 1 - at) === other.charCodeAt(other.length - 1 - at)
  )
    at++;
  return at;
}
