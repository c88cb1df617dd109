import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { toGapState } from '../../cluster/record/clusterState';
import { readPrintedKeys } from '../../cluster/record/commands';
import type { HsmGap } from '../../cluster/record/tables/hsms';
import { rowOf } from '../../cluster/record/recordLog';
import {
  listHistoryEvents,
  type HistoryEvent,
  type KeyOrUser,
  summariseLifetimes,
  type LifetimeSummary,
} from '../../cluster/record/subjectHistory';
import { pickColumns } from '../../cluster/report/columns';
import type { LazyTable, RecordRow, RecordTable } from '../../cluster/report/recordTable';
import { gapColumns, gapsTitle } from '../../cluster/report/stateTables';
import { OutcomeCode } from '../../log/event/outcome';
import { mapLazily } from '../../log/collections/lazyList';
import type { Steps } from '../../log/collections/slices';
import type { UsecsRange } from '../../log/time/units';
import type { LogSet } from '../logSet/logSet';
import { isLabelledEntry, lastSeenUsecs } from '../../cluster/record/names/listedKeys';
import type { KeyEntry } from '../../cluster/record/tables/keys';
import { toExactNumber } from '../../log/text/exactNumber';
import { findLabel, labelSearch } from '../logSet/labelSearch';

/** Decimal as in the log, or hexadecimal like the key references of newer tools. */
const keyHandle = /^(?:\d{1,20}|0x[0-9a-f]{1,16})$/i;

/** A key, a user, or the keys that have a whole label. */
export type HistorySubject = KeyOrUser | { readonly label: string; readonly user?: never };

/** A key as it was typed: its handle, its label, or the id of its KMS key. */
export function parseKeySubject(text: string): HistorySubject {
  return keyHandle.test(text) ? { key: toExactNumber(BigInt(text)) } : { label: text };
}

/** A subject's lifetimes, their events, and gaps that may hide more. Columns define the JSON output. */
export interface SubjectHistory {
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
export function* buildSubjectHistory(
  set: LogSet,
  subject: HistorySubject,
  period?: UsecsRange,
): Steps<SubjectHistory> {
  const record = yield* set.record();
  const { names } = record;
  const hasListings = names.listings.length > 0;
  const found =
    'label' in subject
      ? findByLabel(set, record, subject.label)
      : findBySubject(set, record, subject);
  const { events, lifetimes, note, isUnknownLabel = false } = yield* found;
  const isInLifetime = ({ from, to }: HsmGap): boolean =>
    lifetimes.length === 0 ||
    lifetimes.some(
      ({ made, deleted }) => to >= (made ?? -Infinity) && from <= (deleted ?? Infinity),
    );
  const gaps = record.gaps.filter(isInLifetime).map(toGapState);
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
        ? pickColumns(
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
            ...pickColumns(
              'kind',
              'origin',
              'made',
              'madeBy',
              'deleted',
              'deletedBy',
              'on',
              'sure',
            ),
            ...(hasListings && { ...pickColumns('handle'), label }),
          },
      rows: lifetimes as unknown as RecordTable['rows'],
    },
    events: {
      name: 'events',
      title: l10n.t('Events'),
      columns: {
        ...pickColumns('time'),
        opcode: { title: l10n.t('Opcode') },
        success: { title: l10n.t('Succeeded') },
        ...pickColumns('by', 'sure', 'user', 'keys', 'on', 'rebootCounter', 'sequence'),
        ...(hasListings && { labels: label }),
      },
      rows: mapLazily(
        period
          ? events.filter(({ timeUsecs }) => timeUsecs >= period.from && timeUsecs < period.to)
          : events,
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

interface FoundHistory {
  readonly events: readonly HistoryEvent[];
  readonly lifetimes: readonly LifetimeSummary[];
  readonly note?: string | undefined;
  readonly isUnknownLabel?: boolean;
}

function* findBySubject(
  set: LogSet,
  record: ClusterRecord,
  subject: KeyOrUser,
): Steps<FoundHistory> {
  const events = listHistoryEvents(record, subject, yield* set.findRows({ duplicates: 'drop' }));
  if (subject.user !== undefined) return { events, lifetimes: summariseLifetimes(record, subject) };
  return { events, lifetimes: listKeyLifetimes(record, record.keys.withHandle(subject.key)) };
}

function* findByLabel(set: LogSet, record: ClusterRecord, label: string): Steps<FoundHistory> {
  const value = { text: label, typed: label, isQuoted: true };
  const { keys, sentence } = findLabel(value, record.names);
  const search = labelSearch(value, keys);
  const lives = keys.flatMap((key) =>
    [...record.keys.withHandle(key.handle)].filter((entry) => isLabelledEntry(key, entry)),
  );
  return {
    events: listHistoryEvents(
      record,
      undefined,
      yield* set.findRows({ search, duplicates: 'drop' }),
    ),
    lifetimes: listKeyLifetimes(record, lives),
    note: sentence,
    isUnknownLabel: keys.length === 0,
  };
}

function listKeyLifetimes(
  record: ClusterRecord,
  keys: Iterable<KeyEntry>,
): readonly LifetimeSummary[] {
  return [...keys].flatMap((key) => {
    const { handle } = key;
    const label = record.names.label(handle, lastSeenUsecs(key)) ?? null;
    const lifetimes = summariseLifetimes(record, { key: handle }, [key]);
    return lifetimes.map((lifetime) => ({ ...lifetime, handle: String(handle), label }));
  });
}

function eventRow(record: ClusterRecord, { event, timeUsecs, hsms }: HistoryEvent): RecordRow {
  const table = record.tableOf(event);
  const row = rowOf(event);
  const [ended, by] = [table.outcome(row), record.senderOf(event)];
  const keys = readPrintedKeys(table, row);
  const show = (name?: string) => (name === undefined ? null : record.hiddenNames.show(name));
  return {
    time: Number.isNaN(timeUsecs) ? null : timeUsecs,
    opcode: table.opcode(row) ?? null,
    success: ended === OutcomeCode.unknown ? null : ended === OutcomeCode.success,
    by: show(by.name),
    sure: by.sure,
    user: show(table.targetUser(row) ?? table.user(row)),
    keys: keys.map(String),
    labels: keys.map((key) => record.names.label(key, timeUsecs) ?? ''),
    on: hsms,
    rebootCounter: table.rebootCounter(row) ?? null,
    sequence: table.sequence(row) ?? null,
  };
}
