import type { ClientLine } from '../lines/clientLine';
import type { ClientRows } from '../clientLog';
import type { LinePattern } from './linePattern';
import { RowTexts, textOf, type FileForm } from './rowTexts';

/** The columns of a piece, by row. */
export class PieceColumns {
  length = 0;
  readonly kinds: Uint32Array;
  /** Byte ranges within the piece, excluding the line ending. */
  readonly starts: Uint32Array;
  readonly lengths: Uint32Array;
  /** In the file, from 1. */
  readonly lineNumbers: Uint32Array;
  /** Unix ms; NaN for none. */
  readonly times: Float64Array;
  /** See `threadKey`. */
  readonly threads: Float64Array;

  /** @param from columns whose rows are copied */
  constructor(capacity: number, from?: PieceColumns) {
    this.kinds = new Uint32Array(capacity);
    this.starts = new Uint32Array(capacity);
    this.lengths = new Uint32Array(capacity);
    this.lineNumbers = new Uint32Array(capacity);
    this.times = new Float64Array(capacity);
    this.threads = new Float64Array(capacity);
    if (from === undefined) return;
    this.length = from.length;
    for (const name of ['kinds', 'starts', 'lengths', 'lineNumbers', 'times', 'threads'] as const) {
      this[name].set(from[name].subarray(0, from.length));
    }
  }
}

/**
 * An indexed chunk of complete lines. Kinds are local to the piece: one per pattern and one per
 * unmatched line.
 */
export class ClientPiece implements ClientRows {
  readonly length: number;
  readonly kinds: Uint32Array;
  private readonly texts: RowTexts;

  /** @param offset the file offset of `bytes` */
  constructor(
    readonly bytes: Uint8Array,
    readonly offset: number,
    readonly form: FileForm,
    readonly columns: PieceColumns,
    readonly samples: readonly ClientLine[],
    readonly patterns: readonly (LinePattern | undefined)[],
  ) {
    this.length = columns.length;
    this.kinds = columns.kinds;
    this.texts = new RowTexts(columns, form, (start, end) => textOf(bytes, start, end));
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
    return textOf(this.bytes, start, start + span.length);
  }

  /** The same as `line(row).time`. */
  time(row: number): number | undefined {
    const time = this.columns.times[row];
    return Number.isNaN(time) ? undefined : time;
  }

  sample(row: number): ClientLine {
    const sample = this.samples[this.kinds[row] ?? -1];
    if (sample === undefined) throw new RangeError(`no line ${row} of ${this.length}`);
    return sample;
  }

  line(row: number): ClientLine {
    return this.pattern(row) === undefined ? this.sample(row) : this.texts.line(row);
  }

  text(row: number): string {
    return this.texts.text(row, this.pattern(row));
  }

  lineNumber(row: number): number {
    return this.columns.lineNumbers[row] ?? 0;
  }
}
