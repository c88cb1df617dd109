import { escapeCell } from '../../log/export/decodedCell';
import { csvCell } from '../../log/export/csv';
import { jsonString } from '../../log/export/jsonText';
import type { InsightsTable } from '../model/insightsTable';

/** Maximum padded width. A longer cell shifts the rest of its own line. */
const widest = 48;

/** Renders a header line and one line per row, with aligned columns. */
export function* tableLines({
  columns,
  rows,
}: Pick<InsightsTable, 'columns' | 'rows'>): Generator<string> {
  const table = [columns, ...rows].map((cells) =>
    columns.map((_, index) => escapeCell(cells[index] ?? '')),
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

/** Formats the table as CSV (RFC 4180), escaping spreadsheet formulas. */
export function resultCsv({ columns, rows }: InsightsTable): string {
  const line = (cells: readonly (string | undefined)[]): string =>
    `${columns.map((_, index) => csvCell(cells[index] ?? '')).join(',')}\r\n`;
  return [line(columns.map((column) => header(column, columns))), ...rows.map(line)].join('');
}

/** Drops a leading `@`, which spreadsheets treat as a formula. */
function header(column: string, columns: readonly string[]): string {
  const name = column.replace(/^@/, '');
  return columns.includes(name) ? column : name;
}

/** Formats the table as JSON lines. Values stay strings, as the service returned them. */
export function resultNdjson({ columns, rows, pointers }: InsightsTable): string {
  return rows
    .map((cells, index) => {
      const members = columns.flatMap((column, at): [string, string][] => {
        const value = cells[at];
        return value === undefined ? [] : [[column, value]];
      });
      const pointer = pointers[index];
      if (pointer !== undefined) members.push(['@ptr', pointer]);
      return `{${members.map((pair) => pair.map(jsonString).join(':')).join(',')}}\n`;
    })
    .join('');
}
