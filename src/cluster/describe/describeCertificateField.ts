import * as l10n from '@vscode/l10n';
import type { CertificateEvent, CertificateField } from '../../log/event/auditEvent';
import { outcomeOf } from '../../log/event/outcome';
import type { AuditLog } from '../../log/table/auditLog';
import type { Locale } from '../../log/time/moments';
import { printable, quoted } from '../../log/text/printable';
import {
  certificateOperationByName,
  certificateResponseByName,
} from '../../log/reference/certificateEvents';
import { certificateFieldFacts, fieldSentences } from '../../log/reference/fields';
import { parseDecimal } from '../../log/text/values';
import {
  adviceFacts,
  factSentences,
  type Description,
  type ValueWords,
} from '../../log/reference/description';
import { describeMoment } from './describeTime';
import { formatHex } from '../../log/text/exactNumber';

/** Explains what the value of a field means in its certificate storage event. */
export function describeCertificateField(
  field: CertificateField,
  event: CertificateEvent,
  locale: Locale,
  log?: AuditLog,
): Description {
  const fact = certificateFieldFacts[field.id];
  const isKnown = field.id !== 'unknown';
  const shown = isKnown ? printable(field.value, 96) : quoted(field.label, 64);
  const own = fieldSentences(fact, shown);
  const value = describeValue(field, event, log, locale) ?? own;
  return {
    title: isKnown ? `${l10n.t(fact.title)} ${shown}` : l10n.t('Unknown field {0}', shown),
    sentences: value.sentences,
    facts: value.facts ?? [],
    link: value.link ?? own.link,
    citations: value.citations,
  };
}

/** @returns undefined if the field's own sentence says all that is known */
function describeValue(
  field: CertificateField,
  event: CertificateEvent,
  log: AuditLog | undefined,
  locale: Locale,
): ValueWords | undefined {
  switch (field.id) {
    case 'opCode':
      return describeOperation(unquoted(field), event);
    case 'response': {
      const response = certificateResponseByName(unquoted(field));
      return response && { ...factSentences(response), facts: adviceFacts(response) };
    }
    case 'timestamp': {
      const ms = parseDecimal(field.value);
      return describeMoment(certificateFieldFacts.timestamp, ms && ms * 1000n, field.value, locale);
    }
    case 'objectHandle':
      return describeObject(field, log);
    case 'attributes':
      return field.value === 'null'
        ? { sentences: [l10n.t('This event names no changed attributes.')] }
        : undefined;
    case 'unknown':
      return undefined;
  }
}

function describeOperation(name: string, event: CertificateEvent): ValueWords | undefined {
  const operation = certificateOperationByName(name);
  if (operation === undefined) return undefined;
  const { objectHandle: handle, response = '' } = event;
  const call = [l10n.t('In PKCS #11'), operation.causedBy] as const;
  if (outcomeOf(event) === 'failure') {
    const failed = l10n.t('“{0}” failed: {1}.', l10n.t(operation.short), printable(response, 96));
    const advice = adviceFacts(certificateResponseByName(response) ?? {});
    return { ...factSentences(operation, failed), facts: [...advice, call] };
  }
  const isDone = outcomeOf(event) === 'success' && typeof handle === 'bigint';
  const done = isDone ? `${l10n.t(operation.done, handle.toString())}.` : undefined;
  return { ...factSentences(operation, done), facts: [call] };
}

function describeObject({ value }: CertificateField, log?: AuditLog): ValueWords {
  const handle = parseDecimal(value);
  if (handle === undefined) {
    const sentence =
      value === 'null'
        ? l10n.t('There is no handle, as when a certificate could not be stored.')
        : l10n.t('{0} is not a valid number.', quoted(value, 96));
    return { sentences: [sentence] };
  }
  const others = log && Math.max(0, log.lookups.onKey(handle).length - 1);
  return {
    ...fieldSentences(certificateFieldFacts.objectHandle, handle.toString()),
    facts: [
      ...(others === undefined ? [] : [[l10n.t('Other events on it'), String(others)] as const]),
      [l10n.t('Hex'), formatHex(handle)],
    ],
  };
}

/** Strips the quotes. Known names contain no JSON escapes. */
function unquoted({ value }: CertificateField): string {
  return value.replace(/^"|"$/g, '');
}
