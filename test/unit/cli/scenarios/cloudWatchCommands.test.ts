import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, rm, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { printHumanError } from '../../../../src/cli/connection/connectionOptions';
import { cliCommands } from '../../../../src/cli/commands';
import { HumanError } from '../../../../src/sources/humanError';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { fillWithSample } from '../../../endpoint/sampleData';
import { type Endpoint, type EndpointOptions, startEndpoint } from '../../../endpoint/server';
import { schemaFaults } from '../../../fixtures/reportSchema';
import {
  temporaryFolder,
  type TemporaryFolder,
  temporaryVariable,
} from '../../../host/temporaryFolder';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';
import { skipOnWindows } from '../../../host/skips';
import { program } from '../program';

const group = '/aws/cloudhsm/cluster-a';
const startMs = 1_600_000_000_000;

const keys = `[auditor]
aws_access_key_id = AKIAEXAMPLE
aws_secret_access_key = secret
`;

function event(timestamp: number, sequence: number, usecs = timestamp * 1000): string {
  return `Time: 09/13/20 12:26:40.000000, usecs:${usecs}\nSequence No : 0x${sequence.toString(16)}\nReboot counter : 0xe8\nCommand Type(hex) : CN_MGMT_CMD (0x0)\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x1014006\nResponse : 0:HSM Return: SUCCESS\nLog type : MINIMAL_LOG_ENTRY (0)`;
}

describe('the CloudWatch commands', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;

  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(keys);
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  async function serve(options: EndpointOptions = {}): Promise<void> {
    endpoint = await startEndpoint({ region: 'eu-central-1', ...options });
  }

  function connection(): string[] {
    return ['--profile', 'auditor', '--region', 'eu-central-1', '--endpoint', endpoint.url];
  }

  const run = (...args: string[]) => runCommand([...args, ...connection()], {});

  it('write raw text as stored, but escape its control characters on a terminal @slow', async () => {
    await serve();
    const message = `${event(startMs, 1)}\r\n\tnote\u001b]0;title\u0007 \u202e`;
    endpoint.store.seed(group, 'hsm-a', [{ timestamp: startMs, message }]);
    const args = ['fetch', 'cluster-a', ...connection()];

    assert.equal((await runCommand(args, {})).stdout, `${message}\n`);
    assert.equal(
      (await runCommand([...args, '--format', 'raw'], {}, { isTerminal: true })).stdout,
      `${event(startMs, 1)}\n\tnote\\u001b]0;title\\u0007 \\u202e\n`,
    );
  });

  it('warn of a wrong local clock only for a range relative to now @slow', async () => {
    await serve();
    endpoint.faults.add({ kind: 'clockSkew', milliseconds: -7_200_000 });
    const clockWarning =
      /^cloudhsm-logs: This machine's clock is 1[12]\d minutes ahead of CloudWatch/m;
    endpoint.store.seed(group, 'hsm-a', [{ timestamp: startMs, message: event(startMs, 1) }]);
    for (const args of [['fetch'], ['search', '--failed']]) {
      assert.match((await run(...args, 'cluster-a', '--since', '2h')).stderr, clockWarning);
      const { stderr } = await run(...args, 'cluster-a', '--since', '2020-09-01');
      assert.doesNotMatch(stderr, /clock/);
    }
    assert.doesNotMatch((await run('fetch', 'cluster-a')).stderr, /clock/);
    assert.match((await run('search', '--failed', 'cluster-a')).stderr, clockWarning);
  });

  it('print a table to a terminal and raw text to a pipe by default @slow', async () => {
    await serve();
    endpoint.store.seed(group, 'hsm-a', [{ timestamp: startMs, message: event(startMs, 1) }]);
    const runFetch = async (isTerminal: boolean, ...options: string[]) =>
      (await runCommand(['fetch', 'cluster-a', ...options, ...connection()], {}, { isTerminal }))
        .stdout;
    const raw = `${event(startMs, 1)}\n`;
    assert.match(await runFetch(true), /^Time \(UTC\) .*\n2020-09-13T12:26:40.* CN_LOGIN /);
    assert.equal(await runFetch(false), raw);
    assert.equal(await runFetch(true, '--format', 'raw'), raw);
    assert.match(await runFetch(false, '--columns', 'opcode'), /^Opcode\nCN_LOGIN\n$/);
    const [, local = ''] =
      /^Time \(local\) .*\n(\S+[+-]\d\d:\d\d) /.exec(await runFetch(false, '--local')) ?? [];
    assert.equal(Date.parse(local), startMs);
  });

  it('stop after --limit events, even while more may come @slow', async () => {
    await serve();
    const now = Date.now();
    const messages = ['one', 'two', 'three'].map((message, index) => ({
      timestamp: now - 5000 + index,
      message,
    }));
    endpoint.store.seed(group, 'hsm-a', messages);
    for (const command of ['fetch', 'tail']) {
      const { code, stdout } = await run(command, group, '--limit', '2');
      assert.deepEqual([code, stdout], [0, 'one\ntwo\n'], command);
    }
  });

  it('report with --exit-code whether anything matched @slow', async () => {
    await serve();
    endpoint.store.seed(group, 'hsm-a', [{ timestamp: startMs, message: event(startMs, 1) }]);
    const code = async (...args: string[]) => (await run(...args, '--exit-code')).code;
    const since = ['--since', '2020-09-13', '--until', '2020-09-14'];
    assert.equal(await code('search', group, '--opcode', 'CN_LOGIN', ...since), 0);
    assert.equal(await code('search', group, '--failed', ...since), 1);
    assert.equal(await code('fetch', group), 0);
    assert.equal(await code('fetch', group, '--since', '2020-09-14'), 1);
    endpoint.faults.add({ kind: 'accessDenied' });
    assert.equal(await code('search', group, '--failed', ...since), 2);
    assert.equal(await code('fetch', group), 2);
  });

  it('list clusters and streams as JSON that matches its schema', async () => {
    await serve();
    const hostile = 'hsm-"\u001b[31m\u202e';
    endpoint.store.seed(group, hostile, [{ timestamp: startMs, message: 'x' }]);
    endpoint.store.seed(group, 'hsm-empty', []);
    const clusters = await run('clusters', '--format', 'json');
    assert.deepEqual(schemaFaults('clusters', clusters.stdout), []);
    assert.match(clusters.stdout, /"name":"cluster-a","logGroup":"\/aws\/cloudhsm\/cluster-a"/);
    const { stdout } = await run('streams', group, '--format', 'json');
    assert.deepEqual(schemaFaults('streams', stdout), []);
    assert.ok(!stdout.includes('\u001b') && !stdout.includes('\u202e'));
    assert.deepEqual(JSON.parse(stdout), {
      v: 1,
      streams: [
        { name: hostile, lastEventTime: '2020-09-13T12:26:40.000Z' },
        { name: 'hsm-empty' },
      ],
    });
    const listed = await run('streams', group, '--local');
    const [, local = ''] = /\t(\S+\.000[+-]\d\d:\d\d)\n/.exec(listed.stdout) ?? [];
    assert.equal(Date.parse(local), startMs);

    endpoint.faults.add({ kind: 'accessDenied' });
    const failed = await run('streams', group, '--format', 'json');
    assert.deepEqual([failed.code, failed.stdout], [1, '']);
  });

  it('list clusters and their streams', async () => {
    await serve();
    endpoint.store.seed(group, 'hsm-old', [{ timestamp: startMs, message: 'x' }]);
    endpoint.store.seed(group, 'hsm-empty', []);
    endpoint.store.seed(group, 'hsm-new\u001b[31m', [{ timestamp: startMs + 1, message: 'x' }]);
    endpoint.store.seed('/aws/lambda/other', 'x', []);

    assert.deepEqual(await run('clusters'), { code: 0, stdout: `${group}\n`, stderr: '' });
    const { stdout } = await run('streams', 'cluster-a');
    const lines = stdout.split('\n');
    assert.match(lines[0]!, /^hsm-new\S+\t2020-09-13T12:26:40\.001Z$/);
    assert.ok(!stdout.includes('\u001b'));
    assert.deepEqual(lines.slice(1), ['hsm-old\t2020-09-13T12:26:40.000Z', 'hsm-empty\t-', '']);

    const shown = await runCommand(['streams', group, ...connection()], {}, { isTerminal: true });
    const [header = '', , old = ''] = shown.stdout.split('\n');
    assert.match(header, /^Log stream +Last event/);
    assert.equal(old.indexOf('2020'), header.indexOf('Last'));
  });

  it('explain an empty list, and give the time range if it has no events', async () => {
    await serve();
    assert.deepEqual(await run('clusters'), {
      code: 0,
      stdout: '',
      stderr:
        'cloudhsm-logs: No log group begins with /aws/cloudhsm/ in region eu-central-1. Clusters may be in another region or account: check --region and --profile.\n',
    });

    endpoint.store.seed(group, 'hsm-a', [{ timestamp: startMs, message: 'x' }]);
    const { stderr } = await run('fetch', group, '--since', '2020-09-14', '--until', '03:12');
    assert.equal(
      stderr,
      'cloudhsm-logs: Time: 2020-09-14T00:00:00.000Z to 2020-09-14T03:12:00.000Z.\ncloudhsm-logs: There are no events in this time range. “cloudhsm-logs streams” shows when each HSM last wrote.\n',
    );

    endpoint.store.deleteStream(group, 'hsm-a');
    assert.match((await run('streams', group)).stderr, /The log group has no streams yet/);
  });

  it('accept a log group’s name, its ARN or a cluster id, but not a stream’s ARN', async () => {
    await serve();
    endpoint.store.seed(group, 'hsm-a', [{ timestamp: startMs, message: 'x' }]);
    const arn = `arn:aws:logs:eu-central-1:123456789012:log-group:${group}`;
    for (const name of [group, 'cluster-a', arn, `${arn}:*`]) {
      assert.equal((await run('fetch', name)).stdout, 'x\n', name);
    }
    for (const command of ['fetch', 'streams', 'tail', 'search', 'query']) {
      const parsed = parseCommandLine([command, `${arn}:log-stream:hsm-a`], cliCommands);
      assert.ok(parsed.kind === 'mistake');
      assert.match(
        parsed.message,
        /is not a log group: use its name, its ARN or the id of a cluster$/,
      );
    }
  });

  it('report a temporary folder that cannot be used', async () => {
    await serve();
    endpoint.store.seed(group, 'hsm-a', [{ timestamp: startMs, message: 'x' }]);
    files.setEnvironment({ TMPDIR: '/nowhere', TEMP: '/nowhere', TMP: '/nowhere' });
    const { code, stderr } = await run('fetch', group);
    assert.equal(code, 1);
    assert.match(
      stderr,
      /temporary files, .*nowhere \(ENOENT\)\. Make room there, or set (TMPDIR|TEMP) /,
    );
  });

  it('fetch every event with a trailing newline, ordered by time and sequence across streams @slow', async () => {
    await serve({ pageLimits: { events: 7 } });
    const stored: { timestamp: number; message: string; usecs: number; sequence: number }[] = [];
    for (const [stream, seed] of [
      ['hsm-a', 3],
      ['hsm-b', 5],
    ] as const) {
      const events = Array.from({ length: 60 }, (_, sequence) => {
        const usecs = (startMs + sequence * seed) * 1000 + ((sequence * 7) % 1000);
        const timestamp = Math.floor(usecs / 1000);
        return { timestamp, message: event(timestamp, sequence, usecs), usecs, sequence };
      });
      endpoint.store.seed(group, stream, events);
      stored.push(...events);
    }
    stored.sort((one, other) => one.usecs - other.usecs || one.sequence - other.sequence);

    const { code, stdout, stderr } = await run('fetch', group);

    assert.deepEqual([code, stderr], [0, '']);
    assert.equal(stdout, stored.map(({ message }) => `${message}\n`).join(''));
  });

  it('fetch only the streams and the times that are asked for', async () => {
    await serve();
    for (const stream of ['hsm-a', 'hsm-b', 'hsm-c']) {
      const events = [0, 1000, 2000, 3000].map((ms) => ({
        timestamp: startMs + ms,
        message: `${stream} ${ms}`,
      }));
      endpoint.store.seed(group, stream, events);
    }
    const since = ['--since', '2020-09-13T12:26:41Z', '--until', String(startMs + 3000)];

    const streams = ['--stream', 'hsm-c', '--stream', 'hsm-a'];
    const { stdout } = await run('fetch', group, ...streams, ...since);

    assert.deepEqual(stdout, 'hsm-c 1000\nhsm-a 1000\nhsm-c 2000\nhsm-a 2000\n');
  });

  it('fetch events in decoded formats, each with its cluster and stream @slow', async () => {
    await serve();
    const long = { timestamp: startMs, message: event(startMs, 1) };
    endpoint.store.seed(group, 'hsm-a', [long, { timestamp: startMs + 1, message: 'no event' }]);
    endpoint.store.seed(group, 'hsm-b', [{ timestamp: startMs, message: event(startMs, 0) }]);

    const ndjson = await run('fetch', group, '--format', 'ndjson');
    const objects = ndjson.stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    assert.deepEqual(
      objects.map(({ cluster, stream }) => [cluster, stream]),
      [
        ['cluster-a', 'hsm-b'],
        ['cluster-a', 'hsm-a'],
      ],
    );
    assert.match(ndjson.stderr, /1 entry is not an audit event/);
    assert.equal(ndjson.code, 0);

    const table = await run('fetch', group, '--format', 'table');
    assert.match(
      table.stdout,
      /^Time .*\n.*CN_LOGIN.*\n.*CN_LOGIN.*\n! not an audit event: no event\n$/,
    );
    const csv = await run('fetch', group, '--format', 'csv');
    assert.match(
      csv.stdout,
      /^kind,time,cluster,stream,.*\r\n.*cluster-a,hsm-b.*\r\n.*cluster-a,hsm-a/,
    );
  });

  it('fetch the whole sample, with no event lost or duplicated @slow', async () => {
    await serve({ pageLimits: { events: 50 } });
    const sample = new SampleSource();
    await fillWithSample(endpoint, sample);
    const [sampleGroup] = [...endpoint.store.groups];
    const messages = [...sampleGroup!.streams.values()].flatMap(({ events }) =>
      Array.from({ length: events.length }, (_, index) => `${events.at(index)!.message}\n`),
    );

    const { stdout, code } = await run('fetch', sampleGroup!.name);

    assert.equal(code, 0);
    assert.equal(stdout.length, messages.join('').length);
    for (const message of messages) assert.ok(stdout.includes(message));
  });

  it('print what they could read, say what is missing and exit with 1 @slow', async () => {
    await serve({ pageLimits: { events: 10 } });
    const events = Array.from({ length: 200 }, (_, index) => ({
      timestamp: startMs + index,
      message: `event ${index}`,
    }));
    endpoint.store.seed(group, 'hsm-a', events);
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents', after: 9 });

    const { code, stdout, stderr } = await run('fetch', group);

    assert.equal(code, 1);
    assert.ok(stdout.split('\n').length > 50);
    assert.match(
      stderr,
      /^cloudhsm-logs: hsm-a was not fully read\. The credentials in use do not allow logs:GetLogEvents .* Missing: 2020-09-13T\S+Z to 2020-09-13T\S+Z.*\.\n$/,
    );
  });

  for (const args of [
    ['fetch', '/aws/cloudhsm/missing'],
    ['fetch', '/aws/cloudhsm/missing', '--stream', 'x'],
    ['tail', '/aws/cloudhsm/missing'],
    ['streams', '/aws/cloudhsm/missing'],
  ]) {
    it(`say that there is no such log group: ${args.join(' ')}`, async () => {
      await serve();

      const { code, stdout, stderr } = await run(...args);

      assert.deepEqual([code, stdout], [1, '']);
      assert.match(stderr, /Log group \/aws\/cloudhsm\/missing does not exist/);
      assert.match(stderr, /check --profile and --region\./);
    });
  }

  for (const [what, fault, sentence] of [
    ['an access key is gone', 'unrecognizedClient', /access key in use: .* correct the region\./],
    ['a permission is missing', 'accessDenied', /Ask for that permission, or change --profile\./],
  ] as const) {
    it(`refer to command-line options, not to the editor’s connections, when ${what}`, async () => {
      await serve();
      endpoint.faults.add({ kind: fault });
      for (const args of [['clusters'], ['streams', 'cluster-a'], ['fetch', 'cluster-a']]) {
        const { code, stderr } = await run(...args);
        assert.equal(code, 1);
        assert.match(stderr, sentence);
        assert.doesNotMatch(stderr, /connection/);
      }
    });
  }

  it('name the option to correct if a connection fails', async () => {
    await serve();
    const unused = await startEndpoint();
    await unused.stop();
    const listClusters = (...options: string[]) => runCommand(['clusters', ...options], {});
    const region = ['--region', 'eu-central-1'];

    const { stderr } = await listClusters(
      ...region,
      '--profile',
      'auditor',
      '--endpoint',
      unused.url,
    );
    assert.match(stderr, /^cloudhsm-logs: Nothing answers at .* or correct --endpoint\.\n$/);
    const nobody = await listClusters(...region, '--profile', 'nobody', '--endpoint', endpoint.url);
    assert.match(nobody.stderr, /no profile "nobody"\. Correct --profile, .* --profile nobody$/m);
    // A misspelt profile has no region either, but that is not the error to report.
    const misspelt = await listClusters('--profile', 'audtior', '--endpoint', endpoint.url);
    assert.match(misspelt.stderr, /have no profile "audtior"\. Correct --profile/);
    const keyless = await listClusters(...region, '--endpoint', endpoint.url);
    assert.match(keyless.stderr, /There are no AWS credentials\. Name a profile with --profile/);
    for (const [option, value] of [
      ['--region', 'Frankfurt'],
      ['--endpoint', 'localhost:4566'],
    ] as const) {
      const parsed = parseCommandLine(['clusters', option, value], cliCommands);
      assert.ok(parsed.kind === 'mistake');
      assert.ok(parsed.message.startsWith(`clusters: ${option} "${value}"`), parsed.message);
    }
  });

  describe('as a process @slow', () => {
    let folder: TemporaryFolder;
    before(async () => (folder = await temporaryFolder('cloudhsm-cli-fetch')));
    after(() => folder.remove());

    const spawnCommand = (...args: string[]) =>
      spawn(process.execPath, [program, ...args, ...connection()], {
        env: { ...process.env, [temporaryVariable]: folder.path, NODE_NO_WARNINGS: '1' },
      });

    it('print new events until they are interrupted', async function () {
      skipOnWindows(this, 'signals');
      await serve();
      const now = Date.now();
      endpoint.store.seed(group, 'hsm-a', [{ timestamp: now - 5000, message: 'before' }]);
      const child = spawnCommand('tail', group);
      let output = '';
      const waitForOutput = (wanted: string) =>
        new Promise<void>((resolve) => {
          const checkOutput = (): void => {
            if (output.includes(wanted)) resolve();
          };
          child.stdout.on('data', checkOutput);
          checkOutput();
        });
      child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
      const stderr = text(child.stderr);

      await waitForOutput('before\n');
      endpoint.store.seed(group, 'hsm-a', [{ timestamp: now, message: 'after' }]);
      await waitForOutput('after\n');
      child.kill('SIGINT');
      const [code] = (await once(child, 'close')) as [number | null];

      assert.equal(output, 'before\nafter\n');
      assert.equal(code, 0);
      assert.match(
        await stderr,
        /^cloudhsm-logs: Time: \S+Z to the end\.\ncloudhsm-logs: Live Tail: events come as .*\n$/,
      );
    });

    it('exit when their output is closed, even if no more events arrive', async function () {
      skipOnWindows(this, 'shell');
      await serve();
      endpoint.store.seed(group, 'hsm-a', [{ timestamp: Date.now() - 5000, message: 'only' }]);
      const args = [process.execPath, program, 'tail', group, ...connection()];
      const { stdout } = await promisify(execFile)('sh', ['-c', '"$@" | head -n 1', 'sh', ...args]);
      assert.equal(stdout, 'only\n');
    });

    it('report an interrupt that arrives while they are still loading', async function () {
      skipOnWindows(this, 'signals');
      await serve();
      // The signal arrives before any command is loaded.
      const early = path.join(folder.path, 'early.cjs');
      await writeFile(
        early,
        `process.on('newListener', (name) => {
          if (name === 'SIGINT') queueMicrotask(() => process.kill(process.pid, 'SIGINT'));
        });`,
      );
      const child = spawn(
        process.execPath,
        ['--require', early, program, 'fetch', group, ...connection()],
        { env: { ...process.env, NODE_NO_WARNINGS: '1' } },
      );
      const stderr = text(child.stderr);
      const [code] = (await once(child, 'close')) as [number | null];
      await rm(early);

      assert.equal(await stderr, 'cloudhsm-logs: Interrupted before anything was read.\n');
      assert.equal(code, 1);
    });

    it('leave no temporary files when their output pipe is closed early', async () => {
      await serve();
      const events = Array.from({ length: 30_000 }, (_, index) => ({
        timestamp: startMs + index * 10,
        message: `event ${index} ${'x'.repeat(300)}`,
      }));
      endpoint.store.seed(group, 'hsm-a', events);
      const child = spawnCommand('fetch', group);
      child.stdout.once('data', () => child.stdout.destroy());
      const [code] = (await once(child, 'close')) as [number | null];

      assert.equal(code, 0);
      assert.deepEqual(await readdir(folder.path), []);
    });
  });
});

describe('an error message of a CloudWatch command', () => {
  it('includes the cause that the editor would write to its log', () => {
    const messages: string[] = [];
    const cause = new Error("Cannot find module './aws-logs.js'\nRequire stack:\n- cli.js");
    printHumanError(
      { complain: (text) => messages.push(text) },
      new HumanError('It failed.', 'showLog', { cause }),
    );
    assert.deepEqual(messages, [
      'cloudhsm-logs: It failed.\n',
      "Error: Cannot find module './aws-logs.js'\n",
    ]);
  });
});
