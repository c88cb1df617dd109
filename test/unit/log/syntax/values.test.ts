import assert from 'node:assert/strict';
import { parseTime } from '../../../../src/log/syntax/values';

function midnight(year: number, month: number, day: number): bigint | undefined {
  const date = [month, day, year % 100].map((part) => String(part).padStart(2, '0')).join('/');
  return parseTime(`${date} 00:00:00.000000`).textUsecs;
}

describe('the date of an event', () => {
  it('matches the calendar for every day from 2000 to 2099 @slow', () => {
    for (
      let day = Date.UTC(2000, 0, 1) / 86_400_000;
      day < Date.UTC(2100, 0, 1) / 86_400_000;
      day++
    ) {
      const date = new Date(day * 86_400_000);
      assert.equal(
        midnight(date.getUTCFullYear(), date.getUTCMonth() + 1, date.getUTCDate()),
        BigInt(day) * 86_400_000_000n,
      );
    }
  });

  it('is undefined for a day that does not exist', () => {
    for (const [year, month, day] of [
      [2023, 2, 29],
      [2024, 2, 30],
      [2024, 4, 31],
      [2024, 0, 1],
      [2024, 13, 1],
      [2024, 1, 0],
      [2024, NaN, 1],
    ] as const) {
      assert.equal(midnight(year, month, day), undefined);
    }
  });
});
