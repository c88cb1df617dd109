import * as vscode from 'vscode';
import { formatDayNumber } from '../../../cluster/checkpoints/checkpoint';
import {
  getSingleLogRecord,
  prepareSingleLogRecord,
} from '../../../cluster/subjects/singleLogRecord';
import { OutcomeCode } from '../../../log/event/outcome';
import { addTo } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import type { AuditLog } from '../../../log/table/auditLog';
import { findSessionLogin } from '../../../cluster/subjects/relations';
import { hourUsecs } from '../../../log/time/units';
import { formatSymbolTime, type EventNames } from './eventName';
import { formatHex } from '../../../log/text/exactNumber';

/** A branch of the outline. Its rows are in text order. */
export interface OutlineGroup {
  readonly name: string;
  /** Detail shown before the event count. */
  readonly about: string | undefined;
  readonly rows: readonly number[];
  /** Subgroups to list instead of the rows. */
  readonly groups: readonly OutlineGroup[] | undefined;
}

/** A day with more events is split by hour. */
const maxEventsPerDay = 2000;

/** A few tenths of a millisecond of work. */
export const outlineRowsPerStep = 4096;

/** Groups by day, and busy days by hour. Each group is contiguous. */
export function* groupRowsByDay(log: AuditLog, names: EventNames): Steps<readonly OutlineGroup[]> {
  const days: OutlineGroup[] = [];
  for (const { from, to, value } of yield* splitRowRuns(0, log.length, (row) => names.day(row))) {
    const name = value === undefined ? vscode.l10n.t('No time') : formatDayNumber(value);
    const hours =
      to - from <= maxEventsPerDay
        ? undefined
        : (yield* splitRowRuns(from, to, (row) => hour(log.table.timeUsecs(row)))).map((run) =>
            group(
              run.value === undefined ? name : `${String(run.value).padStart(2, '0')}:00`,
              rowsFrom(run.from, run.to),
            ),
          );
    days.push({ ...group(name, rowsFrom(from, to)), groups: hours });
  }
  return days;
}

/**
 * Groups by inferred login, in order of first event. Events whose login is not in the log are
 * grouped by session handle.
 */
export function* groupRowsBySession(
  log: AuditLog,
  names: EventNames,
): Steps<readonly OutlineGroup[]> {
  const { table } = log;
  yield* prepareSingleLogRecord(log);
  const record = getSingleLogRecord(log);
  const rowsOf = new Map<number | string | undefined, number[]>();
  for (let row = 0; row < log.length; row++) {
    if ((row + 1) % outlineRowsPerStep === 0) yield;
    const session = table.exactSession(row);
    const key =
      session === undefined
        ? undefined
        : (findSessionLogin(log, row) ?? `${table.bootKey(row)} ${session}`);
    addTo(rowsOf, key, row);
  }
  return Array.from(rowsOf, ([key, rows]) => {
    if (key === undefined) return group(vscode.l10n.t('No session'), rows);
    const [first = 0] = rows;
    const day = names.day(first);
    const user = typeof key === 'number' ? names.user(key) : '';
    const handle = formatHex(table.sessionHandle(first) ?? 0n);
    const time = `${day === undefined ? '' : `${formatDayNumber(day)} `}${formatSymbolTime(table.timeUsecs(first))}`;
    return group(
      `${time}${user === '' ? handle : user}`,
      rows,
      typeof key === 'number'
        ? vscode.l10n.t('session {0} (inferred)', handle)
        : record.sessionOf(0, first) !== undefined
          ? vscode.l10n.t('session {0} (login not here)', handle)
          : vscode.l10n.t('session {0} (HSM unknown)', handle),
    );
  });
}

export function countGroupFailures({ table }: AuditLog, { rows }: OutlineGroup): number {
  return rows.reduce((sum, row) => sum + (table.outcome(row) === OutcomeCode.failure ? 1 : 0), 0);
}

/** Merges groups into one. */
export function mergeOutlineGroups(name: string, groups: readonly OutlineGroup[]): OutlineGroup {
  return group(
    name,
    groups.flatMap(({ rows }) => rows).sort((one, other) => one - other),
  );
}

function group(name: string, rows: readonly number[], about?: string): OutlineGroup {
  return { name, about, rows, groups: undefined };
}

function rowsFrom(from: number, to: number): readonly number[] {
  const rows: number[] = [];
  for (let row = from; row < to; row++) rows.push(row);
  return rows;
}

interface RowRun {
  readonly from: number;
  readonly to: number;
  readonly value: number | undefined;
}

/** Splits rows into runs of equal value. Rows without a value join the current run. */
export function* splitRowRuns(
  from: number,
  to: number,
  valueOf: (row: number) => number | undefined,
): Steps<readonly RowRun[]> {
  const found: RowRun[] = [];
  let start = from;
  let current: number | undefined;
  for (let row = from; row < to; row++) {
    if ((row + 1) % outlineRowsPerStep === 0) yield;
    const value = valueOf(row);
    if (value === undefined || value === current) continue;
    if (current !== undefined) {
      found.push({ from: start, to: row, value: current });
      start = row;
    }
    current = value;
  }
  if (start < to) found.push({ from: start, to, value: current });
  return found;
}

function hour(usecs: number): number | undefined {
  return isNaN(usecs) ? undefined : Math.floor(usecs / hourUsecs) % 24;
}
