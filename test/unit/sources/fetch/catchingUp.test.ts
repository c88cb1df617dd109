import assert from 'node:assert/strict';
import { CatchUpDetector } from '../../../../src/sources/fetch/catchingUp';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';

const nowMs = 1_750_000_000_000;
const dayMs = 86_400_000;

/** A page that spans two seconds. */
const page = (from: number, count: number, size = 10): StoredEvent[] =>
  Array.from({ length: count }, (_, index) => ({
    timestamp: from + (index * 2000) / count,
    message: 'x'.repeat(size),
  }));

describe('catching up with a stream', () => {
  for (const [what, count, size] of [
    ['many events', 10_000, 10],
    ['long events', 1400, 700],
  ] as const) {
    it(`continues through a backlog whose pages of ${what} take longer to fetch than the time they span`, () => {
      let time = nowMs;
      const catchingUp = new CatchUpDetector(() => time);
      for (let from = nowMs - dayMs; from < nowMs - dayMs + 20_000; from += 2000) {
        time += 3500;
        assert.equal(catchingUp.isDone(page(from, count, size), count), false);
      }
      time += 3500;
      assert.equal(catchingUp.isDone(page(nowMs + 1, count, size), count), true);
    });
  }

  it('ends when small pages take longer to fetch than the time they span', () => {
    let time = nowMs;
    const catchingUp = new CatchUpDetector(() => time);
    assert.equal(catchingUp.isDone(page(nowMs - dayMs, 5), 5), false);
    time += 3500;
    assert.equal(catchingUp.isDone(page(nowMs - dayMs + 2000, 5), 5), true);
  });

  it('uses the service’s clock', () => {
    let time = nowMs;
    const catchingUp = new CatchUpDetector(() => time);
    const aheadMs = 3_600_000;
    const isDoneAfterFullPage = (from: number): boolean => {
      time += 3500;
      return catchingUp.isDone(page(from, 10_000), 10_000, aheadMs);
    };
    assert.deepEqual(
      [
        isDoneAfterFullPage(nowMs),
        isDoneAfterFullPage(nowMs + 2000),
        isDoneAfterFullPage(nowMs + aheadMs),
      ],
      [false, false, true],
    );
  });
});
