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
  exportedTime,
  exportedLine,
  exportedMessage,
  hasCells,
  hasRecordLines,
  hasTimedRecords,
  isCsvExport,
  isCsvStructure,
  isIndentedExport,
  isLineFragment,
  isSearchResult,
  joinLineFragments,
  unwrapRecords,
  type WrappedRecord,
} from '../lines/wrappedRecords';
import type { PieceBytes } from './pieceBytes';

/** How the lines of a file are written. */
export interface ClientFileForm {
  readonly lineEnd: string;
  /** An indented JSON document, as of CloudWatch Logs. */
  readonly isExport: boolean;
  /** Whether that document has the times of its events. */
  readonly hasTimeLines: boolean;
  /** Whether it has indented JSON records, be it such a document or not. */
  readonly hasRecordLines: boolean;
  /** A CSV file from the CloudWatch console. */
  readonly isCsv: boolean;
  /** Any CSV file. */
  readonly hasCells: boolean;
  /** Whether it is JSON or CSV with a time in each record. */
  readonly hasTimedRecords: boolean;
  readonly isSearchResult: boolean;
  readonly clock: LogClock;
  /** Whether it begins newest first. In a log that `LogOrder` does not reverse, a return code may then precede its cause. */
  readonly isNewestFirst: boolean;
  /** Whether it is known to be in order, whatever times its lines print. */
  readonly isInOrder: boolean;
}

/** @param head the beginning of a log */
export function detectClientFileForm(head: string, nowMs = Date.now()): ClientFileForm {
  const lineEnd = !head.includes('\n') && /\r./.test(head) ? '\r' : '\n';
  const [isExport, isCsv] = [isIndentedExport(head), isCsvExport(head)];
  const clock = inferLogClock(head, nowMs);
  const hasTimeLines = isExport && hasReadableTimeLine(head, clock);
  return {
    lineEnd,
    isExport,
    hasTimeLines,
    hasRecordLines: isExport || (!isCsv && hasRecordLines(head)),
    isCsv,
    hasCells: isCsv || hasCells(head),
    hasTimedRecords: hasTimedRecords(head) || hasTimeLines,
    isSearchResult: isSearchResult(head),
    isInOrder: false,
    isNewestFirst: isNewestFirst(head),
    // CloudWatch's CSV is in UTC.
    clock: isCsv ? { ...clock, zoneMs: 0 } : clock,
  };
}

/** Otherwise a line keeps the time in its own text. */
function hasReadableTimeLine(head: string, clock: LogClock): boolean {
  return head.split(/\r\n?|\n/).some((line, at, lines) => {
    const member = exportedTime(line, lines[at - 1] ?? '');
    return member !== undefined && !Number.isNaN(readJsonStamp(member, clock)?.timeMs ?? NaN);
  });
}

/** The time on a line that is no record of the SDK. In an indented document, it has a line of its own. */
export function readTimestamp(
  form: ClientFileForm,
  line: string,
  previous = '',
): LineTimestamp | undefined {
  if (!form.hasTimeLines) return readLineStamp(line, form.clock);
  const member = exportedTime(line, previous);
  return member === undefined ? undefined : readJsonStamp(member, form.clock);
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
  /** See `RecordRows`. */
  readonly parts: Uint32Array | undefined;
}

/** The contexts by row. Few rows have one. */
export type RowContexts = ReadonlyMap<number, PrecedingContext>;

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

export function decodeLineBytes(bytes: Uint8Array, start = 0, end = bytes.length): string {
  return utf8.decode(end - start === bytes.length ? bytes : bytes.subarray(start, end));
}

/** Rereads indexed rows from their bytes. */
export class ClientRowTexts {
  /** Caches the last line read: its range, its records and its continuation line. */
  private start = -1;
  private length = 0;
  private records: readonly WrappedRecord[] = [];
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

  /** Not masked. */
  record(row: number): WrappedRecord {
    const { starts, lengths, parts } = this.ranges;
    if (starts[row] !== this.start || lengths[row] !== this.length) {
      const lines = this.wholeLine(row).split(this.form.lineEnd);
      const [line = '', next = ''] = isLineFragment(lines[0] ?? '')
        ? [joinLineFragments(lines) ?? lines[0]]
        : lines;
      this.start = starts[row] ?? 0;
      this.length = lengths[row] ?? 0;
      this.records = unwrapRecords(this.form.isExport ? exportedMessage(line) : line);
      this.next = next;
    }
    return this.records[parts?.[row] ?? 0] ?? { text: '', start: 0, end: 0 };
  }

  private continuation(row: number): string {
    return (this.ranges.parts?.[row] ?? 0) === this.records.length - 1 ? this.next : '';
  }
}
