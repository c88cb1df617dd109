import type { FieldId, TextSpan } from '../../log/syntax/auditEvent';
import { isSameUser } from '../../log/table/sender';
import type { AuditLog } from '../../log/table/auditLog';
import { RowKind } from '../../log/table/eventTable';
import {
  lineEnd,
  newFieldLine,
  readFieldLine,
  visitLines,
  type FieldLine,
} from '../../log/syntax/fieldLine';
import { SpanLocator } from '../../log/syntax/textPositions';
import type { EventSubject } from './eventSubject';
import { parseDecimal, parseHex } from '../../log/syntax/values';

/**
 * The span of an event's opcode, or else its first line. Reference lists show this line because the
 * subject's own lines all look the same.
 */
export function findOpcodeSpan(log: AuditLog, row: number): TextSpan {
  if (log.table.kind(row) === RowKind.certificate) {
    const event = log.event(row);
    const field = event.kind === 'certificate' && event.fields.find(({ id }) => id === 'opCode');
    return field ? field.valueSpan : firstLineSpan(log, row);
  }
  const text = log.eventText(row);
  const locator = createLocator(log, row, text);
  const plain = plainOpcode(text);
  if (plain !== undefined) return locator.span(plain.valueStart, plain.valueEnd);
  let found: TextSpan | undefined;
  visitLines(text, 0, text.length, (field) => {
    if (field?.label?.id === 'opcode') found ??= locator.span(field.valueStart, field.valueEnd);
  });
  return found ?? firstLineSpan(log, row);
}

/** A longer Time line may hold other fields, as in text copied from a web page. */
const longTimeLine = 100;
const opcodeLine = '\nOpcode';

/** Fast path for an opcode on its own line. */
function plainOpcode(event: string): FieldLine | undefined {
  const at = event.indexOf(opcodeLine);
  if (at < 0 || lineEnd(event, 0) > longTimeLine) return undefined;
  const line = newFieldLine();
  if (!readFieldLine(event, at + 1, lineEnd(event, at + 1), line)) return undefined;
  return line.label?.id === 'opcode' ? line : undefined;
}

/** The spans of all values that name a subject. Six times faster than decoding the event. */
export function findSubjectSpans(
  log: AuditLog,
  row: number,
  subject: EventSubject,
): readonly TextSpan[] {
  if (log.table.kind(row) === RowKind.certificate) {
    const event = log.event(row);
    if (event.kind !== 'certificate' || subject.kind !== 'key') return [];
    if (event.objectHandle !== subject.handle) return [];
    return event.fields.filter(({ id }) => id === 'objectHandle').map(({ valueSpan }) => valueSpan);
  }
  const spans: TextSpan[] = [];
  const text = log.eventText(row);
  const locator = createLocator(log, row, text);
  visitLines(text, 0, text.length, (field) => {
    const label = field?.label;
    if (field === undefined || label === undefined || !fieldsOf[subject.kind].includes(label.id))
      return;
    const value = text.slice(field.valueStart, field.valueEnd);
    if (namesSubject(subject, value)) spans.push(locator.span(field.valueStart, field.valueEnd));
  });
  return spans;
}

export function firstLineSpan(log: AuditLog, row: number): TextSpan {
  const text = log.eventText(row);
  const end = lineEnd(text, 0);
  const locator = createLocator(log, row, text);
  return locator.span(0, text[end - 1] === '\r' ? end - 1 : end);
}

const fieldsOf: Readonly<Record<EventSubject['kind'], readonly FieldId[]>> = {
  key: ['privateKey', 'publicKey', 'key'],
  user: ['userName', 'targetUserName'],
  session: ['sessionHandle'],
};

function namesSubject(subject: EventSubject, value: string): boolean {
  switch (subject.kind) {
    case 'key':
      return parseDecimal(value) === subject.handle;
    case 'user':
      return isSameUser(value, subject.name);
    case 'session':
      return parseHex(value) === subject.handle;
  }
}

/** @param text the event's text */
function createLocator(log: AuditLog, row: number, text: string): SpanLocator {
  return new SpanLocator(text, 0, log.eventPosition(row));
}
