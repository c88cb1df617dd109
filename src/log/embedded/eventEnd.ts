/** Separates the fields of an event from the columns and the prose that follow them. */
import type { AuditField, LogEvent, UnparsedLine } from '../syntax/auditEvent';
import { decodeEvent } from '../event/decodeEvent';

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
 * @returns undefined if the first field has a known label, but a value that no HSM prints
 */
export function findEventEnd(
  fields: readonly AuditField[],
  prefix: string | undefined,
): number | undefined {
  const [first] = fields;
  if (first === undefined) return undefined;
  const ids = fields.map(({ id }) => id);
  const firstLength = printedLength(first, prefix);
  if (firstLength === 0) return undefined;
  const repeated = ids.findIndex((id, index) => id !== 'unknown' && ids.indexOf(id) < index - 1);
  const own =
    isOneEvent(fields) && firstLength === first.value.length
      ? fields.slice(0, repeated < 0 ? undefined : repeated)
      : [first];
  const last =
    own.find(hasTextAfterValue) ??
    own.findLast((field) => printedLength(field, prefix) > 0) ??
    first;
  return last.valueSpan.offset + printedLength(last, prefix);
}

/**
 * An event of a raw log without the prose or columns after it. The index keeps those, and reads
 * across gaps, so that nothing is lost.
 * @param text the event's text
 * @returns undefined if its fields are not clearly of one event
 */
export function trimRawEvent(event: LogEvent, text: string): LogEvent | undefined {
  if (event.kind !== 'audit') return event;
  const { fields, span } = event;
  // A damaged value or a new label still has the blank that an HSM puts before the colon.
  const isPrinted = (field: AuditField): boolean =>
    text[field.labelSpan.offset + field.labelSpan.length - span.offset] !== ':' ||
    printedLength(field, '') > 0;
  const own = fields.slice(0, fields.findLastIndex(isPrinted) + 1);
  const last = own.at(-1);
  if (last === undefined || hasGap(own, event.unparsed) || !isOneEvent(own)) return undefined;
  if (own.slice(0, -1).some(hasTextAfterValue)) return undefined;
  if (!hasTextAfterValue(last)) return { ...event, fields: own };
  const end = last.valueSpan.offset + printedLength(last, '') - span.offset;
  return decodeEvent(text, { kind: 'audit', start: 0, end }, span);
}

/** Whether prose stands between two fields, or more blank lines than usual. A double-spaced log has one after each line. */
function hasGap(fields: readonly AuditField[], unparsed: readonly UnparsedLine[]): boolean {
  const lines = fields.map(({ labelSpan }) => labelSpan.line);
  const first = lines[0] ?? 0;
  const last = lines.at(-1) ?? 0;
  if (unparsed.some(({ line }) => line > first && line < last && !lines.includes(line)))
    return true;
  const steps = lines.map((line, index) => line - (lines[index - 1] ?? line));
  const median = steps.toSorted((one, other) => one - other)[Math.floor((steps.length - 1) / 2)];
  return steps.some((step) => step > Math.max(1, median ?? 1));
}

/** What `grep` picks from several events lacks the lines between them. */
function isOneEvent(fields: readonly AuditField[]): boolean {
  const ids = fields.map(({ id }) => id);
  return ids[0] === 'time' || (ids.includes('opcode') && ids.includes('sessionHandle'));
}

/** Whether a column, a closing mark or a remark such as `<-- here` follows a value. A name may contain those. */
function hasTextAfterValue(field: AuditField): boolean {
  if (field.id === 'userName' || field.id === 'targetUserName') return false;
  const length = printedLength(field, '');
  const [printed, rest] = [field.value.slice(0, length), field.value.slice(length)];
  // Nothing belongs after a number or a code, but a response may go on in words.
  const isComplete = field.form !== 'response' && field.form !== 'text' && /^\d|\)$/.test(printed);
  if (isComplete && /^(?:\s+[^\s\d]|[`"'{])/.test(rest)) return true;
  return length > 0 && /^(?: *\t|<\/| +[<←#]| +\/\/)/.test(rest);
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
