import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../../audit/record/clusterRecord';
import { gapState } from '../../audit/record/clusterState';
import type { Gap } from '../../audit/record/tables/hsms';
import { rowOf } from '../../audit/record/recordLog';
import { lifeOf, type LifeEvent, type LifeSubject, livesOf } from '../../audit/record/subjectLife';
import type { RecordTable } from '../../audit/report/recordTable';
import { gapColumns } from '../../audit/report/stateTables';

/**
 * A subject's lifetimes, their events, and gaps that may hide more. Column names and order define
 * the JSON output.
 */
export function lifeTables(
  record: ClusterRecord,
  subject: LifeSubject,
): readonly [lives: RecordTable, events: RecordTable, gaps: RecordTable] {
  const lives = livesOf(record, subject);
  const isInLife = ({ from, to }: Gap): boolean =>
    lives.length === 0 ||
    lives.some(({ made, deleted }) => to >= (made ?? -Infinity) && from <= (deleted ?? Infinity));
  const isUser = subject.user !== undefined;
  const approved = { title: l10n.t('Approved by') };
  const by = { title: l10n.t('By') };
  const sure = { title: l10n.t('How sure') };
  return [
    {
      name: 'lives',
      title: isUser ? l10n.t('User') : l10n.t('Key'),
      columns: {
        ...(isUser
          ? { role: { title: l10n.t('Role') } }
          : { kind: { title: l10n.t('Kind') }, origin: { title: l10n.t('Origin') } }),
        made: { title: l10n.t('Made'), form: 'time' },
        madeBy: by,
        ...(isUser && { madeApprovedBy: approved }),
        deleted: { title: l10n.t('Deleted'), form: 'time' },
        deletedBy: by,
        ...(isUser && { deletedApprovedBy: approved }),
        on: { title: l10n.t('On') },
        sure,
      },
      rows: lives as unknown as RecordTable['rows'],
    },
    {
      name: 'events',
      title: l10n.t('Events'),
      columns: {
        time: { title: l10n.t('Time'), form: 'time' },
        opcode: { title: l10n.t('Opcode') },
        success: { title: l10n.t('Succeeded') },
        by,
        sure,
        user: { title: l10n.t('User') },
        keys: { title: l10n.t('Keys') },
        on: { title: l10n.t('On') },
        rebootCounter: { title: l10n.t('Reboot counter'), form: 'hex' },
        sequence: { title: l10n.t('Sequence'), form: 'hex' },
      },
      rows: lifeOf(record, subject).map((event) => eventRow(record, event)),
    },
    {
      name: 'gaps',
      title: l10n.t('Missing events that could change this'),
      columns: gapColumns(),
      rows: record.gaps.filter(isInLife).map((gap) => ({ ...gapState(gap) })),
    },
  ];
}

function eventRow(record: ClusterRecord, found: LifeEvent): RecordTable['rows'][number] {
  const { event, time, opcode, success, by, user, keys, hsms } = found;
  const table = record.tableOf(event);
  const row = rowOf(event);
  return {
    time: Number.isNaN(time) ? null : time,
    opcode: opcode ?? null,
    success: success ?? null,
    by: by.name ?? null,
    sure: by.sure,
    user: user ?? null,
    keys: keys.map(String),
    on: hsms,
    rebootCounter: table.rebootCounter(row) ?? null,
    sequence: table.sequence(row) ?? null,
  };
}
