import assert from 'node:assert/strict';
import fc from 'fast-check';
import {
  overlap,
  uncovered,
  type TimeRange,
  inUsecs,
  searchedRange,
} from '../../../src/sources/timeRange';
import type { TimeSpan } from '../../../src/log/time/timeRange';

const ranges = fc
  .tuple(fc.integer({ min: 0, max: 30 }), fc.integer({ min: 0, max: 30 }))
  .map(([one, other]) => ({ from: Math.min(one, other), to: Math.max(one, other) }));

const times = Array.from({ length: 31 }, (_, time) => time);
const holds = ({ from, to }: TimeRange, time: number): boolean => time >= from && time < to;

describe('time ranges', () => {
  it('do not compile in another unit, or with another kind of end', () => {
    const range: TimeRange = { from: 1, to: 2 };
    const span: TimeSpan = { from: 1000, to: 1999 };
    assert.deepEqual(searchedRange(inUsecs(range)), range);
    // @ts-expect-error µs are not ms
    inUsecs(inUsecs(range));
    // @ts-expect-error ms are not µs
    searchedRange(range);
    // @ts-expect-error a span is in µs
    inUsecs(span);
    // @ts-expect-error a span includes its end
    searchedRange(span);
  });

  it('have as uncovered parts exactly what no other range covers, oldest first', () => {
    fc.assert(
      fc.property(ranges, fc.array(ranges, { maxLength: 6 }), (range, others) => {
        const parts = uncovered(range, others);

        for (const time of times) {
          const open = holds(range, time) && !others.some((other) => holds(other, time));
          assert.equal(parts.filter((part) => holds(part, time)).length, open ? 1 : 0);
        }
        assert.deepEqual(
          parts,
          [...parts].sort((one, other) => one.from - other.from),
        );
        assert.ok(parts.every(({ from, to }) => from < to));
      }),
    );
  });

  it('overlap where they share a millisecond, and only touch where one begins at the end of the other', () => {
    assert.deepEqual(overlap({ from: 1, to: 5 }, { from: 3, to: 9 }), { from: 3, to: 5 });
    assert.equal(overlap({ from: 1, to: 5 }, { from: 5, to: 9 }), undefined);
  });
});
