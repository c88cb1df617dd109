import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { daySeconds } from '../../cluster/findings/scenarios/scenario';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runCommand } from '../fakeIo';
import { trailCall, deleteBackupCall, ownCluster, startMs, steadyCluster } from '../trailCalls';

const suffixed = steadyCluster.hsms.map(({ name, events }) => ({
  name: `${name}_111122223333_eu-west-3`,
  events,
}));

describe('a copy of a log group in another account @slow', () => {
  let endpoint: Endpoint;
  const today = (Date.now() - startMs) / (daySeconds * 1000);
  const group = useGroupEndpoint(`/aws/cloudhsm/${ownCluster}`, (started) => (endpoint = started));
  const notTestedNote =
    /log-deleted.*: Nothing shows that the cluster is in this account and region/;
  const audit = (...args: string[]) => group.run(['audit', '--fail-on', 'critical', ...args]);
  beforeEach(() => group.seed(...suffixed));

  it('has the CloudTrail rules tested if DescribeClusters lists the cluster', async () => {
    const { code, stdout } = await audit();
    assert.equal(code, 0);
    assert.doesNotMatch(stdout, notTestedNote);
  });

  it('is a finding if the cluster is not listed, except with --no-cloudtrail', async () => {
    endpoint.surroundings.clusters.length = 0;
    const { stdout } = await audit();
    assert.match(stdout, /^high: .* deleted, or the log group may be a copy.*\[not-audited\]/m);
    assert.match(stdout, notTestedNote);
    assert.match(stdout, /backup-shared.*: Nothing shows/);
    assert.doesNotMatch((await audit('--no-cloudtrail')).stdout, /may be a copy/);
  });

  it('is not reported again after a run with --no-cloudtrail has rewritten the baseline', async () => {
    endpoint.surroundings.clusters.length = 0;
    const auditWithBaseline = async (baseline: string, ...args: string[]): Promise<string> =>
      (await group.run(['audit', '--baseline', 'baseline', ...args], { baseline })).stdout;
    const nightlyBaseline = (await audit('--format', 'sarif')).stdout;
    const frequentBaseline = await auditWithBaseline(
      nightlyBaseline,
      '--format',
      'sarif',
      '--no-cloudtrail',
    );
    assert.match(await auditWithBaseline(frequentBaseline), /No new incidents/);
  });

  it('is taken for the original if CloudTrail shows a successful CreateHsm, but not a failed call or DeleteBackup', async () => {
    const { trail } = endpoint.surroundings;
    const createHsmCall = (day: number, more = {}) =>
      trailCall(today - day, 'CreateHsm', { clusterId: ownCluster }, {}, more);
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    trail.push(
      createHsmCall(3, { errorCode: 'CloudHsmResourceNotFoundException' }),
      deleteBackupCall(today - 2, 'backup-x'),
    );
    const unchecked = /log-deleted.*: Could not check .*cloudhsm:DescribeClusters/;
    assert.match((await audit()).stdout, unchecked);
    trail.push(createHsmCall(1));
    assert.doesNotMatch((await audit()).stdout, unchecked);
  });

  it('is a finding after a denied DescribeClusters only if its events have stopped', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    assert.match((await audit()).stdout, /^high: .*may be a copy.*\[not-audited\]/m);
    const { name, events } = suffixed[0]!;
    const arriving = { timestamp: Date.now() - daySeconds * 1000, message: events.at(-1)!.text };
    endpoint.store.seed(`/aws/cloudhsm/${ownCluster}`, name, [arriving]);
    const { stdout } = await audit();
    assert.match(stdout, /Could not check .*cloudhsm:DescribeClusters/);
    assert.doesNotMatch(stdout, /may be a copy/);
  });

  it('is recognised as being in a linked account even if DescribeLogGroups is denied', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });
    const arn = `arn:aws:logs:us-east-1:123456789012:log-group:/aws/cloudhsm/${ownCluster}`;
    const args = ['audit', arn, '--linked-accounts', '--endpoint', endpoint.url];
    const { stdout, stderr } = await runCommand(args, {}, { identify: () => undefined });
    assert.match(
      stdout,
      /log-deleted.*: CloudTrail does not show calls in linked accounts/,
      stderr,
    );
  });

  it('verifies against a checkpoint of the original, and the other way round', async () => {
    const files = Object.fromEntries(
      steadyCluster.hsms.map(({ name, events }) => [
        `${name}.log`,
        events.map(({ text }) => text).join('\n\n'),
      ]),
    );
    const names = Object.keys(files);
    const originalCheckpoint = (await runCommand(['checkpoint', ...names], files)).stdout;
    const copyCheckpoint = (await group.run(['checkpoint'])).stdout;
    assert.ok(copyCheckpoint.includes(suffixed[0]!.name));
    for (const saved of [originalCheckpoint, copyCheckpoint]) {
      const copy = await group.run(['verify', '--against', 'saved'], { saved });
      const original = await runCommand(['verify', ...names, '--against', 'saved'], {
        ...files,
        saved,
      });
      assert.deepEqual([copy.code, original.code], [0, 0], copy.stdout + copy.stderr);
    }
  });
});

describe('a copy of a log group under another name @slow', () => {
  const group = useGroupEndpoint(
    `/centralized/111122223333/aws/cloudhsm/${ownCluster}`,
    () => undefined,
  );

  it('is read as a log group', async () => {
    group.seed(...suffixed);
    assert.match((await group.run(['audit'])).stdout, /^From /);
  });

  it('needs its ARN if nothing is left of the original name', async () => {
    const { stderr } = await runCommand(['audit', '/centralized/111122223333/eu-west-3'], {});
    assert.match(stderr, /If it is a log group, use its ARN/);
  });
});
