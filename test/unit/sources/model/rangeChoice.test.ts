import * as assert from 'node:assert/strict';
import {
  rangePresets,
  parseTypedRange,
  type ReferenceTimes,
} from '../../../../src/sources/model/rangeChoice';
import { allTime } from '../../../../src/sources/model/timeRange';

const referenceTimes: ReferenceTimes = {
  nowMs: Date.parse('2026-03-12T10:00:00Z') - 1,
  newestMs: Date.parse('2026-03-12T09:59:00Z'),
  offsetMinutes: () => 60,
};
const ended = { ...referenceTimes, newestMs: Date.parse('2026-02-01T04:10:06.500Z') };

function iso(range: ReturnType<typeof parseTypedRange>): string | undefined {
  const text = (ms: number): string => new Date(ms).toISOString().replace('.000Z', 'Z');
  return range && `${text(range.from)} ${text(range.to)}`;
}

describe('the choice of a time range', () => {
  for (const [text, expected] of [
    ['03:00 to 04:00', '2026-03-12T03:00:00Z 2026-03-12T04:00:00.001Z'],
    ['03:00:07 to +10m', '2026-03-12T03:00:07Z 2026-03-12T03:10:07.001Z'],
    ['03:00 to 04:00 local', '2026-03-12T02:00:00Z 2026-03-12T03:00:00.001Z'],
    ['2h', '2026-03-12T08:00:00Z 2026-03-12T10:00:00Z'],
    ['-15m', '2026-03-12T09:45:00Z 2026-03-12T10:00:00Z'],
    ['2026-03-10', '2026-03-10T00:00:00Z 2026-03-11T00:00:00Z'],
    ['20260310', '2026-03-10T00:00:00Z 2026-03-11T00:00:00Z'],
    ['2026-03-10 03:12:07', '2026-03-10T03:12:07Z 2026-03-12T10:00:00Z'],
    ['1773285127', '2026-03-12T03:12:07Z 2026-03-12T10:00:00Z'],
    [
      '03/12/26 03:12:07.140812, usecs:1773285127140812',
      '2026-03-12T03:12:07.140Z 2026-03-12T10:00:00Z',
    ],
    ['12 Mar 2026', '2026-03-12T00:00:00Z 2026-03-13T00:00:00Z'],
    ['Mar 11, 3am', '2026-03-11T03:00:00Z 2026-03-12T10:00:00Z'],
    ['yesterday', '2026-03-11T00:00:00Z 2026-03-12T00:00:00Z'],
    ['yesterday 23:00 to 01:00 AM', '2026-03-11T23:00:00Z 2026-03-12T01:00:00.001Z'],
    ['23:00 to 01:00', '2026-03-11T23:00:00Z 2026-03-12T01:00:00.001Z'],
    ['23:50', '2026-03-11T23:50:00Z 2026-03-12T10:00:00Z'],
    ['yesterday 23:00 to +2h', '2026-03-11T23:00:00Z 2026-03-12T01:00:00.001Z'],
    ['20 minutes ago', '2026-03-12T09:39:59.999Z 2026-03-12T10:00:00Z'],
    ['2026-03-12 04:00 to 2026-03-12 03:00', undefined],
    ['yesterday-ish', undefined],
    ['', undefined],
  ] as const) {
    it(`parses "${text}" as ${expected ?? 'none'}`, () => {
      assert.equal(iso(parseTypedRange(text, referenceTimes)), expected);
    });
  }

  it('offers presets that end now, and one for all time', () => {
    const presets = rangePresets(referenceTimes);
    assert.equal(iso(presets[1]?.range), '2026-03-12T09:00:00Z 2026-03-12T10:00:00Z');
    assert.equal(presets.at(-1)?.range, allTime);
  });

  it('ends at the newest event if the local clock is behind it', () => {
    const ahead = { ...referenceTimes, newestMs: Date.parse('2026-03-12T10:04:59.500Z') };
    assert.equal(iso(parseTypedRange('1h', ahead))?.slice(21), '2026-03-12T10:05:00Z');
  });

  it('ends at the newest event of a log that has been quiet for a day', () => {
    const [first] = rangePresets(ended);
    assert.equal(iso(first?.range), '2026-02-01T03:55:07Z 2026-02-01T04:10:07Z');
    assert.equal(
      iso(parseTypedRange('04:00 to end', ended)),
      '2026-02-01T04:00:00Z 2026-02-01T04:10:07Z',
    );
  });
});
