import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

describe('credentials with a line break @slow', () => {
  const { run } = useGroupEndpoint('/aws/cloudhsm/cluster-abcdefghijk', () => undefined);

  for (const variable of ['AWS_ACCESS_KEY_ID', 'AWS_SESSION_TOKEN']) {
    it(`are explained if it ends ${variable}`, async () => {
      const before = process.env[variable];
      process.env[variable] = 'MADEUP\r';
      const { stderr } = await run(['streams']).finally(() => {
        if (before === undefined) Reflect.deleteProperty(process.env, variable);
        else process.env[variable] = before;
      });
      assert.match(stderr, new RegExp(`line break .* in ${variable}\\.`));
      assert.doesNotMatch(stderr, /TypeError|MADEUP/);
    });
  }
});

for (const name of ['payments-prod', '/aws/cloudhsm/payments-prod', 'cluster-prod']) {
  describe(`the operand ${name} @slow`, () => {
    let endpoint: Endpoint;
    const { run } = useGroupEndpoint(name, (one) => (endpoint = one));
    const tagCluster = (Value: string) =>
      Object.assign(endpoint.surroundings.clusters[0]!, {
        ClusterId: 'cluster-abcdefghijk',
        TagList: [{ Key: 'Name', Value }],
      });

    it('is refused with the id of the cluster that has this Name tag', async () => {
      tagCluster(name.replace(/.*\//, ''));
      const { code, stderr } = await run(['fetch']);
      assert.match(stderr, /is the Name tag of cluster-abcdefghijk\. Use the cluster’s id/);
      assert.equal(code, 1);
    });

    it('is a missing log group if no cluster has it', async () => {
      tagCluster('other');
      assert.match((await run(['fetch'])).stderr, /may have been deleted/);
    });
  });
}

describe('an endpoint that answers every call with ResourceNotFoundException @slow', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint('/aws/cloudhsm/cluster-abcdefghijk', (one) => (endpoint = one));

  for (const command of ['fetch', 'streams', 'audit']) {
    it(`gets one round of requests from ${command} to explain that`, async () => {
      // The limit ends a loop.
      endpoint.faults.add({ kind: 'notFound' }, { next: 100 });
      const { stderr } = await run([command]);
      assert.match(stderr, /Log group \S+ does not exist/);
      assert.deepEqual(endpoint.requests.map(({ operation }) => operation).sort(), [
        'DescribeClusters',
        'DescribeClusters',
        'DescribeLogGroups',
        'DescribeLogStreams',
      ]);
    });
  }
});
