import { joined } from '../audit/containers/records/byteText';
import { ClientDecoder } from './clientDecoder';
import type { ClientLine } from './clientLine';
import { ClientPiece, PieceColumns } from './clientPiece';
import { mayContinue } from './decodeClientLine';
import { textOf, type FileForm } from './rowTexts';
import { exportedLine, isIndentedExport } from './wrappedRecords';

/** A longer line, such as a whole JSON document, is read in parts. A CloudWatch event has at most 1 MB. */
const longestLine = 1 << 21;

/** Indexes the UTF-8 bytes of a client log as they arrive. Memory does not grow with the log. */
export class ClientReader {
  private readonly decoder = new ClientDecoder();
  private readonly form: FileForm;
  private readonly lineEnd: number;
  private pending: Uint8Array = new Uint8Array(0);
  private previous = '';
  private lineNumber = 1;
  private columns = new PieceColumns(16);
  private samples: ClientLine[] = [];

  /**
   * @param head the beginning of the log
   * @param offset of the first byte in the file
   */
  constructor(
    head: string,
    private offset = 0,
  ) {
    const lineEnd = !head.includes('\n') && /\r./.test(head) ? '\r' : '\n';
    this.form = { lineEnd, isExport: isIndentedExport(head) };
    this.lineEnd = lineEnd.charCodeAt(0);
  }

  /** The lines that are complete with these bytes. */
  read(chunk: Uint8Array): ClientPiece {
    const bytes = (this.pending = joined(this.pending, chunk));
    const end = bytes.lastIndexOf(this.lineEnd) + 1;
    if (bytes.length - end <= longestLine) return this.take(end, true);
    return this.take(lastRecordStart(bytes), false);
  }

  end(): ClientPiece {
    return this.take(this.pending.length, false);
  }

  /** @param mayWait whether a last line that continues on the next one is left for the next piece */
  private take(length: number, mayWait: boolean): ClientPiece {
    const bytes = this.pending.subarray(0, length);
    let start = 0;
    while (start < length) {
      const next = this.decodeLine(bytes, start, this.endOfLine(bytes, start), mayWait);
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
    );
    this.offset += start;
    this.pending = this.pending.subarray(start);
    this.columns.length = 0;
    this.samples = [];
    return piece;
  }

  /** @returns where the next line begins; `start` if this one has to wait */
  private decodeLine(bytes: Uint8Array, start: number, lineEnd: number, mayWait: boolean): number {
    const text = textOf(bytes, start, lineEnd);
    const content = this.form.isExport ? exportedLine(text, this.previous) : text;
    let lines = content.trim() === '' ? [] : this.decoder.decode(content, '');
    let end = lineEnd;
    if (lines.at(-1)?.message === '' && mayContinue(content)) {
      if (mayWait && end + 1 === bytes.length) return start;
      const nextEnd = this.endOfLine(bytes, end + 1);
      lines = this.decoder.decode(content, textOf(bytes, end + 1, nextEnd));
      if (lines.at(-1)?.lines === 2) end = nextEnd;
    }
    for (const line of lines)
      this.addRow(this.samples.push(line) - 1, start, end, line.time ?? NaN);
    this.previous = text;
    this.lineNumber += Number(end > lineEnd) + Number(end < bytes.length);
    return Math.min(end + 1, bytes.length);
  }

  private endOfLine(bytes: Uint8Array, start: number): number {
    const end = bytes.indexOf(this.lineEnd, start);
    return end < 0 ? bytes.length : end;
  }

  private addRow(kind: number, start: number, end: number, time: number): void {
    const row = this.columns.length;
    if (row === this.columns.kinds.length) this.columns = new PieceColumns(2 * row, this.columns);
    const { columns } = this;
    columns.kinds[row] = kind;
    columns.starts[row] = start;
    columns.lengths[row] = end - start;
    columns.lineNumbers[row] = this.lineNumber;
    columns.times[row] = time;
    columns.length++;
  }
}

/** Where to cut a line that is too long: before its last JSON object or time, or else at its end. */
function lastRecordStart(bytes: Uint8Array): number {
  const text = new TextDecoder('latin1').decode(bytes);
  const before = /^\s*[[{]/.test(text) ? /^.+(?=\{\s*"\w)/s : /^.+(?=\d{4}-\d\d-\d\dT)/s;
  return before.exec(text)?.[0].length ?? bytes.length;
}
