import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { gapState } from '../../cluster/record/clusterState';
import type { Gap } from '../../cluster/record/tables/hsms';
import { rowOf } from '../../cluster/record/recordLog';
import {
  lifeOf,
  type LifeEvent,
  type LifeSubject,
  livesOf,
} from '../../cluster/record/subjectLife';
import { columns } from '../../cluster/report/columns';
import type { RecordTable } from '../../cluster/report/recordTable';
import { gapColumns, gapsTitle } from '../../cluster/report/stateTables';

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
  const gaps = record.gaps.filter(isInLife).map(gapState);
  const isUser = subject.user !== undefined;
  return [
    {
      name: 'lives',
      title: isUser ? l10n.t('User') : l10n.t('Key'),
      columns: isUser
        ? columns(
            'role',
            'made',
            'madeBy',
            'madeApprovedBy',
            'deleted',
            'deletedBy',
            'deletedApprovedBy',
            'on',
            'sure',
          )
        : columns('kind', 'origin', 'made', 'madeBy', 'deleted', 'deletedBy', 'on', 'sure'),
      rows: lives as unknown as RecordTable['rows'],
    },
    {
      name: 'events',
      title: l10n.t('Events'),
      columns: {
        ...columns('time'),
        opcode: { title: l10n.t('Opcode') },
        success: { title: l10n.t('Succeeded') },
        ...columns('by', 'sure', 'user', 'keys', 'on', 'rebootCounter', 'sequence'),
      },
      rows: lifeOf(record, subject).map((event) => eventRow(record, event)),
    },
    {
      name: 'gaps',
      title: gapsTitle(gaps),
      columns: gapColumns(),
      rows: gaps.map((gap) => ({ ...gap })),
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
