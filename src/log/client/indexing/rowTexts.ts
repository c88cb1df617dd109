import { withoutSecrets } from '../../text/secrets';
import type { ClientLine } from '../lines/clientLine';
import { decodeRecord } from '../lines/decodeClientLine';
import type { LineContext } from '../lines/lineContext';
import {
  clockOf,
  isNewestFirst,
  jsonStamp,
  lineStamp,
  printedOn,
  type LogClock,
  type Stamp,
} from '../lines/lineTimes';
import {
  exportOrder,
  exportedTime,
  exportedLine,
  exportedMessage,
  isCsvExport,
  isCsvStructure,
  isIndentedExport,
  isPiece,
  joinedPieces,
  recordsIn,
  type PrintedRecord,
} from '../lines/wrappedRecords';
import type { PieceBytes } from './pieceBytes';

/** How the lines of a file are written. */
export interface FileForm {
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

/**
 * @param head the beginning of a log
 * @param now Unix ms
 */
export function formOf(head: string, now = Date.now()): FileForm {
  const lineEnd = !head.includes('\n') && /\r./.test(head) ? '\r' : '\n';
  const [isExport, isCsv] = [isIndentedExport(head), isCsvExport(head)];
  const clock = clockOf(head, now);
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
export function stampOf(
  { timeLine, clock }: FileForm,
  line: string,
  previous = '',
): Stamp | undefined {
  if (timeLine === undefined) return lineStamp(line, clock);
  const member = exportedTime(line, previous);
  return member === undefined ? undefined : jsonStamp(member, clock);
}

/** Sets a line's time to that of its row (Unix ms), unless the SDK printed one. */
export function dated(line: ClientLine, time: number, { clock }: FileForm): ClientLine {
  if (line.time !== undefined || Number.isNaN(time)) return line;
  return { ...line, time, printedTime: printedOn(clock, time) };
}

/** A line, ready for `unwrapRecords`; empty if it belongs only to the JSON or CSV around the log. */
export function lineContent({ isExport, isCsv }: FileForm, line: string, previous = ''): string {
  if (isExport) return exportedLine(line, previous);
  return isCsv && isCsvStructure(line) ? '' : line;
}

/** The byte range of each row's line. Records on the same line share a range. */
export interface RowPlaces {
  readonly starts: Uint32Array;
  readonly lengths: Uint32Array;
}

/** The contexts by row. Few rows have one. */
export type RowContexts = ReadonlyMap<number, LineContext>;

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

export function textOf(bytes: Uint8Array, start = 0, end = bytes.length): string {
  return utf8.decode(end - start === bytes.length ? bytes : bytes.subarray(start, end));
}

/** Rereads indexed rows from their bytes. */
export class RowTexts {
  /** Caches the last line read: its first row, its records and its continuation line. */
  private first = 0;
  private records: readonly PrintedRecord[] = [];
  private next = '';

  constructor(
    private readonly places: RowPlaces,
    private readonly form: FileForm,
    private readonly bytes: PieceBytes,
    private readonly contexts: RowContexts,
  ) {}

  line(row: number): ClientLine {
    return decodeRecord(this.record(row), this.continuation(row), this.contexts.get(row));
  }

  /** As printed, but without wrapper, colours and passwords. */
  text(row: number, pattern?: { readonly isBare: boolean }): string {
    if (pattern?.isBare === true) return withoutSecrets(this.wholeLine(row));
    const text = withoutSecrets(this.record(row).text, this.contexts.get(row)?.above);
    return this.continuation(row) === '' ? text : `${text.trimEnd()} ${this.line(row).message}`;
  }

  wholeLine(row: number): string {
    const start = this.places.starts[row] ?? 0;
    return textOf(this.bytes.read(start, start + (this.places.lengths[row] ?? 0)));
  }

  private continuation(row: number): string {
    return row === this.first + this.records.length - 1 ? this.next : '';
  }

  private record(row: number): PrintedRecord {
    if (row < this.first || row >= this.first + this.records.length) {
      const { starts } = this.places;
      const start = starts[row] ?? 0;
      const lines = this.wholeLine(row).split(this.form.lineEnd);
      const [line = '', next = ''] = isPiece(lines[0] ?? '')
        ? [joinedPieces(lines) ?? lines[0]]
        : lines;
      this.first = row;
      while (this.first > 0 && starts[this.first - 1] === start) this.first--;
      this.records = recordsIn(this.form.isExport ? exportedMessage(line) : line);
      this.next = next;
    }
    return this.records[row - this.first] ?? { text: '' };
  }
}
