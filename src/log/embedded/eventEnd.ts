/** Tells the fields of an event from the columns and the prose that follow them. */
import type { AuditField } from '../event/auditEvent';

/** How a value starts if an HSM has printed it. */
const printedValues: Readonly<Record<AuditField['form'], RegExp>> = {
  time: /^[\d/]{8}\s+[\d:.]+,?\s*usecs?:\s*\d{15,}/,
  number: /^\d(?:[\w.+]*\w)?/,
  named: /^[A-Z]\w*(?: \w+){0,2} ?\(\d\w*\)|^[A-Z]+_\w+/,
  response:
    /^(?:\w+ ?: ?)?HSM (?:Return|Error) ?: ?(?:SUCCESS|RET_\w+|\w(?:(?:[\w'/().-]|[,:]? (?! ))*[\w).])?)/,
  text: /^\d+(?:(?:, ?| )\d{1,5}\b)+|^[\w.:-]*\w(?: ?\(\w+\))?/,
};

/**
 * The offset at which the event ends that starts with these fields. If they are not clearly of one
 * event, that is the end of the first.
 * @param prefix what precedes the event on its line; undefined inside a string or a cell
 * @returns undefined if the first field only borrows a label
 */
export function findEventEnd(
  fields: readonly AuditField[],
  prefix: string | undefined,
): number | undefined {
  const [first] = fields;
  if (first === undefined) return undefined;
  const ids = fields.map(({ id }) => id);
  // What `grep` picks from several events lacks the lines between them.
  const isOneEvent =
    first.id === 'time' || (ids.includes('opcode') && ids.includes('sessionHandle'));
  const firstLength = printedLength(first, prefix);
  if (firstLength === 0) return undefined;
  const repeated = ids.findIndex((id, index) => id !== 'unknown' && ids.indexOf(id) < index - 1);
  const own =
    isOneEvent && firstLength === first.value.length
      ? fields.slice(0, repeated < 0 ? undefined : repeated)
      : [first];
  const last = own.findLast((field) => printedLength(field, prefix) > 0) ?? first;
  return last.valueSpan.offset + printedLength(last, prefix);
}

/** The length of a value without what follows it; 0 if an HSM would not print it. */
function printedLength(field: AuditField, prefix: string | undefined): number {
  const { id, form, value, valueSpan } = field;
  if (id === 'unknown') return prefix === undefined ? valueSpan.length : 0;
  if (id === 'userName' || id === 'targetUserName') {
    if (prefix === undefined) return value.length;
    // A name may contain any delimiter that its line does not use.
    const delimiters = ['\t', ...(prefix.match(/[,;|`']/g) ?? [])].join('');
    return value.replace(new RegExp(`[${delimiters}].*`), '').trimEnd().length;
  }
  const length = printedValues[form].exec(value)?.[0].length ?? 0;
  // Details are numbers, constants, `yes` or `no`.
  const isProse = form === 'text' && /^(?:[A-Z][a-z]{3}|[a-z]+ [a-z])/.test(value);
  return isProse ? 0 : length;
}
