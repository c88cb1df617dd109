import { appendCompactly } from '../collections/maps';
import { lastAtOrBefore, lastNotAbove } from '../collections/binarySearch';
import { joinHalves, type ExactNumber } from '../text/exactNumber';
import { detailFields, Has, type DetailField, type Shape, type ShapeFacts } from '../scan/shape';
import { TablePiece } from '../scan/tablePiece';
import { Vocabulary } from '../scan/vocabulary';
import { fewRows, joinPieces, renumberPart, type TablePart } from './joinPieces';

export const RowKind = { audit: 0, certificate: 1 } as const;

const noRows = { from: 0, to: 0 };

/**
 * A columnar index of a log: one row per event in text order, with no per-event objects or strings.
 * It is a list of pieces of a few thousand rows each, appended during indexing.
 */
export class EventTable {
  private pieces: TablePiece[] = [];
  /** The first row of each piece, followed by the row count. */
  private firsts: number[] = [0];
  // The last piece used, cached because access is mostly sequential.
  private piece: TablePiece | undefined;
  private first = 0;
  private last = -1;
  /** The last run of rows without a time that `timedRow` has passed. */
  private untimed = noRows;
  /** The vocabulary of the pieces that `extend` has joined. All versions of a growing log share it. */
  private joinedVocabulary: Vocabulary | undefined;

  /** Appends the first `rows` rows of a piece. */
  add(piece: TablePiece, rows = piece.rows): void {
    if (rows === 0) return;
    this.pieces = appendCompactly(this.pieces, piece);
    this.firsts = appendCompactly(this.firsts, this.length + rows);
  }

  /**
   * Like `add`, for a log that grows by a few events at a time. It joins small pieces, so that the memory depends on
   * the events and not on how they arrived.
   */
  extend(piece: TablePiece, rows = piece.rows): void {
    const last = this.pieces.at(-1);
    if (last === undefined || rows === 0 || rows >= fewRows) {
      this.add(piece, rows);
      return;
    }
    const vocabulary = (this.joinedVocabulary ??= new Vocabulary());
    const added = renumberPart({ piece, rows }, vocabulary);
    const lastRows = this.length - (this.firsts.at(-2) ?? 0);
    const isOpen = last.vocabulary === vocabulary && lastRows < fewRows;
    const joined = isOpen ? joinPieces({ piece: last, rows: lastRows }, added) : undefined;
    if (joined !== undefined) {
      this.pieces.pop();
      this.firsts.pop();
    }
    this.add(joined ?? added);
  }

  /** A table of the first rows, which can grow without changing this one. */
  head(rows: number): EventTable {
    const table = new EventTable();
    table.joinedVocabulary = this.joinedVocabulary;
    for (const part of this.parts())
      table.add(part.piece, Math.min(part.rows, rows - table.length));
    return table;
  }

  /** Appends the rows of a table whose text begins at this offset and line. */
  addMoved(table: EventTable, offset: number, line: number): void {
    for (const { piece, rows } of table.parts())
      this.add(offset === 0 && line === 0 ? piece : TablePiece.moved(piece, offset, line), rows);
  }

  /** The pieces, each with the number of its rows that belong to this table, and the table's row at which it starts. */
  *parts(): Generator<TablePart & { readonly first: number }, void, undefined> {
    for (const [index, piece] of this.pieces.entries()) {
      const first = this.firsts[index] ?? 0;
      yield { piece, rows: (this.firsts[index + 1] ?? 0) - first, first };
    }
  }

  /** The piece that holds a row, if any, and its row range [first, end). */
  partAt(row: number): { piece: TablePiece | undefined; first: number; end: number } {
    return { piece: this.pieceOf(row), first: this.first, end: this.last };
  }

  get length(): number {
    return this.firsts[this.firsts.length - 1] ?? 0;
  }

  /** The memory used by the columns. */
  get byteLength(): number {
    return this.pieces.reduce((sum, { buffer }) => sum + buffer.byteLength, 0);
  }

  /** The event's start offset: UTF-16 code units in a string, bytes in a file. */
  start(row: number): number {
    const piece = this.pieceOf(row);
    return piece === undefined ? 0 : piece.start + (piece.starts[row - this.first] ?? 0);
  }

  /** The event's end offset, exclusive. */
  end(row: number): number {
    const piece = this.pieceOf(row);
    if (piece === undefined) return 0;
    const at = row - this.first;
    const length = piece.lengths[at] ?? 0;
    return (
      piece.start + (piece.starts[at] ?? 0) + (length < 0xffff ? length : this.longLength(row))
    );
  }

  private longLength(row: number): number {
    return this.extra(row, (shape) => shape.length) ?? 0xffff;
  }

  /** The zero-based line on which the event starts. */
  line(row: number): number {
    const piece = this.pieceOf(row);
    return piece === undefined ? 0 : piece.line + (piece.lines[row - this.first] ?? 0);
  }

  /** The start column: 0 unless something precedes the event on its line. */
  column(row: number): number {
    return this.extra(row, (shape) => shape.column) ?? 0;
  }

  /** The fields shared by all events of this shape. */
  facts(row: number): ShapeFacts | undefined {
    return this.shape(row)?.facts;
  }

  /** A value of `RowKind`. */
  kind(row: number): number {
    return this.shape(row)?.facts.isCertificate === true ? RowKind.certificate : RowKind.audit;
  }

  /** A value of `OutcomeCode`. */
  outcome(row: number): number {
    return this.shape(row)?.facts.ended ?? 0;
  }

  /** Unix µs (exact below 2^53) from `usecs`, or else from the printed date; NaN without either. */
  timeUsecs(row: number): number {
    return this.pieceOf(row)?.times[row - this.first] ?? NaN;
  }

  /** The last row up to this one that has a time, or -1. */
  timedRow(row: number): number {
    const { untimed } = this;
    if (row >= untimed.from && row < untimed.to) return untimed.from - 1;
    let timed = row;
    while (timed >= 0 && Number.isNaN(this.timeUsecs(timed)))
      timed = timed === untimed.to - 1 ? untimed.from - 1 : timed - 1;
    if (timed < row) this.untimed = { from: timed + 1, to: row + 1 };
    return timed;
  }

  sequence(row: number): bigint | undefined {
    return big(this.exactSequence(row));
  }

  /** The sequence number, as a `number` if that is exact. Faster to compare than `sequence`. */
  exactSequence(row: number): ExactNumber | undefined {
    const piece = this.pieceOf(row);
    const shape = this.shape(row);
    if (piece === undefined || shape === undefined) return undefined;
    if ((shape.facts.has & Has.sequence) === 0) return undefined;
    const low = piece.sequences[row - this.first] ?? 0;
    return shape.sequenceHigh < 0
      ? low
      : joinHalves(this.extraAt(piece, row, shape.sequenceHigh), low);
  }

  rebootCounter(row: number): bigint | undefined {
    const piece = this.pieceOf(row);
    return piece?.vocabulary.boot(piece.reboots[row - this.first] ?? 0)?.counter;
  }

  sessionHandle(row: number): bigint | undefined {
    return big(this.exactSession(row));
  }

  /** The session handle, as a `number` if that is exact. */
  exactSession(row: number): ExactNumber | undefined {
    const piece = this.pieceOf(row);
    const shape = this.shape(row);
    if (piece === undefined || shape === undefined) return undefined;
    if ((shape.facts.has & Has.session) === 0) return undefined;
    const low = piece.sessions[row - this.first] ?? 0;
    return shape.sessionHigh < 0
      ? low
      : joinHalves(this.extraAt(piece, row, shape.sessionHigh), low);
  }

  /**
   * Calls `visit` for each key handle of an event. `isOther` is true for the `Key Handle` field.
   */
  visitKeys(row: number, visit: (handle: ExactNumber, isOther: boolean) => void): void {
    const piece = this.pieceOf(row);
    const shape = this.shape(row);
    if (piece === undefined || shape === undefined) return;
    const { privateKey, publicKey, key } = shape;
    if (privateKey >= 0) visit(this.exactKey(piece, shape, row, privateKey), false);
    if (publicKey >= 0) visit(this.exactKey(piece, shape, row, publicKey), false);
    if (key >= 0) visit(this.exactKey(piece, shape, row, key), true);
  }

  /** Whether any key handle of an event passes a test. */
  hasKey(row: number, isWanted: (handle: ExactNumber) => boolean): boolean {
    let has = false;
    this.visitKeys(row, (handle) => {
      has ||= isWanted(handle);
    });
    return has;
  }

  /** One key handle of an event, as a `number` if that is exact; 0 if absent. */
  exactHandle(row: number, which: 'privateKey' | 'publicKey' | 'key'): ExactNumber {
    const piece = this.pieceOf(row);
    const shape = this.shape(row);
    if (piece === undefined || shape === undefined) return 0;
    const slot =
      which === 'privateKey' ? shape.privateKey : which === 'key' ? shape.key : shape.publicKey;
    return slot < 0 ? 0 : this.exactKey(piece, shape, row, slot);
  }

  privateKey(row: number): bigint | undefined {
    return this.keyHandle(row, (shape) => shape.privateKey);
  }

  publicKey(row: number): bigint | undefined {
    return this.keyHandle(row, (shape) => shape.publicKey);
  }

  /** `Key Handle`, or a certificate event's object handle. */
  key(row: number): bigint | undefined {
    return this.keyHandle(row, (shape) => shape.key);
  }

  /** Undefined if the response has no code, as in all certificate events. */
  responseCode(row: number): number | undefined {
    return this.shape(row)?.facts.responseCode;
  }

  /** The opcode's name as printed, or a certificate event's operation. */
  opcode(row: number): string | undefined {
    return this.shape(row)?.facts.opcode;
  }

  /** `User Name` as printed. Untrusted. */
  user(row: number): string | undefined {
    return this.name(row, this.shape(row)?.user);
  }

  userType(row: number): string | undefined {
    return this.shape(row)?.facts.userType;
  }

  /** `Target User Name` as printed. Untrusted. */
  targetUser(row: number): string | undefined {
    return this.name(row, this.shape(row)?.target);
  }

  /** `User id` as printed: who acted. */
  userId(row: number): string | undefined {
    return this.name(row, this.shape(row)?.userId);
  }

  /** The value of one of `details`, as printed. Untrusted. */
  detail(row: number, id: DetailField): string | undefined {
    return this.name(row, this.shape(row)?.details[detailFields.indexOf(id)]);
  }

  /** The log stream (HSM id), if the event's prefix names it. */
  stream(row: number): string | undefined {
    const piece = this.pieceOf(row);
    return piece?.vocabulary.boot(piece.reboots[row - this.first] ?? 0)?.stream;
  }

  /** Identifies the boot that an event belongs to: stream and reboot counter. */
  bootKey(row: number): string {
    const piece = this.pieceOf(row);
    return piece?.vocabulary.bootKey(piece.reboots[row - this.first] ?? 0) ?? '';
  }

  /** The last row that starts at or before the offset, or -1. */
  rowAtOrBefore(offset: number): number {
    return lastNotAbove(this.length, (row) => this.start(row), offset);
  }

  /** The last row that starts on or before the line, or -1. */
  rowAtLine(line: number): number {
    return lastNotAbove(this.length, (row) => this.line(row), line);
  }

  /** Returns the piece that holds a row, and sets `first` to its first row. */
  private pieceOf(row: number): TablePiece | undefined {
    if (row < this.first || row >= this.last) this.seek(row);
    return this.piece;
  }

  private seek(row: number): void {
    const index = lastAtOrBefore(this.firsts, row);
    const isRow = row >= 0 && row < this.length;
    this.piece = isRow ? this.pieces[index] : undefined;
    this.first = isRow ? (this.firsts[index] ?? 0) : 0;
    this.last = isRow ? (this.firsts[index + 1] ?? 0) : -1;
  }

  private shape(row: number): Shape | undefined {
    const piece = this.pieceOf(row);
    return piece?.vocabulary.shape(piece.shapes[row - this.first] ?? 0);
  }

  /** Reads an optional value of a row. */
  private extra(row: number, slot: (shape: Shape) => number): number | undefined {
    const piece = this.pieceOf(row);
    const shape = this.shape(row);
    if (piece === undefined || shape === undefined || slot(shape) < 0) return undefined;
    return this.extraAt(piece, row, slot(shape));
  }

  private extraAt(piece: TablePiece, row: number, slot: number): number {
    return piece.extras[(piece.extrasAt[row - this.first] ?? 0) + slot] ?? 0;
  }

  private keyHandle(row: number, slotOf: (shape: Shape) => number): bigint | undefined {
    const piece = this.pieceOf(row);
    const shape = this.shape(row);
    if (piece === undefined || shape === undefined || slotOf(shape) < 0) return undefined;
    return big(this.exactKey(piece, shape, row, slotOf(shape)));
  }

  private exactKey(piece: TablePiece, shape: Shape, row: number, slot: number): ExactNumber {
    const low = this.extraAt(piece, row, slot);
    return shape.wideKeys ? joinHalves(this.extraAt(piece, row, slot + 1), low) : low;
  }

  private name(row: number, slot = -1): string | undefined {
    const piece = slot < 0 ? undefined : this.pieceOf(row);
    return piece?.vocabulary.name(this.extraAt(piece, row, slot));
  }
}

function big(number: ExactNumber | undefined): bigint | undefined {
  return number === undefined ? undefined : BigInt(number);
}
