import { firstAtLeast } from '../../collections/binarySearch';
import { appendBytes } from '../../syntax/byteText';
import { lokiEntry } from '../lines/jsonRecord';
import { ClientPiece } from './clientPiece';
import { CsvRecords } from './csvRecords';
import { DocumentRecords } from './documentRecords';
import { LineDecoder } from './lineDecoder';
import { RowTimes } from './rowTimes';
import { RowYears } from './rowYears';
import { LineMatchers, type MatchedLines } from './lineMatcher';
import { bytesInMemory, type PieceBytes } from './pieceBytes';
import { createPieceColumns } from './pieceColumns';
import { buildRecordRows } from './recordRows';
import { detectClientFileForm, type ClientFileForm } from './rowTexts';

/** A longer line, such as a whole JSON document, is read in parts. A CloudWatch event has at most 1 MB. */
const maxLineLength = 1 << 21;

const beforeLastLokiEntry = new RegExp(`^.+(?=${lokiEntry})`, 's');

const noBytes = new Uint8Array(0);

/** What is known of a log besides its text. */
export interface ClientLogOrigin {
  /** For fetched events, which are in order: the time of the one that has a line (from 1), in Unix ms. */
  readonly eventTimeMs?: ((line: number) => number | undefined) | undefined;
  /** See `ClientFileForm`. */
  readonly isInOrder?: boolean;
  /** For a log whose beginning is not at hand. */
  readonly layout?: 'mixed';
}

/**
 * Indexes the UTF-8 bytes of a client log as they arrive. Memory does not grow with the log. A line is decoded unless
 * it matches a pattern that was learned from earlier ones.
 */
export class ClientReader {
  readonly form: ClientFileForm;
  private readonly lineEnd: number;
  private pending: Uint8Array = noBytes;
  private readonly decoder: LineDecoder;
  private readonly times: RowTimes;
  private readonly years: RowYears;
  private readonly eventTimeMs: ClientLogOrigin['eventTimeMs'];
  private readonly document: DocumentRecords | undefined;
  private beginsLine = true;
  private lineNumber = 1;

  /**
   * @param head the beginning of the log
   * @param offset the file offset of the first byte
   */
  constructor(
    head: string,
    private offset = 0,
    private readonly matchers = new LineMatchers(),
    { eventTimeMs, layout, isInOrder = eventTimeMs !== undefined }: ClientLogOrigin = {},
  ) {
    const form = detectClientFileForm(head);
    this.form = { ...form, isInOrder, layout: layout ?? form.layout };
    this.eventTimeMs = eventTimeMs;
    this.lineEnd = this.form.lineEnd.charCodeAt(0);
    this.decoder = new LineDecoder(this.form);
    if (this.form.layout !== 'lines') this.document = new DocumentRecords(this.form, matchers);
    this.times = new RowTimes(this.form.clock);
    this.years = new RowYears(this.form.clock);
  }

  /** Whether it holds bytes that wait for the next chunk or for `end`. */
  get isWaiting(): boolean {
    return this.pending.length > 0;
  }

  /** Drops the waiting bytes, and returns the file offset from which to read on. */
  rewind(): number {
    this.pending = noBytes;
    return this.offset;
  }

  /** Returns the lines that this chunk completes. */
  read(chunk: Uint8Array): ClientPiece {
    // Subarrays of a Buffer are slower to create.
    const plain = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    const bytes = (this.pending = appendBytes(this.pending, plain));
    if (this.document !== undefined && bytes.length - plain.length > maxLineLength)
      return this.take(lastRecordStart(bytes), false);
    const end = this.form.layout === 'compact' ? bytes.length : bytes.lastIndexOf(this.lineEnd) + 1;
    if (bytes.length - end > maxLineLength) return this.take(lastRecordStart(bytes), false);
    return this.take(end, true);
  }

  /** Like `read`, for a chunk whose lines are already matched. No bytes may be waiting. */
  readMatched(chunk: PieceBytes, lines: MatchedLines): ClientPiece {
    const piece = this.decode(chunk, lines, true);
    if (piece.bytes.length < chunk.length)
      this.pending = chunk.read(piece.bytes.length, chunk.length).slice();
    return piece;
  }

  end(): ClientPiece {
    return this.take(this.pending.length, false);
  }

  private take(length: number, mayWait: boolean): ClientPiece {
    const bytes = this.pending.subarray(0, length);
    const records = this.document?.match(bytes, this.beginsLine, mayWait);
    const lines = records ?? this.matchers.match(bytes, this.form);
    const piece = this.decode(
      bytesInMemory(bytes.subarray(0, records?.length), this.offset),
      lines,
      mayWait,
    );
    if (piece.bytes.length > 0) this.beginsLine = bytes[piece.bytes.length - 1] === this.lineEnd;
    // The rest of a split line has the same number.
    if (records === undefined && length > 0 && bytes.at(-1) !== this.lineEnd) this.lineNumber--;
    this.pending = this.pending.subarray(piece.bytes.length);
    return piece;
  }

  /**
   * Decodes the unmatched lines.
   * @param mayWait whether to hold back a last line or record that continues in the next chunk
   */
  private decode(all: PieceBytes, lines: MatchedLines, mayWait: boolean): ClientPiece {
    const { form, document } = this;
    const isCsv = form.hasCells && document === undefined;
    const records = isCsv ? new CsvRecords(all.read(0, all.length), form.lineEnd) : undefined;
    const length = mayWait ? (records?.completeLength ?? all.length) : all.length;
    const bytes = { ...all, length };
    const matched = length < all.length ? linesBefore(lines, length) : lines;
    const { decoded, count } = this.decoder.decode(bytes, matched, mayWait);
    document?.inheritSources(matched.columns.threads);
    const rows = buildRecordRows(matched, decoded);
    document?.place(rows, decoded, this.lineNumber);
    const { columns, samples } = rows;
    if (this.eventTimeMs !== undefined) {
      for (const [row, line] of columns.lines.entries()) {
        if (samples[columns.kinds[row] ?? 0]?.timeMs === undefined)
          columns.times[row] = this.eventTimeMs(this.lineNumber + line) ?? NaN;
      }
    }
    this.years.complete(columns, this.lineNumber);
    const used = { ...bytes, length: matched.columns.starts[count] ?? bytes.length };
    const whole = new ClientPiece(used, this.lineNumber, this.form, rows);
    const piece = records?.joinRows(whole) ?? whole;
    this.times.complete(piece);
    this.offset += used.length;
    this.lineNumber += document?.lines[count] ?? count;
    return piece;
  }
}

/** The lines that begin before a byte. */
function linesBefore(lines: MatchedLines, end: number): MatchedLines {
  const count = firstAtLeast(lines.columns.starts, end);
  const unmatched = lines.unmatched.filter((row) => row < count);
  return { ...lines, columns: createPieceColumns(count, lines.columns), unmatched };
}

/** Where to split an overlong line: before its last JSON record or timestamp, or else at its end. */
function lastRecordStart(bytes: Uint8Array): number {
  const text = new TextDecoder('latin1').decode(bytes);
  const before = /^\s*[[{]/.test(text) ? /^.+(?=\{\s*"\w)/s : /^.+(?=\d{4}-\d\d-\d\dT)/s;
  // An escape stays in one part.
  const end = bytes.findLastIndex((byte) => byte !== 0x5c) + 1 || bytes.length;
  return (beforeLastLokiEntry.exec(text) ?? before.exec(text))?.[0].length ?? end;
}
