import { contentStart, lineEnd, skipBlanks } from '../syntax/fieldLine';
import { LineCounter } from '../syntax/textPositions';
import type { Segment } from '../syntax/segments';
import { parseIndexedFields, type IndexedFields } from './indexedFields';
import type { LogBytes } from './logBytes';
import { findOddEvents } from './oddEvents';
import { PrefixMask } from './prefixMask';
import { StopReason, type Scanner } from './scanner';
import { detailFields, Has } from './shape';
import { TablePiece } from './tablePiece';

/** Size of the text handed to the decoder. It doubles while odd events follow each other. */
const smallestPart = 1024;
const largestPart = 1 << 18;
const maxUint16 = 0xffff;
const newline = 0x0a;

/**
 * Incrementally indexes a range of a log into table pieces, without keeping the text.
 * The scanner accepts only events that it fully understands; any other ("odd") event falls back to
 * the decoder. That keeps the fast path narrow. Property tests check that both agree.
 */
export class Indexer {
  /** Log offset of the next line to read. */
  private at: number;
  /** The range of the log that is in the scanner's input buffer. */
  private inputStart: number;
  private inputEnd: number;
  /** The line of `at`. */
  private lineAt: number;
  /** Base offset and line of the pending rows. */
  private pieceStart: number;
  private pieceLine: number;
  /** True while only the scanner has read the pending rows. It stops at any text between events. */
  private isUnbroken = true;
  private partSize = smallestPart;
  private oddEnd = -1;
  private isFirst = true;
  /** Created at the first event with a prefix. */
  private mask: PrefixMask | undefined;
  private maskedTo = 0;
  /** The unread input, while another log has the scanner. */
  private keptInput: Uint8Array | undefined;

  /**
   * @param from the start of a line outside any event
   * @param to the end of the log, or a `findSplitPoint`
   * @param line the line number at `from`
   * @param add receives the pieces in order
   */
  constructor(
    private readonly log: LogBytes,
    from: number,
    private readonly to: number,
    private readonly scanner: Scanner,
    line: number,
    private readonly add: (piece: TablePiece) => void,
  ) {
    this.lineAt = this.pieceLine = line;
    this.at = this.inputStart = this.inputEnd = this.pieceStart = from;
  }

  /** The line number at the offset indexed so far. */
  get line(): number {
    return this.lineAt;
  }

  /**
   * Indexes one input buffer.
   * @returns whether there is more to do
   */
  step(): boolean {
    const isMore = this.readInput();
    // Deliver the first events immediately, later ones in full pieces.
    if (!isMore || this.isFirst || this.scanner.isCrowded) this.flush();
    if (this.scanner.isCrowded) this.scanner.begin();
    this.isFirst = false;
    return isMore;
  }

  /** Takes its rows and input out of the scanner, which another log may use until the next step. */
  pause(): void {
    this.flush();
    this.keptInput = this.unreadInput.slice();
  }

  private get unreadInput(): Uint8Array {
    return this.scanner.input.subarray(this.at - this.inputStart, this.inputEnd - this.inputStart);
  }

  private readInput(): boolean {
    this.refill();
    const { scanner } = this;
    const isLast = this.inputEnd === this.to;
    while (this.at < this.inputEnd) {
      this.rebase();
      const base = (this.inputStart - this.pieceStart) >>> 0;
      scanner.line = this.lineAt - this.pieceLine;
      const before = this.at;
      const length = this.inputEnd - this.inputStart;
      this.at = this.inputStart + scanner.scan(this.at - this.inputStart, length, isLast, base);
      this.lineAt = this.pieceLine + scanner.line;
      if (scanner.status === StopReason.full) {
        this.flush();
      } else if (scanner.status === StopReason.atOdd) {
        this.readOdd();
      } else if (this.at < this.to) {
        // Read more input, unless there is none or a single event fills the buffer.
        const isFull = this.at === this.inputStart && length === scanner.input.length;
        if (!isLast && !(isFull && before === this.at)) return true;
        this.readOdd();
      }
    }
    return this.at < this.to;
  }

  /** Moves unread input to the front of the buffer and fills the rest. */
  private refill(): void {
    const { input } = this.scanner;
    const rest = Math.max(0, this.inputEnd - this.at);
    input.set(this.keptInput ?? this.unreadInput);
    this.keptInput = undefined;
    const from = this.at + rest;
    const room = Math.min(input.length - rest, this.to - from);
    this.inputStart = this.at;
    this.inputEnd = from + this.log.fill(input.subarray(rest, rest + room), from);
    // Stop paying for the mask once the prefixes end.
    if (this.blankPrefixes() === 0 && this.mask?.isEmpty === true) this.mask = undefined;
  }

  /** @returns the number of prefixes in the new input; undefined if nothing was searched */
  private blankPrefixes(): number | undefined {
    if (this.mask === undefined) return undefined;
    const from = Math.max(this.at, this.maskedTo);
    const input = this.scanner.input.subarray(
      from - this.inputStart,
      this.inputEnd - this.inputStart,
    );
    const whole = this.inputEnd === this.to ? input.length : input.lastIndexOf(newline) + 1;
    if (whole <= 0) return undefined;
    this.maskedTo = from + whole;
    return this.mask.blank(input.subarray(0, whole), from);
  }

  /** Moves the base of the piece forward if no rows are pending. */
  private rebase(): void {
    if (this.at - this.pieceStart > 0x7fffffff) this.flush();
    if (this.scanner.rows > 0) return;
    this.pieceStart = this.at;
    this.pieceLine = this.lineAt;
  }

  private flush(): void {
    const { scanner } = this;
    const { columns, rows, extras, vocabulary } = scanner;
    if (rows > 0) {
      this.nameStreams();
      const wide = vocabulary.hasWideNumbers;
      const { isUnbroken, pieceLine: line, pieceStart: start } = this;
      const form = { rows, extras, wide, start, line, isUnbroken };
      const piece = new TablePiece(form, vocabulary);
      piece.fill(columns);
      scanner.clearRows();
      this.add(piece);
    }
    this.pieceStart = this.at;
    this.pieceLine = this.lineAt;
    // The scanner cannot vouch for masked text.
    this.isUnbroken = this.mask === undefined;
  }

  /** Adds the stream names from masked prefixes to the pending rows. */
  private nameStreams(): void {
    const { mask } = this;
    if (mask === undefined) return;
    const { columns, rows, vocabulary } = this.scanner;
    for (let row = 0; row < rows; row++) {
      const stream = mask.streamAt(this.pieceStart + (columns.starts[row] ?? 0));
      if (stream === undefined) continue;
      const counter = vocabulary.boot(columns.reboots[row] ?? 0)?.counter;
      columns.reboots[row] = vocabulary.numberOfBoot({ stream, counter });
    }
    mask.drop(this.at);
  }

  /** Reads one event with the decoder, or a growing batch if the previous event was odd too. */
  private readOdd(): void {
    this.isUnbroken = false;
    const again = this.oddEnd === this.at;
    this.partSize = again ? Math.min(this.partSize * 2, largestPart) : smallestPart;
    for (let size = this.partSize; ; size *= 2) {
      const end = Math.min(this.to, this.at + size);
      const part = this.log.text(this.at, end);
      const { text } = part;
      const { events, next } = findOddEvents(text, end === this.to, again ? Infinity : 1);
      if (next === 0) continue;
      const lines = new LineCounter(text);
      for (const event of events) {
        lines.goTo(event.start);
        this.addOdd(
          parseIndexedFields(text, event),
          event,
          part.sourceOffsetOf(event.start),
          part.sourceOffsetOf(event.end),
          this.lineAt + lines.line,
          event.start - lines.lineStart,
        );
      }
      lines.goTo(next);
      this.lineAt += lines.line;
      this.at = this.oddEnd = part.sourceOffsetOf(next);
      if (this.mask === undefined && events.some((event) => hasPrefix(text, event))) {
        this.mask = new PrefixMask();
        this.blankPrefixes();
      }
      return;
    }
  }

  private addOdd(
    fields: IndexedFields,
    { kind }: Segment,
    start: number,
    end: number,
    line: number,
    column: number,
  ): void {
    const { scanner } = this;
    const fitsPiece = start - this.pieceStart < 2 ** 32 && line - this.pieceLine <= maxUint16;
    if (!scanner.hasRoom || !fitsPiece) {
      this.flush();
      this.pieceStart = start;
      this.pieceLine = line;
      this.isUnbroken = false;
    }
    const { columns, rows: row, vocabulary } = scanner;
    const extras: number[] = [];
    let has = fields.odd;
    const extra = (bit: number, ...values: readonly number[]): void => {
      has |= bit;
      extras.push(...values);
    };
    const { sequence, sessionHandle, privateKey, publicKey, key, rebootCounter } = fields;
    const isWide = (value: bigint | undefined): boolean => value !== undefined && value >> 32n > 0n;
    const areWide = isWide(privateKey) || isWide(publicKey) || isWide(key);
    if (areWide) has |= Has.wideKeys;
    const keyExtra = (bit: number, value: bigint | undefined): void => {
      if (value === undefined) return;
      extra(bit, ...(areWide ? [low(value), high(value)] : [low(value)]));
    };
    if (column !== 0) extra(Has.column, column);
    keyExtra(Has.privateKey, privateKey);
    keyExtra(Has.publicKey, publicKey);
    keyExtra(Has.key, key);
    const nameExtra = (bit: number, value: string | undefined): void => {
      if (value !== undefined) extra(bit, vocabulary.numberOfName(value));
    };
    nameExtra(Has.user, fields.userName);
    nameExtra(Has.target, fields.targetUserName);
    nameExtra(Has.userId, fields.userId);
    detailFields.forEach((id, at) => nameExtra(Has.detail << at, fields[id]));
    if (sequence !== undefined) has |= Has.sequence;
    if (isWide(sequence)) extra(Has.wideSequence, high(sequence ?? 0n));
    if (sessionHandle !== undefined) has |= Has.session;
    if (isWide(sessionHandle)) extra(Has.wideSession, high(sessionHandle ?? 0n));
    if (end - start > maxUint16) extra(Has.wideLength, end - start);
    columns.starts[row] = start - this.pieceStart;
    columns.lengths[row] = Math.min(end - start, maxUint16);
    columns.lines[row] = line - this.pieceLine;
    columns.extrasAt[row] = scanner.extras;
    columns.times[row] = fields.timeUsecs === undefined ? NaN : Number(fields.timeUsecs);
    columns.sequences[row] = low(sequence ?? 0n);
    columns.sessions[row] = low(sessionHandle ?? 0n);
    columns.reboots[row] = vocabulary.numberOfBoot({
      stream: fields.stream,
      counter: rebootCounter,
    });
    columns.shapes[row] = vocabulary.numberOfShape({
      isCertificate: kind === 'certificate',
      commandType: fields.commandType,
      opcode: fields.opcode,
      opcodeCode: fields.opcodeCode,
      logType: fields.logType,
      userType: fields.userType,
      responseCode: fields.responseCode === undefined ? undefined : Number(fields.responseCode),
      responseFault: fields.responseFault,
      responseText: fields.responseText,
      timeFault: fields.timeFault,
      ended: fields.ended,
      has,
      bare: fields.bare,
    });
    columns.extras.set(extras, scanner.extras);
    scanner.addRow(extras.length);
  }
}

function hasPrefix(text: string, { start, end: last }: Segment): boolean {
  const end = lineEnd(text.slice(0, last), start);
  return contentStart(text, start, end) > skipBlanks(text, start, end);
}

function low(value: bigint): number {
  return Number(value & 0xffffffffn);
}

function high(value: bigint): number {
  return Number(value >> 32n);
}
