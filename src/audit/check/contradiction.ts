import { type AuditField, type LogEvent, fieldOf } from '../event/auditEvent';
import { timeUnit } from '../event/timeFault';
import type { AuditLog } from '../table/auditLog';

/**
 * Whether two events say different things: a field that both have is not the same in them. How it is printed, in which
 * order and with which blanks, is nothing that an event says; nor is a line that a tool has left out, a part of a second
 * that one of them does not know, or a letter that was lost.
 */
export function contradict(log: AuditLog, one: number, other: number): boolean {
  // Most copies are the same to the letter.
  if (log.eventText(one) === log.eventText(other)) return false;
  const events = [log.event(one), log.event(other)] as const;
  const apart = Math.abs(log.table.time(one) - log.table.time(other));
  if (apart > 0 && apart >= Math.max(...events.map(unitOf))) return true;
  const said = saidIn(events[0]);
  for (const [field, value] of saidIn(events[1])) {
    const its = said.get(field);
    if (its !== undefined && !mayBeSame(its, value)) return true;
  }
  return false;
}

/** How exact the time of an event is, in µs. */
function unitOf(event: LogEvent): number {
  if (event.kind === 'certificate') return 1000;
  const time = fieldOf(event, 'time');
  const isExact = time === undefined || time.text === '' || time.usecs !== time.textUsecs;
  return isExact && time?.usecs !== undefined ? 1 : timeUnit(time?.text ?? '');
}

/** What an event says, by field; of a label that is there twice the first one counts, as everywhere. */
function saidIn(event: LogEvent): ReadonlyMap<string, string> {
  const said = new Map<string, string>();
  const add = (field: string, value: string | bigint | undefined): void => {
    if (value === undefined || value === '' || said.has(field)) return;
    said.set(field, String(value).replace(/\s+/g, ' '));
  };
  if (event.kind === 'certificate') {
    for (const { label, value } of event.fields) add(label, value);
    return said;
  }
  for (const field of event.fields) addField(field, add);
  return said;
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

/** What stands for letters that a code page did not have, or that were read in another one. */
const lostLetters = /[?\ufffd]+/g;
const otherLetters = /[^\0-\x7f]+/g;

/** Whether two texts are the same but for letters beyond ASCII that were lost in one of them. */
function mayBeSame(one: string, other: string): boolean {
  if (one === other) return true;
  const isLost = /[?\ufffd]/.test(one) || /[?\ufffd]/.test(other);
  const plain = (text: string): string => text.replace(otherLetters, '?').replace(lostLetters, '?');
  return isLost && plain(one) === plain(other);
}
