import { outcomeOf } from '../event/outcome';
import type { LogEvent } from '../syntax/auditEvent';
import type { EmbeddedField } from './embeddedFields';

/** package.json declares a colour for each, such as `cloudhsm.opcodeForeground`. */
export const fieldColours = ['opcode', 'commandType', 'success', 'failure'] as const;
export type FieldColour = (typeof fieldColours)[number];

/** If each field is a record or a column, an event's opcode and response are within so many characters. */
const maxDistance = 1024;

/** The colour of a field's value. A name in a sentence, a query or a table of counts has none. */
export function colourOfField(found: EmbeddedField, piece: string): FieldColour | undefined {
  const { field, event, start, end } = found;
  if (event.fields.length === 1) {
    const near = piece.slice(Math.max(0, start - maxDistance), end + maxDistance);
    const isInSentence = /(?:[a-z] |`)$/.test(piece.slice(Math.max(0, start - 2), start));
    const hasCode = /^\d|\)$/.test(field.value);
    if (isInSentence || !hasCode || !near.includes('(0x') || !/\d:\s?HSM\s/.test(near))
      return undefined;
  }
  return colourInEvent(field, event);
}

export function colourInEvent(
  field: EmbeddedField['field'],
  event: LogEvent,
): FieldColour | undefined {
  if (field.id === 'opcode' || field.id === 'opCode') return 'opcode';
  if (field.id === 'commandType') return 'commandType';
  const outcome = field.id === 'response' ? outcomeOf(event) : 'unknown';
  return outcome === 'unknown' ? undefined : outcome;
}
