import { printable } from '../text/printable';
import { padToWidth, textWidth } from '../text/textWidth';
import { cellText, type RecordRow, type RecordTable } from './recordTable';

/** A column is padded up to this width. */
const widest = 60;

interface TableStyle {
  /** Formats Unix µs. */
  readonly time: (usecs: number) => string;
  readonly heading?: (title: string) => string;
  /** Rows of another table to share column widths with, so that the two diff cleanly. */
  readonly alignWith?: readonly RecordRow[] | undefined;
}

/** Renders a titled plain-text table. An empty table is just its title. */
export function alignedTable(
  { title, columns, rows }: RecordTable,
  { time, heading = (text) => text, alignWith = [] }: TableStyle,
): string {
  const head = heading(`${title} (${rows.length})`);
  if (rows.length === 0) return `${head}\n`;
  const all = Object.entries(columns);
  const cells = [...rows, ...alignWith].map((row) =>
    all.map(([key, { form = 'plain' }]) => {
      const { [key]: value = null } = row;
      const shown = form === 'time' && value !== null ? time(Number(value)) : cellText(value, form);
      return shown === undefined || shown === '' ? '-' : printable(shown, 1024);
    }),
  );
  const titles = all.map(([, column]) => column.title);
  const widths = titles.map((one, index) =>
    cells.reduce(
      (width, row) => Math.max(width, Math.min(widest, textWidth(row[index] ?? ''))),
      textWidth(one),
    ),
  );
  const line = (row: readonly string[]): string =>
    `  ${row
      .map((cell, index) => padToWidth(cell, widths[index] ?? 0))
      .join('  ')
      .trimEnd()}\n`;
  return `${head}\n${line(titles)}${cells.slice(0, rows.length).map(line).join('')}`;
}
