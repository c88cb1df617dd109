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
  namedKeysOf,
} from '../../cluster/record/subjectLife';
import { columns } from '../../cluster/report/columns';
import type { LazyTable, RecordRow, RecordTable } from '../../cluster/report/recordTable';
import { gapColumns, gapsTitle } from '../../cluster/report/stateTables';
import { OutcomeCode } from '../../log/event/outcome';
import { lazyList } from '../../log/lazyList';
import type { Steps } from '../../log/slices';
import type { LogSet } from '../logSet';

/** Decimal as in the log, or hexadecimal like the key references of newer tools. */
export const keyHandle = /^(?:\d{1,20}|0x[0-9a-f]{1,16})$/i;

/** A subject's lifetimes, their events, and gaps that may hide more. Columns define the JSON output. */
export interface History {
  readonly lives: RecordTable;
  readonly events: LazyTable;
  readonly gaps: RecordTable;
}

/** @throws HumanError if the logs are not those of one cluster */
export function* historyOf(set: LogSet, subject: LifeSubject): Steps<History> {
  const record = yield* set.record();
  const events = lifeOf(record, subject, yield* set.found({ duplicates: 'drop' }));
  const lives = livesOf(record, subject);
  const isInLife = ({ from, to }: Gap): boolean =>
    lives.length === 0 ||
    lives.some(({ made, deleted }) => to >= (made ?? -Infinity) && from <= (deleted ?? Infinity));
  const gaps = record.gaps.filter(isInLife).map(gapState);
  const isUser = subject.user !== undefined;
  return {
    lives: {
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
    events: {
      name: 'events',
      title: l10n.t('Events'),
      columns: {
        ...columns('time'),
        opcode: { title: l10n.t('Opcode') },
        success: { title: l10n.t('Succeeded') },
        ...columns('by', 'sure', 'user', 'keys', 'on', 'rebootCounter', 'sequence'),
      },
      rows: lazyList(events, (event) => eventRow(record, event)),
    },
    gaps: {
      name: 'gaps',
      title: gapsTitle(gaps),
      columns: gapColumns(),
      rows: gaps.map((gap) => ({ ...gap })),
    },
  };
}

function eventRow(record: ClusterRecord, { event, time, hsms }: LifeEvent): RecordRow {
  const table = record.tableOf(event);
  const row = rowOf(event);
  const [ended, by] = [table.ended(row), record.actor(event)];
  return {
    time: Number.isNaN(time) ? null : time,
    opcode: table.opcode(row) ?? null,
    success: ended === OutcomeCode.unknown ? null : ended === OutcomeCode.success,
    by: by.name ?? null,
    sure: by.sure,
    user: table.targetUser(row) ?? table.user(row) ?? null,
    keys: namedKeysOf(table, row).map(String),
    on: hsms,
    rebootCounter: table.rebootCounter(row) ?? null,
    sequence: table.sequence(row) ?? null,
  };
}
