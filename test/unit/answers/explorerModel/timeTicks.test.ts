import assert from 'node:assert/strict';
import { TimeFormatter } from '../../../../src/answers/explorerModel/timeFormatter';
import { chooseTimeTicks } from '../../../../src/answers/explorerModel/timeTicks';

describe('the labels of a time axis', () => {
  function labelsOf(from: string, to: string, zone?: string): string {
    const format = new TimeFormatter({ nowMs: () => Date.UTC(2027, 5, 1), locale: 'en', zone });
    return chooseTimeTicks(Date.parse(from), Date.parse(to), format, 'shortDate', 4)
      .map(({ label }) => label)
      .join(' | ');
  }

  it('give a past year once', () => {
    assert.equal(labelsOf('2026-12-01', '2026-12-22'), 'Dec 1, 2026 | Dec 8 | Dec 15 | Dec 22');
  });

  it('give the current year only after another', () => {
    assert.equal(labelsOf('2027-03-01', '2027-03-22'), 'Mar 1 | Mar 8 | Mar 15 | Mar 22');
    assert.equal(
      labelsOf('2026-12-22', '2027-01-12'),
      'Dec 22, 2026 | Dec 29 | Jan 5, 2027 | Jan 12',
    );
  });

  it('take the day and the year from the chosen time zone', () => {
    assert.equal(
      labelsOf('2025-12-31T03:00Z', '2026-01-01T03:00Z', 'Asia/Tokyo'),
      '12:00 | 18:00 | Jan 1, 2026 | 06:00 | 12:00',
    );
  });
});
