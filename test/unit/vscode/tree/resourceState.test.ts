import assert from 'node:assert/strict';
import { clusterState, streamState } from '../../../../src/vscode/tree/resourceState';
import type { ClusterNode, StreamNode } from '../../../../src/vscode/tree/nodes';
import type { AwsConnection } from '../../../../src/sources/model/connection';

const nowMs = Date.UTC(2026, 5, 1);
const dayMs = 24 * 60 * 60 * 1000;
const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };
const other = { id: 'cluster-z', state: 'ACTIVE', hsms: [] };

interface ListedCluster {
  readonly id: string;
  readonly state: string;
  readonly hsms: readonly { readonly id: string }[];
}

/** A stream with a last event of the given age, and the clusters that CloudHSM lists. */
function streamOf(
  ageMs: number,
  all: readonly ListedCluster[],
  aws: AwsConnection = { name: 'prod', region: 'us-east-1' },
): StreamNode {
  const lastEventTime = nowMs - ageMs;
  const stream = { cluster, name: 'hsm-a', kind: 'hsm', arn: undefined, lastEventTime } as const;
  const facts = { all, of: () => all.find(({ id }) => id === cluster.name) };
  const parent = { cluster, connection: { aws, facts } };
  return { kind: 'stream', parent: parent as unknown as ClusterNode, stream };
}

describe('whether a cluster and its HSMs exist', () => {
  const statesOf = (...args: Parameters<typeof streamOf>): readonly string[] => {
    const node = streamOf(...args);
    return [clusterState(node.parent), streamState(node, nowMs)];
  };

  it('is decided by CloudHSM’s list', () => {
    assert.deepEqual(statesOf(dayMs, [other]), ['unlisted', 'unlisted']);
    assert.deepEqual(statesOf(dayMs, []), ['unlisted', 'unlisted']);
    const here = { ...other, id: cluster.name };
    assert.deepEqual(statesOf(dayMs, [here]), ['exists', 'gone']);
    assert.deepEqual(statesOf(dayMs, [{ ...here, hsms: [{ id: 'hsm-a' }] }]), ['exists', 'exists']);
  });

  it('is unknown if the connection includes linked accounts', () => {
    const monitoring = { name: 'all', region: 'us-east-1', linkedAccounts: true } as const;
    assert.deepEqual(statesOf(dayMs, [other], monitoring), ['unknown', 'unknown']);
  });

  it('is “exists” for an HSM with a recent event, whatever CloudHSM lists', () => {
    assert.deepEqual(statesOf(1000, [other]), ['unlisted', 'exists']);
    assert.deepEqual(statesOf(1000, [{ ...other, id: cluster.name }]), ['exists', 'exists']);
  });
});
