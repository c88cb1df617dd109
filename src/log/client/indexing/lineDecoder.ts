import { findErrorId, lineRoleOf } from '../lineRoles';
import { decodeRecord, mayContinue } from '../lines/decodeClientLine';
import { ContextTracker } from '../lines/lineContext';
import { hashSourceName, findSourceName } from '../lines/lineSource';
import { createStampReader, toRowTimeMs } from '../lines/lineTimes';
import type { ClientLine } from '../lines/clientLine';
import { explanationOf } from '../lines/describeClientLine';
import { isLineFragment, joinLineFragments } from '../lines/lineFragments';
import { isJsonLine, unwrapRecords, type WrappedRecord } from '../lines/wrappedRecords';
import type { MatchedLines } from './lineMatcher';
import type { PieceBytes } from './pieceBytes';
import type { DecodedFileLine, DecodedRecord } from './recordRows';
import { hasContent, decodeLineBytes, type ClientFileForm } from './rowTexts';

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

  constructor(private readonly form: ClientFileForm) {}

  /**
   * Also sets the source of each line, and the length of one that continues on the next.
   * @param mayWait whether to hold back a last line that continues in the next chunk
   * @returns `count` is the number of lines without that one
   */
  decode(
    bytes: PieceBytes,
    { columns, patterns, unmatched, texts }: MatchedLines,
    mayWait: boolean,
  ): { readonly decoded: readonly DecodedFileLine[]; readonly count: number } {
    const { form, contexts } = this;
    const { starts, lengths, kinds, threads } = columns;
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
      const isOpen = !form.isExport && mayContinue(text);
      if (
        mayWait &&
        row + fragments.length === count &&
        (isOpen || isLineFragment(fragments.at(-1) ?? ''))
      ) {
        const waiting = fragments.map((_, index) => ({ row: row + index, records: [] }));
        return { decoded: [...decoded, ...waiting], count: row };
      }
      const wrapped = hasContent(form, text) ? unwrapRecords(text, form.layout) : [];
      const isParsed = wrapped.length > 0 && isJsonLine(text);
      threads[row] = hashSourceName(isParsed ? wrapped[0]?.source : findSourceName(text));
      const next = isOpen && text === own && row + 1 < count ? textAt(row + 1) : '';
      const records = this.decodeRecords(text, wrapped, next);
      decoded.push({ row, records });
      const first = row;
      while (row < first + Math.max(fragments.length, records.at(-1)?.line.lines ?? 1) - 1) {
        lengths[first] = (lengths[first] ?? 0) + 1 + (lengths[row + 1] ?? 0);
        decoded.push({ row: ++row, records: [] });
        if (unmatched[at] === row) at++;
      }
    }
  }

  /** @param next the following line, on which the daemon may continue */
  private decodeRecords(
    text: string,
    all: readonly WrappedRecord[],
    next: string,
  ): readonly DecodedRecord[] {
    const hasSources = all.length > 1 && isJsonLine(text);
    let stampOfRecord: ReturnType<typeof createStampReader> | undefined;
    let errors: RecordErrors | undefined;
    return all.map((record, at) => {
      const { isSibling, start, linesAbove } = record;
      const context = this.contexts.next(record.text);
      let line = decodeRecord(record, at === all.length - 1 ? next : '', context);
      const isSameRecord = isSibling === true || start === all[at - 1]?.start;
      if (!isSameRecord && all.length > 1) errors = new RecordErrors();
      if (errors?.add(line, record) === true) line = { ...line, isEcho: true };
      const source = hasSources ? hashSourceName(record.source) : 0;
      const needsStamp = line.printedTime === undefined || all.length > 1;
      if (needsStamp) stampOfRecord ??= createStampReader(text, this.form.clock);
      const stampMs = needsStamp ? toRowTimeMs(stampOfRecord?.(record)) : undefined;
      const timeMs = line.printedTime === undefined ? stampMs : (line.timeMs ?? NaN);
      return { line, context, source, timeMs, stampMs, isSameRecord, linesAbove };
    });
  }
}

/** The errors that one JSON record has reported so far. */
class RecordErrors {
  private readonly ids = new Set<string | undefined>();
  private isExplained = false;
  private readonly parts = new Set<WrappedRecord['part']>();

  /** @returns whether the line belongs to an error of an earlier member */
  add(line: ClientLine, { isSibling = false, part }: WrappedRecord): boolean {
    const id = findErrorId(line);
    if (id === undefined && lineRoleOf(line)?.is !== 'error') return false;
    const isExplained = explanationOf(line) !== undefined;
    const isPaired = part !== undefined && this.parts.has(part === 'error' ? 'message' : 'error');
    const isOther = isExplained && this.isExplained && !this.ids.has(id) && !isPaired;
    const isEcho = isSibling && this.ids.size > 0 && !isOther;
    this.ids.add(id);
    this.isExplained ||= isExplained;
    this.parts.add(part);
    return isEcho;
  }
}
