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
  const [count, interval] = [4320, 300_000];
  const numbers = Array.from({ length: count }, (_, at) => at);
  let start: number;
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;

  beforeEach(async () => {
    start = Date.now() - count * interval;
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
    const timestamp = start + at * interval;
    const message = [
      `Time: usecs:${timestamp}000`,
      `Sequence No : 0x${sequence.toString(16)}`,
      'Reboot counter : 0x1',
      `Opcode : ${opcode}`,
      'Response : 0:HSM Return: SUCCESS',
    ].join('\n');
    return { timestamp, ingestionTime: timestamp, message };
  }
  const arrive = (hsm: string, late: ReturnType<typeof event>): void =>
    endpoint.store.seed(group, hsm, [{ ...late, ingestionTime: Date.now() }]);

  async function audit(...words: readonly string[]) {
    const before = endpoint.requests.length;
    const all = ['audit', group, '--cache', folder.path, '--no-cloudtrail', ...words];
    const result = await runCommand(all, {}, { identify: () => undefined });
    return { ...result, asked: endpoint.requests.slice(before).map(({ operation }) => operation) };
  }
  const quick = () => audit('--refetch', '1h', '--fail-on', 'critical');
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
    for (const hsm of hsms) arrive(hsm, event(count));
    const { asked, code, stdout } = await quick();
    const promised = /a run makes (\d+)\srequests/.exec(readFileSync('docs/nightly.md', 'utf8'));
    assert.equal(asked.length, Number(promised?.[1]), asked.join());
    assert.ok(!asked.includes('LookupEvents'));
    assert.equal(code, 0);
    assert.match(stdout, /log-deleted.*: CloudTrail was not asked/);
    const full = await audit();
    assert.ok(full.asked.length > 28, String(full.asked.length));
    assert.equal(stdout, full.stdout);
  });

  it('stays within 20 requests with an expired beginning and 25 deleted HSMs', async () => {
    for (const at of numbers.slice(0, 25))
      endpoint.store.seed(group, `hsm-deleted${at}`, [event(at, 'END_MARKER_OPCODE', 0)]);
    await fill(numbers.slice(10));
    for (const hsm of hsms) arrive(hsm, event(count));
    const { asked, code } = await quick();
    assert.equal(code, 0);
    assert.ok(asked.length <= 20, asked.join());
    arrive('hsm-deleted0', event(900, 'CN_ZEROIZE', 1));
    assert.match((await quick()).stdout, /initialised-again\b[^:\n]*\]/);
  });

  it('still fetches a gap that is days old', async () => {
    assert.match((await fill(numbers.filter((at) => at !== 700))).stdout, /events-missing/);
    for (const hsm of hsms) arrive(hsm, event(700));
    const { stdout, asked } = await quick();
    assert.doesNotMatch(stdout, /events-missing/);
    assert.ok(asked.length <= 20, asked.join());
  });

  it('finds an older late event that fills no gap only if the duration reaches back to it', async () => {
    await fill();
    arrive(hsms[0], event(count - 600, 'CN_ZEROIZE', 5000));
    assert.doesNotMatch((await quick()).stdout, /initialised-again/);
    assert.match((await audit('--refetch', '3d')).stdout, /initialised-again/);
  });

  it('refuses a value that is not a duration', () => {
    for (const text of ['soon', '5', '-1h']) {
      const parsed = parseCommandLine(['audit', group, `--refetch=${text}`], [auditCommand]);
      assert.match(parsed.kind === 'mistake' ? parsed.message : text, /--refetch needs a duration/);
    }
  });
});
