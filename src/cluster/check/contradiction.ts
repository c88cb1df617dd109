import { type AuditField, type LogEvent, fieldOf } from '../../log/syntax/auditEvent';
import { timePrecision } from '../../log/event/timeFault';
import type { AuditLog } from '../../log/table/auditLog';
import { millisecondUsecs } from '../../log/time/units';

/**
 * Whether two events differ in a field that both have. Ignores formatting, field order, omitted
 * lines, time precision and characters lost in re-encoding.
 */
export function eventsContradict(
  log: AuditLog,
  one: number,
  otherLog: AuditLog,
  other: number,
): boolean {
  // Most copies are identical.
  if (log.eventText(one) === otherLog.eventText(other)) return false;
  const events = [log.event(one), otherLog.event(other)] as const;
  const apart = Math.abs(log.table.timeUsecs(one) - otherLog.table.timeUsecs(other));
  if (apart > 0 && apart >= Math.max(...events.map(precisionUsecsOf))) return true;
  const values = valuesByField(events[0]);
  for (const [field, value] of valuesByField(events[1])) {
    const its = values.get(field);
    if (its !== undefined && !mayBeSame(its, value)) return true;
  }
  return false;
}

/** The precision of an event's time, in µs. */
function precisionUsecsOf(event: LogEvent): number {
  if (event.kind === 'certificate') return millisecondUsecs;
  const time = fieldOf(event, 'time');
  const isExact = time === undefined || time.text === '' || time.usecs !== time.textUsecs;
  return isExact && time?.usecs !== undefined ? 1 : timePrecision(time?.text ?? '');
}

/** An event's values by field. The first of duplicate labels wins, as elsewhere. */
function valuesByField(event: LogEvent): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  const add = (field: string, value: string | bigint | undefined): void => {
    if (value === undefined || value === '' || values.has(field)) return;
    values.set(field, String(value).replace(/\s+/g, ' '));
  };
  if (event.kind === 'certificate') {
    for (const { label, value } of event.fields) add(label, value);
    return values;
  }
  for (const field of event.fields) addField(field, add);
  return values;
}

function addField(
  field: AuditField,
  add: (field: string, value: string | bigint | undefined) => void,
): void {
  const name = field.id === 'unknown' ? field.label : field.id;
  switch (field.form) {
    case 'time':
      if (name !== 'time') add(name, field.usecs ?? field.textUsecs ?? field.value);
      return;
    case 'number':
      add(name, field.number ?? field.value);
      return;
    case 'named':
      add(name, field.name);
      add(`${name} code`, field.code);
      return;
    case 'response':
      add(name, field.text);
      add(`${name} code`, field.code);
      return;
    case 'text':
      add(name, field.value);
  }
}

/** Replacements for characters lost in a code page conversion. */
const lostLetters = /[?\ufffd]+/g;
const otherLetters = /[^\0-\x7f]+/g;

/** Compares two texts, allowing for non-ASCII characters lost in either. */
function mayBeSame(one: string, other: string): boolean {
  if (one === other) return true;
  const isLost = /[?\ufffd]/.test(one) || /[?\ufffd]/.test(other);
  const plain = (text: string): string => text.replace(otherLetters, '?').replace(lostLetters, '?');
  return isLost && plain(one) === plain(other);
}
