import { OutcomeCode } from '../../log/event/outcome';
import { isSameUser } from '../../log/table/sender';
import type { AuditLog } from '../../log/table/auditLog';
import { opcodeByName } from '../../log/reference/opcodes';
import { opcodesWithVerbs } from '../record/commands';
import { findSessionLogin, findSession } from './relations';
import type { EventSubject } from './eventSubject';
import { partitionPoint } from '../../log/collections/binarySearch';

/**
 * The events about a subject, in log order. A session's events are inferred; if that fails, returns
 * only the event itself.
 */
export function findSubjectRows(log: AuditLog, subject: EventSubject): readonly number[] {
  switch (subject.kind) {
    case 'key':
      return Array.from(log.lookups.onKey(subject.handle));
    case 'user':
      return Array.from(log.lookups.ofUser(subject.name));
    case 'session':
      return findSession(log, subject.row)?.rows ?? [subject.row];
  }
}

/** Opcodes that create a key, other than by import. */
const creatingOpcodes = opcodesWithVerbs(['create']);
/** Receives a key that was created on another HSM in the cluster. */
const insertOpcode = 'CN_INSERT_MASKED_OBJECT_USER';

/**
 * How an event introduces a subject:
 * - `made`: it created or imported the key, created the user, or is the session's login (inferred)
 * - `copied`: it received the key from another HSM
 * - `named`: it is the first to mention the user
 */
export type OriginKind = 'made' | 'copied' | 'named';

/** Most certain first. */
export const originKinds: readonly OriginKind[] = ['made', 'copied', 'named'];

/** The event that a subject comes from. */
export interface SubjectOrigin {
  readonly kind: OriginKind;
  readonly row: number;
}

/**
 * The most certain origin of a subject in a log, if any.
 * @param asOfUsecs Unix µs. A deleted name or handle can be reused, so the last creation up to this time
 * wins. Falls back to the first.
 */
export function findSubjectOrigin(
  log: AuditLog,
  subject: EventSubject,
  asOfUsecs = -Infinity,
): SubjectOrigin | undefined {
  const creation = (
    kind: OriginKind,
    rows: Uint32Array,
    creates: (opcode: string | undefined) => boolean,
  ): SubjectOrigin | undefined => {
    const { table } = log;
    const creations = Array.from(rows).filter(
      (row) => table.outcome(row) !== OutcomeCode.failure && creates(table.opcode(row)),
    );
    // A log may begin with its newest event.
    const before = creations
      .filter((row) => table.timeUsecs(row) <= asOfUsecs)
      .sort((one, other) => table.timeUsecs(one) - table.timeUsecs(other));
    return origin(kind, before.at(-1) ?? creations[0]);
  };
  switch (subject.kind) {
    case 'key': {
      const rows = log.lookups.onKey(subject.handle);
      return (
        creation('made', rows, createsKey) ??
        creation('copied', rows, (opcode) => opcode === insertOpcode)
      );
    }
    case 'user': {
      const rows = log.lookups.ofUser(subject.name);
      const affected = rows.filter((row) =>
        isSameUser(log.table.targetUser(row) ?? subject.name, subject.name),
      );
      return creation('made', affected, createsUser) ?? origin('named', rows[0]);
    }
    case 'session':
      return origin('made', findSessionLogin(log, subject.row));
  }
}

function origin(kind: OriginKind, row: number | undefined): SubjectOrigin | undefined {
  return row === undefined ? undefined : { kind, row };
}

function createsKey(opcode: string | undefined): boolean {
  if (opcode === undefined) return false;
  // A certificate object has a handle, too.
  if (opcode === 'CreateObject') return true;
  return creatingOpcodes.includes(opcode) || opcodeByName(opcode)?.category === 'key import';
}

function createsUser(opcode: string | undefined): boolean {
  return opcode?.startsWith('CN_CREATE_') === true && opcode !== 'CN_CREATE_OBJECT';
}

/** At most `count` of these ascending rows, around the row `to`. */
export function nearestRows(rows: readonly number[], to: number, count: number): readonly number[] {
  const before = partitionPoint(rows.length, (at) => (rows[at] ?? 0) < to);
  const start = Math.max(0, Math.min(before - count / 2, rows.length - count));
  return rows.slice(start, start + count);
}
