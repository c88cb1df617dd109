/** The columns of a piece, by row. */
export interface PieceColumns {
  readonly kinds: Uint32Array;
  /** Byte ranges within the piece, excluding the line ending. */
  readonly starts: Uint32Array;
  readonly lengths: Uint32Array;
  /** Within the piece, from 0. */
  readonly lines: Uint32Array;
  /** Unix ms; NaN for none. */
  readonly times: Float64Array<ArrayBuffer>;
  /** See `threadKey` and `hashSourceName`. */
  readonly threads: Float64Array;
}

const names = ['kinds', 'starts', 'lengths', 'lines', 'times', 'threads'] as const;

/**
 * Creates columns that share one buffer.
 * @param from columns whose first rows are copied
 */
export function createPieceColumns(length: number, from?: PieceColumns): PieceColumns {
  const buffer = new ArrayBuffer(32 * length);
  const columns = {
    kinds: new Uint32Array(buffer, 0, length),
    starts: new Uint32Array(buffer, 4 * length, length),
    lengths: new Uint32Array(buffer, 8 * length, length),
    lines: new Uint32Array(buffer, 12 * length, length),
    times: new Float64Array(buffer, 16 * length, length),
    threads: new Float64Array(buffer, 24 * length, length),
  };
  if (from !== undefined)
    for (const name of names) columns[name].set(from[name].subarray(0, length));
  return columns;
}

/** Appends the rows in [from, to) whose kind has a 1 in `isWanted`. */
export function addRowsOfKinds(
  rows: number[],
  kinds: Uint32Array,
  isWanted: Uint8Array,
  from = 0,
  to = kinds.length,
): void {
  for (let row = from; row < to; row++) if (isWanted[kinds[row] ?? 0] === 1) rows.push(row);
}

/** Copies the given rows, in that order. */
export function selectRows(from: PieceColumns, rows: readonly number[]): PieceColumns {
  const columns = createPieceColumns(rows.length);
  for (const name of names) {
    const [target, source] = [columns[name], from[name]];
    for (let at = 0; at < rows.length; at++) target[at] = source[rows[at] ?? 0] ?? 0;
  }
  return columns;
}
