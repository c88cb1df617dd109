import { withSpaces } from '../../audit/text/blanks';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { AuditLog } from '../../audit/table/auditLog';
import { firstOtherLine, otherPlaces } from '../../audit/table/otherText';
import { tallyOf } from '../../audit/table/pieceTally';
import type { IndexedFile } from '../../sources/files/indexedFile';
import type { WritableEvents } from '../../audit/print/eventWriter';
import { type StrayText, type FileBatch, LogBatch } from './eventBatch';

/** Stray texts beyond this many are counted but not listed. */
const maxPlaces = 1000;
/** Characters of stray text to show. */
const shownLength = 200;

/** An indexed part of a raw log. Its columns are in memory; text is read on demand. */
export class IndexedBatch extends LogBatch implements FileBatch {
  readonly skipped = 0;
  readonly bytes: number;
  readonly bytesBetween: number;
  readonly strayPlaces: number;
  /** The byte offset in the file. */
  readonly from: number;
  readonly own: WritableEvents | undefined;
  readonly strayTexts: readonly StrayText[];
  readonly isOneStream: boolean;
  readonly isNamed: boolean;

  /** @param names from the file name, for events without a stream prefix */
  constructor(
    private readonly file: IndexedFile,
    private readonly names: Pick<EventOrigin, 'stream' | 'cluster'>,
  ) {
    const { log, size, mark, bytes, from, line: firstLine, record } = file;
    super(log);
    this.bytes = size - mark;
    const { length, streams } = measured(log);
    this.bytesBetween = this.bytes - length;
    this.isOneStream = streams.size < 2;
    this.from = from;
    this.own = bytes && {
      table: log.table,
      bytes,
      isInPlace: record === undefined && this.isOneStream,
      eventText: (row) => log.eventText(row),
      origin: (row) => this.origin(row),
    };
    this.isNamed = log.length > 0 && !streams.has(undefined);
    const betweens: StrayText[] = [];
    let places = 0;
    for (const place of otherPlaces(log)) {
      if (place === undefined) continue;
      const { row, start, end } = place;
      const text = log.content.slice(start, Math.min(end, start + shownLength)).trim();
      if (withSpaces(text).trim() === '') continue; // a byte order mark or Unicode spaces
      places++;
      if (places > maxPlaces) continue;
      const line =
        record === undefined
          ? firstLine + firstOtherLine(log, row, start, end).line + 1
          : undefined;
      betweens.push({ before: row, line, text });
    }
    this.strayTexts = betweens;
    this.strayPlaces = places;
  }

  stream(row: number): string | undefined {
    return this.log.table.stream(row) ?? this.names.stream;
  }

  origin(row: number): EventOrigin {
    const { table } = this.log;
    const { path: file, from, line, record } = this.file;
    const start = table.start(row);
    return {
      cluster: this.names.cluster,
      stream: this.stream(row),
      source:
        record === undefined
          ? {
              file,
              line: line + table.line(row) + 1,
              offset: from + start,
              length: table.end(row) - start,
            }
          : { file, record: record + row },
    };
  }
}

/** The total bytes of the events, and the streams in their prefixes. */
function measured({ table }: AuditLog): {
  readonly length: number;
  readonly streams: ReadonlySet<string | undefined>;
} {
  const streams = new Set<string | undefined>();
  let length = 0;
  for (const { piece, rows } of table.parts()) {
    const tally = tallyOf(piece, rows);
    length += tally.length;
    for (const stream of tally.streams) streams.add(stream);
  }
  return { length, streams };
}
