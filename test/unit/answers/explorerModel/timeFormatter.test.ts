import assert from 'node:assert/strict';
import { TimeFormatter } from '../../../../src/answers/explorerModel/timeFormatter';
import { textOf } from '../../../fixtures/exploredCluster';

const usecs = (time: string): number => Date.parse(time) * 1000;

function formatterAt(now: string, zone?: string): TimeFormatter {
  return new TimeFormatter({ nowMs: () => Date.parse(now), locale: 'en-GB', zone });
}

describe('the time formatter of the explorer', () => {
  it('labels today and yesterday, and omits the current year', () => {
    const formatter = formatterAt('2026-04-18T03:14:20Z');
    const heading = (time: string): string => textOf(formatter.heading(usecs(time)));
    assert.equal(heading('2026-04-18T00:00:00Z'), 'Saturday 18 Apriltoday');
    assert.equal(heading('2026-04-17T23:59:59Z'), 'Friday 17 Aprilyesterday');
    assert.equal(heading('2026-04-16T12:00:00Z'), 'Thursday 16 April');
    assert.match(heading('2025-12-31T12:00:00Z'), /2025/);
    assert.equal(formatter.at(usecs('2026-03-12T03:12:07Z')), 'on 12 March at 03:12');
  });

  it('prints a single time for a span within one minute', () => {
    const formatter = formatterAt('2026-04-18T03:14:20Z');
    const span = (last: string): string =>
      formatter.span(usecs('2026-03-07T14:00:53Z'), usecs(last));
    assert.equal(span('2026-03-07T14:00:54Z'), '7 March, 14:00');
    assert.equal(span('2026-03-07T14:01:00Z'), '7 March, 14:00 – 14:01');
    assert.equal(span('2026-03-08T14:00:54Z'), '7 March – 8 March');
  });

  it('shows local time, with days that follow daylight saving changes', () => {
    const days = [
      ['Europe/Berlin', '2026-03-28T23:00Z', '2026-03-29T22:00Z'],
      ['Europe/Berlin', '2026-10-24T22:00Z', '2026-10-25T23:00Z'],
      ['America/Santiago', '2026-09-06T04:00Z', '2026-09-07T03:00Z'], // it has no midnight
      ['Asia/Kathmandu', '2026-04-16T18:15Z', '2026-04-17T18:15Z'],
    ] as const;
    for (const [zone, from, to] of days) {
      const formatter = formatterAt(to, zone);
      for (const time of [usecs(from), usecs(from) + 43_200e6, usecs(to) - 1]) {
        assert.deepEqual(
          [formatter.dayStartUsecs(time), formatter.nextDayUsecs(time)],
          [usecs(from), usecs(to)],
          zone,
        );
        assert.match(formatter.dayAndTime(time), /^yesterday at/);
      }
    }
    const formatter = formatterAt('2027-01-01T12:00Z', 'Europe/Berlin');
    assert.equal(
      formatter.full(usecs('2026-12-31T23:30Z')),
      '1 January 2027, 00:30:00.000000 UTC+01:00',
    );
    assert.equal(formatter.date(usecs('2026-12-31T23:30Z')), '1 January');
  });

  it('falls back to UTC for an unknown time zone', () => {
    const formatter = formatterAt('2026-04-18T03:14:20Z', 'Etc/Unknown');
    assert.deepEqual([formatter.zone, formatter.time(0)], [undefined, '00:00:00']);
  });

  it('begins a day at midnight UTC', () => {
    const formatter = formatterAt('2026-04-18T03:14:20Z');
    assert.equal(formatter.dayStartUsecs(usecs('2026-03-29T00:00:00Z') - 1), usecs('2026-03-28'));
    assert.equal(formatter.dayStartUsecs(usecs('2026-03-29T00:00:00Z')), usecs('2026-03-29'));
    assert.equal(formatter.nextDayUsecs(usecs('2026-03-29T12:00:00Z')), usecs('2026-03-30'));
    assert.equal(formatter.time(usecs('2026-03-29T12:00:00Z')), '12:00:00');
  });
});
