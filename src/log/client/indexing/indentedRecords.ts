import { groupBy } from '../../collections/maps';
import { ByteText } from '../../syntax/byteText';
import { findCopiedLines } from '../lines/copiedLines';
import { findInRecord, JsonLayout, type JsonRecord } from '../lines/jsonLayout';
import { sourceKeyOfThread } from '../lines/lineSource';
import type { ClientPiece } from './clientPiece';
import type { MatchedLines } from './lineMatcher';
import { maxRecordBytes, type MultilineRecords } from './multilineRecords';
import { RowLink } from './recordRows';
import type { ClientFileForm } from './rowTexts';

/** A string after the first in an array is a record of its own. */
const furtherString = /(?<=",\r?\n)[ \t]*"[^"\\\n]*(?:\\.[^"\\\n]*)*",?\r?\n/y;
const memberStart = /[ \t]+"[^"\n]{1,64}" ?:/y;
const lastBracket = /[[{]\r?\n/y;

/** The records of indented JSON, whose members each have a line. */
export class IndentedRecords implements MultilineRecords {
  readonly completeLength: number;
  private readonly text: string;
  private readonly layout: JsonLayout;
  /** Unix ms. */
  private readonly times = new Map<JsonRecord | undefined, number>();

  /** @param stream the source key that was last named, in any piece. A document may name its log stream only once. */
  constructor(
    bytes: Uint8Array,
    private readonly form: ClientFileForm,
    private readonly stream: { key: number },
  ) {
    const text = (this.text = new ByteText(bytes).text);
    this.layout = new JsonLayout(text);
    const open = this.layout.unfinished.find(
      (one) => text.length - one.start < maxRecordBytes && this.isIndented(one),
    );
    this.completeLength = open ? text.lastIndexOf(form.lineEnd, open.start) + 1 : text.length;
  }

  completeLines({ columns, patterns, unmatched }: MatchedLines): void {
    if (!this.form.isExport) return;
    const { starts, times, kinds, threads } = columns;
    // Matched records of the SDK already have their own time, which is not the event's. Decoded ones get it later.
    const isRecord = patterns.map(({ sample }) => sample?.kind === 'record');
    const isDecoded = new Uint8Array(times.length);
    for (const row of unmatched) isDecoded[row] = 1;
    const takesEventTime = (row: number): boolean =>
      this.form.hasTimeLines && (isDecoded[row] === 1 || isRecord[kinds[row] ?? 0] !== true);
    const runs = this.layout.split(starts);
    const sources = new Map<JsonRecord, number>();
    for (const { record, from, to } of runs) {
      for (let row = from; row < to; row++) {
        const time = times[row] ?? NaN;
        if (!Number.isNaN(time) && takesEventTime(row) && !this.times.has(record))
          this.times.set(record, time);
        const source = sourceKeyOfThread(threads[row] ?? 0);
        if (source !== 0 && !sources.has(record)) sources.set(record, source);
      }
    }
    for (const { record, from, to } of runs) {
      const time = findInRecord(this.times, record) ?? NaN;
      this.stream.key = sources.get(record) ?? this.stream.key;
      for (let row = from; row < to; row++) {
        if (takesEventTime(row)) times[row] = time;
        threads[row] = Math.floor(threads[row] ?? 0) + this.stream.key;
      }
    }
  }

  joinRows(piece: ClientPiece): ClientPiece {
    const { starts } = piece.columns;
    const { links, wrapperTimes } = piece.rows;
    const { isExport } = this.form;
    const copies = new Set<number>();
    for (const { record, from, to } of this.layout.split(starts)) {
      if (isExport) wrapperTimes?.fill(this.times.get(record) ?? NaN, from, to);
      if (starts[from] === starts[to - 1] || !this.isIndented(record)) continue;
      const all = Array.from({ length: to - from }, (_, at) => from + at);
      if (isExport && all.some((row) => this.hasAt(furtherString, starts[row]))) continue;
      const rows = isExport ? all : this.timeMessages(piece, all);
      const lines = rows.map((row) => ({ row, text: piece.record(row).text }));
      const members = [...groupBy(lines, ({ row }) => starts[row]).values()];
      for (const { row } of findCopiedLines(members)) copies.add(row);
      const kept = rows.filter((row) => !copies.has(row));
      for (const [at, row] of kept.entries()) links[row] = at === 0 ? 0 : RowLink.sameRecord;
    }
    return piece.without(copies);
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
  private isIndented({ start }: JsonRecord): boolean {
    return this.form.isExport || this.hasAt(lastBracket, start);
  }

  private hasAt(pattern: RegExp, offset = 0): boolean {
    pattern.lastIndex = offset;
    return pattern.test(this.text);
  }
}
