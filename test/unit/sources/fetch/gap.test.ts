import assert from 'node:assert/strict';
import { splitGap, type FetchGap, createGap, pagesLeft } from '../../../../src/sources/fetch/gap';

const pageBytes = 1000;

/** A one-second gap with the given densities, in bytes per ms. */
function gapWithDensity(low: number, high: number): FetchGap {
  const gap = createGap({ from: 5000, to: 6000 });
  Object.assign(gap.low, { density: low, hasRead: true });
  Object.assign(gap.high, { density: high, hasRead: true });
  return gap;
}

describe('a gap', () => {
  for (const [low, high, total] of [
    [20, 20, 20],
    [5.3, 5.3, 5.3],
    [2, 38, 20],
    [38, 2, 20],
    [0, 40, 20],
  ] as const) {
    it(`of ${total} pages, with ${low} to ${high} bytes per ms, is split so that its older part fills whole pages`, () => {
      const gap = gapWithDensity(low, high);
      assert.equal(pagesLeft(gap, pageBytes), total);

      const newer = splitGap(gap, pageBytes);

      assert.deepEqual([newer?.from, newer?.to], [gap.to, 6000]);
      const growth = (high - low) / 1000;
      const time = gap.to - gap.from;
      const older = (low * time + (growth * time ** 2) / 2) / pageBytes;
      // Just under a whole number of pages, as close to half as possible.
      const whole = Math.round(total / 2);
      assert.ok(older < whole - 0.1 && older > whole - 0.3, `${older} of ${total} pages`);
    });
  }

  it('is not split if nothing is known about it, or it lasts only a millisecond', () => {
    const moment = { ...gapWithDensity(4000, 4000), to: 5001 };

    assert.equal(splitGap(createGap({ from: 5000, to: 6000 }), pageBytes), undefined);
    assert.equal(splitGap(moment, pageBytes), undefined);
    assert.equal(moment.to, 5001);
  });
});
