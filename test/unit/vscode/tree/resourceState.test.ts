import assert from 'node:assert/strict';
import { clusterState, streamState } from '../../../../src/vscode/tree/resourceState';
import type { ClusterNode, StreamNode } from '../../../../src/vscode/tree/nodes';
import type { AwsConnection } from '../../../../src/sources/model/connection';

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
  const parent = { cluster, connection: { aws, facts } };
  return { kind: 'stream', parent: parent as unknown as ClusterNode, stream };
}

describe('whether a cluster and its HSMs exist', () => {
  const standings = (...given: Parameters<typeof streamOf>): readonly string[] => {
    const node = streamOf(...given);
    return [clusterState(node.parent), streamState(node, now)];
  };

  it('is decided by CloudHSM’s list', () => {
    assert.deepEqual(standings(day, [other]), ['unlisted', 'unlisted']);
    assert.deepEqual(standings(day, []), ['unlisted', 'unlisted']);
    const here = { ...other, id: cluster.name };
    assert.deepEqual(standings(day, [here]), ['exists', 'gone']);
    assert.deepEqual(standings(day, [{ ...here, hsms: [{ id: 'hsm-a' }] }]), ['exists', 'exists']);
  });

  it('is unknown if the connection includes linked accounts', () => {
    const monitoring = { name: 'all', region: 'us-east-1', linkedAccounts: true } as const;
    assert.deepEqual(standings(day, [other], monitoring), ['unknown', 'unknown']);
  });

  it('is “exists” for an HSM with a recent event, whatever CloudHSM lists', () => {
    assert.deepEqual(standings(1000, [other]), ['unlisted', 'exists']);
    assert.deepEqual(standings(1000, [{ ...other, id: cluster.name }]), ['exists', 'exists']);
  });
});
