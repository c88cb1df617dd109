import { AuditLog } from '../../src/log/table/auditLog';
import { EventTable, RowKind } from '../../src/log/table/eventTable';
import { indexBytes } from '../../src/log/table/indexLog';
import { MemoryBytes } from '../../src/log/scan/logBytes';
import { splitSegments } from '../../src/log/syntax/segments';
import { FileParts } from '../../src/sources/files/fileParts';
import type { Random } from '../../generators/sample/random';
import { decodedRow, tableRow, textBetween } from '../fixtures/tableRows';

/**
 * Checks the invariants for any text: each character is in exactly one segment, index and decoder
 * agree, and indexing as bytes, in parts or incrementally gives the same result.
 * @returns the event count
 * @throws Error naming the broken invariant
 */
export function checkIndex(text: string, random: Random): number {
  const log = AuditLog.of(text);
  checkRows(log);
  // Each of these rereads the log, so run only one.
  switch (random.integer(0, 2)) {
    case 0:
      checkBytes(text, log.table);
      break;
    case 1:
      checkParts(text, random);
      break;
    default: {
      const older = text.slice(0, random.integer(0, text.length));
      assertSameTable(log.table, AuditLog.of(text, AuditLog.of(older)).table, 'the log that grew');
    }
  }
  return log.length;
}

function checkRows(log: AuditLog): void {
  const { table, text } = log;
  let at = 0;
  let row = 0;
  let line = 0;
  let lineStart = 0;
  for (const { kind, start, end } of splitSegments(text)) {
    ensure(start === at && end > start, `segment ${start} to ${end} does not follow ${at}`);
    at = end;
    if (kind === 'between') continue;
    for (let next; (next = text.indexOf('\n', lineStart)) >= 0 && next < start; line++) {
      lineStart = next + 1;
    }
    ensure(row < table.length, `row ${row} is missing`);
    const position = [table.start(row), table.end(row), table.line(row), table.column(row)];
    ensure(
      `${position.join()} ${table.kind(row) === RowKind.certificate}` ===
        `${start},${end},${line},${columnOf(start, lineStart)} ${kind === 'certificate'}`,
      `row ${row} is at ${position.join()}, the event at ${start},${end},${line}`,
    );
    const expected = decodedRow(log.event(row));
    for (const [column, value] of Object.entries(tableRow(table, row))) {
      ensure(
        value === expected[column],
        `${column} of row ${row} is ${String(value)}, not ${String(expected[column])}`,
      );
    }
    row++;
  }
  const between = textBetween(log);
  ensure(between === '', `between unbroken events stands ${between}`);
  ensure(at === text.length, `the segments end at ${at} of ${text.length}`);
  ensure(row === table.length, `the table has ${table.length} rows of ${row}`);
}

function columnOf(start: number, lineStart: number): number {
  return start - lineStart;
}

/** Bytes must give the same rows as text. Lone surrogates do not survive encoding. */
function checkBytes(text: string, textTable: EventTable): void {
  if (/\p{Surrogate}/u.test(text)) return;
  const bytes = new TextEncoder().encode(text);
  assertSameRows(textTable, indexBytes(new MemoryBytes(bytes), bytes.length), 'the bytes');
}

/** Parts give the same rows as one pass. */
function checkParts(text: string, random: Random): void {
  const bytes = new TextEncoder().encode(text);
  const log = new MemoryBytes(bytes);
  const tableFromParts = new EventTable();
  let line = 0;
  const size = (): number => random.integer(200, 4000);
  const plan = { from: 0, to: bytes.length, firstSize: size(), size: size() };
  const parts = new FileParts(log, plan);
  for (let number = 0; number < parts.count; number++) {
    const { from, to } = parts.part(number);
    indexBytes(log, to, { table: tableFromParts, offset: from, line });
    for (let at = from; (at = bytes.indexOf(0x0a, at)) >= 0 && at < to; at++) line++;
  }
  assertSameTable(indexBytes(log, bytes.length), tableFromParts, 'the parts');
}

function assertSameTable(one: EventTable, other: EventTable, name: string): void {
  assertSameRows(one, other, name);
  for (let row = 0; row < one.length; row++) {
    ensure(
      one.start(row) === other.start(row) && one.end(row) === other.end(row),
      `${name}: row ${row} is at ${other.start(row)}, not ${one.start(row)}`,
    );
  }
}

function assertSameRows(one: EventTable, other: EventTable, name: string): void {
  ensure(one.length === other.length, `${name}: ${other.length} rows, not ${one.length}`);
  for (let row = 0; row < one.length; row++) {
    const isSame =
      one.line(row) === other.line(row) &&
      one.column(row) === other.column(row) &&
      one.kind(row) === other.kind(row);
    ensure(isSame, `${name}: row ${row} is on line ${other.line(row)}, not ${one.line(row)}`);
    const first = tableRow(one, row);
    const second = tableRow(other, row);
    for (const column in first) {
      ensure(first[column] === second[column], `${name}: ${column} of row ${row}`);
    }
  }
}

function ensure(condition: boolean, message: string): void {
  if (!condition) throw new Error(message);
}
