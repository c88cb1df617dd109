import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { mock } from 'node:test';
import { processIo } from '../../../../src/cli/process/processIo';
import {
  formatEventProgress,
  Progress,
  runWithStatus,
  waitWithStatus,
} from '../../../../src/cli/terminal/progress';
import { VirtualClock } from '../../../fixtures/virtualClock';

describe('the progress of long work', () => {
  function statusLines(
    ...steps: readonly (readonly [ms: number, amount: number, part?: number])[]
  ) {
    let now = 1000;
    const lines: string[] = [];
    const io = { status: (line: string) => void lines.push(line) };
    const progress = new Progress(io, { nowMs: () => now }, formatEventProgress);
    for (const [ms, amount, part] of steps) {
      now = 1000 + ms;
      progress.update(amount, part);
    }
    return lines;
  }

  it('names what it waits for, and clears the line when the answer has come', async () => {
    const clock = new VirtualClock(0);
    const lines: string[] = [];
    const io = { status: (line: string) => void lines.push(line) };
    const answer = clock.sleep(2500).then(() => 'calls');
    assert.equal(await waitWithStatus(answer, 'Waiting for CloudTrail', io, clock), 'calls');
    await clock.sleep(5000);
    assert.deepEqual(lines, ['Waiting for CloudTrail, 1 s', 'Waiting for CloudTrail, 2 s', '']);
  });

  it('gives the count, the rate and the time left', () => {
    assert.deepEqual(statusLines([100, 10, 0.1], [4000, 5000, 0.25]), [
      '5,000 events (25 %), 1,250 events/s, 12 s left',
    ]);
  });

  it('leaves out the percentage and the time left if they are unknown', () => {
    assert.deepEqual(
      statusLines([1000, 5, 0.001], [2000, 500], [4000, 1000, NaN], [5000, 1000, 1.2]),
      [
        '5 events, 5 events/s',
        '500 events, 250 events/s',
        '1,000 events, 250 events/s',
        '1,000 events, 200 events/s',
      ],
    );
  });

  it('appears after two seconds, even if no answer has come, but not over a pager', async () => {
    const stderr = Object.assign(new PassThrough({ encoding: 'utf8' }), { isTTY: true });
    const stdout = { writableNeedDrain: false };
    const streams = { stdin: {}, stdout, stderr } as unknown as NodeJS.Process;
    mock.timers.enable({ apis: ['Date', 'setInterval'] });
    try {
      const io = processIo(streams, { onInterrupt: () => () => undefined });
      await new Progress(io, { nowMs: () => Date.now() }, formatEventProgress).during(() => {
        mock.timers.tick(1900);
        assert.equal(stderr.read(), null);
        mock.timers.tick(500);
        assert.match(String(stderr.read()), /0 events, 0 events\/s$/);
        stdout.writableNeedDrain = true;
        mock.timers.tick(500);
        assert.equal(stderr.read(), null);
        stdout.writableNeedDrain = false;
        return Promise.resolve();
      });
      mock.timers.tick(5000);
      assert.equal(stderr.read(), null);
    } finally {
      mock.timers.reset();
    }
  });

  it('shows the name and elapsed time of a running computation', () => {
    let now = 0;
    function* steps(): Generator<number, string, undefined> {
      for (now of [100, 1000, 1100, 3000]) yield now;
      return 'done';
    }
    const lines: string[] = [];
    const io = { status: (line: string) => void lines.push(line) };
    assert.equal(runWithStatus(steps(), 'Replaying', io, { nowMs: () => now }), 'done');
    assert.deepEqual(lines, ['Replaying, 1 s', 'Replaying, 3 s', '']);
  });

  it('is updated at most a few times a second', () => {
    assert.equal(statusLines([3000, 1], [3010, 2], [3100, 3], [3300, 4]).length, 2);
  });
});
