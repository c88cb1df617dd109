import assert from 'node:assert/strict';
import { validateTimeRange, resolveFetchRange } from '../../../../src/cli/options/timeOption';

const now = Date.UTC(2026, 2, 12, 10, 0, 0);
const hour = 3_600_000;

describe('a time on the command line', () => {
  const rows: [text: string, time: number | undefined][] = [
    ['now', now],
    ['2h', now - 2 * hour],
    ['-2h', now - 2 * hour],
    ['90s', now - 90_000],
    ['3d', now - 72 * hour],
    ['1d 12h', now - 36 * hour],
    ['1d12h', now - 36 * hour],
    ['15m', now - hour / 4],
    ['1w', now - 7 * 24 * hour],
    ['2h ago', now - 2 * hour],
    ['2 hours ago', now - 2 * hour],
    ['2 hours', now - 2 * hour],
    ['90 seconds', now - 90_000],
    ['1 day 2 hours ago', now - 26 * hour],
    ['yesterday', now - 34 * hour],
    ['yesterday 03:12', now - 34 * hour + 3.2 * hour],
    ['03:12', now - 6.8 * hour],
    ['23:50', now - 34 * hour + (23 + 5 / 6) * hour],
    ['11:50 pm', now - 34 * hour + (23 + 5 / 6) * hour],
    ['today 23:50', now - 10 * hour + (23 + 5 / 6) * hour],
    ['2026-03-12', now - 10 * hour],
    ['2026-03-12T03:12:07Z', Date.UTC(2026, 2, 12, 3, 12, 7)],
    ['2026-03-12 03:12:07+01:00', Date.UTC(2026, 2, 12, 2, 12, 7)],
    ['1773285127', 1_773_285_127_000],
    ['1773285127140', 1_773_285_127_140],
    ['03/12/26 03:12:07.140812, usecs:1773285127140812', 1_773_285_127_140],
    ['1 month', Date.UTC(2026, 1, 12, 10)],
    ['last 2 hours', now - 2 * hour],
    ['now–2h', now - 2 * hour],
    ['12.03.26', now - 10 * hour],
    ['12. März 2026', now - 10 * hour],
    ['25 Dec', Date.UTC(2025, 11, 25)],
    ['12/03/2026', undefined],
    ['1M', undefined],
    ['+99999999999999 days', undefined],
    ['yesterday-ish', undefined],
    ['', undefined],
  ];
  for (const [text, time] of rows) {
    it(`"${text}" is ${time === undefined ? 'rejected' : new Date(time).toISOString()}`, () => {
      const words = { values: { since: text }, operands: [] };
      assert.equal(validateTimeRange(words) ? undefined : resolveFetchRange(words, now).from, time);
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
      const { from, to } = resolveFetchRange({ values: { since, until }, operands: [] }, now);
      assert.equal([from, to].map((time) => new Date(time).toISOString()).join(' '), expected);
    });
  }

  it('keeps the default length of a range if only its end is given', () => {
    const until = (text: string, since?: number) =>
      resolveFetchRange({ values: { until: text }, operands: [] }, now, since);
    const [march, day] = [Date.UTC(2026, 2, 1), 24 * hour];
    assert.deepEqual(until('2026-03-01', now - day), { from: march - day, to: march });
    assert.deepEqual(until('2026-03-01'), { from: 0, to: march });
  });

  it('is refused if it is invalid, or the end is before the start', () => {
    const mistake = (values: Record<string, string>) => validateTimeRange({ values, operands: [] });

    assert.match(mistake({ since: 'soon' }) ?? '', /--since "soon" is not a time\. Use 2h/);
    assert.match(mistake({ since: '1h', until: '2h' }) ?? '', /--since has to be before --until/);
    assert.equal(mistake({ since: '2h', until: '1h' }), undefined);
    assert.equal(mistake({}), undefined);
  });
});
