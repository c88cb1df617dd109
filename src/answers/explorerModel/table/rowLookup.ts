import type { TableLine } from '../viewModel';
import { type RowRef, rowRefOf } from './rowRef';

/** Enough lines to get past headings and notes to a row with an id. */
const linesToEvent = 16;

interface Table {
  readonly overview: { readonly version: number };
  lines(first: number, count: number): readonly TableLine[];
  lineOf(id: string): number | undefined;
}

/** The line that a row has now; undefined if it is gone, or has no id to find it by. */
export function findRow(table: Table, row: Partial<RowRef> | undefined): number | undefined {
  if (row === undefined) return undefined;
  if (row.version === table.overview.version) return row.line;
  if (row.id !== undefined) return table.lineOf(row.id);
  return row.line === 0 ? 0 : undefined;
}

/** Names a line so that later versions can find it. Any heading but the first takes the id of the row below it. */
export function nameRow(table: Table, line: number): RowRef {
  const { version } = table.overview;
  for (let at = line; at < line + (line === 0 ? 1 : linesToEvent); at++) {
    const { id } = rowRefOf(version, at, table.lines(at, 1)[0]);
    if (id !== undefined) return { version, line, id };
  }
  return { version, line };
}
