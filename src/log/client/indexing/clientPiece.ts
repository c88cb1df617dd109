import { dayMs } from '../../time/units';
import type { ClientLine } from '../lines/clientLine';
import { beginsError } from '../lines/errorForms';
import type { PrecedingContext } from '../lines/lineContext';
import { readGuessMs, readLineStamp } from '../lines/lineTimes';
import type { WrappedRecord } from '../lines/wrappedRecords';
import { hashSourceName, findSourceName, sourceKeyOfThread } from '../lines/lineSource';
import type { ClientRows } from '../clientRows';
import type { LinePattern } from './linePattern';
import type { PieceBytes } from './pieceBytes';
import type { PieceColumns } from './pieceColumns';
import { RowLink, selectRecordRows, type RecordRows } from './recordRows';
import {
  ClientRowTexts,
  withRowTime,
  decodeLineBytes,
  type ClientFileForm,
  type RecordTest,
} from './rowTexts';

/** An indexed chunk of complete lines. Kinds are local to the piece: one per pattern and one per unmatched line. */
export class ClientPiece implements ClientRows {
  readonly length: number;
  readonly kinds: Uint32Array;
  readonly columns: PieceColumns;
  readonly samples: readonly ClientLine[];
  readonly patterns: readonly (LinePattern | undefined)[];
  private readonly texts: ClientRowTexts;

  /** @param firstLine in the file, from 1 */
  constructor(
    readonly bytes: PieceBytes,
    readonly firstLine: number,
    readonly form: ClientFileForm,
    readonly rows: RecordRows,
  ) {
    const { columns, parts, contexts } = rows;
    this.columns = columns;
    this.samples = rows.samples;
    this.patterns = rows.patterns;
    this.length = columns.kinds.length;
    this.kinds = columns.kinds;
    this.texts = new ClientRowTexts({ ...columns, parts }, form, bytes, contexts);
  }

  /** A piece of the same bytes with the given rows, in that order. */
  select(rows: readonly number[], form = this.form): ClientPiece {
    return new ClientPiece(this.bytes, this.firstLine, form, selectRecordRows(this.rows, rows));
  }

  without(rows: ReadonlySet<number>): ClientPiece {
    return rows.size === 0
      ? this
      : this.select([...this.kinds.keys()].filter((row) => !rows.has(row)));
  }

  /** Ends a row before the rest of its line. */
  shorten(row: number, bytes: number): void {
    this.columns.lengths[row] = bytes;
    this.decodeAgain(row);
  }

  /** For a row that has another line above it than in the file. What either line masks stays masked. */
  setContext(row: number, context: PrecedingContext | undefined): void {
    const known = this.rows.contexts.get(row);
    if (context === undefined && known === undefined) return;
    this.rows.contexts.set(row, { ...context, above: context?.above ?? known?.above });
    this.decodeAgain(row);
  }

  private decodeAgain(row: number): void {
    const { isEcho } = this.sample(row);
    const line = this.texts.line(row);
    this.rows.patterns.push(undefined);
    this.kinds[row] = this.rows.samples.push(isEcho ? { ...line, isEcho } : line) - 1;
  }

  addLink(row: number, link: number): void {
    this.rows.links[row] = (this.rows.links[row] ?? 0) | link;
  }

  hasLink(row: number, link: number): boolean {
    return ((this.rows.links[row] ?? 0) & link) !== 0;
  }

  hasOwnTime(row: number): boolean {
    return this.timeMs(row) !== undefined && !this.hasLink(row, RowLink.inheritsTime);
  }

  /** Whether it comes from a JSON record or a CSV row. */
  isWrapped(row: number): boolean {
    return this.form.isExport || this.form.isCsv || this.record(row).start > 0;
  }

  /** The time that a wrapper has put beside a line, or else that of its row. Unix ms; NaN for none. */
  wrapperTimeMs(row: number): number {
    const own = this.columns.times[row] ?? NaN;
    if (this.sample(row).kind !== 'record') return own;
    const known = this.rows.wrapperTimes?.[row] ?? NaN;
    if (known >= dayMs) return readGuessMs(known) === undefined ? known : own;
    if ((this.rows.parts?.[row] ?? 0) > 0) return own;
    const stamp = readLineStamp(this.texts.wholeLine(row), this.form.clock, this.form.layout);
    return stamp !== undefined && stamp.lacksYear !== true && stamp.timeMs >= dayMs
      ? stamp.timeMs
      : own;
  }

  /** A row's line without its wrapper. Passwords are not masked. */
  record(row: number): WrappedRecord {
    return this.texts.record(row);
  }

  isMixed(kind: number): boolean {
    return this.patterns[kind]?.key !== undefined;
  }

  pattern(row: number): LinePattern | undefined {
    return this.patterns[this.kinds[row] ?? 0];
  }

  /** The same as `line(row).key`, without decoding the line. */
  key(row: number): string | undefined {
    const span = this.pattern(row)?.key;
    if (span === undefined) return this.sample(row).key;
    const start = (this.columns.starts[row] ?? 0) + span.at;
    return decodeLineBytes(this.bytes.read(start, start + span.length));
  }

  /** The same as `line(row).time`. */
  timeMs(row: number): number | undefined {
    const time = this.columns.times[row];
    return Number.isNaN(time) ? undefined : time;
  }

  sample(row: number): ClientLine {
    const sample = this.samples[this.kinds[row] ?? -1];
    if (sample === undefined) throw new RangeError(`no line ${row} of ${this.length}`);
    return sample;
  }

  /** Like `sample`, but decodes a plain line, whose sample has no real text. */
  sampleWithText(row: number): ClientLine {
    return this.pattern(row)?.text === undefined ? this.line(row) : this.sample(row);
  }

  /** Like `sampleWithText`, but decodes only errors. */
  sampleWithErrorText(row: number): ClientLine {
    const sample = this.sample(row);
    return beginsError(sample) ? this.sampleWithText(row) : sample;
  }

  /** Whether its line begins with a tab, the cheapest test for a stack frame. */
  isIndented(row: number): boolean {
    const start = this.columns.starts[row] ?? 0;
    return !this.form.isExport && this.bytes.read(start, start + 1)[0] === 0x09;
  }

  /** The source key of a row, even of a plain line. */
  namedSource(row: number): number {
    return (
      sourceKeyOfThread(this.source(row)) ||
      hashSourceName(findSourceName(this.texts.wholeLine(row)))
    );
  }

  line(row: number): ClientLine {
    const line = this.pattern(row) === undefined ? this.sample(row) : this.texts.line(row);
    return withRowTime(line, this.columns.times[row] ?? NaN, this.form);
  }

  text(row: number): string {
    return this.texts.text(row, this.pattern(row));
  }

  searchedText(row: number, isForWord?: boolean, isNeeded?: RecordTest): string {
    return this.texts.searchedText(row, this.pattern(row), isForWord, isNeeded);
  }

  source(row: number): number {
    return this.columns.threads[row] ?? 0;
  }

  lineNumber(row: number): number {
    return this.firstLine + (this.columns.lines[row] ?? 0);
  }
}
