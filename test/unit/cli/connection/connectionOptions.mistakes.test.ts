import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

describe('malformed credentials in the environment @slow', () => {
  const { run } = useGroupEndpoint('/aws/cloudhsm/cluster-abcdefghijk', () => undefined);

  function runWith(variable: string, value: string) {
    const before = process.env[variable];
    process.env[variable] = value;
    return run(['streams']).finally(() => {
      if (before === undefined) Reflect.deleteProperty(process.env, variable);
      else process.env[variable] = before;
    });
  }

  it('name AWS_CREDENTIAL_EXPIRATION if it is no time, and do not quote it', async () => {
    for (const value of ['null', '1799500000']) {
      const { code, stderr } = await runWith('AWS_CREDENTIAL_EXPIRATION', value);
      assert.match(stderr, /AWS_CREDENTIAL_EXPIRATION is not a time/);
      assert.deepEqual([code, stderr.includes(value)], [1, false]);
    }
    const { stderr } = await runWith('AWS_CREDENTIAL_EXPIRATION', '2999-01-01T00:00:00+00:00');
    assert.doesNotMatch(stderr, /credential/i);
  });

  for (const variable of ['AWS_ACCESS_KEY_ID', 'AWS_SESSION_TOKEN']) {
    it(`are explained if a line break ends ${variable}`, async () => {
      const { stderr } = await runWith(variable, 'MADEUP\r');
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
