import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands as allCommands } from '../../../../src/cli/commands';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';

const group = '/aws/cloudhsm/cluster-a';
const ownAccount = '111122223333';
const otherAccount = '444455556666';
const arnOf = (region: string, account: string, name = group): string =>
  `arn:aws:logs:${region}:${account}:log-group:${name}`;
const arn = arnOf('eu-west-1', ownAccount);

describe('a log group that is named by its ARN', () => {
  const { hsms, everyUser } = clusterStory();
  const since = ['--since', '2020-01-01'];
  const commands: readonly (readonly string[])[] = [
    ['streams'],
    ['fetch'],
    ['search', '--failed', ...since],
    ['tail', '--limit', '1', ...since],
    ['query', '--query', 'stats count(*)', ...since],
    ['state'],
    ['life', '--user', everyUser[1]?.name ?? ''],
    ['audit'],
  ];
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;

  before(async () => {
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_REGION: 'us-east-1',
    });
    endpoint = await startEndpoint({ region: 'eu-west-1', accountId: ownAccount });
    for (const { name, events } of hsms) {
      const stored = events.map(({ text, usecs }) => ({
        timestamp: Number(usecs / 1000n),
        message: text,
      }));
      endpoint.store.seed(group, name, stored);
    }
    endpoint.store.seed(`${group}2`, 'hsm-a', [{ timestamp: 1, message: 'linked' }]);
    endpoint.store.group(`${group}2`).accountId = otherAccount;
  });
  after(async () => {
    await endpoint.stop();
    await awsFiles.remove();
  });

  const run = async (...args: readonly string[]) => {
    const parsed = parseCommandLine(args, allCommands);
    if (parsed.kind === 'mistake') return { code: 2, stdout: '', stderr: parsed.message };
    return runCommand([...args, '--endpoint', endpoint.url], {}, { identify: () => undefined });
  };

  for (const args of commands) {
    it(`is read by ${args[0]} only in the region and account of the ARN @slow`, async () => {
      const before = endpoint.requests.length;
      const read = await run(...args, `${arn}:*`);
      assert.deepEqual([read.code, read.stdout !== ''], [0, true], read.stderr);
      const regions = endpoint.requests.slice(before).map(({ region }) => region);
      assert.deepEqual([...new Set(regions)], ['eu-west-1']);

      const afterRead = endpoint.requests.length;
      const elsewhere = await run(...args, arn, '--region', 'us-east-1');
      assert.equal(elsewhere.code, 2);
      assert.match(elsewhere.stderr, /names region eu-west-1, but --region is us-east-1/);

      const foreign = await run(...args, arnOf('eu-west-1', otherAccount));
      assert.ok(foreign.code > 0);
      assert.match(
        foreign.stderr,
        new RegExp(`names account ${otherAccount}, but .* account ${ownAccount}`),
      );
      const operations = endpoint.requests.slice(afterRead).map(({ operation }) => operation);
      assert.deepEqual(
        operations.filter((name) => /Streams|Events|Query|Tail/.test(name)),
        [],
      );
    });
  }

  it('has its account, its region and the checksum of its events in a report @slow', async () => {
    const { stdout } = await run('audit', '--format', 'md', arn);
    assert.match(
      stdout,
      new RegExp(`- Cluster: cluster-a\n- Account: ${ownAccount}\n- Region: eu-west-1\n`),
    );
    assert.match(stdout, /\| short-retention \| Low \| 0 \|/);
    const fetched = (await run('fetch', '--format', 'raw', arn)).stdout;
    const text = `${fetched.replace(/\n(?=Time:)/g, '\n\n')}\n`;
    assert.ok(stdout.includes(createHash('sha256').update(text).digest('hex')));
  });

  it('is verified by audit with all of its streams @slow', async () => {
    const files = { 'kept.json': (await run('checkpoint', arn)).stdout };
    const args = ['audit', '--checkpoint', 'kept.json', arn, '--endpoint', endpoint.url];
    const audit = (...more: readonly string[]) =>
      runCommand([...args, ...more], files, { identify: () => undefined });
    const { code, stdout, stderr } = await audit();
    assert.equal(code, 0, stderr);
    assert.match(stdout, /prove anything: all \d+ events are unchanged/);
    assert.equal((await audit('--stream', hsms[0]!.name)).code, 2);
  });

  it('has its account checked by the service if DescribeLogGroups is denied @slow', async () => {
    const removeFault = endpoint.faults.add(
      { kind: 'accessDenied' },
      { operation: 'DescribeLogGroups' },
    );
    const read = await run('fetch', arn);
    const foreign = await run('fetch', arnOf('eu-west-1', otherAccount));
    removeFault();
    assert.deepEqual([read.code, foreign.code, foreign.stdout], [0, 1, '']);
  });

  it('may be in a linked account', async () => {
    const linked = arnOf('eu-west-1', otherAccount, `${group}2`);
    assert.match((await run('fetch', linked)).stderr, /see no log group .* --linked-accounts/);
    assert.equal((await run('fetch', linked, '--linked-accounts')).stdout, 'linked\n');
  });

  it('is suggested once if a plain name exists in two accounts @slow', async () => {
    const name = `${group}3`;
    const linked = arnOf('eu-west-1', otherAccount, name);
    const options = ['--linked-accounts', '--region', 'eu-west-1'];
    endpoint.store.seed(name, 'hsm-a', [{ timestamp: 1, message: 'own' }]);
    endpoint.store.seed(`${otherAccount}:${name}`, 'hsm-a', [{ timestamp: 1, message: 'linked' }]);
    const note = `in account ${ownAccount}. For another account’s log group of that name, use its ARN: ${linked}\n`;
    for (const [command = '', ...args] of commands.filter(([one]) => one !== 'tail')) {
      const { stderr } = await run(command, name, ...args, ...options);
      assert.equal(stderr.split(note).length, 2, `${command}: ${stderr}`);
    }
    assert.equal((await run('fetch', name, ...options)).stdout, 'own\n');
    const { stdout, stderr } = await run('fetch', linked, ...options);
    assert.deepEqual([stdout, stderr], ['linked\n', '']);
    assert.ok((await run('clusters', ...options)).stdout.endsWith(`${group}2\n${linked}\n`));
    const json = (await run('clusters', '--format', 'json', ...options)).stdout;
    assert.ok(json.includes(`"logGroup":"${name}","arn":"${linked}"`));
  });

  it('cannot be queried together with a log group in another region, or of the same name', async () => {
    for (const [second, sentence] of [
      [arnOf('eu-west-2', ownAccount), /two regions, eu-west-1 and eu-west-2/],
      [arnOf('eu-west-1', otherAccount), /in two accounts/],
      ['cluster-b', /log groups without one are in us-east-1/],
    ] as const) {
      assert.match((await run('query', '--query', 'limit 1', arn, second)).stderr, sentence);
    }
  });
});
