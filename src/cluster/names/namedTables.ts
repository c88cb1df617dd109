import * as l10n from '@vscode/l10n';
import {
  inferredLabel,
  type LabelAt,
  labelledHandle,
  shownLabel,
} from '../../log/listings/keyLabel';
import { columns, type Columns } from '../report/columns';
import type { RecordRow, RecordTable } from '../report/recordTable';
import { stateTables } from '../report/stateTables';
import type { NamedState } from './namedState';
import { exactOf } from '../../log/text/exactNumber';

/** The columns that listings add, by table. */
export function listedColumns(): Readonly<Record<string, Columns>> {
  return {
    users: { mfa: { title: l10n.t('MFA') }, locked: { title: l10n.t('Locked') } },
    keys: {
      label: { title: l10n.t('Label') },
      owner: { title: l10n.t('Owner') },
      sharedWith: { title: l10n.t('Shared with') },
      type: { title: l10n.t('Type') },
      extractable: { title: l10n.t('Extractable') },
      labelInferred: { title: l10n.t('Label inferred') },
    },
  };
}

/** The tables of a state with listings. They define `schemas/state-2.schema.json`. */
export function namedStateTables(state: NamedState): readonly RecordTable[] {
  const added = listedColumns();
  return [
    ...stateTables(state).map((table) => ({
      ...table,
      columns: { ...table.columns, ...added[table.name] },
    })),
    {
      name: 'listings',
      title: l10n.t('Listings'),
      columns: {
        ...columns('file'),
        at: { title: l10n.t('Time'), form: 'time' },
        timeFrom: { title: l10n.t('Time from') },
        ...columns('keys'),
        users: { title: l10n.t('Users') },
        matched: { title: l10n.t('Matched') },
        living: { title: l10n.t('Living in the log') },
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
      const label = labelAt(exactOf(BigInt(row.handle as string)), Number(row.time));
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
    const shown = (key: unknown, own: unknown): string =>
      labelledHandle(String(key), typeof own === 'string' && own !== '' ? own : undefined);
    if (label !== undefined) return { ...row, handle: shown(row.handle, row.label) };
    const own = [row.labels].flat();
    return { ...row, keys: [row.keys].flat().map((key, at) => shown(key, own[at])) };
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

/** One of the `namedStateTables` as people read it. */
export function forReading(table: RecordTable): RecordTable {
  const first = firstColumns[table.name];
  if (first === undefined) return table;
  const keys = [...new Set([...first, ...Object.keys(table.columns)])];
  const { labelInferred: _inLabel, ...kept } = table.columns;
  const ordered = Object.entries(kept).sort(
    ([one], [other]) => keys.indexOf(one) - keys.indexOf(other),
  );
  const [yes, no] = [l10n.t('yes'), l10n.t('no')];
  const rows = table.rows.map((row): RecordRow => {
    const shown = { ...row };
    for (const key of keys) if (typeof row[key] === 'boolean') shown[key] = row[key] ? yes : no;
    if (typeof row.label === 'string')
      shown.label = shownLabel(row.labelInferred === true ? inferredLabel(row.label) : row.label);
    return shown;
  });
  return { ...table, columns: Object.fromEntries(ordered), rows };
}
