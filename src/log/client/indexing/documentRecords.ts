import { ByteText } from '../../syntax/byteText';
import { countLines } from '../../text/countLines';
import { hashSourceName, sourceKeyOfThread } from '../lines/lineSource';
import { readLineStamp, toRowTimeMs } from '../lines/lineTimes';
import { detectJsonLayout } from '../lines/fileHead';
import { isJsonLine, unwrapRecords, type WrappedRecord } from '../lines/wrappedRecords';
import { PlainRecords } from './plainRecords';
import { cutJson, endsInString, type Cuts } from './jsonCuts';
import type { LineMatchers, MatchedLines } from './lineMatcher';
import type { DecodedFileLine, RecordRows } from './recordRows';
import type { ClientFileForm } from './rowTexts';

/** Matches the records of a JSON document as if each were a line, and gives their rows the lines of the file. */
export class DocumentRecords {
  /** The line of the piece on which each record begins. The last entry is the line of the bytes that still wait. */
  lines: number[] = [];
  /** For each matched record, the number of its lines above its message. */
  private linesAbove: number[] = [];
  /** The source key that was last named. A document may name its log stream only once. */
  private source = 0;
  private isInString = false;
  private readonly plain: PlainRecords;
  /** What the parts of a broken record share, by the number of each part. */
  private readonly broken = new Map<number, { timeMs: number }>();
  private open = { timeMs: NaN };
  private readonly last = { line: 0, place: 0 };

  constructor(
    private readonly form: ClientFileForm,
    private readonly matchers: LineMatchers,
  ) {
    this.plain = new PlainRecords(form);
  }

  /** @returns `length` is that of the bytes before a record that goes on in the next chunk */
  match(
    bytes: Uint8Array,
    beginsLine: boolean,
    mayWait: boolean,
  ): MatchedLines & { length: number } {
    const { layout, lineEnd, clock } = this.form;
    const file = new ByteText(bytes);
    const text = lineEnd === '\n' ? file.text : file.text.replaceAll(lineEnd, '\n');
    const cuts = cutJson(text, layout, beginsLine, mayWait, this.isInString);
    if (cuts.length > 0)
      this.isInString = !mayWait && this.form.isExport && endsInString(text, this.isInString);
    const { columns, patterns, ...matched } = this.matchers.match(bytes, this.form, cuts);
    const textOf = (row: number): string => file.decode(cuts.starts[row], cuts.ends[row]);
    const toDecode = new Set(matched.unmatched);
    this.lines = countLines(text, [...cuts.starts, cuts.length]);
    this.linesAbove = cuts.starts.map((start, row) => {
      const pattern = patterns[columns.kinds[row] ?? 0];
      if (pattern?.text !== undefined || toDecode.has(row) || text[start] !== '{')
        return pattern?.linesAbove ?? 0;
      const record = this.plain.read(textOf(row));
      if (record === undefined) toDecode.add(row);
      columns.times[row] = record?.timeMs ?? NaN;
      columns.threads[row] = hashSourceName(record?.source);
      return record?.linesAbove ?? 0;
    });
    if (this.form.isExport) this.groupBrokenRecords(text, cuts);
    const { times } = columns;
    for (let row = times.indexOf(Infinity); row >= 0; row = times.indexOf(Infinity, row + 1))
      times[row] = toRowTimeMs(readLineStamp(textOf(row), clock, layout));
    const unmatched = [...toDecode].sort((one, other) => one - other);
    return { columns, patterns, unmatched, texts: unmatched.map(textOf), length: cuts.length };
  }

  /** A record that is interrupted, or too long to wait for, is cut into its beginning and single members. */
  private groupBrokenRecords(text: string, { starts, ends, length }: Cuts): void {
    this.broken.clear();
    for (const [at, start] of [...starts, length].entries()) {
      const end = ends[at] ?? start;
      if (text[start] === '{' || /[{}]/.test(text.slice(ends[at - 1] ?? 0, start + 1)))
        this.open = { timeMs: NaN };
      if (text[end - 1] === '}' || end === start) continue;
      const part = text.slice(start, end);
      if (isJsonLine(part))
        this.open.timeMs ||= toRowTimeMs(readLineStamp(part, this.form.clock, this.form.layout));
      this.broken.set(at, this.open);
    }
  }

  inheritSources(threads: Float64Array): void {
    for (let row = 0; this.form.isExport && row < threads.length; row++) {
      this.source = sourceKeyOfThread(threads[row] ?? 0) || this.source;
      threads[row] = Math.floor(threads[row] ?? 0) + this.source;
    }
  }

  /** Replaces the number of each row's record by the line of its message. */
  place(rows: RecordRows, decoded: readonly DecodedFileLine[], firstLine: number): void {
    const { lines, kinds, times } = rows.columns;
    const { last } = this;
    rows.places = new Uint32Array(lines.length);
    const ofDecoded = decoded.flatMap(({ records }) => records.map((one) => one.linesAbove));
    for (let row = 0, next = 0; row < lines.length; row++) {
      const record = lines[row] ?? 0;
      const above = rows.patterns[kinds[row] ?? 0] ? this.linesAbove[record] : ofDecoded[next++];
      const line = (this.lines[record] ?? 0) + (above ?? 0);
      lines[row] = line;
      if (Number.isNaN(times[row])) times[row] = this.broken.get(record)?.timeMs ?? NaN;
      rows.places[row] = last.place = firstLine + line === last.line ? last.place + 1 : 0;
      last.line = firstLine + line;
    }
  }
}

/** The records in a line of a file, numbered as its rows are, even if the line is a whole document. */
export function unwrapFileLine(line: string, head: string): readonly WrappedRecord[] {
  if (detectJsonLayout(head.slice(0, 1 << 16)) !== 'compact') return unwrapRecords(line);
  const { starts, ends } = cutJson(line, 'compact', true, false);
  return starts.flatMap((from, at) =>
    unwrapRecords(line.slice(from, ends[at]), 'compact').map((one) => ({
      ...one,
      start: from + one.start,
      end: from + one.end,
    })),
  );
}
