import assert from 'node:assert/strict';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import type { RuleId } from '../../../../../src/cluster/findings/rules/rule';
import { buildIncidentChart } from '../../../../../src/cluster/findings/wording/incidentChart';
import { atSecond } from '../detect/contexts';
import { row } from '../madeUpFindings';
import { hourSeconds, times } from '../scenarios/scenario';
import { describedFinding } from '../madeUpStages';
import { heartbeat, contextOfLines } from '../scriptedAudit';

interface Options {
  readonly id?: RuleId;
  readonly isPart?: boolean;
  readonly more?: Partial<Finding>;
}

/** Hours count from 08:00 on 2 March 2026. bob logs in and exports a key at each of `work`. */
function chartOf(
  work: readonly number[],
  incidentHours: readonly number[],
  end: number,
  { id = 'burst', isPart = false, more }: Options = {},
) {
  const visits = work.flatMap((hours, at) =>
    ['LOGIN bob', 'WRAP_KEY 7'].map((command) => `${hours * hourSeconds} a ${at + 1}.1 ${command}`),
  );
  const context = contextOfLines([...visits, ...heartbeat(end * hourSeconds)]);
  const rows = incidentHours.map((hours) => ({
    ...row(0, { users: ['bob'] }),
    timeUsecs: atSecond(hours * hourSeconds),
  }));
  return buildIncidentChart(
    { lead: describedFinding(id, rows, { activity: context.history.activities[0], ...more }) },
    { context, isPart },
  );
}

const days = (count: number) => times(count, (day) => 24 * day);

describe('the text of a chart', () => {
  it('gives the hours of an hourly chart, and a single count for the incident', () => {
    const {
      title,
      scale,
      text,
      marked: markedBars,
    } = chartOf([0, 1, 2, 2.5, 4, 4.1, 4.2], [4.1, 4.2], 5)!;
    assert.deepEqual(
      [title, scale, text, markedBars],
      [
        'How often bob exported keys that may be persistent',
        'per hour, up to 3',
        'How often bob exported keys that may be persistent, per hour, from 2026-03-02 08:00 to 2026-03-02 13:00 UTC: 3 during the incident, and up to 2 at other times.',
        [{ bar: 4, count: 2 }],
      ],
    );
  });

  it('gives the days of a daily chart, and the range of the incident’s counts', () => {
    assert.equal(
      chartOf([...days(10), 217], [192, 216, 217], 240)?.text,
      'How often bob exported keys that may be persistent, per day, from 2026-03-02 to 2026-03-12 UTC: 1 to 2 during the incident, and up to 1 at other times.',
    );
  });

  it('says that a bar covers several days if the incident is very long', () => {
    assert.equal(chartOf(days(240), [24 * 80, 24 * 220], 24 * 240)?.scale, 'per 2 days, up to 2');
  });
});

describe('a chart', () => {
  it('is not drawn from a part of the logs, or for a finding without an activity', () => {
    const options = [{}, { isPart: true }, { more: { activity: undefined } }];
    assert.deepEqual(
      options.map((one) => chartOf(days(10), [216], 240, one) !== undefined),
      [true, false, false],
    );
  });

  it('shows 120 days even if the incident is early in the log', () => {
    const { from, to, bars } = chartOf(days(200), [240], 24 * 200)!;
    assert.deepEqual([to + 1 - from, bars.length], [120 * 24 * hourSeconds * 1e6, 120]);
  });

  it('shows two days before the incident and one after it, if it is hourly', () => {
    const chart = chartOf(
      times(120, (hours) => hours),
      [60],
      120,
    );
    assert.deepEqual(
      [chart?.from, chart?.to],
      [atSecond(12 * hourSeconds), atSecond(84 * hourSeconds)],
    );
  });

  it('shows the logins of a user who is refused', () => {
    for (const id of ['old-password', 'refused-logins', 'login-after-failures'] as const)
      assert.equal(chartOf(days(10), [240], 300, { id })?.title, 'How often bob logged in');
  });

  it('marks a silence up to the end of the log only while it is ongoing', () => {
    const markedBars = (isOngoing: boolean) =>
      chartOf(days(10), [240, 264], 300, { more: { question: 'stopped', isOngoing } })?.marked;
    assert.deepEqual(
      [false, true].map(markedBars),
      [
        [10, 11],
        [10, 11, 12],
      ].map((bars) => bars.map((bar) => ({ bar, count: 0 }))),
    );
  });

  it('marks nothing beyond the end of the log', () => {
    assert.deepEqual(
      chartOf(days(10), [240, 400], 250, { more: { question: 'stopped' } })?.marked,
      [{ bar: 10, count: 0 }],
    );
  });
});
