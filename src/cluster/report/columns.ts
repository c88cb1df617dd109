import * as l10n from '@vscode/l10n';
import type { RecordTable } from './recordTable';

export type RecordColumns = RecordTable['columns'];

/** The columns that mean the same in every table, by the key of their value in a row. */
function commonColumns() {
  const by = { title: l10n.t('By') };
  const approvedBy = { title: l10n.t('Approved by') };
  return {
    time: { title: l10n.t('Time'), form: 'time' },
    change: { title: l10n.t('Change'), form: 'term' },
    by,
    approvedBy,
    sure: { title: l10n.t('Confidence') },
    evidence: { title: l10n.t('Evidence') },
    made: { title: l10n.t('Created'), form: 'time' },
    madeBy: by,
    madeApprovedBy: approvedBy,
    deleted: { title: l10n.t('Deleted'), form: 'time' },
    deletedBy: by,
    deletedApprovedBy: { title: l10n.t('Deletion approved by') },
    on: { title: l10n.t('On') },
    name: { title: l10n.t('Name') },
    user: { title: l10n.t('User') },
    role: { title: l10n.t('Role'), form: 'term' },
    since: { title: l10n.t('Since'), form: 'time' },
    lastLogin: { title: l10n.t('Last login'), form: 'time' },
    handle: { title: l10n.t('Handle') },
    keys: { title: l10n.t('Keys') },
    kind: { title: l10n.t('Kind'), form: 'term' },
    origin: { title: l10n.t('Origin') },
    hsm: { title: l10n.t('HSM') },
    replaces: { title: l10n.t('Replaces') },
    rebootCounter: { title: l10n.t('Reboot counter'), form: 'hex' },
    sequence: { title: l10n.t('Sequence'), form: 'hex' },
    file: { title: l10n.t('File') },
    line: { title: l10n.t('Line') },
  } as const;
}

/** Common columns, in the given order. */
export function pickColumns(
  ...keys: readonly (keyof ReturnType<typeof commonColumns>)[]
): RecordColumns {
  const common = commonColumns();
  return Object.fromEntries(keys.map((key) => [key, common[key]]));
}
