import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { recordForms } from '../../../fixtures/containers/recordForms';
import type { StoredEvent } from '../../../fixtures/containers/storedEvents';
import { textForms } from '../../../fixtures/containers/textForms';
import { runCommand, systemError } from '../fakeIo';
import {
  bootsIn,
  checkpointOf,
  withEditedEvent,
  events,
  hsmA,
  rawFiles,
  verifyRanges,
  withoutEvents,
} from './verifiedLogs';
import { skip, skipOnWindows } from '../../../host/skips';

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
const hashesIn = (checkpoint: string): readonly string[] =>
  bootsIn(checkpoint).flatMap(({ blocks }) => blocks.map((block) => block.sha256));

describe('checkpoint', () => {
  const vectors = JSON.parse(
    readFileSync('test/fixtures/checkpoints/vectors.json', 'utf8'),
  ) as Record<'title' | 'log' | 'canonical' | 'sha256', string>[];
  for (const { title, log, canonical, sha256: expected } of vectors) {
    it(`matches the test vector for ${title}`, async () => {
      assert.equal(sha256(canonical), expected);
      const { stdout } = await runCommand(['checkpoint', 'log'], { log });
      assert.deepEqual(hashesIn(stdout), [expected]);
    });
  }

  it('has hashes that plain SHA-256 reproduces, even for a day that takes many reads @slow', async () => {
    const { message } = events.find(({ stream }) => stream === hsmA)!;
    const texts = Array.from({ length: 6000 }, (_, number) =>
      message.trim().replace('No : 0x0', `No : 0x${number.toString(16)}`),
    );
    const canonical = texts.map((text) => `${text.length + 1}\n${text}\n`).join('');
    for (const order of [texts, texts.toReversed()])
      assert.deepEqual(hashesIn(await checkpointOf({ log: order.join('\n\n') })), [
        sha256(canonical),
      ]);
  });

  describe('with --until', () => {
    const timeOf = ({ message }: StoredEvent): number => Number(/usecs:(\d+)/.exec(message)?.[1]);
    const hsmEvents = events.filter(({ stream }) => stream === hsmA);
    /** A whole second, just before an event. */
    const secondBefore = (sequence: number): number =>
      Math.floor(timeOf(hsmEvents[sequence]!) / 1e6);
    const upTo = (seconds: number) => hsmEvents.filter((event) => timeOf(event) < seconds * 1e6);
    const runCheckpoint = (
      some: readonly StoredEvent[],
      args: readonly string[],
      previous = '',
    ) => {
      const files = rawFiles(some);
      return runCommand(['checkpoint', ...Object.keys(files), ...args], { ...files, previous });
    };

    it('hashes only earlier events, even within a day, and the whole log still verifies', async () => {
      const { code, stdout, stderr } = await runCheckpoint(hsmEvents, [
        '--until',
        `${secondBefore(13)}`,
      ]);
      assert.deepEqual(
        bootsIn(stdout),
        bootsIn(await checkpointOf(rawFiles(upTo(secondBefore(13))))),
      );
      assert.match(stderr, /Events from 2026-03-02T\S+ on were not added/);
      const [verified, ...ranges] = await verifyRanges(rawFiles(hsmEvents), stdout);
      assert.deepEqual([code, verified], [0, 0]);
      assert.ok(ranges.length > 0 && ranges.every((range) => `${range}`.startsWith('added')));
      assert.equal((await verifyRanges(rawFiles(withoutEvents(1)), stdout))[0], 1);
    });

    it('continues a day of the previous checkpoint only up to that time', async () => {
      const previous = await checkpointOf(rawFiles(hsmEvents.slice(0, 2)));
      const args = ['--previous', 'previous', '--until', `${secondBefore(13)}`];
      const { stdout } = await runCheckpoint(hsmEvents, args, previous);
      const counts = bootsIn(stdout).flatMap(({ blocks }) => blocks.map((block) => block.events));
      assert.deepEqual(counts, [2, upTo(secondBefore(13)).length - 2]);
      assert.equal((await verifyRanges(rawFiles(hsmEvents), stdout))[0], 0);
    });

    it('keeps and compares the later blocks of the previous checkpoint', async () => {
      const previous = await checkpointOf(rawFiles(hsmEvents));
      const args = ['--previous', 'previous', '--until', '2026-03-03'];
      const { code, stdout } = await runCheckpoint(hsmEvents.slice(0, -1), args, previous);
      assert.deepEqual([code, bootsIn(stdout)], [1, bootsIn(previous)]);
    });

    it('says which days are left out if there is no previous checkpoint', async () => {
      const { stdout, stderr } = await runCheckpoint(hsmEvents, ['--since', '2026-03-03']);
      const days = bootsIn(stdout).flatMap(({ blocks }) => blocks.map(({ day }) => day));
      assert.equal(days[0], '2026-03-03');
      assert.match(stderr, /Days before 2026-03-03 are left out/);
    });

    it('writes nothing if no event is that early', async () => {
      const { code, stdout, stderr } = await runCheckpoint(hsmEvents, ['--until', '2026-03-02']);
      assert.deepEqual([code, stdout], [2, '']);
      assert.match(stderr, /there are no events in this period/);
    });
  });

  it('has the hash that the manual recomputes with awk and sha256sum', async function () {
    skipOnWindows(this, 'shell');
    if (spawnSync('sha256sum', { input: '' }).status !== 0)
      skip(this, 'sha256sum is not installed');
    const manual = readFileSync('docs/verify.md', 'utf8');
    const recipe = /^LC_ALL=C awk[^`]+/m.exec(manual)![0].replace(`${hsmA}.log`, '-');
    const input = gunzipSync(readFileSync(`sample/cluster-sampledemo2/${hsmA}.log.gz`));
    const hash = execFileSync('sh', ['-c', recipe], { input, encoding: 'utf8' }).slice(0, 64);
    assert.equal(hashesIn(await checkpointOf({ log: input }))[0], hash);
    assert.ok(manual.includes(hash));
  });

  it('gives the same hashes for every form of a log @slow', async () => {
    const some = events.filter(({ stream }) => stream === hsmA || stream.startsWith('cluster-'));
    const expected = hashesIn(await checkpointOf(rawFiles(some)));
    const refused: string[] = [];
    const different: string[] = [];
    for (const { title, write } of [...textForms, ...recordForms]) {
      const { stdout, stderr } = await runCommand(['checkpoint', 'log'], { log: write(some) });
      if (stderr.includes('split into fields')) refused.push(title);
      else if (stdout === '' || hashesIn(stdout).join() !== expected.join()) different.push(title);
    }
    assert.deepEqual({ different, refused }, { different: [], refused: [] });
  });

  it('contains no text of the log', async () => {
    assert.doesNotMatch(await checkpointOf(rawFiles(events)), /CN_|admin|officer|Object/);
  });

  it('refuses events that were split into fields @slow', async () => {
    for (const format of ['ndjson', 'csv']) {
      const { stdout: log } = await runCommand(
        ['decode', 'logs', '--format', format],
        rawFiles(events),
      );
      const { code, stdout, stderr } = await runCommand(['checkpoint', 'log'], { log });
      assert.deepEqual([code, stdout], [2, '']);
      assert.match(stderr, /split into fields/);
    }
  });

  it('writes nothing if a file cannot be read, or there are no events', async () => {
    for (const files of [
      { ...rawFiles(events), 'logs/x': systemError('EACCES') },
      { logs: 'text' },
    ]) {
      const { code, stdout, stderr } = await runCommand(['checkpoint', 'logs'], files);
      assert.deepEqual([code, stdout], [2, '']);
      assert.match(stderr, /No checkpoint was written/);
    }
  });

  it('fails for events that contradict each other or have no time', async () => {
    const twice = rawFiles([...events, ...withEditedEvent(hsmA, 2, 'app_user', 'other')]);
    const untimed = { 'logs/a': `Opcode : CN_LOGIN (0xd)\n\n${events[0]!.message}` };
    for (const [files, message] of [
      [twice, /sequence number of a different event: 1\./],
      [untimed, /without a time/],
    ] as const) {
      const { code, stderr } = await runCommand(['checkpoint', 'logs'], files);
      assert.equal(code, 1);
      assert.match(stderr, message);
    }
  });

  it('is skipped with a note among log files, and fails as the only input @slow', async () => {
    const logs = rawFiles(events);
    const files = { ...logs, 'saved.json': await checkpointOf(logs) };
    for (const command of ['check', 'summary', 'decode', 'audit', 'checkpoint']) {
      const { code, stderr } = await runCommand([command, ...Object.keys(files)], files);
      assert.equal(code, (await runCommand([command, 'logs'], logs)).code, command);
      assert.match(stderr, /saved\.json: skipped: it is a checkpoint, not a log\./);
    }
    assert.equal((await runCommand(['check', 'saved.json'], files)).code, 1);
  });

  it('can be saved in the folder of the logs @slow', async () => {
    const files = rawFiles(events);
    const beside = { ...files, 'logs/checkpoint.json': await checkpointOf(files) };
    for (const command of ['summary', 'check', 'state', 'decode']) {
      const { code, stdout } = await runCommand([command, 'logs'], files);
      const other = await runCommand([command, 'logs'], beside);
      assert.deepEqual([other.code, other.stdout], [code, stdout], command);
    }
  });

  describe('--previous', () => {
    const continueCheckpoint = async (
      before: readonly StoredEvent[],
      now: readonly StoredEvent[],
    ) => {
      const previous = await checkpointOf(rawFiles(before));
      const args = ['checkpoint', 'logs', '--previous', 'previous'];
      return { previous, ...(await runCommand(args, { ...rawFiles(now), previous })) };
    };

    it('continues an unfinished day, and names the previous file by its hash', async () => {
      const { previous, code, stdout, stderr } = await continueCheckpoint(
        withoutEvents(0x18, 0x2c),
        events,
      );
      assert.deepEqual([code, stderr], [0, '']);
      assert.deepEqual(bootsIn(stdout), bootsIn(await checkpointOf(rawFiles(events))));
      assert.equal((JSON.parse(stdout) as { previous: string }).previous, sha256(previous));
    });

    for (const [day, sequence, range] of [
      ['a finished', 2, '03-02 0x0 0x12'],
      ['the unfinished', 0x14, '03-03 0x13 0x17'],
    ] as const) {
      it(`reports a rewrite of ${day} day, and keeps the original hash`, async () => {
        const rewritten = withEditedEvent(hsmA, sequence, 'Handle : 0x', 'Handle : 0x1');
        const { code, stdout, stderr } = await continueCheckpoint(
          withoutEvents(0x18, 0x2c),
          rewritten,
        );
        assert.equal(code, 1);
        assert.match(stderr, /has changed since the previous checkpoint/);
        assert.deepEqual(await verifyRanges(rawFiles(rewritten), stdout), [
          1,
          `changed hsm-a ${range}`,
        ]);
        assert.deepEqual(await verifyRanges(rawFiles(events), stdout), [0]);
      });
    }

    it('covers the old logs too if it is given only the new ones @slow', async () => {
      for (let cut = 1; cut < events.length; cut += 29) {
        const { code, stdout, stderr } = await continueCheckpoint(
          events.slice(0, cut),
          events.slice(cut),
        );
        assert.equal(code, 0);
        assert.match(stderr, /Their hashes are kept/);
        assert.deepEqual(await verifyRanges(rawFiles(events), stdout), [0]);
      }
    });

    it('fails if events are missing from the start, the middle or the end, or a whole HSM is', async () => {
      const alone = events.filter(({ stream }) => stream === hsmA);
      for (const now of [withoutEvents(0), withoutEvents(5), withoutEvents(0x18, 0x2c), alone]) {
        const { code, stderr } = await continueCheckpoint(events, now);
        assert.equal(code, 1);
        assert.match(stderr, /has changed since the previous checkpoint/);
      }
    });

    it('fails once if sequence numbers restart, and then covers the new events too', async () => {
      const hsmEvents = events.filter(({ stream }) => stream === hsmA);
      const last = Math.ceil(hsmEvents.at(-1)!.timestamp / 86_400_000);
      const reuseSequence = (sequence: number, days: number): StoredEvent => {
        const timestamp = (last + days) * 86_400_000;
        const { message, ...event } = hsmEvents[sequence]!;
        return {
          ...event,
          timestamp,
          message: message.replace(/usecs:\d+/, `usecs:${timestamp}000`),
        };
      };
      const restarted = [...hsmEvents, reuseSequence(0, 1), reuseSequence(1, 1)];
      const { code, stdout } = await continueCheckpoint(hsmEvents, restarted);
      const [later, ...ranges] = await verifyRanges(
        rawFiles([...restarted, reuseSequence(2, 2)]),
        stdout,
      );
      assert.deepEqual([code, later, ranges.length], [1, 0, 1]);
      assert.equal((await verifyRanges(rawFiles(restarted.slice(0, -1)), stdout))[0], 1);
    });

    it('hashes a late event in a new block, and leaves the earlier block unchanged', async () => {
      const { previous, stdout } = await continueCheckpoint(withoutEvents(5), events);
      const [first, late] = bootsIn(stdout)[0]!.blocks;
      assert.deepEqual([first, late?.events], [bootsIn(previous)[0]!.blocks[0], 1]);
      assert.deepEqual(await verifyRanges(rawFiles(withoutEvents(5)), stdout), [
        1,
        'missing hsm-a 03-02 0x5 0x5',
      ]);
    });
  });
});
