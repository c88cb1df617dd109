import { failureIn } from '../lineRoles';
import { decodeRecord, mayContinue } from '../lines/decodeClientLine';
import { LineContexts } from '../lines/lineContext';
import { sourceKey, sourceName } from '../lines/lineSource';
import { stampsIn } from '../lines/lineTimes';
import { isPiece, joinedPieces, recordsIn } from '../lines/wrappedRecords';
import type { MatchedLines } from './lineMatcher';
import type { PieceBytes } from './pieceBytes';
import type { Decoded, DecodedRecord } from './recordRows';
import { lineContent, stampOf, textOf, type FileForm } from './rowTexts';

/** Container runtimes split a long line into fragments of 16 KB, so this allows a megabyte. */
const maxFragments = 64;

/** Reads the fragments of the split line that begins at a row. */
function readFragments(
  first: string,
  row: number,
  rowCount: number,
  textAt: (row: number) => string,
): string[] {
  const fragments = [first];
  for (let at = row + 1; at < Math.min(rowCount, row + maxFragments); at++) {
    const next = textAt(at);
    if (joinedPieces([first, next]) === undefined) break;
    fragments.push(next);
    if (!isPiece(next)) break;
  }
  return fragments;
}

/** Decodes the lines that match no pattern, and those whose meaning the line above changes. */
export class LineDecoder {
  private readonly contexts = new LineContexts();
  /** The last line that was decoded. */
  private previous = { lineNumber: 0, text: '' };

  constructor(private readonly form: FileForm) {}

  /**
   * Also sets the columns of a line that has the time of an event or continues on the next.
   * @param mayWait whether to hold back a last line that continues in the next chunk
   * @returns `count` is the number of lines without that one
   */
  decode(
    bytes: PieceBytes,
    { columns, patterns, unmatched, texts }: MatchedLines,
    firstLine: number,
    mayWait: boolean,
  ): { readonly decoded: readonly Decoded[]; readonly count: number } {
    const { form, contexts } = this;
    const { starts, lengths, kinds, times, threads } = columns;
    const textAt = (row: number): string =>
      textOf(bytes.read(starts[row] ?? 0, (starts[row] ?? 0) + (lengths[row] ?? 0)));
    const decoded: Decoded[] = [];
    const count = starts.length;
    for (let row = 0, at = 0; ; row++) {
      if (!contexts.isAwaiting) row = unmatched[at] ?? count;
      if (row >= count) return { decoded, count };
      const isUnmatched = unmatched[at] === row;
      if (!isUnmatched && patterns[kinds[row] ?? 0]?.sample === undefined) continue;
      const own = isUnmatched ? (texts[at++] ?? '') : textAt(row);
      const pieces = isPiece(own) ? readFragments(own, row, count, textAt) : [own];
      const text = pieces.length > 1 ? (joinedPieces(pieces) ?? own) : own;
      const lineNumber = firstLine + row;
      const previous = this.previous.lineNumber === lineNumber - 1 ? this.previous.text : '';
      const content = lineContent(form, text, previous);
      const isOpen = content.includes('liquidSecurity') && mayContinue(content);
      if (mayWait && row + pieces.length === count && (isOpen || isPiece(pieces.at(-1) ?? ''))) {
        const waiting = pieces.map((_, piece) => ({ row: row + piece, records: [] }));
        return { decoded: [...decoded, ...waiting], count: row };
      }
      if (isUnmatched && form.timeLine !== undefined)
        times[row] = stampOf(form, text, previous)?.time ?? NaN;
      threads[row] = sourceKey(sourceName(text));
      const records = this.records(
        content,
        isOpen && text === own && row + 1 < count ? textAt(row + 1) : '',
      );
      decoded.push({ row, records });
      this.previous = { lineNumber, text };
      const first = row;
      while (row < first + Math.max(pieces.length, records.at(-1)?.line.lines ?? 1) - 1) {
        lengths[first] = (lengths[first] ?? 0) + 1 + (lengths[row + 1] ?? 0);
        decoded.push({ row: ++row, records: [] });
        if (unmatched[at] === row) at++;
      }
    }
  }

  /** @param next the following line, on which the daemon may continue */
  private records(content: string, next: string): readonly DecodedRecord[] {
    if (content.trim() === '') return [];
    const { timeLine, clock } = this.form;
    let stampOfRecord: ReturnType<typeof stampsIn> | undefined;
    /** The failures of the JSON record so far. */
    let told: string[] = [];
    return recordsIn(content).map((record, at, all) => {
      const context = this.contexts.next(record.text);
      let line = decodeRecord(record, at === all.length - 1 ? next : '', context);
      if (record.isSibling !== true && record.start !== all[at - 1]?.start) told = [];
      const failure = all.length > 1 ? failureIn(line) : undefined;
      if (failure !== undefined && !told.includes(failure)) told.push(failure);
      else if (failure !== undefined && record.isSibling === true) line = { ...line, isEcho: true };
      const source = all.length > 1 ? sourceKey(sourceName(content, record.start)) : 0;
      if (line.printedTime !== undefined) return { line, context, source, time: line.time ?? NaN };
      if (timeLine !== undefined) return { line, context, source, time: undefined };
      stampOfRecord ??= stampsIn(content, clock);
      return { line, context, source, time: stampOfRecord(record)?.time ?? NaN };
    });
  }
}
