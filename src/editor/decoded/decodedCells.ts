import type { DecodedColumn } from '../../audit/decoded/decodedColumns';

export interface ShownCell {
  readonly column: DecodedColumn;
  readonly text: string;
  /** The offset within the line. */
  readonly start: number;
}

/** Splits a decoded line at runs of two or more spaces, which no cell contains. */
export function cellsOf(columns: readonly DecodedColumn[], line: string): readonly ShownCell[] {
  const cells: ShownCell[] = [];
  let start = 0;
  for (const [index, text] of line.split(/( {2,})/).entries()) {
    const column = columns[index / 2]; // odd parts are separators
    if (column !== undefined) cells.push({ column, text, start });
    start += text.length;
  }
  return cells;
}
