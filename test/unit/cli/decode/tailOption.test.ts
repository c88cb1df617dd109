import assert from 'node:assert/strict';
import { cliCommands } from '../../../../src/cli/commands';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import type { Endpoint } from '../../../endpoint/server';
import { loginText } from '../../../fixtures/loginText';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runCommand, runOnDisk } from '../fakeIo';

const group = '/aws/cloudhsm/cluster-a';
const linesOf = (text: string): string[] => text.split('\n').slice(0, -1);

/** The header, if the format has one, and the last rows. */
function lastRows(output: string, count: number): readonly string[] {
  const rows = linesOf(output);
  return [...(output.startsWith('{') ? [] : rows.splice(0, 1)), ...rows.slice(-count)];
}

describe('--tail', () => {
  describe('on files', () => {
    for (const args of [
      [],
      ['--format', 'csv', '--who'],
      ['--format', 'ndjson', '--where', 'user:admin'],
    ]) {
      it(`prints the last rows of “decode --sample ${args.join(' ')}” @slow`, async () => {
        const all = await runOnDisk(['decode', '--sample', ...args]);
        for (const count of [1, 700, 1e6]) {
          const last = await runOnDisk(['decode', '--sample', ...args, '-n', String(count)]);
          assert.deepEqual(linesOf(last.stdout), lastRows(all.stdout, count));
          assert.equal(last.code, all.code);
        }
      });
    }

    it('counts only events in a pipe, and reports other text on standard error', async () => {
      const events = [1, 2, 3].map((sequence) => loginText({ sequence }));
      const files = { '-': `${events.join('\n')}\n\n--- not an event ---\n` };
      const args = ['decode', '-', '--columns', 'sequence', '-n', '2'];
      const { stdout, stderr } = await runCommand(args, files, { chunkBytes: 100 });
      assert.deepEqual(linesOf(stdout).slice(1), ['0x2', '0x3']);
      assert.match(stderr, /not an event/);
    });

    it('prints the last lines of a client log', async () => {
      const line = (at: number): string =>
        `2026-03-12T03:12:0${at}.000Z ERROR [7] ThreadId(1) [cloudhsm_provider::hsm1] failure ${at}\n`;
      const files = { 'a.log': [1, 2, 3].map(line).join('') };
      const all = await runCommand(['decode', 'a.log'], files);
      const last = await runCommand(['decode', 'a.log', '-n', '1'], files);
      assert.deepEqual(linesOf(last.stdout), lastRows(all.stdout, 1));
      assert.match(last.stdout, /failure 3/);
    });

    it('is rejected together with --limit or with a count of 0, except in tail', () => {
      const kindOf = (line: string) => parseCommandLine(line.split(' '), cliCommands).kind;
      for (const command of ['decode a', 'fetch a', 'search a --failed']) {
        assert.equal(kindOf(`${command} -n 1`), 'run');
        assert.equal(kindOf(`${command} -n 0`), 'mistake');
        assert.equal(kindOf(`${command} -n 1 --limit 1`), 'mistake');
      }
      assert.equal(kindOf('tail a -fn 0 --limit 1'), 'run');
    });
  });

  describe('on a log group', () => {
    let endpoint: Endpoint;
    const endMs = Date.now() - 3 * 86_400_000;
    const seed = (stream: string, count: number, lastMs = endMs): void =>
      endpoint.store.seed(
        group,
        stream,
        Array.from({ length: count }, (_, sequence) => {
          const timestamp = lastMs - (count - 1 - sequence) * 60_000;
          const isFailed = sequence % 400 === 7;
          return { timestamp, message: loginText({ sequence, timestamp, isFailed }) };
        }),
      );
    const { run } = useGroupEndpoint(
      group,
      (started) => {
        endpoint = started;
        // Both HSMs log in the same milliseconds.
        seed('hsm-a', 1000);
        seed('hsm-b', 1000);
      },
      { pageLimits: { events: 100 } },
    );
    const ndjson = ['--format', 'ndjson'];
    const until = ['--until', new Date(endMs - 36_000_000).toISOString()];

    for (const [args, count] of [
      [['decode', ...ndjson], 5],
      [['decode', ...ndjson], 450],
      [['decode', '--format', 'csv', '--where', 'is:failed'], 3],
      [['decode', ...ndjson, '--where', 'is:failed'], 50],
      [['decode', ...ndjson, ...until], 3],
      [['decode'], 3],
      [['fetch', ...ndjson], 5],
      [['fetch', ...ndjson, '--where', 'hsm:hsm-a', ...until], 3],
      [['fetch', '--format', 'table'], 3],
      [['search', ...ndjson, '--failed', '--stream', 'hsm-b'], 2],
    ] as const) {
      it(`prints the last ${count} rows of “${args.slice(0, 5).join(' ')}” @slow`, async () => {
        const all = await run([...args, '--since', '30d']);
        const last = await run([...args, '--tail', String(count)]);
        assert.deepEqual(linesOf(last.stdout), lastRows(all.stdout, count));
        assert.equal(last.code, 0, last.stderr);
      });
    }

    for (const command of ['decode', 'fetch']) {
      it(`makes ${command} send only one request for each stream @slow`, async () => {
        await run([command, ...ndjson, '-n', '20']);
        const reads = endpoint.requests.filter(({ operation }) => operation === 'GetLogEvents');
        assert.equal(reads.length, 2);
      });
    }

    it('prints raw events, also those of streams that were not sampled @slow', async () => {
      for (let at = 0; at < 12; at++) seed(`hsm-short${at}`, 2, endMs - (at % 3) * 60_000);
      const all = await run(['fetch']);
      const last = await run(['fetch', '-n', '25']);
      assert.deepEqual(last.stdout.split('Time: ').slice(1), all.stdout.split('Time: ').slice(-25));
    });

    it('does not count entries that the format leaves out', async () => {
      endpoint.store.seed(group, 'hsm-a', [{ timestamp: endMs + 1, message: 'hello' }]);
      const { stdout, stderr } = await run(['fetch', ...ndjson, '-n', '2']);
      assert.equal(linesOf(stdout).length, 2);
      assert.match(stderr, /1 entry is not an audit event/);
    });

    it('starts tail with that many audit events, not counting other entries @slow', async () => {
      endpoint.store.seed(
        group,
        'hsm-a',
        [1, 2].map((ms) => ({ timestamp: endMs + ms, message: 'hello' })),
      );
      const { stdout } = await run(['tail', ...ndjson, '-n', '2', '--until', '1m']);
      assert.equal(linesOf(stdout).length, 2);
    });

    it('exits with 0 if the log has events but none matches @slow', async () => {
      const { code, stdout } = await run(['decode', ...ndjson, '--where', 'key:7', '-n', '1']);
      assert.deepEqual([code, stdout], [0, '']);
    });

    for (const [command, code] of [
      ['fetch', 1],
      ['tail', 1],
    ] as const) {
      it(`makes ${command} exit with 1 if a stream cannot be read`, async () => {
        const streams = ['--stream', 'hsm-a', '--stream', 'hsm-gone'];
        const result = await run([command, ...ndjson, ...streams, '-n', '2']);
        assert.deepEqual([result.code, linesOf(result.stdout).length], [code, 2]);
        assert.match(result.stderr, /hsm-gone was not fully read/);
      });
    }

    it('starts tail with the last matches, and continues without repeating them', async () => {
      const nowMs = Date.now() - 5000;
      const add = (sequence: number, timestamp: number): void =>
        endpoint.store.seed(group, 'hsm-a', [
          { timestamp, message: loginText({ sequence, timestamp, isFailed: true }) },
        ]);
      add(1000, nowMs);
      const args = ['tail', group, '--failed', '--stream', 'hsm-a', '--columns', 'sequence'];
      const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
      const { stdout } = await runCommand(
        [...args, ...connection, '-n', '2', '--limit', '3'],
        {},
        {
          onWrite(piece) {
            if (piece.includes('0x3e8')) add(1001, nowMs + 1);
          },
        },
      );
      assert.deepEqual(linesOf(stdout).slice(1), ['0x327', '0x3e8', '0x3e9']);
    });

    it('is suggested, with the time of the last event, when tail has nothing to show', async () => {
      const { stderr } = await run(['tail', '--until', '1m']);
      const time = new Date(endMs).toISOString().slice(0, 19);
      assert.match(stderr, new RegExp(`The last event was at ${time}Z\\. .*--tail 10`));
    });

    it('warns once if raw events of several HSMs go into a file @slow', async () => {
      const countWarnings = async (isFile: boolean, ...args: string[]) => {
        const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
        const result = await runCommand(['fetch', group, ...connection, ...args], {}, { isFile });
        return result.stderr.split('Add --format cloudwatch').length - 1;
      };
      assert.equal(await countWarnings(true), 1);
      assert.equal(await countWarnings(false), 0);
      assert.equal(await countWarnings(true, '--stream', 'hsm-a'), 0);
      assert.equal(await countWarnings(true, ...ndjson), 0);
      assert.equal(await countWarnings(true, '--format', 'cloudwatch'), 0);
    });
  });
});
