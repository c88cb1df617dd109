import type { AuditField, CertificateField, LogEvent } from '../audit/event/auditEvent';
import { outcomeOf } from '../audit/event/outcome';
import { printableLines } from '../audit/text/printable';
import type { Details, RawLook } from './shown';

/** An event's text as lines, highlighted like the grammar does. */
export function rawLines(event: LogEvent, text: string): Details['raw'] {
  const lines: { readonly text: string; readonly look: RawLook }[][] = [[]];
  let at = 0;
  const add = (end: number, look: RawLook): void => {
    if (end <= at) return;
    for (const [index, piece] of printableLines(text.slice(at, end)).split('\n').entries()) {
      if (index > 0) lines.push([]);
      if (piece !== '') lines.at(-1)?.push({ text: piece, look });
    }
    at = end;
  };
  for (const field of event.fields) {
    const { labelSpan, valueSpan } = field;
    add(labelSpan.offset, 'plain');
    add(labelSpan.offset + labelSpan.length, 'label');
    add(valueSpan.offset, 'plain');
    add(valueSpan.offset + valueSpan.length, lookOf(field, event));
  }
  add(text.length, 'plain');
  return lines;
}

function lookOf(field: AuditField | CertificateField, event: LogEvent): RawLook {
  if (field.id === 'response') return outcomeOf(event) === 'failure' ? 'failed' : 'number';
  if (!('form' in field)) return /^[\d-]/.test(field.value) ? 'number' : 'string';
  switch (field.form) {
    case 'time':
    case 'number':
      return 'number';
    case 'named':
      return 'constant';
    case 'response':
    case 'text':
      return 'string';
  }
}
