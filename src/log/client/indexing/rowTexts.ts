import { getOrAdd } from '../../collections/maps';
import {
  maskRecord,
  maskRecordLine,
  withoutTokens,
  type QuotedLine,
} from '../../containers/json/recordSecrets';
import { mask } from '../../text/quotedSecrets';
import { maskSecrets } from '../../text/secrets';
import { clientOutcome } from '../lineRoles';
import type { ClientLine } from '../lines/clientLine';
import { decodeRecord } from '../lines/decodeClientLine';
import type { PrecedingContext } from '../lines/lineContext';
import {
  detectJsonLayout,
  hasTimedRecords,
  isSearchResult,
  type JsonLayout,
} from '../lines/fileHead';
import { isLineFragment, joinLineFragments } from '../lines/lineFragments';
import { inferLogClock, isNewestFirst, formatOnLogClock, type LogClock } from '../lines/lineTimes';
import { hasCells, isCsvExport, isCsvStructure } from '../lines/tableRows';
import { withoutUnsetNames } from '../lines/unsetMembers';
import { isIndentedRecord, unwrapRecords, type WrappedRecord } from '../lines/wrappedRecords';
import type { PieceBytes } from './pieceBytes';

/** How the lines of a file are written. */
export interface ClientFileForm {
  readonly lineEnd: string;
  /** A JSON document, as of CloudWatch Logs. */
  readonly isExport: boolean;
  readonly layout: JsonLayout;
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
  const endsWithReturn = /^.*\r./.test(head) && hasCells(head.slice(0, head.indexOf('\r')));
  const lineEnd = endsWithReturn || (!head.includes('\n') && /\r./.test(head)) ? '\r' : '\n';
  const layout = detectJsonLayout(head);
  const isCsv = isCsvExport(head);
  const clock = inferLogClock(head, nowMs);
  return {
    lineEnd,
    isExport: layout === 'indented' || layout === 'compact',
    layout,
    isCsv,
    hasCells: isCsv || hasCells(head),
    hasTimedRecords: hasTimedRecords(head),
    isSearchResult: isSearchResult(head),
    isInOrder: false,
    isNewestFirst: isNewestFirst(head),
    // CloudWatch's CSV is in UTC.
    clock: isCsv ? { ...clock, zoneMs: 0 } : clock,
  };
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

/** Whether a line is more than a blank or a part of the CSV around the log. */
export function hasContent({ isCsv }: ClientFileForm, line: string): boolean {
  return line.trim() !== '' && !(isCsv && isCsvStructure(line));
}

/** The byte range of each row's line or JSON record, which several rows may share. */
export interface RowRanges {
  readonly starts: Uint32Array;
  readonly lengths: Uint32Array;
  /** See `RecordRows`. */
  readonly parts: Uint32Array | undefined;
}

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

export function decodeLineBytes(bytes: Uint8Array, start = 0, end = bytes.length): string {
  return utf8.decode(end - start === bytes.length ? bytes : bytes.subarray(start, end));
}

/** Tests a row's text together with its unmasked JSON record. */
export type RecordTest = (text: string, record: string) => boolean;

/** Rereads indexed rows from their bytes. */
export class ClientRowTexts {
  /** Caches the last line read: its range, its records and its continuation line. */
  private start = -1;
  private length = 0;
  private records: readonly WrappedRecord[] = [];
  private next = '';
  /** The results of `recordText` for the current line. Each row of a record may ask for one. */
  private readonly masked = new Map<string, string>();

  constructor(
    private readonly ranges: RowRanges,
    private readonly form: ClientFileForm,
    private readonly bytes: PieceBytes,
    private readonly contexts: ReadonlyMap<number, PrecedingContext>,
  ) {}

  line(row: number): ClientLine {
    return decodeRecord(this.record(row), this.continuation(row), this.contexts.get(row));
  }

  /** As printed, but without wrapper, colours and passwords. */
  text(row: number, pattern?: { readonly isBare: boolean }): string {
    if (pattern?.isBare === true) return maskSecrets(this.wholeLine(row));
    const text = maskRecordLine(this.record(row), this.contexts.get(row)?.above);
    return this.continuation(row) === '' ? text : `${text.trimEnd()} ${this.line(row).message}`;
  }

  /** The other members of a record are searched with its first line, and with each that reports a failure. */
  searchedText(
    row: number,
    pattern?: { readonly isBare: boolean },
    isForWord = false,
    isNeeded?: RecordTest,
  ): string {
    const text = this.text(row, pattern);
    const searched = pattern?.isBare === true ? undefined : this.record(row).searched;
    if (searched === undefined || isNeeded?.(text, searched) === false) return text;
    const isFirst = this.records[(this.ranges.parts?.[row] ?? 0) - 1]?.searched !== searched;
    const isShort = searched.length < 1 << 16;
    const isLead = isFirst || (isShort && clientOutcome(this.line(row)) === 'failure');
    if (!isLead) return text;
    const join = (record = ''): string =>
      `${text}\n${isForWord ? withoutUnsetNames(record) : record}`;
    // A word that is masked in a line is masked in the other members too.
    if (isNeeded !== undefined && this.records.length === 1 && !text.includes(mask)) {
      const quick = join(withoutTokens(searched));
      if (!isNeeded(quick, searched)) return quick;
    }
    return join(this.recordText(row));
  }

  recordText(row: number): string | undefined {
    const { searched } = this.record(row);
    if (searched === undefined) return undefined;
    return getOrAdd(this.masked, searched, () => {
      const own = this.ranges.parts?.[row] ?? 0;
      let part = own;
      while (this.records[part - 1]?.searched === searched) part--;
      const lines: QuotedLine[] = [];
      for (let line; (line = this.records[part]) && line.searched === searched; part++)
        lines.push({ ...line, above: this.contexts.get(row + part - own)?.above });
      return maskRecord(searched, lines);
    });
  }

  wholeLine(row: number): string {
    const start = this.ranges.starts[row] ?? 0;
    return decodeLineBytes(this.bytes.read(start, start + (this.ranges.lengths[row] ?? 0)));
  }

  /** Not masked. */
  record(row: number): WrappedRecord {
    const { starts, lengths, parts } = this.ranges;
    if (starts[row] !== this.start || lengths[row] !== this.length) {
      const { layout, lineEnd } = this.form;
      const whole = this.wholeLine(row);
      const lines = isIndentedRecord(whole, layout) ? [whole] : whole.split(lineEnd);
      const [line = '', next = ''] = isLineFragment(lines[0] ?? '')
        ? [joinLineFragments(lines) ?? lines[0]]
        : lines;
      this.start = starts[row] ?? 0;
      this.length = lengths[row] ?? 0;
      this.records = unwrapRecords(line, layout);
      this.next = next;
      this.masked.clear();
    }
    return this.records[parts?.[row] ?? 0] ?? { text: '', start: 0, end: 0 };
  }

  private continuation(row: number): string {
    return (this.ranges.parts?.[row] ?? 0) === this.records.length - 1 ? this.next : '';
  }
}
