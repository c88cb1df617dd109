import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { noListing } from '../../log/listings/listing';
import { printable } from '../../log/text/printable';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import { clusterId } from '../../sources/clusterHealth/healthSource';

/** Gives a record the calls on HSMs and backups that CloudTrail was asked for, as a file of them would. */
export function withClusterCalls(
  record: ClusterRecord,
  safety: GroupSafety | undefined,
): ClusterRecord {
  if (safety === undefined) return record;
  const { value: events, unread } = safety.clusterCalls;
  const calls = {
    ...{ events, from: safety.historyFrom * 1000, to: Infinity, isLookUp: true },
    cluster: /^cluster-[\da-z]+$/i.exec(clusterId(safety))?.[0],
    unread: unread === undefined ? undefined : printable(unread, 1000),
  };
  return record.withListing({
    ...noListing,
    problems: [],
    file: 'CloudTrail',
    time: undefined,
    calls,
  });
}
