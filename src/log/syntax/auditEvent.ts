/**
 * A parsed event, with the position of every part. There are two kinds: audit events from an HSM
 * (labelled lines) and certificate storage events (JSON objects). Values are not interpreted here;
 * see `cluster/describe/`.
 */
import type { FieldLabel } from './labels';

/** A text range. Zero-based and in UTF-16 code units, as in VS Code. */
export interface TextSpan {
  readonly offset: number;
  readonly length: number;
  readonly line: number;
  readonly column: number;
}

/** The fields that are known by their label, whatever its spacing. `unknown` is any other label. */
export type FieldId = keyof FieldForms;

interface FieldBase {
  readonly id: FieldId;
  /** As printed, without the colon: `Sequence No`. */
  readonly label: string;
  readonly labelSpan: TextSpan;
  /** As printed, without surrounding blanks. Passwords after an unknown label are masked. */
  readonly value: string;
  readonly valueSpan: TextSpan;
}

/** `12/19/17 21:01:17.140812, usecs:1513717277140812`. */
export interface TimeField extends FieldBase {
  readonly form: 'time';
  /** The date text, `12/19/17 21:01:17.140812`. */
  readonly text: string;
  readonly textSpan: TextSpan;
  /** The date text as Unix µs (UTC, years 2000 to 2099); undefined if it is invalid. */
  readonly textUsecs: bigint | undefined;
  /** Unix µs. Takes precedence over the date text. */
  readonly usecs: bigint | undefined;
  readonly usecsSpan: TextSpan | undefined;
}

/** `0x1d` or `131079`; 64 bits are kept. */
export interface NumberField extends FieldBase {
  readonly form: 'number';
  /** Undefined when the value is not a number in the field's notation. */
  readonly number: bigint | undefined;
}

/** `CN_LOGIN (0xd)` or `MGMT_USER_DETAILS_LOG (2)`. */
export interface NamedField extends FieldBase {
  readonly form: 'named';
  readonly name: string;
  readonly nameSpan: TextSpan;
  /** Undefined when no code in parentheses follows the name. */
  readonly code: bigint | undefined;
  readonly codeSpan: TextSpan | undefined;
}

/** `0:HSM Return: SUCCESS` or `163:HSM Error: RET_USER_LOGIN_FAILURE`. */
export interface ResponseField extends FieldBase {
  readonly form: 'response';
  readonly code: bigint | undefined;
  readonly codeSpan: TextSpan | undefined;
  /** `return` for `HSM Return:`, `error` for `HSM Error:`. */
  readonly verdict: 'return' | 'error' | undefined;
  /** What follows the verdict: `SUCCESS`. */
  readonly text: string;
  readonly textSpan: TextSpan;
}

/** Any other value: a user name, an unknown label's value. Hostile text. */
export interface TextField extends FieldBase {
  readonly form: 'text';
}

export type AuditField = TimeField | NumberField | NamedField | ResponseField | TextField;

/** An event that an HSM wrote. */
export interface AuditEvent {
  readonly kind: 'audit';
  /** Excludes the final line break. */
  readonly span: TextSpan;
  /** In printed order, including duplicates. */
  readonly fields: readonly AuditField[];
  /** Lines inside the event that have no label. */
  readonly unparsed: readonly UnparsedLine[];
}

export interface UnparsedLine extends TextSpan {
  /** Trimmed, with passwords masked. Hostile text. */
  readonly text: string;
}

/** One member of a certificate-storage JSON object. */
export interface CertificateField {
  readonly id: 'objectHandle' | 'opCode' | 'response' | 'attributes' | 'timestamp' | 'unknown';
  /** The key as printed, without its quotes. */
  readonly label: string;
  readonly labelSpan: TextSpan;
  /** The value as printed, with its quotes or brackets. */
  readonly value: string;
  readonly valueSpan: TextSpan;
}

/** A PKCS #11 certificate storage event, from the stream named after the cluster. */
export interface CertificateEvent {
  readonly kind: 'certificate';
  readonly span: TextSpan;
  readonly fields: readonly CertificateField[];
  /** May exceed 2^53. Printed as `null` on failure; undefined if absent or not an integer. */
  readonly objectHandle: bigint | null | undefined;
  readonly opCode: string | undefined;
  readonly response: string | undefined;
  readonly attributes: readonly string[] | null | undefined;
  /** Unix ms. */
  readonly timestamp: bigint | undefined;
  /** False when the object was cut short or is not well-formed JSON. */
  readonly complete: boolean;
}

export type LogEvent = AuditEvent | CertificateEvent;

interface FieldOfForm {
  readonly time: TimeField;
  readonly hex: NumberField;
  readonly decimal: NumberField;
  readonly named: NamedField;
  readonly response: ResponseField;
  readonly text: TextField;
}

/** The field type for each id. */
type FieldForms = { readonly [Row in FieldLabel as Row['id']]: FieldOfForm[Row['form']] } & {
  readonly unknown: TextField;
};

/** The first field with this id. */
export function fieldOf<Id extends FieldId>(event: AuditEvent, id: Id): FieldForms[Id] | undefined {
  return event.fields.find((field) => field.id === id) as FieldForms[Id] | undefined;
}
