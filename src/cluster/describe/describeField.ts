import * as l10n from '@vscode/l10n';
import type {
  AuditField,
  NamedField,
  NumberField,
  ResponseField,
  TimeField,
  CertificateField,
} from '../../log/event/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';
import type { Locale } from '../../log/time/moments';
import { printable, quoted } from '../../log/text/printable';
import { fieldFacts } from '../../log/reference/fields';
import { allCitations, factSentences, type Description } from '../../log/reference/description';
import { describeKey, describeSession } from './describeHandle';
import {
  describeCommandType,
  describeLogType,
  describeOpcode,
  describeUserType,
} from './describeName';
import { describeResponse } from './describeResponse';
import { describeSequence } from './describeSequence';
import { describeTime } from './describeTime';
import { describeCertificateField } from './describeCertificateField';

/**
 * Explains a field of an event and its value.
 * @param row the event's row, used to find related events
 */
export function describeField(
  field: AuditField | CertificateField,
  log: AuditLog,
  row: number,
  locale: Locale,
): Description {
  if (!('form' in field)) return describeCertificateField(field, log, locale);
  const value = describeValue(field, log, row, locale);
  const is = factSentences(fieldFacts[field.id]);
  return {
    title: title(field),
    sentences: [...repetition(field, log, row), ...value.sentences, ...is.sentences],
    facts: value.facts,
    link: value.link ?? is.link,
    citations: allCitations(value, is),
  };
}

/** Warns about a duplicate label. Everything else uses the first occurrence. */
function repetition(field: AuditField, log: AuditLog, row: number): readonly string[] {
  const event = log.event(row);
  if (event.kind !== 'audit') return [];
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

function describeValue(
  field: AuditField,
  log: AuditLog,
  row: number,
  locale: Locale,
): Partial<Description> & Pick<Description, 'sentences' | 'facts'> {
  switch (field.id) {
    case 'time':
    case 'localTime':
    case 'hostTime':
      return describeTime(field as TimeField, locale);
    case 'sequence':
      return describeSequence(field as NumberField, log, row);
    case 'sessionHandle':
      return describeSession(log, row);
    case 'privateKey':
    case 'publicKey':
    case 'key':
      return describeKey(field as NumberField, log, row);
    case 'opcode':
      return describeOpcode(field as NamedField);
    case 'commandType':
      return describeCommandType(field as NamedField);
    case 'logType':
      return describeLogType(field as NamedField);
    case 'userType':
    case 'targetUserType':
      return describeUserType(field as NamedField);
    case 'response':
      return describeResponse(field as ResponseField);
    case 'rebootCounter':
    case 'numberOfUsers':
      return decimal(field as NumberField);
    case 'versionNo':
    case 'userId':
    case 'propagationDelay':
    case 'userName':
    case 'mechanism':
    case 'targetUserName':
    case 'targetUserId':
    case 'mfaEnabled':
    case 'operation':
    case 'userIds':
    case 'unknown':
      return { sentences: [], facts: [] };
  }
}

function decimal({ number, value }: NumberField): Pick<Description, 'sentences' | 'facts'> {
  const plain = number?.toString();
  return {
    sentences: [],
    facts: plain === undefined || plain === value ? [] : [[l10n.t('Decimal'), plain]],
  };
}
