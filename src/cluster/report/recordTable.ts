import { csvCell } from '../../log/export/csv';
import { jsonString } from '../../log/export/jsonText';
import type { LazyList } from '../../log/collections/lazyList';
import { isoMicroseconds } from '../../log/time/moments';
import { formatHex } from '../../log/text/exactNumber';

/** Null means unknown. */
export type CellValue =
  | string
  | number
  | bigint
  | boolean
  | readonly string[]
  | readonly number[]
  | CellObject
  | null;

/** An object in a cell, which only JSON can hold. */
export type CellObject = Readonly<
  Record<string, string | number | boolean | readonly string[] | null>
>;

/** How to format a column: unchanged, as a time (Unix µs), in hexadecimal, or by `termName` for people. */
export type ColumnForm = 'plain' | 'time' | 'hex' | 'term';

export type RecordRow = Readonly<Record<string, CellValue | undefined>>;

/** The forms of a table's columns, by row key, in order. */
export type ColumnForms = Readonly<Record<string, { readonly form?: ColumnForm }>>;

/** A table, independent of the output format. */
export interface RecordTable {
  /** Used in JSON and CSV. */
  readonly name: string;
  readonly title: string;
  /** By row key, in display order. */
  readonly columns: Readonly<
    Record<string, { readonly title: string; readonly form?: ColumnForm }>
  >;
  readonly rows: readonly RecordRow[];
}

/** A table whose rows are built on demand, because one screen needs only a few. */
export type LazyTable = Omit<RecordTable, 'rows'> & { readonly rows: LazyList<RecordRow> };

/** Formats a value for text and CSV; undefined if it is unknown. */
export function cellText(value: CellValue | undefined, form: ColumnForm): string | undefined {
  if (value === null || value === undefined) return undefined;
  if (form === 'time') return isoMicroseconds(Number(value));
  if (form === 'hex') return formatHex(value as bigint);
  if (typeof value !== 'object') return String(value);
  return Array.isArray(value) ? value.join(', ') : jsonString(value);
}

function formatCellJson(value: CellValue | undefined, form: ColumnForm): string {
  if (form !== 'plain') return jsonString(cellText(value, form) ?? null);
  return typeof value === 'bigint' ? String(value) : jsonString(value ?? null);
}

export function formatRowJson(columns: ColumnForms, row: RecordRow): string {
  const members: string[] = [];
  for (const key in columns)
    members.push(`"${key}":${formatCellJson(row[key], columns[key]?.form ?? 'plain')}`);
  return `{${members.join()}}`;
}

export function formatTableJson({ columns, rows }: Pick<RecordTable, 'columns' | 'rows'>): string {
  return `[${rows.map((row) => formatRowJson(columns, row)).join()}]`;
}

/** One line of JSON: the members of `head`, then each table by its name. */
export function formatTablesJson(head: object, tables: readonly RecordTable[]): string {
  const members = tables.map((table) => `"${table.name}":${formatTableJson(table)}`);
  return `${jsonString({ v: 1, ...head }).slice(0, -1)},${members.join()}}\n`;
}

/** The columns of a CSV that holds all tables. */
export function csvKeys(tables: readonly { readonly columns: ColumnForms }[]): readonly string[] {
  return [...new Set(tables.flatMap(({ columns }) => Object.keys(columns)))];
}

/** The header line, ending in CRLF. */
export function csvHead(keys: readonly string[]): string {
  return `${['table', ...keys].join()}\r\n`;
}

/** A line ending in CRLF. Columns that the table lacks are empty. */
export function csvRow(
  keys: readonly string[],
  { name, columns }: { readonly name: string; readonly columns: ColumnForms },
  row: RecordRow,
): string {
  const cells = keys.map((key) => {
    const { [key]: column } = columns;
    return csvCell((column && cellText(row[key], column.form ?? 'plain')) ?? '');
  });
  return `${[name, ...cells].join()}\r\n`;
}

/**
 * Formats all tables as one CSV. The `table` column identifies each row's table.
 * @param first the columns that keep their places
 */
export function formatTablesCsv(
  tables: readonly RecordTable[],
  first: readonly string[] = [],
): string {
  const keys = [...new Set([...first, ...csvKeys(tables)])];
  const lines = tables.flatMap((table) => table.rows.map((row) => csvRow(keys, table, row)));
  return csvHead(keys) + lines.join('');
}
