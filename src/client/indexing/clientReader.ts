import { joined } from '../../audit/containers/records/byteText';
import { threadKey, type ClientLine } from '../lines/clientLine';
import { ClientPiece, PieceColumns } from './clientPiece';
import { decodeClientLines, mayContinue } from '../lines/decodeClientLine';
import { LineMatcher } from './lineMatcher';
import { linePattern, type LinePattern } from './linePattern';
import { textOf, type FileForm } from './rowTexts';
import { dependsOnNeighbour, exportedLine, isIndentedExport } from '../lines/wrappedRecords';

/** A longer line, such as a whole JSON document, is read in parts. A CloudWatch event has at most 1 MB. */
const maxLineLength = 1 << 21;

/** Below this size, decoding every line is faster than setting up a matcher. */
const fewBytes = 1 << 14;

/**
 * Indexes the UTF-8 bytes of a client log as they arrive. Memory does not grow with the log. A line is decoded unless it
 * matches a pattern that was learned from earlier ones.
 */
export class ClientReader {
  private matcher: LineMatcher | undefined;
  private readonly form: FileForm;
  private readonly lineEnd: number;
  private pending: Uint8Array = new Uint8Array(0);
  private previous = '';
  private lineNumber = 1;
  private columns = new PieceColumns(16);
  private samples: ClientLine[] = [];
  private patterns: (LinePattern | undefined)[] = [];

  /**
   * @param head the beginning of the log
   * @param offset the file offset of the first byte
   */
  constructor(
    head: string,
    private offset = 0,
  ) {
    const lineEnd = !head.includes('\n') && /\r./.test(head) ? '\r' : '\n';
    this.form = { lineEnd, isExport: isIndentedExport(head) };
    this.lineEnd = lineEnd.charCodeAt(0);
  }

  /** Returns the lines that this chunk completes. */
  read(chunk: Uint8Array): ClientPiece {
    // Subarrays of a Buffer are slower to create.
    const plain = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    const bytes = (this.pending = joined(this.pending, plain));
    const end = bytes.lastIndexOf(this.lineEnd) + 1;
    if (bytes.length - end <= maxLineLength) return this.take(end, true);
    return this.take(lastRecordStart(bytes), false);
  }

  end(): ClientPiece {
    return this.take(this.pending.length, false);
  }

  /** @param mayWait whether to hold back a last line that continues in the next chunk */
  private take(length: number, mayWait: boolean): ClientPiece {
    const bytes = this.pending.subarray(0, length);
    if (this.offset + length > fewBytes) this.matcher ??= new LineMatcher(this.lineEnd);
    const matcher =
      bytes.at(-1) === this.lineEnd && this.matcher?.load(bytes) === true
        ? this.matcher
        : undefined;
    let start = 0;
    while (start < length) {
      if (matcher !== undefined) start = this.matchLines(matcher, start, length);
      if (start === length) break;
      const end = matcher?.end ?? this.endOfLine(bytes, start);
      if (matcher?.isWorthLearning === true) this.learn(matcher, bytes.subarray(start, end));
      const next = this.decodeLine(bytes, start, end, mayWait);
      if (next === start) break;
      start = next;
    }
    const columns = new PieceColumns(this.columns.length, this.columns);
    const piece = new ClientPiece(
      bytes.subarray(0, start),
      this.offset,
      this.form,
      columns,
      this.samples,
      this.patterns,
    );
    this.offset += start;
    this.pending = this.pending.subarray(start);
    this.columns.length = 0;
    this.samples = [];
    this.patterns = [];
    return piece;
  }

  /** @returns the offset of the first unmatched line */
  private matchLines(matcher: LineMatcher, from: number, to: number): number {
    let start = from;
    while (start < to) {
      const known = matcher.match(start);
      if (known === undefined) break;
      const { pattern } = known;
      const { end } = matcher;
      if (pattern.sample !== undefined) {
        if (this.patterns[known.kind] !== pattern)
          known.kind = this.addKind(pattern.sample, pattern);
        this.addRow(known.kind, start, end, matcher.time, matcher.thread);
      }
      this.lineNumber++;
      start = end + 1;
    }
    if (start > from) this.previous = '';
    return start;
  }

  private learn(matcher: LineMatcher, line: Uint8Array): void {
    const text = textOf(line);
    if (this.form.isExport && dependsOnNeighbour(text)) return;
    const pattern = linePattern(line, this.contentOf(text).trim() !== '');
    if (pattern !== undefined) matcher.add(pattern);
  }

  private contentOf(line: string): string {
    return this.form.isExport ? exportedLine(line, this.previous) : line;
  }

  /** @returns the offset of the next line, or `start` if this one needs more input */
  private decodeLine(bytes: Uint8Array, start: number, lineEnd: number, mayWait: boolean): number {
    const text = textOf(bytes, start, lineEnd);
    const content = this.contentOf(text);
    let lines = content.trim() === '' ? [] : decodeClientLines(content);
    let end = lineEnd;
    if (lines.at(-1)?.message === '' && mayContinue(content)) {
      if (mayWait && end + 1 === bytes.length) return start;
      const nextEnd = this.endOfLine(bytes, end + 1);
      lines = decodeClientLines(content, textOf(bytes, end + 1, nextEnd));
      if (lines.at(-1)?.lines === 2) end = nextEnd;
    }
    for (const line of lines)
      this.addRow(
        this.addKind(line),
        start,
        end,
        line.time ?? NaN,
        threadKey(line.process, line.thread),
      );
    this.previous = text;
    this.lineNumber += Number(end > lineEnd) + Number(end < bytes.length);
    return Math.min(end + 1, bytes.length);
  }

  private endOfLine(bytes: Uint8Array, start: number): number {
    const end = bytes.indexOf(this.lineEnd, start);
    return end < 0 ? bytes.length : end;
  }

  private addKind(sample: ClientLine, pattern?: LinePattern): number {
    this.patterns.push(pattern);
    return this.samples.push(sample) - 1;
  }

  private addRow(kind: number, start: number, end: number, time: number, thread: number): void {
    const row = this.columns.length;
    if (row === this.columns.kinds.length) this.columns = new PieceColumns(2 * row, this.columns);
    const { columns } = this;
    columns.kinds[row] = kind;
    columns.starts[row] = start;
    columns.lengths[row] = end - start;
    columns.lineNumbers[row] = this.lineNumber;
    columns.times[row] = time;
    columns.threads[row] = thread;
    columns.length++;
  }
}

/**
 * Where to split an overlong line: before its last JSON object or timestamp, or else at its end.
 */
function lastRecordStart(bytes: Uint8Array): number {
  const text = new TextDecoder('latin1').decode(bytes);
  const before = /^\s*[[{]/.test(text) ? /^.+(?=\{\s*"\w)/s : /^.+(?=\d{4}-\d\d-\d\dT)/s;
  return before.exec(text)?.[0].length ?? bytes.length;
}
