import { dayMs } from '../../log/time/units';
import {
  type ClusterFacts,
  clusterId,
  type HsmFacts,
  loggedRecently,
} from '../../sources/model/healthSource';
import { defaultLogGroupPrefix } from '../../sources/model/connection';
import type { Cluster } from '../../sources/model/logGroup';
import { type ClusterNode, type ConnectionNode, type NoLogsNode, type StreamNode } from './nodes';
import { isMissingGroup } from '../../sources/noLogs/unloggedCluster';
import { logGroupNameOf } from '../../sources/model/arn';

/**
 * `unlisted`: the cluster was deleted, or the log group is a copy from another account or region.
 * `unknown`: CloudHSM has not answered, or the log group is not named after a cluster.
 */
type ResourceState = 'exists' | 'gone' | 'unlisted' | 'unknown';

/** Whether a log group's cluster still exists. */
export function clusterState({ cluster, connection }: ClusterNode): ResourceState {
  const found = connection.facts.of(cluster);
  if (found !== undefined) return found.state === 'DELETED' ? 'gone' : 'exists';
  // CloudHSM does not list clusters in linked accounts.
  if (connection.aws?.linkedAccounts === true) return 'unknown';
  if (connection.facts.all === undefined) return 'unknown';
  return /^cluster-[\da-z]+$/.test(clusterId(cluster)) ? 'unlisted' : 'unknown';
}

/** Whether the HSM that wrote a stream still exists; `unknown` for other streams. */
export function streamState({ stream, parent }: StreamNode, nowMs: number): ResourceState {
  if (stream.kind !== 'hsm') return 'unknown';
  if (loggedRecently(stream.lastEventTime, nowMs)) return 'exists';
  const state = clusterState(parent);
  const facts = parent.connection.facts.of(parent.cluster);
  if (state !== 'exists' || facts === undefined) return state;
  return facts.hsms.some(({ id }) => id === stream.name) ? 'exists' : 'gone';
}

/**
 * Older clusters did not get the role automatically. Source: AWS CloudHSM User Guide,
 * "Service-linked roles".
 */
const automaticRoleSince = Date.UTC(2018, 0, 20);

export function cloudHsmLogGroup(id: string): string {
  return `${defaultLogGroupPrefix}${id}`;
}

/** The clusters missing from a connection's loaded log groups. Empty until the facts are read. */
export function unloggedClusters({
  aws,
  clusters,
  facts,
}: ConnectionNode): readonly ClusterFacts[] {
  const listed = clusters.loaded.map(({ cluster }) => cluster.logGroup);
  return unloggedAmong(facts.all ?? [], listed, aws?.logGroupPrefix);
}

/**
 * The clusters in `facts` that have no log group.
 * @param listed the existing log groups
 * @param prefix the connection's log group prefix
 */
export function unloggedAmong(
  facts: readonly ClusterFacts[],
  listed: readonly string[],
  prefix = defaultLogGroupPrefix,
): readonly ClusterFacts[] {
  const logGroups = new Set(listed.map(logGroupNameOf));
  return facts.filter(({ id, state }) => {
    const logGroup = cloudHsmLogGroup(id);
    return state !== 'DELETED' && logGroup.startsWith(prefix) && !logGroups.has(logGroup);
  });
}

/** Describes a cluster by the log group it would have. */
export function unloggedCluster({ id }: ClusterFacts): Cluster {
  return { logGroup: cloudHsmLogGroup(id), name: id, arn: undefined };
}

/** A cluster's HSMs that have no stream. Empty until all streams are loaded. */
export function hsmsWithoutStreams({
  cluster,
  connection,
  streams,
}: ClusterNode): readonly HsmFacts[] {
  if (streams.hasMore || streams.error !== undefined) return [];
  const names = new Set(streams.loaded.map(({ stream }) => stream.name));
  const { hsms } = connection.facts.of(cluster) ?? { hsms: [] };
  return hsms.filter(({ id }) => !names.has(id));
}

/** Possible reasons why a cluster has no streams, likeliest first, followed by the check. */
export function noLogsReasons(node: ClusterNode, nowMs: number): readonly NoLogsNode['reason'][] {
  if (node.hasLogGroup && !lacksStreams(node)) return [];
  const facts = node.connection.facts.of(node.cluster);
  if (facts?.hsms.length === 0 && facts.state !== 'DELETED') return ['noHsm', 'check'];
  if (node.hasLogGroup) return ['check'];
  const created = facts?.createdMs;
  if (created !== undefined && nowMs - created < dayMs) return ['new', 'role', 'check'];
  if (created !== undefined && created < automaticRoleSince) return ['role', 'region', 'check'];
  return ['new', 'role', 'region', 'check'];
}

/** Whether a listed log group has turned out to be empty or gone. */
function lacksStreams({ streams }: ClusterNode): boolean {
  const { error, filter, hasMore, loaded } = streams;
  if (error !== undefined) return isMissingGroup(error);
  return filter === undefined && !hasMore && loaded.length === 0;
}
