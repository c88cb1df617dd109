import type { LogStream } from '../logSource';

/**
 * Classifies a stream by name: an audit log is named after its HSM (`hsm-…`), the certificate
 * storage log after the cluster.
 * @param clusterName the cluster or log group name
 */
export function streamKind(name: string, clusterName: string): LogStream['kind'] {
  if (name.startsWith('hsm-')) return 'hsm';
  const clusterId = clusterName.slice(clusterName.lastIndexOf('/') + 1);
  return name === clusterId ? 'certificates' : 'other';
}
