import * as l10n from '@vscode/l10n';
import type { CertificateField } from '../../log/event/auditEvent';
import type { AuditLog } from '../../log/table/auditLog';
import type { Locale } from '../../log/time/moments';
import { printable, quoted } from '../../log/text/printable';
import {
  certificateOperationByName,
  certificateResponseByName,
} from '../../log/reference/certificateEvents';
import { certificateFieldFacts } from '../../log/reference/fields';
import { parseDecimal } from '../../log/text/values';
import {
  allCitations,
  factSentences,
  type Description,
  adviceFacts,
} from '../../log/reference/description';
import { momentFacts } from './describeTime';
import { formatHex } from '../../log/text/exactNumber';

type Value = Pick<Description, 'sentences' | 'facts' | 'citations'>;

const nothing: Value = { sentences: [], facts: [] };

/** Explains a field of a certificate storage event and its value. */
export function describeCertificateField(
  field: CertificateField,
  log: AuditLog,
  locale: Locale,
): Description {
  const fact = certificateFieldFacts[field.id];
  const value = describeValue(field, log, locale);
  const is = factSentences(fact);
  return {
    title:
      field.id === 'unknown'
        ? l10n.t('Unknown field {0}', quoted(field.label, 64))
        : `${l10n.t(fact.title)} ${printable(field.value, 96)}`,
    sentences: [...value.sentences, ...is.sentences],
    facts: value.facts,
    link: is.link,
    citations: allCitations(value, is),
  };
}

function describeValue(field: CertificateField, log: AuditLog, locale: Locale): Value {
  switch (field.id) {
    case 'opCode': {
      const operation = certificateOperationByName(unquoted(field));
      return operation === undefined ? unknown(field) : { ...factSentences(operation), facts: [] };
    }
    case 'response': {
      const response = certificateResponseByName(unquoted(field));
      if (response === undefined) return unknown(field);
      return { ...factSentences(response), facts: adviceFacts(response) };
    }
    case 'timestamp': {
      const ms = parseDecimal(field.value);
      return ms === undefined ? nothing : { sentences: [], facts: momentFacts(ms * 1000n, locale) };
    }
    case 'objectHandle': {
      const handle = parseDecimal(field.value);
      if (handle === undefined) return nothing;
      const count = Math.max(0, log.lookups.onKey(handle).length - 1);
      return {
        sentences: [l10n.t('Other events in this document on this object: {0}.', count)],
        facts: [[l10n.t('Hex'), formatHex(handle)]],
      };
    }
    case 'attributes':
    case 'unknown':
      return nothing;
  }
}

/** Strips the quotes. Known names contain no JSON escapes. */
function unquoted({ value }: CertificateField): string {
  return value.replace(/^"|"$/g, '');
}

function unknown({ value }: CertificateField): Value {
  return {
    sentences: [l10n.t('The meaning of {0} is not known.', printable(value, 96))],
    facts: [],
  };
}
