import * as l10n from '@vscode/l10n';
import {
  inferredLabel,
  type LabelAt,
  labelledHandle,
  formatKeyLabel,
} from '../../log/event/keyLabel';
import { toExactNumber } from '../../log/text/exactNumber';
import { pickColumns } from './columns';
import type { RecordRow, RecordTable } from './recordTable';
import { columnsInVersion, buildStateTables } from './stateTables';
import type { ClusterInventory } from '../findings/activity/inventory/inventory';
import {
  type InventoryColumn,
  keyColumns,
  userColumns,
} from '../findings/activity/inventory/inventoryColumns';

function columnsOf(table: string): Readonly<Record<string, InventoryColumn<never>>> | undefined {
  return table === 'users' ? userColumns() : table === 'keys' ? keyColumns() : undefined;
}

/** A table of a state as a version of `schemas/state-N` defines it. */
export function restrictToSchema(table: RecordTable, version: number): RecordTable {
  const all = columnsOf(table.name);
  return all === undefined ? table : { ...table, columns: columnsInVersion(all, version) };
}

/**
 * The tables of a state, with all that is known of users and keys. Without listings they lack the
 * columns that only a listing fills.
 */
export function buildInventoryTables(state: ClusterInventory): readonly RecordTable[] {
  const hasListings = state.listings.length > 0;
  const tables = buildStateTables(state).map((table) => {
    const all = Object.entries(columnsOf(table.name) ?? {});
    const own = all.filter(([, { version }]) => hasListings || version !== 2);
    return { ...table, columns: { ...table.columns, ...Object.fromEntries(own) } };
  });
  if (!hasListings) return tables;
  return [
    ...tables,
    {
      name: 'listings',
      title: l10n.t('Key lists and user lists'),
      columns: {
        ...pickColumns('file'),
        at: { title: l10n.t('Time'), form: 'time' },
        timeFrom: { title: l10n.t('Time from') },
        ...pickColumns('keys'),
        users: { title: l10n.t('Users') },
        matched: { title: l10n.t('Matched') },
        living: { title: l10n.t('Current in the log') },
        applied: { title: l10n.t('Applied') },
        partial: { title: l10n.t('Partial') },
      },
      rows: state.listings.map((listing) => ({ ...listing })),
    },
  ];
}

/** The tables of `schemas/changes-2.schema.json`, from those of version 1. */
export function withKeyLabels(
  tables: readonly RecordTable[],
  labelAt: LabelAt,
): readonly RecordTable[] {
  return tables.map((table) => {
    if (table.name !== 'keys') return table;
    const rows = table.rows.map((row) => {
      const label = labelAt(toExactNumber(BigInt(row.handle as string)), Number(row.time));
      return { ...row, label: label ?? null };
    });
    return { ...table, columns: { ...table.columns, label: { title: l10n.t('Label') } }, rows };
  });
}

/** For people: moves the `label` or `labels` of each row into the column of its handles. */
export function withLabelledHandles(table: RecordTable): RecordTable {
  const { label, labels, handle, ...others } = table.columns;
  if (label === undefined && labels === undefined) return table;
  const rows = table.rows.map((row): RecordRow => {
    const format = (key: unknown, own: unknown): string =>
      labelledHandle(String(key), typeof own === 'string' && own !== '' ? own : undefined);
    if (label !== undefined) return { ...row, handle: format(row.handle, row.label) };
    const own = [row.labels].flat();
    return { ...row, keys: [row.keys].flat().map((key, at) => format(key, own[at])) };
  });
  const key = handle && { handle: { title: l10n.t('Key') } };
  const { time, change } = others;
  return {
    ...table,
    columns: { ...(time && { time }), ...(change && { change }), ...key, ...others },
    rows,
  };
}

/** What people look for comes first, because a narrow terminal loses the columns on the right. */
const firstColumns: Readonly<Record<string, readonly string[]>> = {
  keys: ['handle', 'label', 'type', 'owner', 'sharedWith', 'extractable'],
  users: ['name', 'role', 'mfa', 'locked'],
  listings: [],
};

/** Formats an inventory table for people. Inferred values fill empty cells, and are marked. */
export function withInferences(table: RecordTable): RecordTable {
  const all = Object.entries(columnsOf(table.name) ?? {}).filter(([, one]) => !one.isDetail);
  const filled = new Set<string>();
  const rows = table.rows.map((row): RecordRow => {
    const formatted = Object.assign({}, row) as Record<string, RecordRow[string]>;
    for (const [key, column] of all) {
      const { value } = column.infer?.(row as never) ?? {};
      if (value === undefined) continue;
      formatted[key] = l10n.t('{0} (inferred)', yesOrNo(value) ?? String(value));
      filled.add(key);
    }
    return formatted;
  });
  const { columns: ordered, ...read } = formatForReading({ ...table, rows });
  const added = all.filter(([key]) => filled.has(key));
  return { ...read, columns: { ...ordered, ...Object.fromEntries(added) } };
}

/** Orders the columns of users, keys or listings for people, and formats their flags and labels. */
export function formatForReading(table: RecordTable): RecordTable {
  const first = firstColumns[table.name];
  if (first === undefined) return table;
  const keys = [...new Set([...first, ...Object.keys(table.columns)])];
  const all = columnsOf(table.name);
  const ordered = Object.entries(table.columns)
    .filter(([key]) => all?.[key]?.isDetail !== true)
    .sort(([one], [other]) => keys.indexOf(one) - keys.indexOf(other));
  const rows = table.rows.map((row): RecordRow => {
    const formatted = { ...row };
    for (const key of keys) formatted[key] = yesOrNo(row[key]) ?? row[key];
    if (typeof row.label === 'string')
      formatted.label = formatKeyLabel(
        row.labelInferred === true ? inferredLabel(row.label) : row.label,
      );
    return formatted;
  });
  return { ...table, columns: Object.fromEntries(ordered), rows };
}

function yesOrNo(value: unknown): string | undefined {
  if (typeof value !== 'boolean') return undefined;
  return value ? l10n.t('yes') : l10n.t('no');
}
