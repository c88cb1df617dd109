import type { ClientLine } from '../lines/clientLine';
import { beginsError } from '../lines/errorForms';
import { hashSourceName, findSourceName, sourceKeyOfThread } from '../lines/lineSource';
import type { ClientRows } from '../clientRows';
import type { LinePattern } from './linePattern';
import type { PieceBytes } from './pieceBytes';
import type { PieceColumns } from './pieceColumns';
import {
  ClientRowTexts,
  withRowTime,
  decodeLineBytes,
  type ClientFileForm,
  type RowContexts,
} from './rowTexts';

/** An indexed chunk of complete lines. Kinds are local to the piece: one per pattern and one per unmatched line. */
export class ClientPiece implements ClientRows {
  readonly length: number;
  readonly kinds: Uint32Array;
  private readonly texts: ClientRowTexts;

  /** @param firstLine in the file, from 1 */
  constructor(
    readonly bytes: PieceBytes,
    readonly firstLine: number,
    readonly form: ClientFileForm,
    readonly columns: PieceColumns,
    readonly samples: readonly ClientLine[],
    readonly patterns: readonly (LinePattern | undefined)[],
    readonly contexts: RowContexts,
  ) {
    this.length = columns.kinds.length;
    this.kinds = columns.kinds;
    this.texts = new ClientRowTexts(columns, form, bytes, contexts);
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

  source(row: number): number {
    return this.columns.threads[row] ?? 0;
  }

  lineNumber(row: number): number {
    return this.firstLine + (this.columns.lines[row] ?? 0);
  }
}
