import type { Steps } from '../../log/collections/slices';
// oxlint-disable-next-line no-restricted-imports -- hovers on one open document keep their own lookup
import { ClusterRecord } from '../record/clusterRecord';
import type { AuditLog } from '../../log/table/auditLog';

/** Who did what, based on this log alone. For a long log, run `prepareSingleLogRecord` first. */
export function getSingleLogRecord({ table, lookups }: AuditLog): ClusterRecord {
  return lookups.cached('record', () => new ClusterRecord([{ table, name: '' }]));
}

/** Builds the record of `getSingleLogRecord` in steps of about 1 ms. */
export function* prepareSingleLogRecord({ table, lookups }: AuditLog): Steps<void> {
  if (lookups.has('record')) return;
  const { length } = table;
  const record = yield* ClusterRecord.buildInSteps([{ table, name: '' }]);
  if (length === table.length) lookups.cached('record', () => record);
}
