import type { InsightsTable } from '../../sources/insights/insightsTable';
import { tableLines, resultNdjson, resultCsv } from '../../sources/insights/tableLines';
import { localClock } from '../localClock';

/** The timestamp format of Logs Insights, in UTC. */
const insightsTime = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3}$/;

/**
 * Renders a query result.
 * @param isLocal whether the table format shows local time
 */
export function tableText(
  table: InsightsTable,
  format: string | undefined,
  isLocal: boolean,
): string {
  switch (format) {
    case 'ndjson':
      return resultNdjson(table);
    case 'csv':
      return resultCsv(table);
    default:
      return table.columns.length === 0
        ? ''
        : `${[...tableLines(isLocal ? localTable(table) : table)].join('\n')}\n`;
  }
}

function localTable({ columns, rows }: InsightsTable): Pick<InsightsTable, 'columns' | 'rows'> {
  const local = (cell: string | undefined): string | undefined =>
    cell !== undefined && insightsTime.test(cell)
      ? localClock(Date.parse(`${cell.replace(' ', 'T')}Z`) * 1000, 3)
      : cell;
  return { columns, rows: rows.map((cells) => cells.map(local)) };
}
