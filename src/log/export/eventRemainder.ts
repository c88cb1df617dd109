import type {
  AuditEvent,
  AuditField,
  CertificateEvent,
  CertificateField,
  FieldId,
} from '../syntax/auditEvent';
import { opcodeDisagrees } from '../reference/opcodes';

/** Stable warning codes for exported events. */
export type EventWarning =
  /** `usecs` is missing; `time` comes from the date text. */
  | 'time-from-text'
  /** The date text and `usecs` disagree; `time` comes from `usecs`. */
  | 'time-mismatch'
  /** The opcode's name and number contradict the published ones. */
  | 'opcode-mismatch'
  /** A value could not be parsed; it is in `other` as printed. */
  | 'unreadable-value'
  /** A label occurs twice. The first is used, and the other line is in `unparsed`. */
  | 'repeated-label'
  /** A certificate event is not a complete JSON object. */
  | 'cut-event';

type PrintedField = AuditField | CertificateField;

/**
 * Collects warnings and the parts of an event that have no key or column, so that no export loses a
 * line. Each getter returns undefined if it has nothing.
 */
export class EventRemainder {
  private readonly values = new Map<string, string>();
  private readonly lines: string[] = [];
  private readonly warningCodes = new Set<EventWarning>();

  /** @param text the text that the event's spans refer to */
  constructor(private readonly text: string) {}

  /** Printed values by label. */
  get other(): Readonly<Record<string, string>> | undefined {
    if (this.values.size === 0) return undefined;
    // The format keeps the printed order. A plain object would list a label such as `12` first.
    return new Proxy(Object.fromEntries(this.values), { ownKeys: () => [...this.values.keys()] });
  }

  /** Lines with no label or a duplicate one. */
  get unparsed(): readonly string[] | undefined {
    return this.lines.length === 0 ? undefined : this.lines;
  }

  get warnings(): readonly EventWarning[] | undefined {
    return this.warningCodes.size === 0 ? undefined : [...this.warningCodes];
  }

  addOther(field: PrintedField): void {
    if (this.values.has(field.label)) this.addRepeated(field);
    else this.values.set(field.label, field.value);
  }

  /** Keys must be unique, so a duplicate is kept as a raw line. */
  addRepeated({ id, labelSpan, value, valueSpan: { offset, length } }: PrintedField): void {
    this.warningCodes.add('repeated-label');
    // The text after an unknown label may hold a password, which `value` masks.
    const printed = id === 'unknown' ? value : this.text.slice(offset, offset + length);
    this.lines.push(this.text.slice(labelSpan.offset, offset) + printed);
  }

  /** Like `addRepeated`, including the opening quote of a JSON key. */
  addRepeatedMember({ labelSpan, valueSpan }: CertificateField): void {
    this.warningCodes.add('repeated-label');
    this.lines.push(this.text.slice(labelSpan.offset - 1, valueSpan.offset + valueSpan.length));
  }

  addUnreadable(field: PrintedField): void {
    this.warningCodes.add('unreadable-value');
    this.addOther(field);
  }

  addCut(): void {
    this.warningCodes.add('cut-event');
  }

  addUnparsed({ unparsed }: AuditEvent): void {
    for (const { text } of unparsed) this.lines.push(text);
  }

  /** Checks a standard field, and keeps its raw value if the parsed form would lose something. */
  checkField(field: AuditField): void {
    const warning = warningOf(field);
    if (warning !== undefined) this.warningCodes.add(warning);
    const hasRest = field.form === 'time' && hasTimeRest(field);
    if (hasRest) this.warningCodes.add('unreadable-value');
    if (hasRest || warning === 'unreadable-value' || warning === 'time-mismatch') {
      this.addOther(field);
    }
  }
}

function warningOf(field: AuditField): EventWarning | undefined {
  switch (field.form) {
    case 'time': {
      const { usecs, textUsecs } = field;
      if (usecs === undefined) {
        return textUsecs === undefined ? 'unreadable-value' : 'time-from-text';
      }
      return textUsecs === undefined || textUsecs === usecs ? undefined : 'time-mismatch';
    }
    case 'number':
      return field.number === undefined ? 'unreadable-value' : undefined;
    case 'named':
      if (field.id === 'opcode') return opcodeDisagrees(field) ? 'opcode-mismatch' : undefined;
      return field.id === 'commandType' ? undefined : codeWarning(field.code); // exported as a hex string
    case 'response':
      return codeWarning(field.code);
    case 'text':
      return undefined;
  }
}

function codeWarning(code: bigint | undefined): EventWarning | undefined {
  return code === undefined || isExactNumber(code) ? undefined : 'unreadable-value';
}

/** Whether the value survives a round trip as a JSON number. */
export function isExactNumber(code: bigint): boolean {
  return code <= BigInt(Number.MAX_SAFE_INTEGER);
}

/** Collects a certificate event's unknown, duplicate and wrongly typed members. */
export function certificateRemainder(event: CertificateEvent, text: string): EventRemainder {
  const remainder = new EventRemainder(text);
  const labels = new Set<string>();
  for (const field of event.fields) {
    const { id, label } = field;
    if (labels.has(label)) remainder.addRepeatedMember(field);
    else if (id === 'unknown') remainder.addOther(field);
    else if (event[id] === undefined) remainder.addUnreadable(field);
    labels.add(label);
  }
  if (!event.complete) remainder.addCut();
  return remainder;
}

/** Whether a `Time` line has an unparsable part or trailing text. */
function hasTimeRest(field: AuditField & { readonly form: 'time' }): boolean {
  const { value, valueSpan, text, textUsecs, usecsSpan } = field;
  const end =
    usecsSpan === undefined ? text.length : usecsSpan.offset + usecsSpan.length - valueSpan.offset;
  const isDate = text === '' || textUsecs !== undefined;
  return !isDate || value.slice(end).trim() !== '';
}

const standardFields = [
  'time',
  'sequence',
  'rebootCounter',
  'commandType',
  'opcode',
  'sessionHandle',
  'response',
  'logType',
  'userName',
  'userType',
  'userId',
  'targetUserName',
  'targetUserType',
  'targetUserId',
  'privateKey',
  'publicKey',
  'key',
] as const satisfies readonly FieldId[];

/** A field with its own key or column in exports. All others go into `other`. */
export type StandardField = (typeof standardFields)[number];

const standardIds: ReadonlySet<FieldId> = new Set(standardFields);

export function isStandardField(id: FieldId): id is StandardField {
  return standardIds.has(id);
}
