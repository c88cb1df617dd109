import * as l10n from '@vscode/l10n';
import type { ClusterState } from '../record/clusterState';
import type { RecordTable } from './recordTable';

type Columns = RecordTable['columns'];

/** The tables of a cluster state. Their names, columns and order define the JSON output. */
export function stateTables(state: ClusterState): readonly RecordTable[] {
  const table = (
    name: keyof ClusterState,
    title: string,
    columns: Columns,
    rows: readonly object[],
  ): RecordTable => ({ name, title, columns, rows: rows as RecordTable['rows'] });
  return [
    table('users', l10n.t('Users'), userColumns(), state.users),
    table('keys', l10n.t('Keys'), keyColumns(), state.keys),
    table('logins', l10n.t('Open logins'), loginColumns(), state.logins),
    table('hsms', l10n.t('HSMs'), hsmColumns(), state.hsms),
    table('quorum', l10n.t('Quorum settings'), quorumColumns(), state.quorum),
    table('gaps', l10n.t('Missing events'), gapColumns(), state.gaps),
  ];
}

export function userColumns(): Columns {
  return {
    name: { title: l10n.t('Name') },
    role: { title: l10n.t('Role') },
    made: { title: l10n.t('Made'), form: 'time' },
    madeBy: { title: l10n.t('By') },
    approvedBy: { title: l10n.t('Approved by') },
    lastLogin: { title: l10n.t('Last login'), form: 'time' },
    on: { title: l10n.t('On') },
    sure: { title: l10n.t('How sure') },
  };
}

export function keyColumns(): Columns {
  return {
    handle: { title: l10n.t('Handle') },
    kind: { title: l10n.t('Kind') },
    origin: { title: l10n.t('Origin') },
    made: { title: l10n.t('Made'), form: 'time' },
    madeBy: { title: l10n.t('By') },
    on: { title: l10n.t('On') },
    sure: { title: l10n.t('How sure') },
  };
}

function loginColumns(): Columns {
  return {
    user: { title: l10n.t('User') },
    role: { title: l10n.t('Role') },
    since: { title: l10n.t('Since'), form: 'time' },
    hsm: { title: l10n.t('HSM') },
  };
}

export function hsmColumns(): Columns {
  return {
    name: { title: l10n.t('Name') },
    first: { title: l10n.t('First event'), form: 'time' },
    last: { title: l10n.t('Last event'), form: 'time' },
    restarts: { title: l10n.t('Restarts') },
    ended: { title: l10n.t('Ended'), form: 'time' },
    replaces: { title: l10n.t('Replaces') },
  };
}

function quorumColumns(): Columns {
  return {
    set: { title: l10n.t('Set'), form: 'time' },
    by: { title: l10n.t('By') },
    approvedBy: { title: l10n.t('Approved by') },
  };
}

export function gapColumns(): Columns {
  return {
    hsm: { title: l10n.t('HSM') },
    rebootCounter: { title: l10n.t('Reboot counter'), form: 'hex' },
    first: { title: l10n.t('First number'), form: 'hex' },
    last: { title: l10n.t('Last number'), form: 'hex' },
    count: { title: l10n.t('Count') },
    after: { title: l10n.t('After'), form: 'time' },
    before: { title: l10n.t('Before'), form: 'time' },
  };
}
