import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import type { Io } from '../../../../src/cli/io';
import { type Endpoint, type EndpointOptions, startEndpoint } from '../../../endpoint/server';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';

const group = '/aws/cloudhsm/cluster-a';
const minuteMs = 60_000;

describe('the tail command', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;
  let sequence: number;

  beforeEach(async () => {
    sequence = 1;
    files = await makeAwsFiles();
    await files.writeCredentials(
      '[auditor]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = secret\n',
    );
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  /** Adds a login dated `agoMs` in the past. */
  const write = (user: string, agoMs = 0, response = '0:HSM Return: SUCCESS'): void => {
    const timestamp = Date.now() - agoMs;
    const message = `Time: 03/12/26 03:00:00.000000, usecs:${timestamp}000\nSequence No : 0x${(sequence++).toString(16)}\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x1014006\nResponse : ${response}\nLog type : MGMT_USER_DETAILS_LOG (2)\nUser Name : ${user}\nUser Type : CN_CRYPTO_USER (1)`;
    endpoint.store.seed(group, 'hsm-a', [{ timestamp, message }]);
  };

  /** Runs tail, calls each step once its key appears in the output, and returns the output. */
  async function runTail(
    args: readonly string[],
    steps: Readonly<Record<string, () => void>>,
    options: EndpointOptions = {},
    prepare?: () => void,
  ): Promise<{ readonly lines: readonly string[]; readonly stderr: string }> {
    endpoint = await startEndpoint({ region: 'eu-central-1', ...options });
    write('ann', 5000);
    prepare?.();
    const parsed = parseCommandLine(
      [
        ...['tail', group, ...args],
        ...['--profile', 'auditor', '--region', 'eu-central-1', '--endpoint', endpoint.url],
      ],
      cliCommands,
    );
    assert.ok(parsed.kind === 'run');
    const waiting = Object.entries(steps);
    let [stdout, stderr] = ['', ''];
    let interrupt = (): void => undefined;
    // No file is read.
    const io: Partial<Io> = {
      isTerminal: false,
      write(text) {
        stdout += typeof text === 'string' ? text : Buffer.from(text).toString();
        while (waiting[0] !== undefined && stdout.includes(waiting[0][0])) waiting.shift()?.[1]();
        if (waiting.length === 0) interrupt();
        return Promise.resolve();
      },
      complain: (text) => (stderr += text),
      onInterrupt(interrupted) {
        interrupt = interrupted;
        return () => undefined;
      },
    };
    assert.equal(await parsed.command.run(parsed.args, io as Io), 0);
    return { lines: stdout.trimEnd().split('\n'), stderr };
  }

  const nothing = (): void => undefined;

  it('marks late events in a table, and says that Live Tail is charged for @slow', async () => {
    const { lines, stderr } = await runTail(
      ['--format', 'table'],
      { ann: () => write('bob', 20 * minuteMs), bob: () => write('cid'), cid: nothing },
      { liveTail: { updateMs: 10 } },
    );
    assert.deepEqual(
      lines.slice(1).map((line) => [/"(\w+)"/.exec(line)?.[1], line.endsWith('  (late)')]),
      [
        ['ann', false],
        ['bob', true],
        ['cid', false],
      ],
    );
    assert.match(stderr, /^cloudhsm-logs: Live Tail: .* AWS charges for each minute/m);
  });

  it('says once that a log is too busy to find every late event @slow', async () => {
    const flood = (): void => {
      const first = Date.now() - 30 * minuteMs;
      const events = Array.from({ length: 70_000 }, (_, at) => ({
        timestamp: first + at,
        message: 'x',
      }));
      endpoint.store.seed(group, 'hsm-a', events);
    };
    const steps = { ann: () => write('bob'), bob: nothing };
    const { stderr } = await runTail(['--format', 'raw'], steps, {}, flood);
    assert.equal(stderr.match(/too busy to check the whole last hour/g)?.length, 1);
  });

  for (const [option, term] of [
    ['--until', ''],
    ['--where', 'until:'],
  ] as const) {
    it(`runs until the next occurrence of a time of day given with ${option}`, async () => {
      const end = new Date(Date.now() + 60 * minuteMs).toISOString().slice(0, 16);
      const { lines, stderr } = await runTail(
        [option, term + end.slice(11), '--format', 'raw'],
        { ann: () => write('bob'), bob: nothing },
        { liveTail: { updateMs: 10 } },
      );
      assert.ok(lines.includes('User Name : bob'));
      assert.ok(stderr.includes(` to ${end}:00`), stderr);
    });

    it(`starts ten minutes before a past end time given with ${option}`, async () => {
      const { stderr } = await runTail([option, `${term}2026-03-12T03:12Z`], { never: nothing });
      assert.match(stderr, /Time: 2026-03-12T03:02:00\S* to 2026-03-12T03:12:00/);
    });
  }

  for (const end of [
    ['--until', '1m'],
    ['--where', 'until:1m'],
  ]) {
    it(`ends by itself with ${end.join(' ')}, and prints no event after that time`, async () => {
      let isWritten = false;
      const { lines } = await runTail(
        [...end, '--format', 'raw'],
        { 'never printed': nothing },
        {
          onRequest() {
            if (!isWritten) write('bob', 5 * minuteMs);
            isWritten = true;
          },
        },
      );
      assert.deepEqual(
        lines.filter((line) => line.startsWith('User Name')),
        ['User Name : bob'],
      );
    });
  }

  it('does not mark late events in other formats', async () => {
    const { lines } = await runTail(
      ['--format', 'raw'],
      { ann: () => write('bob', 20 * minuteMs), bob: nothing },
      { liveTail: { updateMs: 10 } },
    );
    assert.deepEqual(
      lines.filter((line) => line.startsWith('User Name')),
      ['User Name : ann', 'User Name : bob'],
    );
    assert.ok(!lines.join().includes('late'));
  });

  it('says how far back it polls for late events if Live Tail is unavailable', async () => {
    const { stderr } = await runTail([], { ann: nothing }, { liveTail: { isKnown: false } });
    assert.match(stderr, /Polling every two seconds, including for events up to an hour late/);
  });

  it('refuses by:, which needs earlier logins, and says what to use', () => {
    const parse = (where: string) =>
      parseCommandLine(['tail', 'cluster-a', `--where=${where}`], cliCommands);
    for (const where of ['by:ann', '-who:ann', 'key:7 OR by:ann']) {
      const parsed = parse(where);
      assert.match(
        parsed.kind === 'mistake' ? parsed.message : '',
        /Use “fetch”.* or user:/,
        where,
      );
    }
    for (const where of ['user:ann', 'by:ann opcode:CN_LOGIN'])
      assert.equal(parse(where).kind, 'run', where);
  });

  it('filters failures at the service, so that sampling drops none', async () => {
    const wrong = '163:HSM Error: RET_USER_LOGIN_FAILURE';
    const { lines, stderr } = await runTail(
      ['--failed', '--since', '1h', '--format', 'csv'],
      {
        dora: () => {
          for (let count = 0; count < 50; count++) write('ann');
          write('bob', 0, wrong);
        },
        bob: nothing,
      },
      {
        liveTail: { updateMs: 10, perUpdate: 5 },
        onRequest: ({ operation }) => {
          if (operation === 'StartLiveTail') write('dora', 10, wrong);
        },
      },
    );
    assert.equal(lines.length, 3, lines.join('\n'));
    assert.ok(!stderr.includes('More than'), stderr);
  });
});
