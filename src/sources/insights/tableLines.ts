import { cell } from '../../audit/decoded/decodedCell';
import type { InsightsTable } from './insightsTable';

/** Maximum padded width. A longer cell shifts the rest of its own line. */
const widest = 48;

/** Renders a header line and one line per row, with aligned columns. */
export function* tableLines({
  columns,
  rows,
}: Pick<InsightsTable, 'columns' | 'rows'>): Generator<string> {
  const table = [columns, ...rows].map((cells) =>
    columns.map((_, index) => cell(cells[index] ?? '')),
  );
  const widths = columns.map((_, index) =>
    table.reduce((width, cells) => Math.max(width, Math.min(widest, cells[index]?.length ?? 0)), 0),
  );
  for (const cells of table) {
    yield cells
      .map((text, index) => text.padEnd(widths[index] ?? 0))
      .join('  ')
      .trimEnd();
  }
}
