import { getOrAdd } from '../../log/collections/maps';
import type { MsRange } from '../../log/time/units';

export interface QueryStatistics {
  /** Events that passed the query's filters. */
  readonly recordsMatched: number;
  readonly recordsScanned: number;
  /** The basis for billing. */
  readonly bytesScanned: number;
}

/** A range for which some or all rows are missing. */
export interface UnreadPart {
  readonly range: MsRange;
  /** A message that says why and what to do. */
  readonly reason: string;
}

/** A row as the service returns it, without empty fields. */
export interface InsightsRow {
  readonly fields: readonly (readonly [name: string, value: string])[];
  /** For `InsightsSource.record`. Undefined for an aggregated row. */
  readonly pointer: string | undefined;
}

export interface InsightsTable {
  /** Without `@ptr`, in the order of the query. */
  readonly columns: readonly string[];
  /** One cell per column, undefined if the row lacks the field. */
  readonly rows: readonly (readonly (string | undefined)[])[];
  /** One event pointer per row. */
  readonly pointers: readonly (string | undefined)[];
  /** Undefined if the service omits them. */
  readonly statistics: QueryStatistics | undefined;
  /** Oldest first. Empty if the table is complete. */
  readonly unread: readonly UnreadPart[];
}

export function tabulateRows(
  rows: readonly InsightsRow[],
): Pick<InsightsTable, 'columns' | 'rows' | 'pointers'> {
  const columns = columnsOf(rows);
  const indexes = new Map(columns.map((column, index) => [column, index]));
  return {
    columns,
    rows: rows.map(({ fields }) => {
      const cells = new Array<string | undefined>(columns.length).fill(undefined);
      for (const [name, value] of fields) cells[indexes.get(name) ?? 0] = value;
      return cells;
    }),
    pointers: rows.map(({ pointer }) => pointer),
  };
}

/**
 * Rows omit empty fields, so no single row need have all columns. Sorts columns topologically by
 * their order within rows, then by first appearance.
 */
function columnsOf(rows: readonly InsightsRow[]): readonly string[] {
  const before = new Map<string, Set<string>>();
  const shapes = new Set<string>();
  for (const { fields } of rows) {
    const names = fields.map(([name]) => name);
    const shape = JSON.stringify(names);
    if (shapes.has(shape)) continue;
    shapes.add(shape);
    names.forEach((name, index) => {
      const known = getOrAdd(before, name, () => new Set());
      for (const earlier of names.slice(0, index)) known.add(earlier);
    });
  }
  const columns: string[] = [];
  const left = new Set(before.keys());
  while (left.size > 0) {
    const isFree = (name: string): boolean =>
      [...(before.get(name) ?? [])].every((earlier) => !left.has(earlier));
    // A query that repeats a name can cause a cycle.
    const next = [...left].find(isFree) ?? [...left][0] ?? '';
    columns.push(next);
    left.delete(next);
  }
  return columns;
}
