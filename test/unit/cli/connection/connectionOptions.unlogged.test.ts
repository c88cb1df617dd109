import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

describe('a cluster without a log group @slow', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint('/aws/cloudhsm/cluster-abcdefghijk', (one) => (endpoint = one));

  for (const [command, exitCode] of [
    ['fetch', 1],
    ['fetch --stream hsm-a', 1],
    ['fetch --where user:bob', 1],
    ['streams', 1],
    ['audit', 2],
  ] as const) {
    it(`is explained by “${command}” if CloudHSM lists it`, async () => {
      const listed = await run(command.split(' '));
      assert.match(listed.stderr, /Cluster cluster-abcdefghijk has no HSM/);
      assert.doesNotMatch(listed.stderr, /another account/);
      endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
      const unknown = await run(command.split(' '));
      assert.match(unknown.stderr, /another account/);
      assert.deepEqual([listed.code, unknown.code], [exitCode, exitCode]);
    });
  }
});
