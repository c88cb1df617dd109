import { clusterId, wroteLately } from '../sources/clusterHealth/healthSource';
import { type ClusterNode, newestEventTime, type StreamNode } from './nodes';

/**
 * `unknown`: CloudHSM has not answered or lists no clusters, or the log group is not named after a
 * cluster.
 */
type Standing = 'exists' | 'gone' | 'unknown';

/**
 * Whether a log group's cluster still exists.
 * @param now Unix ms
 */
export function clusterStanding(node: ClusterNode, now: number): Standing {
  const { cluster, connection } = node;
  const { all = [] } = connection.facts;
  const found = connection.facts.of(cluster);
  if (found !== undefined) return found.state === 'DELETED' ? 'gone' : 'exists';
  if (wroteLately(newestEventTime(node), now)) return 'exists';
  // CloudHSM does not list clusters in linked accounts.
  if (connection.aws?.linkedAccounts === true) return 'unknown';
  return all.length > 0 && /^cluster-[\da-z]+$/.test(clusterId(cluster)) ? 'gone' : 'unknown';
}

/**
 * Whether the HSM that wrote a stream still exists; `unknown` for other streams.
 * @param now Unix ms
 */
export function streamStanding({ stream, parent }: StreamNode, now: number): Standing {
  if (stream.kind !== 'hsm') return 'unknown';
  if (wroteLately(stream.lastEventTime, now)) return 'exists';
  const standing = clusterStanding(parent, now);
  const facts = parent.connection.facts.of(parent.cluster);
  if (standing !== 'exists' || facts === undefined) return standing;
  return facts.hsms.some(({ id }) => id === stream.name) ? 'exists' : 'gone';
}
