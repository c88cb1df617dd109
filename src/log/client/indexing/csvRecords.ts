import { parseCsvRecord, type CsvRecord } from '../../containers/csv/csvRecord';
import { ByteText, decodeByteText } from '../../syntax/byteText';
import { findCopiedLines } from '../lines/copiedLines';
import { looksLikeClientLog } from '../lines/looksLikeClientLog';
import { unwrapRecords } from '../lines/wrappedRecords';
import type { ClientPiece } from './clientPiece';
import { maxRecordBytes } from './jsonCuts';
import { RowLink } from './recordRows';

/** The part of a cell that is on one line of the file, as a byte range of the piece. */
interface CellLine {
  readonly start: number;
  readonly end: number;
  readonly texts: readonly { readonly text: string }[];
}

/** The records of a CSV file, whose quoted cells may have several lines. */
export class CsvRecords {
  /** The bytes before a last record that may go on in the next chunk. */
  readonly completeLength: number;
  private readonly text: string;
  /** Where each record ends. Few have several rows, so only those are parsed again for their cells. */
  private readonly ends: number[] = [];

  constructor(bytes: Uint8Array, lineEnd: string) {
    const text = (this.text = new ByteText(bytes).text);
    let at = 0;
    for (let record; at < text.length && (record = parseCsvRecord(text, at, false, ','));) {
      at = record.next;
      this.ends.push(at);
    }
    this.ends.push(text.length);
    const isAwaited = at < text.length && text.length - at < maxRecordBytes;
    this.completeLength = isAwaited ? text.slice(0, at).lastIndexOf(lineEnd) + 1 : text.length;
  }

  /** Links the rows of each record, and drops the copies of a line. */
  joinRows(piece: ClientPiece): ClientPiece {
    const { starts } = piece.columns;
    const copies = new Set<number>();
    let to = 0;
    let start = 0;
    for (const end of this.ends) {
      const from = to;
      while (to < piece.length && (starts[to] ?? 0) < end) to++;
      const record = to - from > 1 ? parseCsvRecord(this.text, start, true, ',') : undefined;
      start = end;
      // The quote that a damaged record lacks would make one record of many.
      if (record?.next === end && record.lost !== 'csv')
        this.joinRecord(piece, record, from, to, copies);
    }
    return piece.without(copies);
  }

  /** @param copies receives the rows in [from, to) to drop */
  private joinRecord(
    piece: ClientPiece,
    { cells }: CsvRecord,
    from: number,
    to: number,
    copies: Set<number>,
  ): void {
    const { starts, lengths } = piece.columns;
    const members = cells.map(({ start, end }) => this.readCell(start, end));
    const copied = findCopiedLines(members.map((lines) => lines.flatMap(({ texts }) => texts)));
    const isCopy = ({ texts }: CellLine): boolean => texts.every((one) => copied.has(one));
    const lines = members.flat();
    let next = 0;
    for (let row = from; row < to; row++) {
      if (row > from) piece.rows.links[row] = RowLink.sameRecord;
      const start = starts[row] ?? 0;
      const end = start + (lengths[row] ?? 0);
      // A line that has several headers of the SDK has a row for each.
      const offset = start + piece.record(row).start;
      while ((lines[next]?.end ?? Infinity) < offset) next++;
      const own = lines[next];
      // The lines that were unwrapped from the first line of a record all have the range of that line.
      if (own === undefined || row === from || offset === starts[from]) continue;
      let isAlone = true;
      for (let at = next + 1, line; (line = lines[at]) && line.start <= end; at++)
        isAlone &&= isCopy(line) || !line.texts.some(({ text }) => looksLikeClientLog(text));
      if (!isAlone) continue;
      if (isCopy(own)) copies.add(row);
      else if (own.start === start && own.end < end) piece.shorten(row, own.end - start);
    }
  }

  private readCell(from: number, to: number): readonly CellLine[] {
    return Array.from(this.text.slice(from, to).matchAll(/[^\r\n]+/g), ({ index, 0: line }) => {
      const start = from + index;
      const text = decodeByteText(line).replaceAll('""', '"');
      return { start, end: start + line.length, texts: unwrapRecords(text) };
    });
  }
}
