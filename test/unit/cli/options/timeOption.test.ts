import assert from 'node:assert/strict';
import { parsePeriodArgs } from '../../../../src/cli/options/period';
import { validateTimeRange, resolveFetchRange } from '../../../../src/cli/options/timeOption';

const nowMs = Date.UTC(2026, 2, 12, 10, 0, 0);
const hourMs = 3_600_000;

describe('a time on the command line', () => {
  const rows: [text: string, time: number | undefined][] = [
    ['now', nowMs],
    ['2h', nowMs - 2 * hourMs],
    ['-2h', nowMs - 2 * hourMs],
    ['90s', nowMs - 90_000],
    ['3d', nowMs - 72 * hourMs],
    ['1d 12h', nowMs - 36 * hourMs],
    ['1d12h', nowMs - 36 * hourMs],
    ['15m', nowMs - hourMs / 4],
    ['1w', nowMs - 7 * 24 * hourMs],
    ['2h ago', nowMs - 2 * hourMs],
    ['2 hours ago', nowMs - 2 * hourMs],
    ['2 hours', nowMs - 2 * hourMs],
    ['90 seconds', nowMs - 90_000],
    ['1 day 2 hours ago', nowMs - 26 * hourMs],
    ['yesterday', nowMs - 34 * hourMs],
    ['yesterday 03:12', nowMs - 34 * hourMs + 3.2 * hourMs],
    ['03:12', nowMs - 6.8 * hourMs],
    ['23:50', nowMs - 34 * hourMs + (23 + 5 / 6) * hourMs],
    ['11:50 pm', nowMs - 34 * hourMs + (23 + 5 / 6) * hourMs],
    ['today 23:50', nowMs - 10 * hourMs + (23 + 5 / 6) * hourMs],
    ['2026-03-12', nowMs - 10 * hourMs],
    ['2026-03-12T03:12:07Z', Date.UTC(2026, 2, 12, 3, 12, 7)],
    ['2026-03-12 03:12:07+01:00', Date.UTC(2026, 2, 12, 2, 12, 7)],
    ['1773285127', 1_773_285_127_000],
    ['1773285127140', 1_773_285_127_140],
    ['03/12/26 03:12:07.140812, usecs:1773285127140812', 1_773_285_127_140],
    ['1 month', Date.UTC(2026, 1, 12, 10)],
    ['last 2 hours', nowMs - 2 * hourMs],
    ['now–2h', nowMs - 2 * hourMs],
    ['12.03.26', nowMs - 10 * hourMs],
    ['12. März 2026', nowMs - 10 * hourMs],
    ['25 Dec', Date.UTC(2025, 11, 25)],
    ['12/03/2026', undefined],
    ['1M', undefined],
    ['+99999999999999 days', undefined],
    ['yesterday-ish', undefined],
    ['', undefined],
  ];
  for (const [text, time] of rows) {
    it(`"${text}" is ${time === undefined ? 'rejected' : new Date(time).toISOString()}`, () => {
      const args = { values: { since: text }, operands: [] };
      assert.equal(validateTimeRange(args) ? undefined : resolveFetchRange(args, nowMs).from, time);
    });
  }

  for (const [since, until, expected] of [
    ['23:00', '01:00', '2026-03-11T23:00:00.000Z 2026-03-12T01:00:00.000Z'],
    ['2026-03-02', '04:00', '2026-03-02T00:00:00.000Z 2026-03-02T04:00:00.000Z'],
    ['09:00', '11:00', '2026-03-12T09:00:00.000Z 2026-03-12T11:00:00.000Z'],
    ['3d', '04:00', '2026-03-09T10:00:00.000Z 2026-03-12T04:00:00.000Z'],
    ['2h', '11:00', '2026-03-12T08:00:00.000Z 2026-03-12T11:00:00.000Z'],
    ['3h', '+1h', '2026-03-12T07:00:00.000Z 2026-03-12T08:00:00.000Z'],
    ['3h', '1h', '2026-03-12T07:00:00.000Z 2026-03-12T09:00:00.000Z'],
  ] as const) {
    it(`from ${since} until ${until} resolves to the expected start and end`, () => {
      const { from, to } = resolveFetchRange({ values: { since, until }, operands: [] }, nowMs);
      assert.equal([from, to].map((time) => new Date(time).toISOString()).join(' '), expected);
    });
  }

  it('keeps the default length of a range if only its end is given', () => {
    const until = (text: string, since?: number) =>
      resolveFetchRange({ values: { until: text }, operands: [] }, nowMs, since);
    const [marchMs, dayMs] = [Date.UTC(2026, 2, 1), 24 * hourMs];
    assert.deepEqual(until('2026-03-01', nowMs - dayMs), { from: marchMs - dayMs, to: marchMs });
    assert.deepEqual(until('2026-03-01'), { from: 0, to: marchMs });
  });

  it('is refused if it is invalid, or the end is before the start', () => {
    const errorFor = (values: Record<string, string>) =>
      validateTimeRange({ values, operands: [] });

    assert.match(errorFor({ since: 'soon' }) ?? '', /--since "soon" is not a time\. Use 2h/);
    assert.match(errorFor({ since: '1h', until: '2h' }) ?? '', /--since has to be before --until/);
    assert.equal(errorFor({ since: '2h', until: '1h' }), undefined);
    assert.equal(errorFor({}), undefined);
  });
});

describe('an end without a year', () => {
  const newYearMs = Date.parse('2027-01-01T02:00Z');
  const readPeriods = (since: string, until: string) =>
    [{ since, until }, { where: `since:"${since}" until:"${until}"` }].map((values) => {
      const { time, mistake, conflict } = parsePeriodArgs({ operands: [], values }, newYearMs);
      return (mistake ?? conflict)
        ? 'refused'
        : new Date(time.to / 1000).toISOString().slice(0, 10);
    });

  for (const [since, until, end] of [
    ['24 Dec', '8 Jan', '2027-01-08'],
    ['2026-12-24', '8.1. 12:00', '2027-01-08'],
    ['24 Dec', '25 Jun', '2027-06-25'],
    ['24 Dec', '26 Jun', 'refused'],
    ['24 Dec', '20 Dec', 'refused'],
    ['24 Dec', '24 Dec', 'refused'],
    ['24 Dec', '8 Jan 2026', 'refused'],
    ['8 Jan', '24 Dec', '2026-12-24'],
  ] as const) {
    it(`is ${end} for ${since} to ${until}, in options and in a search`, () => {
      assert.deepEqual(readPeriods(since, until), [end, end]);
    });
  }
});
