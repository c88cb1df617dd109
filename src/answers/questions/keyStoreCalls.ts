import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { trailListing } from '../../log/listings/trailListing';
import { printable } from '../../log/text/printable';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';

/** Gives a record the calls of AWS KMS that CloudTrail was asked for, as a file of them would. */
export function withKeyStoreCalls(
  record: ClusterRecord,
  safety: GroupSafety | undefined,
): ClusterRecord {
  if (safety?.keyStore === undefined) return record;
  const { value, unread } = safety.keyStore;
  const calls = value.flatMap(({ keyStore }) => keyStore ?? []);
  return record.withListing({
    ...trailListing(calls, []),
    file: 'CloudTrail',
    time: undefined,
    lookUp: {
      unread: unread === undefined ? undefined : printable(unread, 1000),
      from: safety.historyFrom * 1000,
    },
  });
}
