import * as l10n from '@vscode/l10n';

/** The columns available for a single log. */
export const eventColumns = [
  'time',
  'outcome',
  'opcode',
  'subject',
  'by',
  'response',
  'meaning',
  'hsm',
  'sequence',
  'reboot',
  'session',
  'category',
] as const;

export type EventColumn = (typeof eventColumns)[number];

/** `copies` needs several logs, so only merged views have it. */
export type DecodedColumn = EventColumn | 'copies';

/** The columns of the command line's table, and of a copied line. */
export const defaultColumns: readonly EventColumn[] = [
  'time',
  'outcome',
  'opcode',
  'by',
  'subject',
  'response',
  'meaning',
  'hsm',
  'sequence',
];

/** The columns of decoded views. The meaning comes early, to fit in 1,280 px with the sidebar open. */
export const viewColumns: readonly EventColumn[] = [
  'time',
  'outcome',
  'meaning',
  'by',
  'subject',
  'opcode',
  'response',
  'hsm',
  'sequence',
];

/** Maximum padding widths. A longer cell shifts the rest of its line to the right. */
export const maxColumnWidths: Readonly<Record<DecodedColumn, number>> = {
  time: 27,
  outcome: 12,
  opcode: 30,
  subject: 42,
  by: 34,
  response: 26,
  meaning: 33,
  hsm: 40,
  sequence: 18,
  reboot: 10,
  session: 18,
  category: 14,
  copies: 34,
};

const titles: Readonly<Record<DecodedColumn, string>> = {
  time: 'Time (UTC)',
  outcome: 'Outcome',
  opcode: 'Opcode',
  subject: 'User or key',
  by: 'By',
  response: 'Response',
  meaning: 'Meaning',
  hsm: 'HSM',
  sequence: 'Sequence',
  reboot: 'Reboot',
  session: 'Session',
  category: 'Category',
  copies: 'Same action (inferred)',
};

export function columnTitle(column: DecodedColumn): string {
  return l10n.t(titles[column]);
}

/**
 * The valid columns in a setting, deduplicated and in order, or those of a view if there are none.
 * @param setting the unvalidated value
 */
export function chosenColumns(setting: unknown): readonly EventColumn[] {
  const named = Array.isArray(setting) ? setting : [];
  const known = eventColumns.filter((column) => named.includes(column));
  known.sort((one, other) => named.indexOf(one) - named.indexOf(other));
  return known.length > 0 ? known : viewColumns;
}

/**
 * The chosen columns that the explorer adds to its own: none until someone changes the setting.
 * Stored settings may hold `defaultColumns`, which is no change either.
 */
export function addedColumns(columns: readonly EventColumn[]): readonly EventColumn[] {
  const own: readonly EventColumn[] = ['time', 'outcome', 'subject', 'by', 'meaning', 'hsm'];
  return [viewColumns, defaultColumns].some((usual) => usual.join() === columns.join())
    ? []
    : columns.filter((column) => !own.includes(column));
}

/** The columns of a merged view: moves the HSM to second place and adds `copies`. */
export function mergedColumns(columns: readonly EventColumn[]): readonly DecodedColumn[] {
  const [first, ...others] = columns.filter((column) => column !== 'hsm');
  return [...(first === undefined ? [] : [first]), 'hsm', ...withCopies(others)];
}

/** Inserts `copies` after the subject, to keep that visible; else after the opcode, or last. */
function withCopies(columns: readonly EventColumn[]): readonly DecodedColumn[] {
  const at = columns.indexOf('subject') + 1 || columns.indexOf('opcode') + 1 || columns.length;
  return [...columns.slice(0, at), 'copies', ...columns.slice(at)];
}
