import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { gapState } from '../../cluster/record/clusterState';
import { namedKeysOf } from '../../cluster/record/commands';
import type { Gap } from '../../cluster/record/tables/hsms';
import { rowOf } from '../../cluster/record/recordLog';
import {
  lifeOf,
  type LifeEvent,
  type LifeSubject,
  livesOf,
  type SubjectLife,
} from '../../cluster/record/subjectLife';
import { columns } from '../../cluster/report/columns';
import type { LazyTable, RecordRow, RecordTable } from '../../cluster/report/recordTable';
import { gapColumns, gapsTitle } from '../../cluster/report/stateTables';
import { OutcomeCode } from '../../log/event/outcome';
import { lazyList } from '../../log/lazyList';
import type { SearchedTime } from '../../log/search/searchTimes';
import type { Steps } from '../../log/slices';
import type { LogSet } from '../logSet';
import { isLifeOf, lastSeen } from '../../cluster/names/listedLives';
import type { KeyLife } from '../../cluster/record/tables/keys';
import { exactOf } from '../../log/text/exactNumber';
import { findLabel, labelSearch } from '../labelSearch';

/** Decimal as in the log, or hexadecimal like the key references of newer tools. */
const keyHandle = /^(?:\d{1,20}|0x[0-9a-f]{1,16})$/i;

/** A key, a user, or the keys that have a whole label. */
export type HistorySubject = LifeSubject | { readonly label: string; readonly user?: never };

/** A key as it was typed: its handle, its label, or the id of its KMS key. */
export function keySubject(text: string): HistorySubject {
  return keyHandle.test(text) ? { key: exactOf(BigInt(text)) } : { label: text };
}

/** A subject's lifetimes, their events, and gaps that may hide more. Columns define the JSON output. */
export interface History {
  /** The version of `schemas/life-N.schema.json` that the tables follow: 2 with listings. */
  readonly version: 1 | 2;
  /** Says that the label is not unique, or why no key has it. */
  readonly note: string | undefined;
  readonly isUnknownLabel: boolean;
  readonly lives: RecordTable;
  readonly events: LazyTable;
  readonly gaps: RecordTable;
}

/**
 * @param period limits the events, but not the lifetimes
 * @throws HumanError if the logs are not those of one cluster
 */
export function* historyOf(
  set: LogSet,
  subject: HistorySubject,
  period?: SearchedTime,
): Steps<History> {
  const record = yield* set.record();
  const { names } = record;
  const hasListings = names.listings.length > 0;
  const found =
    'label' in subject ? ofLabel(set, record, subject.label) : ofSubject(set, record, subject);
  const { events, lives, note, isUnknownLabel = false } = yield* found;
  const isInLife = ({ from, to }: Gap): boolean =>
    lives.length === 0 ||
    lives.some(({ made, deleted }) => to >= (made ?? -Infinity) && from <= (deleted ?? Infinity));
  const gaps = record.gaps.filter(isInLife).map(gapState);
  const isUser = subject.user !== undefined;
  const label = { title: l10n.t('Label') };
  return {
    version: hasListings ? 2 : 1,
    note,
    isUnknownLabel,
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
        : {
            ...columns('kind', 'origin', 'made', 'madeBy', 'deleted', 'deletedBy', 'on', 'sure'),
            ...(hasListings && { ...columns('handle'), label }),
          },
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
        ...(hasListings && { labels: label }),
      },
      rows: lazyList(
        period ? events.filter(({ time }) => time >= period.from && time < period.to) : events,
        (event) => eventRow(record, event),
      ),
    },
    gaps: {
      name: 'gaps',
      title: gapsTitle(gaps),
      columns: gapColumns(),
      rows: gaps.map((gap) => ({ ...gap })),
    },
  };
}

interface Found {
  readonly events: readonly LifeEvent[];
  readonly lives: readonly SubjectLife[];
  readonly note?: string | undefined;
  readonly isUnknownLabel?: boolean;
}

function* ofSubject(set: LogSet, record: ClusterRecord, subject: LifeSubject): Steps<Found> {
  const events = lifeOf(record, subject, yield* set.found({ duplicates: 'drop' }));
  if (subject.user !== undefined) return { events, lives: livesOf(record, subject) };
  return { events, lives: keyLives(record, record.keys.withHandle(subject.key)) };
}

function* ofLabel(set: LogSet, record: ClusterRecord, label: string): Steps<Found> {
  const value = { text: label, typed: label, isQuoted: true };
  const { keys, sentence } = findLabel(value, record.names);
  const search = labelSearch(value, keys);
  const lives = keys.flatMap((key) =>
    [...record.keys.withHandle(key.handle)].filter((life) => isLifeOf(key, life)),
  );
  return {
    events: lifeOf(record, undefined, yield* set.found({ search, duplicates: 'drop' })),
    lives: keyLives(record, lives),
    note: sentence,
    isUnknownLabel: keys.length === 0,
  };
}

function keyLives(record: ClusterRecord, keys: Iterable<KeyLife>): readonly SubjectLife[] {
  return [...keys].flatMap((key) => {
    const { handle } = key;
    const label = record.names.label(handle, lastSeen(key)) ?? null;
    const lives = livesOf(record, { key: handle }, [key]);
    return lives.map((life) => ({ ...life, handle: String(handle), label }));
  });
}

function eventRow(record: ClusterRecord, { event, time, hsms }: LifeEvent): RecordRow {
  const table = record.tableOf(event);
  const row = rowOf(event);
  const [ended, by] = [table.ended(row), record.actor(event)];
  const keys = namedKeysOf(table, row);
  return {
    time: Number.isNaN(time) ? null : time,
    opcode: table.opcode(row) ?? null,
    success: ended === OutcomeCode.unknown ? null : ended === OutcomeCode.success,
    by: by.name ?? null,
    sure: by.sure,
    user: table.targetUser(row) ?? table.user(row) ?? null,
    keys: keys.map(String),
    labels: keys.map((key) => record.names.label(key, time) ?? ''),
    on: hsms,
    rebootCounter: table.rebootCounter(row) ?? null,
    sequence: table.sequence(row) ?? null,
  };
}
