import { getSingleLogRecord } from './singleLogRecord';
import type { AuditLog } from '../../log/table/auditLog';
import { rowOf } from '../record/recordLog';

/** Relations between the events of a log. These read only table columns and decode nothing. */

export interface SequenceGap {
  /** The row with the nearest lower number; undefined when the log holds none. */
  readonly previous: number | undefined;
  /** The count of missing numbers since `previous`, or since 0x0 if there is none. */
  readonly missing: bigint;
}

/**
 * The gap before an event. Sequence numbers count up per stream, from 0x0 at each boot. Line order
 * does not matter, so newest-first logs work too.
 * @returns undefined if the event has no sequence number or nothing is missing
 */
export function findSequenceGap(
  { table, lookups }: AuditLog,
  row: number,
): SequenceGap | undefined {
  const sequence = table.sequence(row);
  if (sequence === undefined || sequence === 0n) return undefined;
  const boots = lookups.boots();
  const lower = boots.below(boots.rowsOf(row), sequence);
  const before = lower === undefined ? -1n : (table.sequence(lower) ?? -1n);
  const missing = sequence - before - 1n;
  return missing === 0n ? undefined : { previous: lower, missing };
}

/**
 * The login for an event's session, according to the record. Must be labelled as inferred.
 * @returns the login's row, which is `row` itself for a login; undefined if the user is unknown
 */
export function findSessionLogin(log: AuditLog, row: number): number | undefined {
  const sender = getSingleLogRecord(log).senderAt(0, row);
  return sender.name === undefined || sender.login === undefined ? undefined : rowOf(sender.login);
}

/** The events of one login on a client connection. */
export interface Session {
  /** In log order. */
  readonly rows: readonly number[];
  /** Whether the session has ended, so no later event can join it. */
  readonly isOver: boolean;
}

/**
 * An event's session: the events on its client connection from login to logout, or those before,
 * between or after logins. Must be labelled as inferred.
 * @returns undefined if the event has no session handle or its HSM cannot be identified
 */
export function findSession(log: AuditLog, row: number): Session | undefined {
  const record = getSingleLogRecord(log);
  const own = record.sessionOf(0, row);
  if (own === undefined) return undefined;
  const rows = Array.from(log.lookups.ofConnection(BigInt(own.connection))).filter((other) => {
    const its = record.sessionOf(0, other);
    return its?.boot === own.boot && its.number === own.number;
  });
  return { rows, isOver: own.isOver };
}
