import * as l10n from '@vscode/l10n';
import {
  fieldOf,
  type AuditEvent,
  type AuditField,
  type CertificateField,
  type LogEvent,
  type NamedField,
  type NumberField,
} from '../../log/syntax/auditEvent';
import { fieldFacts } from '../../log/reference/fields';
import {
  citeFact,
  hoverTitle,
  inCode,
  prose,
  warningPhrase,
  type HoverDescription,
} from '../../log/reference/hoverDescription';
import type { Phrase } from '../../log/text/phrase';
import type { Locale } from '../../log/time/moments';
import { describeCertificateField } from './describeCertificateField';
import { describeCommand } from './describeCommand';
import { describeKey } from './describeHandle';
import { describeCommandType, describeLogType } from './describeName';
import { describeResponse } from './describeResponse';
import { rebootPhrase, sequencePhrase } from './describeSequence';
import { momentPhrase, timeWarning } from './describeTime';
import { describeUserType, userIdPhrase, userNamePhrase, userTypePhrase } from './describeUser';
import { sessionPhrase } from './describeSender';
import type { HoverContext } from './hoverContext';

/**
 * Explains what the value of a field means in its event, and what to do about a failure.
 * @param context without it, nothing is said of other events
 */
export function describeField(
  field: AuditField | CertificateField,
  event: LogEvent,
  locale: Locale,
  context?: HoverContext,
): HoverDescription {
  if (event.kind === 'certificate' && !('form' in field))
    return describeCertificateField(field, event, locale, context);
  if (event.kind !== 'audit' || !('form' in field))
    throw new RangeError(`the event has no field ${field.id}`);
  const fact = fieldFacts[field.id];
  const isUsed = fieldOf(event, field.id)?.value === field.value;
  const own = isUsed ? describeValue(field, event, locale, context) : {};
  return {
    title: hoverTitle(l10n.t(fact.title), field.id === 'unknown' ? field.label : field.value),
    ...citeFact(fact),
    ...own,
    paragraphs: [repeatedLabelWarning(field, event), ...(own.paragraphs ?? [])],
  };
}

/** Warns about a duplicate label. Everything else uses the first occurrence. */
function repeatedLabelWarning(field: AuditField, event: AuditEvent): Phrase {
  const alike = event.fields.filter(({ id, label }) => id === field.id && label === field.label);
  const [first, second] = alike;
  if (first === undefined || second === undefined) return [];
  return first.labelSpan.offset === field.labelSpan.offset
    ? warningPhrase(
        'This label occurs twice in the event. This first value is used; the other is {0}.',
        inCode(second.value),
      )
    : warningPhrase(
        'This label occurs earlier in the event. The first value is used: {0}.',
        inCode(first.value),
      );
}

/** The parts of a hover that depend on the value. The field's own row gives the rest. */
function describeValue(
  field: AuditField,
  event: AuditEvent,
  locale: Locale,
  context?: HoverContext,
): Partial<HoverDescription> {
  switch (field.form) {
    case 'time':
      return {
        title: hoverTitle(l10n.t(fieldFacts[field.id].title), field.text),
        paragraphs: [timeWarning(field), momentPhrase(field.usecs ?? field.textUsecs, locale)],
      };
    case 'number':
      return describeNumber(field, event, locale, context);
    case 'named':
      return describeNamedValue(field, event, context);
    case 'response':
      return describeResponse(field);
    case 'text':
      if (field.id === 'userId') return { paragraphs: [userIdPhrase(field.value, event, context)] };
      return field.id === 'userName' ? { paragraphs: [userNamePhrase(event)], reference: [] } : {};
  }
}

function describeNumber(
  field: NumberField,
  event: AuditEvent,
  locale: Locale,
  context?: HoverContext,
): Partial<HoverDescription> {
  if (field.number === undefined) return { paragraphs: [prose('This is not a valid number.')] };
  const title = hoverTitle(l10n.t(fieldFacts[field.id].title), field.value, field.number);
  switch (field.id) {
    case 'sequence':
      return { title, paragraphs: [sequencePhrase(field.number, context)] };
    case 'rebootCounter':
      return { title, paragraphs: context ? [rebootPhrase(context)] : [] };
    case 'sessionHandle':
      return { paragraphs: context ? [sessionPhrase(context)] : [] };
    case 'privateKey':
    case 'publicKey':
    case 'key':
      return describeKey(field, event, locale, context);
    default:
      return {};
  }
}

function describeNamedValue(
  field: NamedField,
  event: AuditEvent,
  context?: HoverContext,
): Partial<HoverDescription> {
  switch (field.id) {
    case 'opcode':
      return describeCommand(field, event, context);
    case 'commandType':
      return describeCommandType(field);
    case 'logType':
      return describeLogType(field);
    case 'userType':
      return { ...describeUserType(field), paragraphs: [userTypePhrase(event, 'userName')] };
    case 'targetUserType':
      return { ...describeUserType(field), paragraphs: [userTypePhrase(event, 'targetUserName')] };
    default:
      return {};
  }
}
