import type { Vocabulary } from './vocabulary';

/** The layout of a piece's buffer and its position in the log. */
export interface PieceLayout {
  readonly rows: number;
  readonly extras: number;
  /** The log offset that row starts are relative to. */
  readonly start: number;
  /** The zero-based line that row lines are relative to. */
  readonly line: number;
  /** Whether `shapes` and `reboots` use 32 bits instead of 16. */
  readonly wide: boolean;
  /** Whether there is known to be only whitespace between its events. */
  readonly isUnbroken: boolean;
}

export type PieceParts = Pick<TablePiece, 'form' | 'vocabulary' | 'buffer'>;

const columnNames = [
  'times',
  'starts',
  'sequences',
  'sessions',
  'extras',
  'shapes',
  'reboots',
  'lengths',
  'lines',
  'extrasAt',
] as const;

export type TableColumns = Pick<TablePiece, (typeof columnNames)[number]>;

/** The size in bytes, with a summand for each column. */
function bufferLength({ rows, extras, wide }: PieceLayout): number {
  return rows * (8 + 4 + 4 + 4 + (wide ? 8 : 4) + 2 + 2 + 2) + extras * 4;
}

/**
 * Consecutive rows of a table, stored as columns in one buffer: about 37 bytes per event. A table
 * grows by adding pieces, never by copying, and a worker can transfer a piece whole.
 */
export class TablePiece {
  readonly rows: number;
  readonly start: number;
  readonly line: number;
  readonly times: Float64Array;
  readonly starts: Uint32Array;
  readonly sequences: Uint32Array;
  readonly sessions: Uint32Array;
  /** The optional values of all rows, concatenated. See `Shape`. */
  readonly extras: Uint32Array;
  readonly shapes: Uint16Array | Uint32Array;
  readonly reboots: Uint16Array | Uint32Array;
  readonly lengths: Uint16Array;
  readonly lines: Uint16Array;
  readonly extrasAt: Uint16Array;

  /** A view of the same buffer with shifted offsets and lines. */
  static moved({ form, vocabulary, buffer }: PieceParts, by: number, lines: number): TablePiece {
    const layout = { ...form, start: form.start + by, line: form.line + lines };
    return new TablePiece(layout, vocabulary, buffer);
  }

  constructor(
    readonly form: PieceLayout,
    readonly vocabulary: Vocabulary,
    readonly buffer: ArrayBuffer = new ArrayBuffer(bufferLength(form)),
  ) {
    const { rows, extras, wide } = form;
    this.rows = rows;
    this.start = form.start;
    this.line = form.line;
    let at = 0;
    const allocate = (bytes: number): number => (at += bytes) - bytes;
    this.times = new Float64Array(buffer, allocate(8 * rows), rows);
    this.starts = new Uint32Array(buffer, allocate(4 * rows), rows);
    this.sequences = new Uint32Array(buffer, allocate(4 * rows), rows);
    this.sessions = new Uint32Array(buffer, allocate(4 * rows), rows);
    this.extras = new Uint32Array(buffer, allocate(4 * extras), extras);
    if (wide) {
      this.shapes = new Uint32Array(buffer, allocate(4 * rows), rows);
      this.reboots = new Uint32Array(buffer, allocate(4 * rows), rows);
    } else {
      this.shapes = new Uint16Array(buffer, allocate(2 * rows), rows);
      this.reboots = new Uint16Array(buffer, allocate(2 * rows), rows);
    }
    this.lengths = new Uint16Array(buffer, allocate(2 * rows), rows);
    this.lines = new Uint16Array(buffer, allocate(2 * rows), rows);
    this.extrasAt = new Uint16Array(buffer, allocate(2 * rows), rows);
  }

  /** A copy with room for more shapes and boots than 16 bits can number. */
  widened(): TablePiece {
    const wide = new TablePiece({ ...this.form, wide: true }, this.vocabulary);
    wide.fill(this);
    return wide;
  }

  /** Copies the first rows and extras of other columns. */
  fill(from: TableColumns): void {
    for (const name of columnNames) this[name].set(from[name].subarray(0, this[name].length));
  }
}
