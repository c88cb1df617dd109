import assert from 'node:assert/strict';
import type { Endpoint } from '../../../../endpoint/server';
import { runCommand } from '../../fakeIo';
import { useGroupEndpoint } from '../groupEndpoint';

describe('a log archive account, which holds a log group under a longer name', () => {
  const usual = '/aws/cloudhsm/cluster-a';
  const copy = `111122223333/eu-west-1${usual}`;
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(usual, (started) => {
    endpoint = started;
    endpoint.store.createGroup(copy);
  });

  for (const line of [
    'streams',
    'decode',
    'search --failed',
    'fetch --stream a --stream b',
    'tail',
  ]) {
    it(`hears that name from “${line}”, after one request for it`, async () => {
      const { code, stderr } = await run(line.split(' '));
      assert.notEqual(code, 0);
      assert.ok(stderr.includes(`is part of ${copy}. Use the whole name.`), stderr);
      assert.doesNotMatch(stderr, /deleted/);
      const lookups = endpoint.requests.filter((one) =>
        JSON.stringify(one).includes('NamePattern'),
      );
      assert.equal(lookups.length, 1);
    });
  }

  it('hears that name from “clusters”, whose output stays empty', async () => {
    const args = ['clusters', '--region', 'us-east-1', '--endpoint', endpoint.url];
    const { code, stdout, stderr } = await runCommand(args, {});
    assert.deepEqual([code, stdout, stderr.split('\n').at(-2)], [0, '', `cloudhsm-logs: ${copy}`]);
  });

  it('hears the usual message if it may list neither log groups nor clusters', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    assert.match((await run(['streams'])).stderr, /does not exist .* may have been deleted/);
  });
});
