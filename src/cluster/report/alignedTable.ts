import * as l10n from '@vscode/l10n';
import { termName } from '../../log/reference/terms';
import { printable } from '../../log/text/printable';
import { cutToWidth, padToWidth, textWidth } from '../../log/text/textWidth';
import { cellText, type RecordRow, type RecordTable } from './recordTable';

/** A column is padded up to this width. */
const maxWidth = 60;

const gap = '  ';

/** Columns that are dropped last. Without them a failure would look like a success, or a guess like a fact. */
const essential = new Set([
  'success',
  'by',
  'made',
  'madeBy',
  'deleted',
  'deletedBy',
  'sure',
  'locked',
  'ended',
  'applied',
]);
/** A column is not cut to less than this. */
const minWidth = 11;
/** The first column names the row, so it is cut only when it is this much wider than any other. */
const nameLead = 20;

interface Column {
  readonly key: string;
  readonly title: string;
  readonly isTime: boolean;
  readonly cells: readonly string[];
  readonly width: number;
}

interface TableStyle {
  /** Formats Unix µs. */
  readonly time: (usecs: number) => string;
  readonly heading?: (title: string) => string;
  /** Lays out the sentence that names the columns that were left out. */
  readonly note?: (text: string) => string;
  /** The width of the terminal. Times lose their fraction, and then columns are left out, until the table fits. */
  readonly room?: number | undefined;
  /** Rows of another table to share column widths with, so that the two diff cleanly. */
  readonly alignWith?: readonly RecordRow[] | undefined;
}

/** Renders a titled plain-text table. An empty table is just its title. */
export function formatAlignedTable(
  { title, columns, rows }: RecordTable,
  {
    time,
    heading = (text) => text,
    note = (text) => text,
    room = Infinity,
    alignWith = [],
  }: TableStyle,
): string {
  const head = heading(`${title} (${rows.length})`);
  if (rows.length === 0) return `${head}\n`;
  const measured = [...rows, ...alignWith];
  let all = measureColumns(columns, measured, time);
  if (widthOf(all) > room)
    all = measureColumns(columns, measured, (usecs) => time(usecs).replace(/\.\d+/, ''));
  const visible = fitColumns(all, room);
  const line = (cellOf: (column: Column) => string | undefined): string => {
    const cells = visible.map((column) => {
      const cell = cellOf(column) ?? '';
      return (
        gap + padToWidth(room < Infinity ? cutToWidth(cell, column.width) : cell, column.width)
      );
    });
    return `${cells.join('').trimEnd()}\n`;
  };
  const lines = rows.map((_, row) => line(({ cells }) => cells[row]));
  const hidden = all
    .filter((column) => !visible.some(({ key }) => key === column.key))
    .map((column) => column.title);
  if (hidden.length > 0)
    lines.push(
      `${note(l10n.t('Not shown: {0}. Pipe to “less -S” to see all columns.', hidden.join(', ')))}\n`,
    );
  return `${head}\n${line((column) => column.title)}${lines.join('')}`;
}

function measureColumns(
  columns: RecordTable['columns'],
  rows: readonly RecordRow[],
  time: TableStyle['time'],
): readonly Column[] {
  return Object.entries(columns).map(([key, { title, form = 'plain' }]) => {
    const cells = rows.map(({ [key]: value = null, isLost }) => {
      if (key === 'change' && isLost === true) return l10n.t('gone');
      const text = form === 'time' && value !== null ? time(Number(value)) : cellText(value, form);
      if (text === undefined || text === '') return '-';
      return printable(form === 'term' ? termName(text) : text, 1024);
    });
    const width = cells.reduce(
      (most, cell) => Math.max(most, Math.min(maxWidth, textWidth(cell))),
      textWidth(title),
    );
    return { key, title, isTime: form === 'time', cells, width };
  });
}

function widthOf(columns: readonly Column[]): number {
  return columns.reduce((sum, { width }) => sum + gap.length + width, 0);
}

/**
 * Leaves out empty columns, then others from the right, but not the first two. Then it cuts the widest
 * texts, and at last gives up essential columns too.
 */
function fitColumns(all: readonly Column[], room: number): readonly Column[] {
  const isEmpty = ({ cells }: Column): boolean => cells.every((cell) => cell === '-');
  const expendable = all
    .filter((column, at) => isEmpty(column) || (at > 1 && !essential.has(column.key)))
    .sort((one, other) => Number(isEmpty(one)) - Number(isEmpty(other)));
  const spareOf = ({ key, width }: Column): number => width - (key === all[0]?.key ? nameLead : 0);
  let visible = all;
  while (widthOf(visible) > room && visible.length > 1) {
    const [cut] = visible
      .filter(({ isTime, width }) => !isTime && width > minWidth)
      .sort((one, other) => spareOf(other) - spareOf(one));
    const next = expendable.pop();
    visible =
      next === undefined && cut !== undefined
        ? visible.with(visible.indexOf(cut), { ...cut, width: cut.width - 1 })
        : visible.filter((column) => column !== (next ?? visible.at(-1)));
  }
  return visible;
}
