import { findErrorId } from '../lineRoles';
import { decodeRecord, mayContinue } from '../lines/decodeClientLine';
import { ContextTracker } from '../lines/lineContext';
import { hashSourceName, findSourceName } from '../lines/lineSource';
import { createStampReader, toRowTimeMs } from '../lines/lineTimes';
import { isLineFragment, joinLineFragments, unwrapRecords } from '../lines/wrappedRecords';
import type { MatchedLines } from './lineMatcher';
import type { PieceBytes } from './pieceBytes';
import type { DecodedFileLine, DecodedRecord } from './recordRows';
import { lineContent, readTimestamp, decodeLineBytes, type ClientFileForm } from './rowTexts';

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
    if (joinLineFragments([first, next]) === undefined) break;
    fragments.push(next);
    if (!isLineFragment(next)) break;
  }
  return fragments;
}

/** Decodes the lines that match no pattern, and those whose meaning the line above changes. */
export class LineDecoder {
  private readonly contexts = new ContextTracker();
  /** The last line that was decoded. */
  private previous = { lineNumber: 0, text: '' };

  constructor(private readonly form: ClientFileForm) {}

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
  ): { readonly decoded: readonly DecodedFileLine[]; readonly count: number } {
    const { form, contexts } = this;
    const { starts, lengths, kinds, times, threads } = columns;
    const textAt = (row: number): string =>
      decodeLineBytes(bytes.read(starts[row] ?? 0, (starts[row] ?? 0) + (lengths[row] ?? 0)));
    const decoded: DecodedFileLine[] = [];
    const count = starts.length;
    for (let row = 0, at = 0; ; row++) {
      if (!contexts.isAwaiting) row = unmatched[at] ?? count;
      if (row >= count) return { decoded, count };
      const isUnmatched = unmatched[at] === row;
      if (!isUnmatched && patterns[kinds[row] ?? 0]?.sample === undefined) continue;
      const own = isUnmatched ? (texts[at++] ?? '') : textAt(row);
      const fragments = isLineFragment(own) ? readFragments(own, row, count, textAt) : [own];
      const text = fragments.length > 1 ? (joinLineFragments(fragments) ?? own) : own;
      const lineNumber = firstLine + row;
      const previous = this.previous.lineNumber === lineNumber - 1 ? this.previous.text : '';
      const content = lineContent(form, text, previous);
      const isOpen = content.includes('liquidSecurity') && mayContinue(content);
      if (
        mayWait &&
        row + fragments.length === count &&
        (isOpen || isLineFragment(fragments.at(-1) ?? ''))
      ) {
        const waiting = fragments.map((_, index) => ({ row: row + index, records: [] }));
        return { decoded: [...decoded, ...waiting], count: row };
      }
      if (isUnmatched && form.hasTimeLines)
        times[row] = readTimestamp(form, text, previous)?.timeMs ?? NaN;
      threads[row] = hashSourceName(findSourceName(text));
      const records = this.decodeRecords(
        content,
        isOpen && text === own && row + 1 < count ? textAt(row + 1) : '',
      );
      decoded.push({ row, records });
      this.previous = { lineNumber, text };
      const first = row;
      while (row < first + Math.max(fragments.length, records.at(-1)?.line.lines ?? 1) - 1) {
        lengths[first] = (lengths[first] ?? 0) + 1 + (lengths[row + 1] ?? 0);
        decoded.push({ row: ++row, records: [] });
        if (unmatched[at] === row) at++;
      }
    }
  }

  /** @param next the following line, on which the daemon may continue */
  private decodeRecords(content: string, next: string): readonly DecodedRecord[] {
    if (content.trim() === '') return [];
    const { hasTimeLines, clock } = this.form;
    let stampOfRecord: ReturnType<typeof createStampReader> | undefined;
    /** The failures of the JSON record so far. */
    let reported: string[] = [];
    return unwrapRecords(content).map((record, at, all) => {
      const context = this.contexts.next(record.text);
      let line = decodeRecord(record, at === all.length - 1 ? next : '', context);
      const isSameRecord = record.isSibling === true || record.start === all[at - 1]?.start;
      if (!isSameRecord) reported = [];
      const failure = all.length > 1 ? findErrorId(line) : undefined;
      if (failure !== undefined && !reported.includes(failure)) reported.push(failure);
      else if (failure !== undefined && record.isSibling === true) line = { ...line, isEcho: true };
      const source = all.length > 1 ? hashSourceName(findSourceName(content, record.start)) : 0;
      const needsStamp = !hasTimeLines && (line.printedTime === undefined || all.length > 1);
      if (needsStamp) stampOfRecord ??= createStampReader(content, clock);
      const stampMs = needsStamp ? toRowTimeMs(stampOfRecord?.(record)) : undefined;
      const timeMs = line.printedTime === undefined ? stampMs : (line.timeMs ?? NaN);
      return { line, context, source, timeMs, stampMs, isSameRecord };
    });
  }
}
