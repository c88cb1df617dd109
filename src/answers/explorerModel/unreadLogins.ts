import * as l10n from '@vscode/l10n';
import { needsLogin } from '../../cluster/describe/describeSender';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { type EventRef, logOf, rowOf } from '../../cluster/record/recordLog';
import { hsmOfRow } from '../../cluster/record/replay/bootEvents';
import { usecsToMs } from '../../log/time/units';
import type { LoadProgress } from './explorerFacts';
import type { RichText } from './viewModel';

/** Whether a command's sender is unknown, and its HSM has unread events since the connection's last login. */
export function mayHaveUnreadLogin(record: ClusterRecord, event: EventRef): boolean {
  const log = record.logs[logOf(event)];
  const row = rowOf(event);
  const sender = record.senderAt(logOf(event), row);
  const lacksLogin = sender.name === undefined && ['no-login', 'gap'].includes(sender.why);
  if (log === undefined || !lacksLogin || !needsLogin(log.table.opcode(row) ?? '')) return false;
  const hsm = hsmOfRow(log, row);
  const rebootCounter = log.table.rebootCounter(row);
  const lastLoginUsecs = record.lastLoginOf(event)?.knownUsecs ?? -Infinity;
  const timeUsecs = record.usecsOf(event);
  return record.gaps.some(
    (gap) =>
      gap.hsm === hsm &&
      gap.rebootCounter === rebootCounter &&
      gap.to > lastLoginUsecs &&
      gap.to <= timeUsecs &&
      record.blind.mayBeUnread(gap),
  );
}

/** Says that an unknown sender may have logged in during unread time, and offers to read it; undefined if that would not help. */
export function explainUnreadLogin(
  record: ClusterRecord,
  event: EventRef,
  { canFetch, isReading }: LoadProgress,
): RichText | undefined {
  if (!mayHaveUnreadLogin(record, event)) return undefined;
  const text = l10n.t('Unknown: the login may be in the time that was not read.');
  const eventMs = Math.ceil(usecsToMs(record.usecsOf(event)));
  const action = { kind: 'readBefore', eventMs } as const;
  const link = { text: l10n.t('Read the time before this event'), action };
  return isReading || !canFetch ? [{ text }] : [{ text: `${text} ` }, link];
}
