import assert from 'node:assert/strict';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { buildIncidentChart } from '../../../../../src/cluster/findings/wording/incidentChart';
import { atHour, quietContext } from '../madeUpFindings';
import { times } from '../scenarios/scenario';
import { actsAt, describedFinding } from '../madeUpStages';

/** The chart of a finding at some hours, in a log from hour 0 to `end` that also has `usual` acts. */
function chartOf(
  usual: readonly number[],
  incidentHours: readonly number[],
  end: number,
  more: Partial<Finding> = {},
): ReturnType<typeof buildIncidentChart> {
  const all = more.question === 'stopped' ? usual : [...usual, ...incidentHours];
  const lead = describedFinding('burst', incidentHours, {
    activity: actsAt(all.toSorted((one, other) => one - other)),
    ...more,
  });
  const facts = Object.create(quietContext().facts, {
    firstUsecs: { value: atHour(0) },
    endUsecs: { value: atHour(end) },
  }) as Verdict['facts'];
  const context = Object.create(quietContext(), { facts: { value: facts } }) as Verdict['context'];
  return buildIncidentChart({ lead }, { context, isPart: false });
}

describe('the bars of a chart', () => {
  const days = times(10, (index) => 24 * index);

  it('are drawn only if at least three bars outside the incident are non-zero', () => {
    assert.equal(chartOf([0, 24, 240], [241], 250), undefined);
    assert.deepEqual(chartOf([0, 24, 48], [72, 73], 100)?.bars, [1, 1, 1, 2, 0]);
  });

  it('are hourly if the log covers at most four days', () => {
    assert.deepEqual(
      [96, 97].map((end) => chartOf([30, 50, 60], [75], end)?.isHourly),
      [true, undefined],
    );
    assert.equal(chartOf([0, 30, 50], [75], 97)?.isHourly, false);
  });

  it('are hourly if more than a third of the previous 48 hours had activity', () => {
    const isHourly = (busy: number) =>
      chartOf([...days, ...times(busy, (index) => 460 + index)], [500], 510)?.isHourly;
    assert.deepEqual([isHourly(16), isHourly(17)], [false, true]);
  });

  it('are daily if the incident lasts more than two days', () => {
    const busy = times(500, (index) => index);
    assert.deepEqual(
      [548, 549].map((last) => chartOf(busy, [500, last], 600)?.isHourly),
      [true, false],
    );
  });

  it('are hourly for an off-hours finding if three of the previous four days had activity', () => {
    const isHourly = (...recent: number[]) =>
      chartOf([...days, ...recent], [500], 510, { question: 'off-hours' })?.isHourly;
    assert.deepEqual([isHourly(404, 440, 470), isHourly(403, 440, 470)], [true, false]);
  });

  it('show 90 days before the incident and 30 from its start', () => {
    const chart = chartOf(
      times(300, (index) => 24 * index),
      [24 * 200],
      24 * 300,
    );
    assert.deepEqual([chart?.from, chart?.to], [atHour(24 * 110), atHour(24 * 230) - 1]);
  });

  it('number at most 120 and include the whole incident, however long it lasts', () => {
    const usual = times(900, (index) => 24 * index);
    for (const length of [1, 29, 30, 59, 149, 150, 400]) {
      const chart = chartOf(usual, [24 * 200, 24 * (200 + length)], 24 * 900)!;
      assert.ok(chart.bars.length <= 120, `${chart.bars.length} bars for ${length} days`);
      assert.equal(chart.marked.length, 2);
    }
  });

  it('number at most 120 for an off-hours finding too', () => {
    const usual = times(40, (index) => 24 * index);
    const chartUntil = (last: number) =>
      chartOf(usual, [500, last], 960, { question: 'off-hours' })!;
    assert.deepEqual(
      [523, 524]
        .map(chartUntil)
        .map(({ isHourly, bars, marked }) => [isHourly, bars.length, marked.length]),
      [
        [true, 120, 2],
        [false, 41, 2],
      ],
    );
  });

  it('are drawn for a stopped routine only if a bar has less than half the usual count', () => {
    const hasChart = (left: number): boolean => {
      const usual = [
        ...days.flatMap((start) => times(4, (index) => start + index)),
        ...times(left, (index) => 240 + index),
      ];
      return chartOf(usual, [245], 260, { question: 'stopped' }) !== undefined;
    };
    assert.deepEqual([hasChart(1), hasChart(2)], [true, false]);
  });

  it('are not drawn for a long login or for HSMs that differ', () => {
    const questions = ['more', 'longer', 'differing'] as const;
    assert.deepEqual(
      questions.map((question) => chartOf(days, [245], 260, { question }) !== undefined),
      [true, false, false],
    );
  });
});
