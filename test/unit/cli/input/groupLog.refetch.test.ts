import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { auditCommand } from '../../../../src/cli/audit/auditCommand';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';

describe('--refetch @slow', () => {
  const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
  const hsms = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb'] as const;
  /** An event every five minutes for 15 days, up to now. */
  const [count, intervalMs] = [4320, 300_000];
  const numbers = Array.from({ length: count }, (_, at) => at);
  let startMs: number;
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;

  beforeEach(async () => {
    startMs = Date.now() - count * intervalMs;
    awsFiles = await makeAwsFiles();
    endpoint = await startEndpoint({ pageLimits: { events: 300 } });
    folder = await temporaryFolder('cloudhsm-refetch');
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_REGION: 'us-east-1',
      AWS_ENDPOINT_URL: endpoint.url,
    });
  });
  afterEach(() => Promise.all([endpoint.stop(), folder.remove(), awsFiles.remove()]));

  function event(at: number, opcode = 'CN_BACKUP_END', sequence = at) {
    const timestamp = startMs + at * intervalMs;
    const message = [
      `Time: usecs:${timestamp}000`,
      `Sequence No : 0x${sequence.toString(16)}`,
      'Reboot counter : 0x1',
      `Opcode : ${opcode}`,
      'Response : 0:HSM Return: SUCCESS',
    ].join('\n');
    return { timestamp, ingestionTime: timestamp, message };
  }
  const deliver = (hsm: string, late: ReturnType<typeof event>): void =>
    endpoint.store.seed(group, hsm, [{ ...late, ingestionTime: Date.now() }]);

  async function audit(...args: readonly string[]) {
    const before = endpoint.requests.length;
    const all = ['audit', group, '--cache', folder.path, '--no-cloudtrail', ...args];
    const result = await runCommand(all, {}, { identify: () => undefined });
    return {
      ...result,
      operations: endpoint.requests.slice(before).map(({ operation }) => operation),
    };
  }
  const runQuickAudit = () => audit('--refetch', '1h', '--fail-on', 'critical');
  function fill(kept = numbers) {
    for (const hsm of hsms)
      endpoint.store.seed(
        group,
        hsm,
        kept.map((at) => event(at)),
      );
    return audit();
  }

  it('makes as many requests as docs/nightly.md says, and none to CloudTrail', async () => {
    // A full run reads all 14 days once the list shows the delivery.
    await endpoint.stop();
    endpoint = await startEndpoint({ pageLimits: { events: 300 }, listLagMs: 0 });
    awsFiles.setEnvironment({ AWS_ENDPOINT_URL: endpoint.url });
    await fill();
    for (const hsm of hsms) deliver(hsm, event(count));
    const { operations, code, stdout } = await runQuickAudit();
    const documented = /a run makes (\d+)\srequests/.exec(readFileSync('docs/nightly.md', 'utf8'));
    assert.equal(operations.length, Number(documented?.[1]), operations.join());
    assert.ok(!operations.includes('LookupEvents'));
    assert.equal(code, 0);
    assert.match(stdout, /log-deleted.*: CloudTrail was not asked/);
    const full = await audit();
    assert.ok(full.operations.length > 28, String(full.operations.length));
    assert.equal(stdout, full.stdout);
  });

  it('stays within 20 requests with an expired beginning and 25 deleted HSMs', async () => {
    for (const at of numbers.slice(0, 25))
      endpoint.store.seed(group, `hsm-deleted${at}`, [event(at, 'END_MARKER_OPCODE', 0)]);
    await fill(numbers.slice(10));
    for (const hsm of hsms) deliver(hsm, event(count));
    const { operations, code } = await runQuickAudit();
    assert.equal(code, 0);
    assert.ok(operations.length <= 20, operations.join());
    deliver('hsm-deleted0', event(900, 'CN_ZEROIZE', 1));
    assert.match((await runQuickAudit()).stdout, /initialised-again\b[^:\n]*\]/);
  });

  it('still fetches a gap that is days old', async () => {
    assert.match((await fill(numbers.filter((at) => at !== 700))).stdout, /events-missing/);
    for (const hsm of hsms) deliver(hsm, event(700));
    const { stdout, operations } = await runQuickAudit();
    assert.doesNotMatch(stdout, /events-missing/);
    assert.ok(operations.length <= 20, operations.join());
  });

  it('finds an older late event that fills no gap only if the duration reaches back to it', async () => {
    await fill();
    deliver(hsms[0], event(count - 600, 'CN_ZEROIZE', 5000));
    assert.doesNotMatch((await runQuickAudit()).stdout, /initialised-again/);
    assert.match((await audit('--refetch', '3d')).stdout, /initialised-again/);
  });

  it('refuses a value that is not a duration', () => {
    for (const text of ['soon', '5', '-1h']) {
      const parsed = parseCommandLine(['audit', group, `--refetch=${text}`], [auditCommand]);
      assert.match(parsed.kind === 'mistake' ? parsed.message : text, /--refetch needs a duration/);
    }
  });
});
