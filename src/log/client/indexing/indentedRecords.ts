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

const furtherString = /(?<=",\r?\n)[ \t]*"[^"\\\n]*(?:\\.[^"\\\n]*)*",?\r?\n/y;

/** The records of an indented JSON document, whose members each have a line. */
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
    const open = this.layout.unfinished.find(({ start }) => text.length - start < maxRecordBytes);
    this.completeLength = open ? text.lastIndexOf(form.lineEnd, open.start) + 1 : text.length;
  }

  completeLines({ columns, patterns, unmatched }: MatchedLines): void {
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
    const copies = new Set<number>();
    for (const { record, from, to } of this.layout.split(starts)) {
      wrapperTimes?.fill(this.times.get(record) ?? NaN, from, to);
      if (starts[from] === starts[to - 1] || this.isList(starts.subarray(from, to))) continue;
      const lines = Array.from({ length: to - from }, (_, at) => ({
        row: from + at,
        text: piece.record(from + at).text,
      }));
      const members = [...groupBy(lines, ({ row }) => starts[row]).values()];
      for (const { row } of findCopiedLines(members)) copies.add(row);
      const kept = lines.filter(({ row }) => !copies.has(row));
      for (const [at, { row }] of kept.entries()) links[row] = at === 0 ? 0 : RowLink.sameRecord;
    }
    return piece.without(copies);
  }

  /** Whether some of the lines at these offsets are further strings of an array, and so records of their own. */
  private isList(starts: Uint32Array): boolean {
    return starts.some((start) => {
      furtherString.lastIndex = start;
      return furtherString.test(this.text);
    });
  }
}
