/** What an event says, in a form in which a row of a query's result can be compared with the whole event. */
import { detailFields, Has } from '../scan/shape';
import type { AuditLog } from '../table/auditLog';
import type { EventTable } from '../table/eventTable';

/** Each value has its fixed place, and is undefined if the event does not give it. */
export type Values = readonly (string | number | bigint | undefined)[];

/**
 * The values of an event, other than its time, stream and sequence number.
 * @param log has the event's text. Without it, lines that the index has no column for are left out.
 */
export function readEventValues(table: EventTable, row: number, log?: AuditLog): Values {
  const { commandType, logType, userType, responseText, has = 0 } = table.facts(row) ?? {};
  const hasOtherLines = (has & (Has.otherLabel | Has.otherText | Has.repeated)) !== 0;
  const { changedUser, changedType, rest } =
    log && hasOtherLines ? readOtherLines(log, row) : noLines;
  return [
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
    changedUser,
    changedType,
  ];
}

/** An event's values with the two that the query `user-changes` would compute: one list for each role that it names. */
export function readImpliedValues(table: EventTable, row: number, log?: AuditLog): Values[] {
  const values = readEventValues(table, row, log);
  const user = values.at(-2) ?? table.targetUser(row) ?? table.user(row);
  const userType = table.facts(row)?.userType;
  const targetType = table.detail(row, 'targetUserType')?.split(' ', 1)[0] ?? userType;
  const types = new Set([values.at(-1) ?? targetType, values.at(-1) ?? userType]);
  return Array.from(types, (type) => values.toSpliced(-2, 2, user, type));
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
