import * as l10n from '@vscode/l10n';
import {
  type InventoryColumn,
  keyColumns,
  userColumns,
} from '../findings/activity/inventory/inventoryColumns';
import type { ClusterState, GapState } from '../record/clusterState';
import type { StateChanges } from '../record/stateChanges';
import { pickColumns, type RecordColumns } from './columns';
import type { RecordRow, RecordTable } from './recordTable';

/* The names, columns and order of these tables define the JSON output. */

export function buildStateTables(state: ClusterState): readonly RecordTable[] {
  const set = { title: l10n.t('Set'), form: 'time' } as const;
  return [
    tableOf(state, 'users', l10n.t('Users'), columnsInVersion(userColumns(), 1)),
    tableOf(state, 'keys', l10n.t('Keys'), columnsInVersion(keyColumns(), 1)),
    tableOf(state, 'logins', l10n.t('Open logins'), pickColumns('user', 'role', 'since', 'hsm')),
    tableOf(state, 'hsms', l10n.t('HSMs'), hsmColumns()),
    tableOf(state, 'quorum', l10n.t('Quorum settings'), {
      set,
      ...pickColumns('by', 'approvedBy'),
    }),
    tableOf(state, 'gaps', gapsTitle(state.gaps), gapColumns()),
  ];
}

export function buildChangeTables(changes: StateChanges): readonly RecordTable[] {
  const logins = l10n.t('Logins open at only one of the two times');
  return [
    tableOf(changes, 'users', l10n.t('Users'), changeColumns('users')),
    tableOf(changes, 'keys', l10n.t('Keys'), changeColumns('keys')),
    tableOf(changes, 'logins', logins, pickColumns('time', 'change', 'user', 'role', 'hsm')),
    tableOf(changes, 'hsms', l10n.t('HSMs'), pickColumns('time', 'change', 'name', 'replaces')),
    tableOf(changes, 'quorum', l10n.t('Quorum settings'), changeColumns('quorum')),
    tableOf(changes, 'gaps', gapsTitle(changes.gaps), gapColumns()),
  ];
}

/** Events before the beginning of a log have usually expired, so they are not called missing. */
export function gapsTitle(gaps: readonly GapState[]): string {
  const early = gaps.filter(({ after }) => after === null).length;
  if (gaps.length > 0 && gaps.every(({ isGuessed }) => isGuessed))
    return l10n.t('Sequence numbers that the guessed HSMs skip');
  if (early === 0) return l10n.t('Missing events');
  return early === gaps.length
    ? l10n.t('Events before the log begins')
    : l10n.t('Missing events, and events before the log begins');
}

function tableOf<Name extends string>(
  lists: Readonly<Record<NoInfer<Name>, readonly object[]>>,
  name: Name,
  title: string,
  columns: RecordColumns,
): RecordTable {
  return { name, title, columns, rows: lists[name] as readonly RecordRow[] };
}

export function changeColumns(of: 'users' | 'keys' | 'quorum'): RecordColumns {
  if (of === 'users')
    return pickColumns('time', 'change', 'name', 'role', 'by', 'approvedBy', 'sure');
  if (of === 'keys') return pickColumns('time', 'change', 'handle', 'kind', 'by', 'sure');
  return pickColumns('time', 'by', 'approvedBy', 'sure');
}

/** The columns of users or keys that a version of `schemas/state-N` has. */
export function columnsInVersion(
  all: Readonly<Record<string, InventoryColumn<never>>>,
  wanted: number,
): RecordColumns {
  return Object.fromEntries(
    Object.entries(all).filter(([, { version = Infinity }]) => version <= wanted),
  );
}

export function hsmColumns(): RecordColumns {
  return {
    ...pickColumns('name'),
    first: { title: l10n.t('First event'), form: 'time' },
    last: { title: l10n.t('Last event'), form: 'time' },
    restarts: { title: l10n.t('Restarts') },
    ended: { title: l10n.t('Ended'), form: 'time' },
    ...pickColumns('replaces'),
  };
}

export function gapColumns(): RecordColumns {
  return {
    ...pickColumns('hsm', 'rebootCounter'),
    first: { title: l10n.t('First number'), form: 'hex' },
    last: { title: l10n.t('Last number'), form: 'hex' },
    count: { title: l10n.t('Count') },
    after: { title: l10n.t('After'), form: 'time' },
    before: { title: l10n.t('Before'), form: 'time' },
  };
}
