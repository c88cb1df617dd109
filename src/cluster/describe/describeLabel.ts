import * as l10n from '@vscode/l10n';
import { lastPathPart } from '../../log/syntax/streamNames';
import type { AuditField, CertificateField } from '../../log/syntax/auditEvent';
import { inferredLabel, kmsKeyId, formatKeyLabel } from '../../log/event/keyLabel';
import { inCode, prose } from '../../log/reference/hoverDescription';
import { toExactNumber, type ExactNumber } from '../../log/text/exactNumber';
import { joinPhrases, type Phrase } from '../../log/text/phrase';
import type { HoverContext } from './hoverContext';

/** The key handle in a field; undefined for any other field. */
export function keyHandleOfField(field: AuditField | CertificateField): ExactNumber | undefined {
  const isKey = field.id === 'privateKey' || field.id === 'publicKey' || field.id === 'key';
  return isKey && 'number' in field && field.number ? toExactNumber(field.number) : undefined;
}

/** What the listings say about a key at the time of an event; undefined if they give it no label. */
export function describeLabel(
  handle: bigint,
  context: HoverContext | undefined,
): { readonly label: string; readonly details: Phrase } | undefined {
  const key = context?.names?.key(toExactNumber(handle), context.log.table.timeUsecs(context.row));
  if (key?.label === undefined) return undefined;
  const facts = [
    [l10n.t('ARN'), kmsKeyId(key.label) && key.label],
    [l10n.t('Type'), key.type],
    [l10n.t('Owner'), key.owner],
  ] as const;
  const origin = key.isLabelInferred
    ? prose(
        'The label is inferred: CloudTrail has a call of AWS KMS at the time of this key’s creation or deletion.',
      )
    : prose(
        'The label is inferred: {0} lists this number.',
        inCode(lastPathPart(key.listing.file)),
      );
  return {
    label: formatKeyLabel(key.isLabelInferred ? inferredLabel(key.label) : key.label),
    details: joinPhrases([
      origin,
      ...facts.map(([name, value]) => (value ? prose('{0}: {1}.', name, inCode(value, 128)) : [])),
    ]),
  };
}
