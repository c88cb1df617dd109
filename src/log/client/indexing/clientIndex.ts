import { beginsSpreadsheetTable } from '../../export/spreadsheetHeader';
import { lastNotAbove } from '../../collections/binarySearch';
import { looksLikeAuditLog } from '../../table/looksLikeAuditLog';
import { growArray } from '../../collections/typedArrays';
import { ClientFailures } from '../clientFailures';
import { sourceKeyOfThread } from '../lines/lineSource';
import { looksLikeClientLog } from '../lines/looksLikeClientLog';
import { ClientKinds } from './clientKinds';
import type { ClientLog } from '../clientLog';
import { ClientMentions } from '../links/clientMentions';
import type { ClientPiece } from './clientPiece';
import { ClientReader, type ClientLogOrigin } from './clientReader';
import { LogOrder } from './logOrder';
import type { PieceBytes } from './pieceBytes';
import { ClientRowTexts, withRowTime } from './rowTexts';

/** Characters per step: a few milliseconds if no line matches a pattern. */
const stepLength = 1 << 16;

/**
 * Indexes the text of an editor or a log stream, in steps for `inSlices`.
 * @param origin has the `head` of the log if the text is a later part of it
 */
export function* indexClientLog(
  text: string,
  { head = text, ...origin }: ClientLogOrigin & { readonly head?: string } = {},
): Generator<undefined, ClientLog, undefined> {
  const reader = new ClientReader(head.slice(0, stepLength), 0, undefined, origin);
  const index = new ClientIndex();
  const encoder = new TextEncoder();
  for (let start = 0, end; start < text.length; start = end) {
    end = start + stepLength;
    if ((text.codePointAt(end - 1) ?? 0) > 0xffff) end++;
    index.add(reader.read(encoder.encode(text.slice(start, end))));
    yield;
  }
  index.add(reader.end());
  return yield* index.finish();
}

/** What is kept of a piece. */
interface IndexedPiece extends Pick<ClientPiece, 'kinds' | 'patterns' | 'firstLine' | 'form'> {
  readonly firstRow: number;
  readonly lines: Uint32Array;
  readonly places: Uint32Array | undefined;
  /** Only if some line names its source. */
  readonly threads: Float64Array | undefined;
  readonly texts: () => ClientRowTexts;
}

/** Combines the pieces of a log into a `ClientLog`. */
export class ClientIndex {
  private toLead = new Int32Array(0);
  private readonly failures = new ClientFailures(false, (lead, rows) => {
    for (const row of rows) this.toLead[row] = lead - row;
  });
  private readonly mentions = new ClientMentions();
  private readonly kinds = new ClientKinds();
  private readonly parts: IndexedPiece[] = [];
  private readonly columns: Pick<ClientLog, 'times' | 'kinds'>[] = [];
  private readonly order = new LogOrder<PieceBytes>((piece, bytes) => this.append(piece, bytes));
  private length = 0;

  /** @param bytes where to reread the piece; by default its own bytes are kept */
  add(piece: ClientPiece, bytes = piece.bytes): void {
    this.order.add(piece, bytes);
  }

  private append(piece: ClientPiece, bytes: PieceBytes): void {
    const { patterns, firstLine, form, columns } = piece;
    // Copies, because the columns share a buffer and only some are kept.
    const times = columns.times.slice();
    const kinds = piece.kinds.slice();
    const lines = columns.lines.slice();
    if (this.toLead.length < this.length + piece.length)
      this.toLead = growArray(this.toLead, 2 * (this.length + piece.length));
    this.failures.addPiece(piece);
    this.mentions.addPiece(piece);
    this.columns.push({ times, kinds: this.kinds.assignKinds(piece, this.length) });
    this.parts.push({
      firstRow: this.length,
      firstLine,
      form,
      lines,
      places: piece.rows.places ?? piece.rows.parts,
      kinds,
      patterns,
      threads: columns.threads.some(sourceKeyOfThread) ? columns.threads.slice() : undefined,
      texts: textsOf(piece, bytes),
    });
    this.length += piece.length;
  }

  *finish(): Generator<undefined, ClientLog, undefined> {
    yield* this.order.end();
    const { length, parts } = this;
    const { samples, mixed, mixedValues } = this.kinds;
    const times = new Float64Array(length);
    const kinds = new Uint32Array(length);
    let first = 0;
    for (const columns of this.columns.splice(0)) {
      setMicroseconds(times.subarray(first), columns.times);
      kinds.set(columns.kinds, first);
      first += columns.kinds.length;
      yield;
    }
    const cursor = new PieceCursor(parts);
    const pattern = (row: number) =>
      cursor.read(row, (at, _, part) => part.patterns[part.kinds[at] ?? 0]);
    return {
      length,
      times,
      kinds,
      samples,
      mixedValues,
      isReversed: this.order.isReversed,
      orderDoubt: this.order.findDoubt(this.failures.all),
      failures: this.failures.all,
      toLead: this.toLead.slice(0, length),
      mentions: this.mentions,
      isMixed: (kind) => mixed.has(kind),
      pattern,
      line: (row) =>
        cursor.read(row, (at, texts, { form }) =>
          withRowTime(texts.line(at), (times[row] ?? NaN) / 1000, form),
        ),
      text: (row) => cursor.read(row, (at, texts) => texts.text(at, pattern(row))),
      searchedText: (row, isForWord, isNeeded) =>
        cursor.read(row, (at, texts) => texts.searchedText(at, pattern(row), isForWord, isNeeded)),
      recordText: (row) => cursor.read(row, (at, texts) => texts.recordText(at)),
      source: (row) => cursor.read(row, (at, _, part) => part.threads?.[at] ?? 0),
      timeMs: (row) => (Number.isNaN(times[row]) ? undefined : (times[row] ?? 0) / 1000),
      recordInLine: (row) => cursor.read(row, (at, _, part) => part.places?.[at] ?? 0),
      lineNumber: (row) =>
        cursor.read(row, (at, _, part) => part.firstLine + (part.lines[at] ?? 0)),
    };
  }
}

function setMicroseconds(target: Float64Array, ms: Float64Array): void {
  for (let row = 0; row < ms.length; row++) target[row] = (ms[row] ?? NaN) * 1000;
}

/** The result does not refer to the piece, so that it can be freed. */
function textsOf(
  { form, columns, rows: { parts, contexts } }: ClientPiece,
  bytes: PieceBytes,
): IndexedPiece['texts'] {
  const starts = columns.starts.slice();
  const lengths = columns.lengths.slice();
  return () => new ClientRowTexts({ starts, lengths, parts }, form, bytes, contexts);
}

/** Finds the part of a row. Most rows are in the same part as the one before. */
class PieceCursor {
  private open: { readonly part: IndexedPiece; readonly texts: ClientRowTexts } | undefined;

  constructor(private readonly parts: readonly IndexedPiece[]) {}

  read<Value>(
    row: number,
    value: (at: number, texts: ClientRowTexts, part: IndexedPiece) => Value,
  ): Value {
    if (this.open === undefined || !hasRow(this.open.part, row)) {
      const { parts } = this;
      const part = parts[lastNotAbove(parts.length, (at) => parts[at]?.firstRow ?? 0, row)];
      if (part === undefined || !hasRow(part, row)) throw new RangeError(`no row ${row}`);
      this.open = { part, texts: part.texts() };
    }
    const { part, texts } = this.open;
    return value(row - part.firstRow, texts, part);
  }
}

function hasRow({ firstRow, lines }: IndexedPiece, row: number): boolean {
  return row >= firstRow && row < firstRow + lines.length;
}

/** Whether a text has audit events in any format. A user name in one could imitate a client line. */
export function hasAuditEvents(text: string): boolean {
  // A client's own message may name an opcode too.
  return (
    namesOpcode(text) && namesOpcode(text.replace(/^\d\S+ [A-Z]+ +\[\d+\] ThreadId\(.*/gm, ''))
  );
}

function namesOpcode(text: string): boolean {
  return (
    (text.includes('op_code') && text.includes('object_handle')) ||
    (text.includes('CN_') && /opcode/i.test(text))
  );
}

/** Whether a text begins as a client log, and not as an audit log or a table that quotes client lines. */
export function beginsClientLog(head: string): boolean {
  if (hasAuditEvents(head) || beginsSpreadsheetTable(head) || !looksLikeClientLog(head))
    return false;
  return !/op.?code/i.test(head) || !looksLikeAuditLog(head);
}
