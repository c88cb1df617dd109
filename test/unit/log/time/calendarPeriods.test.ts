import assert from 'node:assert/strict';
import { parsePeriod } from '../../../../src/log/time/calendarPeriods';

const usecs = (day: string): number => Date.parse(day) * 1000;

describe('a calendar period', () => {
  const nowUsecs = usecs('2026-01-31T23:59:59Z');

  for (const [text, name, from, end] of [
    ['last quarter', '2025-Q4', '2025-10-01', '2026-01-01'],
    ['last-month', '2025-12', '2025-12-01', '2026-01-01'],
    ['Last Year', '2025', '2025-01-01', '2026-01-01'],
    ['this quarter', '2026-Q1', '2026-01-01', '2026-04-01'],
    ['2026-q2', '2026-Q2', '2026-04-01', '2026-07-01'],
    ['2024-02', '2024-02', '2024-02-01', '2024-03-01'],
    ['2026', '2026', '2026-01-01', '2027-01-01'],
  ] as const) {
    it(`is read from “${text}”`, () => {
      assert.deepEqual(parsePeriod(text, nowUsecs), {
        name,
        from: usecs(from),
        to: usecs(end) - 1,
      });
    });
  }

  it('is not read from anything else', () => {
    for (const text of ['', '2026-Q5', '2026-13', '2026-00', '2026-03-12', 'last week', 'Q1'])
      assert.equal(parsePeriod(text, nowUsecs), undefined, text);
  });
});
