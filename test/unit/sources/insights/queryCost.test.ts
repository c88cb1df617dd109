import assert from 'node:assert/strict';
import { estimateBytes, queryCost } from '../../../../src/sources/insights/queryCost';

const dayMs = 86_400_000;
const nowMs = Date.UTC(2026, 2, 12);

describe('the cost of a query', () => {
  it('is the price of the gigabytes that it scans', () => {
    assert.equal(queryCost(0), 0);
    assert.equal(queryCost(2 ** 30), 0.005);
    assert.equal(queryCost(200 * 2 ** 30), 1);
  });

  describe('before it runs', () => {
    const lastDay = { from: nowMs - dayMs, to: nowMs };

    it('covers all stored bytes if there is no retention period', () => {
      assert.equal(estimateBytes([{ storedBytes: 150 }], lastDay, nowMs), 1000);
    });

    it('covers the range’s share of the retention period', () => {
      const logs = [{ storedBytes: 150, retentionDays: 10 }];
      assert.equal(estimateBytes(logs, lastDay, nowMs), 100);
      assert.equal(
        estimateBytes(logs, { from: nowMs - 15 * dayMs, to: nowMs - 5 * dayMs }, nowMs),
        500,
      );
      assert.equal(estimateBytes(logs, { from: 0, to: nowMs + dayMs }, nowMs), 1000);
      assert.equal(
        estimateBytes(logs, { from: nowMs - 15 * dayMs, to: nowMs - 12 * dayMs }, nowMs),
        0,
      );
    });

    it('is zero for a future range', () => {
      assert.equal(
        estimateBytes([{ storedBytes: 150 }], { from: nowMs + 1, to: nowMs + 2 }, nowMs),
        0,
      );
    });

    it('is the sum over all log groups, or unknown if any size is unknown', () => {
      const logs = [{ storedBytes: 150 }, { storedBytes: 300, retentionDays: 1 }];
      assert.equal(estimateBytes(logs, lastDay, nowMs), 3000);
      assert.equal(estimateBytes([...logs, {}], lastDay, nowMs), undefined);
    });
  });
});
