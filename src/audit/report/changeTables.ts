import * as l10n from '@vscode/l10n';
import type { StateChanges } from '../record/stateChanges';
import type { RecordTable } from './recordTable';
import { gapColumns } from './stateTables';

/** The tables of changes. Their names, columns and order define the JSON output. */
export function changeTables(changes: StateChanges): readonly RecordTable[] {
  const time = { title: l10n.t('Time'), form: 'time' } as const;
  const change = { title: l10n.t('Change') };
  const by = { title: l10n.t('By') };
  const sure = { title: l10n.t('How sure') };
  const name = { title: l10n.t('Name') };
  const role = { title: l10n.t('Role') };
  const approvedBy = { title: l10n.t('Approved by') };
  const table = (
    key: keyof StateChanges,
    title: string,
    columns: RecordTable['columns'],
  ): RecordTable => ({
    name: key,
    title,
    columns,
    rows: changes[key] as unknown as RecordTable['rows'],
  });
  return [
    table('users', l10n.t('Users'), { time, change, name, role, by, approvedBy, sure }),
    table('keys', l10n.t('Keys'), {
      time,
      change,
      handle: { title: l10n.t('Handle') },
      kind: { title: l10n.t('Kind') },
      by,
      sure,
    }),
    table('logins', l10n.t('Logins that are open at one of the two times'), {
      time,
      change,
      user: { title: l10n.t('User') },
      role,
      hsm: { title: l10n.t('HSM') },
    }),
    table('hsms', l10n.t('HSMs'), {
      time,
      change,
      name,
      replaces: { title: l10n.t('Replaces') },
    }),
    table('quorum', l10n.t('Quorum settings'), { time, by, approvedBy, sure }),
    table('gaps', l10n.t('Missing events'), gapColumns()),
  ];
}
