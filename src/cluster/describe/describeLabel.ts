import * as l10n from '@vscode/l10n';
import { nameInPath } from '../../log/containers/streamNames';
import type { AuditField, CertificateField } from '../../log/event/auditEvent';
import { inferredLabel, kmsKeyId, labelledHandle } from '../../log/listings/keyLabel';
import type { Description } from '../../log/reference/description';
import { exactOf, type ExactNumber } from '../../log/text/exactNumber';
import { printable } from '../../log/text/printable';
import type { ClusterNames } from '../names/clusterNames';

/** The key handle in a field; undefined for any other field. */
export function handleIn(field: AuditField | CertificateField): ExactNumber | undefined {
  const isKey = field.id === 'privateKey' || field.id === 'publicKey' || field.id === 'key';
  return isKey && 'number' in field && field.number ? exactOf(field.number) : undefined;
}

/**
 * What the listings say about the key in a field; nothing if they give it no label.
 * @param time that of the event, Unix µs
 */
export function describeLabel(
  field: AuditField | CertificateField,
  time: number,
  names: ClusterNames | undefined,
): readonly Description[] {
  const handle = handleIn(field);
  const key = handle === undefined ? undefined : names?.key(handle, time);
  if (key?.label === undefined) return [];
  const facts = [
    [l10n.t('ARN'), kmsKeyId(key.label) && key.label],
    [l10n.t('Type'), key.type],
    [l10n.t('Owner'), key.owner],
  ] as const;
  const file = nameInPath(key.listing.file);
  return [
    {
      title: labelledHandle(key.handle, key.isLabelInferred ? inferredLabel(key.label) : key.label),
      sentences: [
        key.isLabelInferred
          ? l10n.t(
              'Inferred: CloudTrail has a call of AWS KMS at the time of this key’s creation or deletion.',
            )
          : l10n.t('Inferred: {0} lists a key with this number.', printable(file, 96)),
      ],
      facts: facts.flatMap(([name, value]) =>
        value ? [[name, printable(value, 128)] as const] : [],
      ),
      link: undefined,
    },
  ];
}
