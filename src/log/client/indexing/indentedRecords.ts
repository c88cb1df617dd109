import { lastAtOrBefore } from '../../collections/binarySearch';
import { groupBy } from '../../collections/maps';
import { ByteText } from '../../syntax/byteText';
import { findCopiedLines } from '../lines/copiedLines';
import { RecordTimes, type JsonLayout } from '../lines/jsonLayout';
import { sourceKeyOfThread } from '../lines/lineSource';
import type { ClientPiece } from './clientPiece';
import { layOutLines } from './lineLayout';
import type { MatchedLines } from './lineMatcher';
import { maxRecordBytes, type MultilineRecords } from './multilineRecords';
import type { PieceBytes } from './pieceBytes';
import { RowLink } from './recordRows';
import type { ClientFileForm } from './rowTexts';

/** A string after the first in an array is a record of its own. */
const furtherString = /(?<=",\r?\n)[ \t]*"[^"\\\n]*(?:\\.[^"\\\n]*)*",?\r?\n/y;
const memberStart = /[ \t]+"[^"\n]{1,64}" ?:/y;

/** The records of indented JSON, whose members each have a line. */
export class IndentedRecords implements MultilineRecords {
  readonly completeLength: number;
  private decoded: string | undefined;
  private readonly layout: JsonLayout;
  /** Unix ms. */
  private readonly times: RecordTimes;

  /** @param stream the source key that was last named, in any piece. A document may name its log stream only once. */
  constructor(
    private readonly bytes: PieceBytes,
    lines: MatchedLines,
    private readonly form: ClientFileForm,
    private readonly stream: { key: number },
  ) {
    const { starts } = lines.columns;
    this.layout = layOutLines(lines, form, () => this.text);
    this.times = new RecordTimes(this.layout);
    const [start] = this.layout.unfinished
      .filter((record) => this.isIndented(record))
      .map((record) => this.layout.starts[record] ?? 0)
      .filter((one) => bytes.length - one < maxRecordBytes);
    this.completeLength =
      start === undefined ? bytes.length : (starts[lastAtOrBefore(starts, start)] ?? 0);
  }

  /** Reading and decoding the bytes takes longer than all the rest, and few pieces need it. */
  private get text(): string {
    return (this.decoded ??= new ByteText(this.bytes.read(0, this.bytes.length)).text);
  }

  completeLines({ columns, patterns, unmatched }: MatchedLines): void {
    if (!this.form.isExport) return;
    const { starts, times, kinds, threads } = columns;
    // Matched records of the SDK already have their own time, which is not the event's. Decoded ones get it later.
    const takesTime = new Uint8Array(times.length);
    if (this.form.hasTimeLines) {
      const byKind = Uint8Array.from(patterns, ({ sample }) => Number(sample?.kind !== 'record'));
      for (let row = 0; row < kinds.length; row++) takesTime[row] = byKind[kinds[row] ?? 0] ?? 0;
      for (const row of unmatched) takesTime[row] = 1;
    }
    const records = this.layout.recordsAt(starts);
    const sources = new Float64Array(this.layout.starts.length);
    for (let row = 0; row < records.length; row++) {
      const record = records[row] ?? 0;
      const time = times[row] ?? NaN;
      if (takesTime[row] === 1 && !Number.isNaN(time)) this.times.add(record, time);
      if (sources[record] === 0) sources[record] = sourceKeyOfThread(threads[row] ?? 0);
    }
    let source = this.stream.key;
    for (let row = 0, record = -1, time = NaN; row < records.length; row++) {
      if (records[row] !== record) {
        record = records[row] ?? 0;
        time = this.times.find(record);
        source = (sources[record] ?? 0) || source;
      }
      if (takesTime[row] === 1) times[row] = time;
      threads[row] = Math.floor(threads[row] ?? 0) + source;
    }
    this.stream.key = source;
  }

  joinRows(piece: ClientPiece): ClientPiece {
    const { starts } = piece.columns;
    const { wrapperTimes } = piece.rows;
    const { isExport } = this.form;
    const copies = new Set<number>();
    const records = this.layout.recordsAt(starts);
    for (let row = 0; isExport && wrapperTimes !== undefined && row < records.length; row++)
      wrapperTimes[row] = this.times.own[records[row] ?? 0] ?? NaN;
    for (let from = 0, to = 1; from < records.length; from = to++) {
      while (to < records.length && records[to] === records[from]) to++;
      if (starts[from] !== starts[to - 1] && this.isIndented(records[from] ?? 0))
        this.joinRecord(piece, from, to, copies);
    }
    return piece.without(copies);
  }

  /** @param copies receives the rows in [from, to) to drop */
  private joinRecord(piece: ClientPiece, from: number, to: number, copies: Set<number>): void {
    const { starts } = piece.columns;
    const { links } = piece.rows;
    const { isExport } = this.form;
    const all = Array.from({ length: to - from }, (_, at) => from + at);
    if (isExport && all.some((row) => this.hasAt(furtherString, starts[row]))) return;
    const rows = isExport ? all : this.timeMessages(piece, all);
    const lines = rows.map((row) => ({ row, text: piece.record(row).text }));
    const members = [...groupBy(lines, ({ row }) => starts[row]).values()];
    for (const { row } of findCopiedLines(members)) copies.add(row);
    const kept = rows.filter((row) => !copies.has(row));
    for (const [at, row] of kept.entries()) links[row] = at === 0 ? 0 : RowLink.sameRecord;
  }

  /** Among other text, each line of a record is a row. Gives those with a message the record's time, and returns them. */
  private timeMessages(piece: ClientPiece, rows: readonly number[]): readonly number[] {
    const { starts, times } = piece.columns;
    const members = rows.filter((row) => this.hasAt(memberStart, starts[row]));
    const messages = members.filter((row) => piece.isWrapped(row));
    const timed = members.find((row) => piece.hasOwnTime(row) && !piece.isWrapped(row));
    for (const row of messages) if (!piece.hasOwnTime(row)) times[row] = times[timed ?? -1] ?? NaN;
    return messages;
  }

  /** A bracket in other text need not be JSON, and may never close. */
  private isIndented(record: number): boolean {
    return this.form.isExport || this.layout.isIndented[record] === true;
  }

  private hasAt(pattern: RegExp, offset = 0): boolean {
    pattern.lastIndex = offset;
    return pattern.test(this.text);
  }
}
