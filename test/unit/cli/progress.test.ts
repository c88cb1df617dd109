import assert from 'node:assert/strict';
import { formatEventProgress, Progress } from '../../../src/cli/progress';

describe('the progress of long work', () => {
  function tellings(...steps: readonly (readonly [ms: number, amount: number, part?: number])[]) {
    let now = 1000;
    const lines: string[] = [];
    const io = { status: (line: string) => void lines.push(line) };
    const progress = new Progress(io, { now: () => now }, formatEventProgress);
    for (const [ms, amount, part] of steps) {
      now = 1000 + ms;
      progress.reached(amount, part);
    }
    return lines;
  }

  it('says nothing within two seconds, then how much, how fast and how long still', () => {
    assert.deepEqual(tellings([100, 10, 0.1], [1900, 4000, 0.4], [4000, 5000, 0.25]), [
      '5,000 events (25 %), 1,250 events/s, 12 s left',
    ]);
  });

  it('leaves out what nobody knows', () => {
    assert.deepEqual(tellings([2000, 500], [4000, 1000, NaN], [5000, 1000, 1.2]), [
      '500 events, 250 events/s',
      '1,000 events, 250 events/s',
      '1,000 events, 200 events/s',
    ]);
  });

  it('is not told more often than a person can read', () => {
    assert.equal(tellings([3000, 1], [3010, 2], [3100, 3], [3300, 4]).length, 2);
  });
});
