import * as l10n from '@vscode/l10n';
import { capitalised } from '../../../log/text/printable';
import type { AuditContext } from '../activity/auditContext';
import { formatKeys } from '../activity/keyWording';
import { actsOf } from '../detect/finding';
import { formatLength } from '../../phrases';
import { firstOfEach } from '../../series';
import type { DescribedFinding } from './describedFinding';

const maxWrappingKeys = 2;

/** Says which wrapping keys of a finding had only just been created or imported. */
export function describeNewWrappingKeys(
  { plain }: DescribedFinding,
  { thresholds }: AuditContext,
): readonly string[] {
  const exports = actsOf(plain).filter(({ verb }) => verb === 'export');
  const firsts = firstOfEach(exports, ({ wrappingKey }) => wrappingKey);
  return firsts
    .slice(0, maxWrappingKeys)
    .flatMap(({ wrappingEntry, labelledWrappingKey, timeUsecs }) => {
      const { created, origin } = wrappingEntry ?? {};
      if (created === undefined || labelledWrappingKey === undefined) return [];
      if (timeUsecs - created.timeUsecs >= thresholds.newKeyAge) return [];
      const key =
        firsts.length === 1
          ? l10n.t('The wrapping key')
          : capitalised(formatKeys([labelledWrappingKey]));
      const age = formatLength(timeUsecs - created.timeUsecs);
      return origin === 'imported'
        ? l10n.t(
            '{0} had been imported {1} earlier, so someone outside the cluster may know it.',
            key,
            age,
          )
        : l10n.t('{0} had been created {1} earlier.', key, age);
    });
}
