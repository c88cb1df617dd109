import assert from 'node:assert/strict';
import { clusterState, streamState } from '../../../../src/vscode/sidebar/resourceState';
import type { ClusterNode, StreamNode } from '../../../../src/vscode/sidebar/nodes';
import type { AwsConnection } from '../../../../src/sources/connections/connection';

const now = Date.UTC(2026, 5, 1);
const day = 24 * 60 * 60 * 1000;
const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };
const other = { id: 'cluster-z', state: 'ACTIVE', hsms: [] };

interface Told {
  readonly id: string;
  readonly state: string;
  readonly hsms: readonly { readonly id: string }[];
}

/** A stream with a last event of the given age, and the clusters that CloudHSM lists. */
function streamOf(
  ageMs: number,
  all: readonly Told[],
  aws: AwsConnection = { name: 'prod', region: 'us-east-1' },
): StreamNode {
  const lastEventTime = now - ageMs;
  const stream = { cluster, name: 'hsm-a', kind: 'hsm', arn: undefined, lastEventTime } as const;
  const facts = { all, of: () => all.find(({ id }) => id === cluster.name) };
  const loaded: StreamNode[] = [];
  const parent = { cluster, connection: { aws, facts }, streams: { loaded } };
  const node: StreamNode = { kind: 'stream', parent: parent as unknown as ClusterNode, stream };
  loaded.push(node);
  return node;
}

describe('whether a cluster and its HSMs exist', () => {
  const standings = (...given: Parameters<typeof streamOf>): readonly string[] => {
    const node = streamOf(...given);
    return [clusterState(node.parent, now), streamState(node, now)];
  };

  it('is decided by CloudHSM’s list if that is not empty', () => {
    assert.deepEqual(standings(day, [other]), ['gone', 'gone']);
    const here = { ...other, id: cluster.name };
    assert.deepEqual(standings(day, [here]), ['exists', 'gone']);
    assert.deepEqual(standings(day, [{ ...here, hsms: [{ id: 'hsm-a' }] }]), ['exists', 'exists']);
  });

  it('is unknown if CloudHSM lists nothing, or the connection includes linked accounts', () => {
    assert.deepEqual(standings(day, []), ['unknown', 'unknown']);
    const monitoring = { name: 'all', region: 'us-east-1', linkedAccounts: true } as const;
    assert.deepEqual(standings(day, [other], monitoring), ['unknown', 'unknown']);
  });

  it('is certain after a recent event, whatever CloudHSM lists', () => {
    assert.deepEqual(standings(1000, [other]), ['exists', 'exists']);
    assert.deepEqual(standings(1000, []), ['exists', 'exists']);
  });
});
