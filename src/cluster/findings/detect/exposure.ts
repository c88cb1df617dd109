import * as l10n from '@vscode/l10n';
import type { RecordFacts } from '../activity/recordFacts';
import type { ActionRow } from '../activity/tables/actionTable';
import { formatKeys } from '../keyWords';

/**
 * Says that a listing shows exported keys to be open to any wrapping key.
 * That is the default for a new key, so it is no finding by itself.
 * Source: AWS CloudHSM User Guide, cloudhsm_cli-key-attributes-table.
 */
export function exposureOf(
  rows: readonly ActionRow[],
  { record }: RecordFacts,
): string | undefined {
  if (record.names.listings.length === 0) return undefined;
  const exposed = rows.filter(({ key, time }) => {
    const listed = key && record.names.key(key.handle, time);
    return listed?.isExtractable === true && listed.needsTrustedWrap === false;
  });
  if (exposed.length === 0) return undefined;
  return l10n.t(
    'The key list shows that any wrapping key can export {0}: wrap-with-trusted is not set.',
    formatKeys(
      exposed.flatMap(({ labelledKeys }) => labelledKeys),
      true,
    ),
  );
}
