/** What an event says, in a form in which a row of a query's result can be compared with the whole event. */
import { detailFields, Has } from '../scan/shape';
import type { AuditLog } from '../table/auditLog';
import type { EventTable } from '../table/eventTable';

/** Each value has its fixed place, and is undefined if the event does not give it. */
export type Values = readonly (string | undefined)[];

/** The values of an event, other than its time, stream and sequence number. */
export interface EventValues {
  readonly printed: Values;
  /** With those that a built-in query would compute from them: one list for each role that the event names. */
  readonly implied: readonly Values[];
}

/** @param log has the event's text. Without it, lines that the index has no column for are left out. */
export function readEventValues(table: EventTable, row: number, log?: AuditLog): EventValues {
  const { commandType, logType, userType, responseText, has = 0 } = table.facts(row) ?? {};
  const hasOtherLines = (has & (Has.otherLabel | Has.otherText | Has.repeated)) !== 0;
  const { changedUser, changedType, rest } =
    log && hasOtherLines ? readOtherLines(log, row) : noLines;
  const values = [
    table.opcode(row),
    table.exactSession(row),
    table.rebootCounter(row),
    commandType,
    logType,
    table.outcome(row) || undefined,
    table.responseCode(row),
    responseText === '' ? undefined : responseText,
    // A handle of 0 stands for no key.
    table.exactHandle(row, 'privateKey') || undefined,
    table.exactHandle(row, 'publicKey') || undefined,
    table.exactHandle(row, 'key') || undefined,
    table.user(row),
    table.userId(row),
    userType,
    table.targetUser(row),
    ...detailFields.map((field) => table.detail(row, field)),
    rest,
  ].map((value) => value?.toString());
  const user = table.targetUser(row) ?? table.user(row);
  const targetType = table.detail(row, 'targetUserType')?.split(' ', 1)[0];
  const types = new Set([changedType ?? targetType ?? userType, changedType ?? userType]);
  return {
    printed: [...values, changedUser, changedType],
    implied: Array.from(types, (type) => [...values, changedUser ?? user, type]),
  };
}

/** The lines that the index has no column for. */
interface OtherLines {
  /** The two columns that the built-in query `user-changes` computes. */
  readonly changedUser?: string | undefined;
  readonly changedType?: string | undefined;
  readonly rest?: string | undefined;
}

const noLines: OtherLines = {};

function readOtherLines(log: AuditLog, row: number): OtherLines {
  const event = log.eventAlone(row);
  if (event.kind !== 'audit') return noLines;
  const columns: Record<string, string | undefined> = {};
  const lines = event.unparsed.map(({ text }) => text);
  const seen = new Set<string>();
  for (const { id, label, value } of event.fields) {
    if (label === 'changedUser' || label === 'changedType') columns[label] = value || undefined;
    else if (id === 'unknown' ? value !== '' : seen.has(id)) lines.push(`${label}: ${value}`);
    seen.add(id);
  }
  // Fields such as `@ptr` are CloudWatch's, and say nothing about the event.
  const rest = lines.filter((line) => !line.startsWith('@')).join('\n');
  return { ...columns, rest: rest || undefined };
}
