import * as l10n from '@vscode/l10n';
import {
  fieldOf,
  type AuditEvent,
  type AuditField,
  type LogEvent,
  type NamedField,
  type NumberField,
  type ResponseField,
  type TimeField,
  type CertificateField,
} from '../../log/event/auditEvent';
import type { LogRow } from './logRow';
import type { Locale } from '../../log/time/moments';
import { printable, quoted } from '../../log/text/printable';
import { fieldFacts, fieldSentences } from '../../log/reference/fields';
import { factSentences, type Description, type ValueWords } from '../../log/reference/description';
import { describeKey, describeSession } from './describeHandle';
import { describeCommandType, describeLogType } from './describeName';
import { describeCommand, describeOutcome } from './describeCommand';
import { describeSequence } from './describeSequence';
import { describeTime } from './describeTime';
import { describeUserName, describeUserType } from './describeUser';
import { describeCertificateField } from './describeCertificateField';

/**
 * Explains what the value of a field means in its event, and what to do about a failure.
 * @param place where the event stands; without it, nothing is said of other events
 */
export function describeField(
  field: AuditField | CertificateField,
  event: LogEvent,
  locale: Locale,
  place?: LogRow,
): Description {
  if (event.kind === 'certificate' && !('form' in field))
    return describeCertificateField(field, event, locale, place?.log);
  if (event.kind !== 'audit' || !('form' in field))
    throw new RangeError(`the event has no field ${field.id}`);
  const fact = fieldFacts[field.id];
  const isUnused = field.id !== 'unknown' && fieldOf(event, field.id)?.value !== field.value;
  const value: ValueWords = isUnused
    ? { sentences: [] }
    : (describeValue(field, event, locale, place) ?? fieldSentences(fact, shownValue(field)));
  const isOwn = value.link !== undefined || value.citations !== undefined;
  const { link, citations } = isOwn ? value : factSentences(fact);
  return {
    title: title(field),
    sentences: [...repetition(field, event), ...value.sentences],
    facts: value.facts ?? [],
    link,
    citations,
  };
}

/** Warns about a duplicate label. Everything else uses the first occurrence. */
function repetition(field: AuditField, event: AuditEvent): readonly string[] {
  const alike = event.fields.filter(({ id, label }) => id === field.id && label === field.label);
  const [first, second] = alike;
  if (first === undefined || second === undefined) return [];
  const isFirst = first.labelSpan.offset === field.labelSpan.offset;
  return [
    isFirst
      ? l10n.t(
          'Warning: this label occurs twice in the event. This first value is used; the other is {0}.',
          quoted(second.value, 96),
        )
      : l10n.t(
          'Warning: this label occurs earlier in the event. The first value is used: {0}.',
          quoted(first.value, 96),
        ),
  ];
}

function title(field: AuditField): string {
  if (field.id === 'unknown') return l10n.t('Unknown label {0}', quoted(field.label, 64));
  return `${l10n.t(fieldFacts[field.id].title)} ${printable(field.value, 96)}`.trimEnd();
}

/** A value inside a sentence. Only numbers go without quotes. */
function shownValue(field: AuditField): string {
  if (field.id === 'unknown') return quoted(field.label, 64);
  const number = field.form === 'number' ? field.number?.toString() : undefined;
  const text = field.id === 'propagationDelay' ? field.value.replace(/^usec:/, '') : field.value;
  const isNumber = field.id !== 'targetUserName' && /^[\d,]{1,96}$/.test(text);
  return number ?? (isNumber ? text : quoted(text, 96));
}

/** @returns undefined if the field's own sentence says all that is known */
function describeValue(
  field: AuditField,
  event: AuditEvent,
  locale: Locale,
  place?: LogRow,
): ValueWords | undefined {
  if (field.form === 'number' && field.number === undefined)
    return { sentences: [l10n.t('{0} is not a valid number.', quoted(field.value, 96))] };
  switch (field.id) {
    case 'time':
    case 'localTime':
    case 'hostTime':
      return describeTime(field as TimeField, locale);
    case 'sequence':
      return describeSequence(field as NumberField, place);
    case 'sessionHandle':
      return describeSession(field as NumberField, place);
    case 'privateKey':
    case 'publicKey':
    case 'key':
      return describeKey(field as NumberField, event, place);
    case 'opcode':
      return describeCommand(field as NamedField, event);
    case 'response':
      return describeOutcome(field as ResponseField, event);
    case 'commandType':
      return describeCommandType(field as NamedField);
    case 'logType':
      return describeLogType(field as NamedField);
    case 'userName':
      return describeUserName(field.value, event);
    case 'userType':
    case 'targetUserType':
      return describeUserType(field as NamedField, event);
    default:
      return undefined;
  }
}
