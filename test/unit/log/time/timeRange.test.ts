import assert from 'node:assert/strict';
import type { TimeContext } from '../../../../src/log/time/timeInput';
import { parseTimeRange } from '../../../../src/log/time/timeRange';

/** 2026-03-12T14:30:05.250000Z, the event at the cursor. */
const nearUsecs = Date.UTC(2026, 2, 12, 14, 30, 5, 250) * 1000;
const context: TimeContext = {
  nearUsecs,
  firstUsecs: Date.UTC(2026, 2, 1) * 1000,
  lastUsecs: Date.UTC(2026, 2, 31) * 1000,
  nowUsecs: Date.UTC(2026, 2, 20, 9) * 1000,
  offsetMinutes: () => 60,
};
/** Clocks of Berlin: summer time from 2026-03-29 to 2026-10-25, each at 01:00 UTC. */
const inBerlin: TimeContext = {
  ...context,
  offsetMinutes: (ms) =>
    ms >= Date.UTC(2026, 2, 29, 1) && ms < Date.UTC(2026, 9, 25, 1) ? 120 : 60,
};

function parseToIso(typed: string, timeContext = context): string | undefined {
  const range = parseTimeRange(typed, timeContext);
  const iso = (usecs: number): string =>
    new Date(Math.floor(usecs / 1000)).toISOString().replace(/(?<=:\d\d)\.000Z|Z/, '') +
    (usecs % 1000 === 0 ? '' : String(usecs % 1000));
  return range && `${iso(range.from)} ${iso(range.to)}`;
}

describe('the parser of a typed time range', () => {
  for (const [typed, expected] of [
    ['03:00 to 04:00', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['03:00 to 04:00 local', '2026-03-12T02:00:00 2026-03-12T03:00:00'],
    ['2026-03-10 23:00 .. +2h', '2026-03-10T23:00:00 2026-03-11T01:00:00'],
    ['2026-03-10 23:00 to 01:00', '2026-03-10T23:00:00 2026-03-11T01:00:00'],
    ['03/12/26 03:00:00 - 03:10', '2026-03-12T03:00:00 2026-03-12T03:10:00'],
    ['2026-03-12 03:00-04:00', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['from 03:00 to 04:00', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['03:00–04:00', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['3:00～4:00', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['2026-03-12 03:00:00-04:00:00', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['2026-03-12 03:00 – 04:00 (UTC+01:00)', '2026-03-12T02:00:00 2026-03-12T03:00:00'],
    ['2026-03-12T03:00+01:00 to 04:00', '2026-03-12T02:00:00 2026-03-12T03:00:00'],
    ['2026-03-10—2026-03-12', '2026-03-10T00:00:00 2026-03-12T23:59:59.999999'],
    ['10.03.–12.03.2026', '2026-03-10T00:00:00 2026-03-12T23:59:59.999999'],
    ['10. März – 12. März 2025', '2025-03-10T00:00:00 2025-03-12T23:59:59.999999'],
    ['12 Dec to 3 Jan 2025', '2024-12-12T00:00:00 2025-01-03T23:59:59.999999'],
    ['2026-03-12T03:00Z/2026-03-12T04:00Z', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['2026-03-12 03:00Z-04:00', '2026-03-12T03:00:00 2026-03-12T04:00:00'],
    ['2026-03-12T03:00-04:00 to 2026-03-12T04:00-04:00', '2026-03-12T07:00:00 2026-03-12T08:00:00'],
    ['now-2h to now-1h', '2026-03-20T07:00:00 2026-03-20T08:00:00'],
    ['März 2026', '2026-03-01T00:00:00 2026-03-31T23:59:59.999999'],
    ['1 month', '2026-02-28T00:00:00 2026-03-31T00:00:00'],
    ['last 2 hours', '2026-03-30T22:00:00 2026-03-31T00:00:00'],
    ['-2h until end', '2026-03-12T12:30:05.250 2026-03-31T00:00:00'],
    ['2026-03-12 to 2026-03-13', '2026-03-12T00:00:00 2026-03-13T23:59:59.999999'],
    ['2026-03-12', '2026-03-12T00:00:00 2026-03-12T23:59:59.999999'],
    ['12 Mar', '2026-03-12T00:00:00 2026-03-12T23:59:59.999999'],
    ['2026-03-12 local', '2026-03-11T23:00:00 2026-03-12T22:59:59.999999'],
    ['20260312 local', '2026-03-11T23:00:00 2026-03-12T22:59:59.999999'],
    ['yesterday local', '2026-03-18T23:00:00 2026-03-19T22:59:59.999999'],
    ['03:00 local to 04:00 local', '2026-03-12T02:00:00 2026-03-12T03:00:00'],
    ['03:00 local to 04:00', '2026-03-12T02:00:00 2026-03-12T03:00:00'],
    ['2026-02', '2026-02-01T00:00:00 2026-02-28T23:59:59.999999'],
    ['2026-01 to 2026-04', '2026-01-01T00:00:00 2026-04-30T23:59:59.999999'],
    ['2026-02 local', '2026-01-31T23:00:00 2026-02-28T22:59:59.999999'],
    ['2h', '2026-03-30T22:00:00 2026-03-31T00:00:00'],
    ['-2h', '2026-03-30T22:00:00 2026-03-31T00:00:00'],
  ] as const) {
    it(`reads "${typed}" as ${expected}`, () => {
      assert.equal(parseToIso(typed), expected);
    });
  }

  for (const [typed, since] of [
    ['03:12', '2026-03-12T03:12:00'],
    ['3:12 AM', '2026-03-12T03:12:00'],
    ['2026-03-12 03', '2026-03-12T03:00:00'],
    ['03:12:07', '2026-03-12T03:12:07'],
    ['1773285127', '2026-03-12T03:12:07'],
  ] as const) {
    it(`reads "${typed}" alone as the range from then to the end of the log`, () => {
      assert.equal(parseToIso(typed), `${since} 2026-03-31T00:00:00`);
    });
  }

  it('covers the whole local day or month when daylight saving time begins or ends', () => {
    for (const [typed, range] of [
      ['2026-03-29 local', '2026-03-28T23:00:00 2026-03-29T21:59:59.999999'],
      ['2026-10-25 local', '2026-10-24T22:00:00 2026-10-25T22:59:59.999999'],
      ['2026-10 local', '2026-09-30T22:00:00 2026-10-31T22:59:59.999999'],
    ] as const) {
      assert.equal(parseToIso(typed, inBerlin), range);
    }
  });

  it('needs a date if no event in the log has a time', () => {
    const timeless = { nearUsecs: -Infinity, firstUsecs: Infinity, lastUsecs: -Infinity };
    assert.equal(parseToIso('03:12', timeless), undefined);
    assert.equal(parseToIso('2h', timeless), undefined);
    assert.ok(parseToIso('2026-03-12', timeless));
  });

  it('rejects anything else, and an end before the start', () => {
    for (const typed of [
      '',
      'failed',
      '2026-02-30',
      '2026-03-12 to 2026-03-11',
      '03:00 to later',
      'to 03:00',
      '1 to 2 to 3',
      '2026-13',
      '01/03/2026 to 05/03/2026',
      '2026-03-12 03:00 -04:00',
      '2026-03-12T03:00-04:00',
      '1M',
      `03:00${' '.repeat(200_000)}x`,
    ]) {
      assert.equal(parseToIso(typed), undefined, typed);
    }
  });
});

describe('a typed range across the new year', () => {
  const nowUsecs = Date.parse('2027-01-01T02:00Z') * 1000;
  const today = { nearUsecs: nowUsecs, firstUsecs: 0, lastUsecs: nowUsecs, nowUsecs };

  it('ends in the next year, unless its dates are swapped', () => {
    const range = parseToIso('24 Dec to 8 Jan', today);
    assert.equal(range, '2026-12-24T00:00:00 2027-01-08T23:59:59.999999');
    assert.equal(parseToIso('24 Dec to 20 Dec', today), undefined);
  });
});
