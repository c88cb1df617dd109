import type { LogEvent, TextSpan } from '../../log/syntax/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';

/** A key, user or session that events refer to. */
export type EventSubject =
  | { readonly kind: 'key'; readonly handle: bigint }
  | { readonly kind: 'user'; readonly name: string }
  /** Handles are reused, so a session is identified by one of its events. */
  | { readonly kind: 'session'; readonly handle: bigint; readonly row: number };

/** An occurrence of a subject in the text. */
export interface PrintedSubject {
  readonly subject: EventSubject;
  /** The value only, without its label. */
  readonly span: TextSpan;
}

/** The subject of the field at an offset (UTF-16 code units), on its label or value. */
export function findSubjectAt(log: AuditLog, offset: number): PrintedSubject | undefined {
  const row = log.rowAt(offset);
  if (row === undefined) return undefined;
  return listSubjects(log.event(row), row).find(
    ({ labelOffset, span }) => offset >= labelOffset && offset <= span.offset + span.length,
  );
}

/** An event's first subject of a kind, for when the cursor is not on such a field. */
export function findSubjectOfKind<Kind extends EventSubject['kind']>(
  log: AuditLog,
  row: number,
  kind: Kind,
): Extract<EventSubject, { kind: Kind }> | undefined {
  const found = listSubjects(log.event(row), row).find(({ subject }) => subject.kind === kind);
  return found?.subject as Extract<EventSubject, { kind: Kind }> | undefined;
}

function listSubjects(
  event: LogEvent,
  row: number,
): (PrintedSubject & { readonly labelOffset: number })[] {
  if (event.kind === 'certificate') {
    const { objectHandle } = event;
    const field = event.fields.find(({ id }) => id === 'objectHandle');
    if (field === undefined || !isHandle(objectHandle)) return [];
    const subject: EventSubject = { kind: 'key', handle: objectHandle };
    return [{ subject, span: field.valueSpan, labelOffset: field.labelSpan.offset }];
  }
  return event.fields.flatMap((field) => {
    const at = { span: field.valueSpan, labelOffset: field.labelSpan.offset };
    switch (field.id) {
      case 'privateKey':
      case 'publicKey':
      case 'key':
        return field.form === 'number' && isHandle(field.number)
          ? { subject: { kind: 'key', handle: field.number } as const, ...at }
          : [];
      case 'userName':
      case 'targetUserName':
        return field.value === ''
          ? []
          : { subject: { kind: 'user', name: field.value } as const, ...at };
      case 'sessionHandle':
        return field.form === 'number' && field.number !== undefined
          ? { subject: { kind: 'session', handle: field.number, row } as const, ...at }
          : [];
      default:
        return [];
    }
  });
}

/** 0 stands for "no key". */
function isHandle(number: bigint | null | undefined): number is bigint {
  return number !== undefined && number !== null && number !== 0n;
}
