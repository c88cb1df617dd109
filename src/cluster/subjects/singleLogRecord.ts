import type { Steps } from '../../log/collections/slices';
// oxlint-disable-next-line no-restricted-imports -- hovers on one open document keep their own lookup
import { ClusterRecord } from '../record/clusterRecord';
import type { AuditLog } from '../../log/table/auditLog';
import type { RecordLog } from '../record/recordLog';

/**
 * Says what is known of a log besides its events, such as its HSM. Without that, a gap can make it
 * look like a mix of HSMs. Call it before the record is first used.
 */
export function setSingleLogOrigin({ lookups }: AuditLog, describe: () => RecordLog): void {
  lookups.cached('origin', () => describe);
}

function describeOrigin(log: AuditLog): RecordLog {
  const { table, lookups } = log;
  const describeUnnamed = (): RecordLog => ({ table, log, name: '' });
  return lookups.cached('origin', () => describeUnnamed)();
}

/** Who did what, based on this log alone. For a long log, run `prepareSingleLogRecord` first. */
export function getSingleLogRecord(log: AuditLog): ClusterRecord {
  return log.lookups.cached('record', () => new ClusterRecord([describeOrigin(log)]));
}

/** Builds the record of `getSingleLogRecord` in steps of about 1 ms. */
export function* prepareSingleLogRecord(log: AuditLog): Steps<void> {
  const { length, lookups } = log;
  if (lookups.has('record')) return;
  const record = yield* ClusterRecord.buildInSteps([describeOrigin(log)]);
  if (length === log.length) lookups.cached('record', () => record);
}
