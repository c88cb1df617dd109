import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand, type Content, type Outcome } from '../fakeIo';

const keys = `[auditor]
aws_access_key_id = AKIAEXAMPLE
aws_secret_access_key = secret
`;

const cluster = 'cluster-2kzrxm4nwde';
const group = `/aws/cloudhsm/${cluster}`;
const { hsms, everyUser } = clusterStory();

describe('the record of a cluster in CloudWatch', () => {
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;

  before(async () => {
    awsFiles = await makeAwsFiles();
    await awsFiles.writeCredentials(keys);
    endpoint = await startEndpoint({ region: 'eu-central-1' });
    for (const { name, events } of hsms) {
      const stored = events.map(({ text, usecs }) => ({
        timestamp: Number(usecs / 1000n),
        message: text,
      }));
      endpoint.store.seed(group, name, stored);
    }
  });
  after(async () => {
    await endpoint.stop();
    await awsFiles.remove();
  });

  const run = (
    args: readonly string[],
    files: Readonly<Record<string, Content>> = {},
  ): Promise<Outcome> =>
    runCommand(
      [
        ...args,
        ...['--profile', 'auditor', '--region', 'eu-central-1', '--endpoint', endpoint.url],
      ],
      files,
      { identify: (file) => (file in files ? { id: file, isPipe: false } : undefined) },
    );

  const files = Object.fromEntries(
    hsms.map(({ name, events }) => [`${name}.log`, events.map(({ text }) => text).join('\n\n')]),
  );

  it('equals that of its files, whether named by cluster id or by log group @slow', async () => {
    for (const args of [
      ['state', '--format', 'json'],
      ['life', '--format', 'json', '--user', everyUser[1]?.name ?? ''],
    ]) {
      const expected = await run([...args, ...Object.keys(files)], files);
      assert.equal(expected.code, 0);
      assert.deepEqual(await run([...args, cluster]), expected);
      assert.deepEqual(await run([...args, group]), expected);
    }
  });

  it('is decoded, summarised and checked like its files @slow', async () => {
    const since = [
      '--since',
      new Date(Number((hsms[0]?.events[40]?.usecs ?? 0n) / 1000n)).toISOString(),
    ];
    for (const [args, part] of [
      [['decode', '--columns', 'time,opcode,by', ...since], /[^]+/],
      [['summary', ...since], /^Events[^]*?\n\n/],
      [['check'], /^Checked .*/m],
    ] as const) {
      const [fromFiles, fromGroup] = [
        await run([...args, ...Object.keys(files)], files),
        await run([...args, cluster]),
      ];
      assert.match(fromFiles.stdout, part);
      assert.deepEqual(
        [fromGroup.code, part.exec(fromGroup.stdout)?.[0]],
        [fromFiles.code, part.exec(fromFiles.stdout)?.[0]],
      );
    }
  });

  it('suggests decode --sample --where for search --sample', () => {
    const parsed = parseCommandLine(['search', '--sample', '--failed'], cliCommands);
    assert.ok(parsed.kind === 'mistake');
    assert.match(parsed.message, /cloudhsm-logs decode --sample --where/);
  });

  it('can be limited to one HSM', async () => {
    const [{ name } = { name: '' }] = hsms;
    const { stdout } = await run(['state', '--format', 'json', '--stream', name, cluster]);
    const found = JSON.parse(stdout) as { readonly hsms: readonly { readonly name: string }[] };
    assert.deepEqual(
      found.hsms.map((hsm) => hsm.name),
      [name],
    );
  });

  it('is read from a file if one has the cluster’s name', async () => {
    const [text = ''] = Object.values(files);
    const { code, stderr } = await run(['state', cluster], { [cluster]: text });
    assert.equal(code, 0);
    assert.match(stderr, /not CloudWatch/);
    assert.match((await run(['state', 'hsm-a'])).stderr, /there is no such file/);
  });

  it('exits with 2 and names a cluster that cannot be read', async () => {
    const { code, stderr } = await run(['state', 'cluster-none']);
    assert.equal(code, 2);
    assert.match(stderr, /^cloudhsm-logs: cluster-none: /);
  });
});
