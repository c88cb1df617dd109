import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { labEntries, labHsm } from '../../../fixtures/labStreams';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

const logGroup = '/aws/cloudhsm/cluster-abcdefghij2';

describe('a command that a service control policy refuses @slow', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(logGroup, (started) => (endpoint = started));
  beforeEach(() => endpoint.store.seed(logGroup, labHsm(1), labEntries(Date.now() - 3_600_000)));

  function refuse(operation: string): void {
    const policy = 'arn:aws:organizations::111122223333:policy/o-a/service_control_policy/p-a';
    const reason = `with an explicit deny in a service control policy: ${policy}`;
    endpoint.faults.add({ kind: 'accessDenied', reason }, { operation });
  }

  for (const [command, operation] of [
    ['streams', 'DescribeLogStreams'],
    ['fetch', 'GetLogEvents'],
  ] as const) {
    it(`names the policy and --region in ${command}, and neither another profile nor an account`, async () => {
      refuse(operation);
      const { code, stderr } = await run([command]);
      assert.equal(code, 1);
      assert.match(stderr, new RegExp(`A service control policy denies logs:${operation} on`));
      assert.match(stderr, /If your cluster is not in us-east-1, change --region\./);
      assert.doesNotMatch(stderr, /profile|credentials|111122223333/);
    });
  }

  it('names the policy under “Not tested” in an audit', async () => {
    refuse('LookupEvents');
    const { stdout } = await run(['audit']);
    assert.match(
      stdout,
      /^Not tested[^]*A service control policy denies cloudtrail:LookupEvents .* your AWS organization/m,
    );
    assert.doesNotMatch(stdout, /--region/);
  });
});
