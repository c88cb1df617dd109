import { maskSecrets } from '../../text/secrets';
import type { ClientLine } from '../lines/clientLine';
import { decodeRecord } from '../lines/decodeClientLine';
import type { PrecedingContext } from '../lines/lineContext';
import {
  inferLogClock,
  isNewestFirst,
  readJsonStamp,
  readLineStamp,
  formatOnLogClock,
  type LogClock,
  type LineTimestamp,
} from '../lines/lineTimes';
import {
  exportOrder,
  exportedTime,
  exportedLine,
  exportedMessage,
  isCsvExport,
  isCsvStructure,
  isIndentedExport,
  isLineFragment,
  joinLineFragments,
  unwrapRecords,
  type PrintedRecord,
} from '../lines/wrappedRecords';
import type { PieceBytes } from './pieceBytes';

/** How the lines of a file are written. */
export interface ClientFileForm {
  readonly lineEnd: string;
  /** An indented JSON document of CloudWatch Logs. */
  readonly isExport: boolean;
  /** Whether that document has an event's time before or after its message. */
  readonly timeLine: 'before' | 'after' | undefined;
  readonly isCsv: boolean;
  readonly clock: LogClock;
  /** The consoles and Logs Insights list a log in this order. */
  readonly isNewestFirst: boolean;
}

/** @param head the beginning of a log */
export function detectClientFileForm(head: string, nowMs = Date.now()): ClientFileForm {
  const lineEnd = !head.includes('\n') && /\r./.test(head) ? '\r' : '\n';
  const [isExport, isCsv] = [isIndentedExport(head), isCsvExport(head)];
  const clock = inferLogClock(head, nowMs);
  return {
    lineEnd,
    isExport,
    timeLine: isExport ? exportOrder(head) : undefined,
    isCsv,
    isNewestFirst: isNewestFirst(head),
    // CloudWatch's CSV is in UTC.
    clock: isCsv ? { ...clock, zoneMs: 0 } : clock,
  };
}

/** The time on a line that is no record of the SDK. In an indented document, it has a line of its own. */
export function readTimestamp(
  { timeLine, clock }: ClientFileForm,
  line: string,
  previous = '',
): LineTimestamp | undefined {
  if (timeLine === undefined) return readLineStamp(line, clock);
  const member = exportedTime(line, previous);
  return member === undefined ? undefined : readJsonStamp(member, clock);
}

/** Sets a line's time to that of its row (Unix ms), unless the SDK printed one. */
export function withRowTime(
  line: ClientLine,
  timeMs: number,
  { clock }: ClientFileForm,
): ClientLine {
  if (line.timeMs !== undefined || Number.isNaN(timeMs)) return line;
  return { ...line, timeMs, printedTime: formatOnLogClock(clock, timeMs) };
}

/** A line, ready for `unwrapRecords`; empty if it belongs only to the JSON or CSV around the log. */
export function lineContent(
  { isExport, isCsv }: ClientFileForm,
  line: string,
  previous = '',
): string {
  if (isExport) return exportedLine(line, previous);
  return isCsv && isCsvStructure(line) ? '' : line;
}

/** The byte range of each row's line. Records on the same line share a range. */
export interface RowRanges {
  readonly starts: Uint32Array;
  readonly lengths: Uint32Array;
}

/** The contexts by row. Few rows have one. */
export type RowContexts = ReadonlyMap<number, PrecedingContext>;

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

export function decodeLineBytes(bytes: Uint8Array, start = 0, end = bytes.length): string {
  return utf8.decode(end - start === bytes.length ? bytes : bytes.subarray(start, end));
}

/** Rereads indexed rows from their bytes. */
export class ClientRowTexts {
  /** Caches the last line read: its first row, its records and its continuation line. */
  private first = 0;
  private records: readonly PrintedRecord[] = [];
  private next = '';

  constructor(
    private readonly ranges: RowRanges,
    private readonly form: ClientFileForm,
    private readonly bytes: PieceBytes,
    private readonly contexts: RowContexts,
  ) {}

  line(row: number): ClientLine {
    return decodeRecord(this.record(row), this.continuation(row), this.contexts.get(row));
  }

  /** As printed, but without wrapper, colours and passwords. */
  text(row: number, pattern?: { readonly isBare: boolean }): string {
    if (pattern?.isBare === true) return maskSecrets(this.wholeLine(row));
    const text = maskSecrets(this.record(row).text, this.contexts.get(row)?.above);
    return this.continuation(row) === '' ? text : `${text.trimEnd()} ${this.line(row).message}`;
  }

  wholeLine(row: number): string {
    const start = this.ranges.starts[row] ?? 0;
    return decodeLineBytes(this.bytes.read(start, start + (this.ranges.lengths[row] ?? 0)));
  }

  private continuation(row: number): string {
    return row === this.first + this.records.length - 1 ? this.next : '';
  }

  private record(row: number): PrintedRecord {
    if (row < this.first || row >= this.first + this.records.length) {
      const { starts } = this.ranges;
      const start = starts[row] ?? 0;
      const lines = this.wholeLine(row).split(this.form.lineEnd);
      const [line = '', next = ''] = isLineFragment(lines[0] ?? '')
        ? [joinLineFragments(lines) ?? lines[0]]
        : lines;
      this.first = row;
      while (this.first > 0 && starts[this.first - 1] === start) this.first--;
      this.records = unwrapRecords(this.form.isExport ? exportedMessage(line) : line);
      this.next = next;
    }
    return this.records[row - this.first] ?? { text: '' };
  }
}
