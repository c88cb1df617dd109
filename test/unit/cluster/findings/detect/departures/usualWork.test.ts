import assert from 'node:assert/strict';
import {
  findSurges,
  type SurgeLimits,
} from '../../../../../../src/cluster/findings/detect/departures/surges';
import {
  findOverdueLimit,
  measureUsualWork,
  type DayComparison,
} from '../../../../../../src/cluster/findings/detect/departures/usualWork';
import { toEventRef } from '../../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { dayUsecs, hourUsecs } from '../../../../../../src/log/time/units';
import { activity, atHour, quietContext } from '../../madeUpFindings';
import { times } from '../../scenarios/scenario';

describe('the usual work for a quiet time of day', () => {
  /** The first three hours of day 0, compared with two acts in those hours on each of some other days. */
  function usualOn(daysAgo: readonly number[], comparison: Partial<DayComparison> = {}) {
    const acts = daysAgo.flatMap((ago) => [1, 2, 5].map((hours) => atHour(hours - 24 * ago)));
    return measureUsualWork(
      Float64Array.from([...acts, atHour(5)]).sort(),
      { from: atHour(0), to: atHour(3) },
      { grain: hourUsecs, least: 2, needed: 2, isEarly: false, excluded: [], ...comparison },
      quietContext().thresholds,
    );
  }
  const lastDays = (days: number): number[] => times(days, (index) => index + 1);
  const without = (days: number, ...quiet: number[]): number[] =>
    lastDays(days).filter((ago) => !quiet.includes(ago));

  it('gives the number of commands on other days, and when the first was due', () => {
    assert.deepEqual(usualOn(lastDays(8)), { count: 2, dueUsecs: atHour(1), days: 8 });
  });

  it('is measured only if there are five other days to compare with', () => {
    assert.deepEqual(
      [4, 5].map((days) => usualOn(lastDays(days))?.days),
      [undefined, 5],
    );
  });

  it('looks back 56 days at most', () => {
    assert.equal(usualOn(lastDays(70))?.days, 56);
  });

  it('includes later days only early in the log', () => {
    const days = [1, 2, -1, -2, -3];
    assert.deepEqual(
      [false, true].map((isEarly) => usualOn(days, { isEarly })?.days),
      [undefined, 5],
    );
  });

  it('is measured only if it occurs on 90% of the days', () => {
    assert.deepEqual(
      [without(20, 2, 3), without(20, 2, 3, 4)].map((days) => usualOn(days)?.days),
      [20, undefined],
    );
  });

  it('is measured only if it also occurs on the same day of the week', () => {
    assert.deepEqual(
      [without(20, 13), without(20, 14)].map((days) => usualOn(days)?.days),
      [20, undefined],
    );
  });

  it('skips the days on which an earlier silence covered that time', () => {
    const excluded = [{ from: atHour(-24 * 14), to: atHour(-24 * 14 + 3) }];
    assert.equal(usualOn(without(20, 14), { excluded })?.days, 19);
  });

  it('skips up to three regular days off a week', () => {
    const daysWithDaysOff = (count: number) =>
      usualOn(lastDays(14).filter((ago) => ago % 7 === 0 || ago % 7 > count))?.days;
    assert.deepEqual([3, 4].map(daysWithDaysOff), [8, undefined]);
  });

  it('needs three weeks for a weekly job', () => {
    assert.deepEqual(
      [
        [7, 14],
        [7, 14, 21],
      ].map((days) => usualOn(days)?.days),
      [undefined, 3],
    );
  });

  it('counts commands that are close together as one', () => {
    assert.deepEqual(
      [hourUsecs, hourUsecs + 1].map((grain) => usualOn(lastDays(8), { grain, least: 1 })?.count),
      [2, undefined],
    );
  });
});

describe('a schedule', () => {
  /** After how many hours a job with these pauses is overdue. */
  function hoursUntilOverdue(...pauses: readonly number[]): number {
    const job = activity('payments_app', 'login', 'cluster');
    let hours = 0;
    for (const [index, pause] of [0, ...pauses].entries())
      job.add(toEventRef(0, index), atHour((hours += pause)));
    return findOverdueLimit(job, quietContext().thresholds) / hourUsecs;
  }
  const steady = (count: number): number[] => times(count, () => 2);

  it('needs eight regular intervals, and is overdue after two and a half intervals', () => {
    assert.deepEqual(
      [hoursUntilOverdue(...steady(7)), hoursUntilOverdue(...steady(8))],
      [Infinity, 5],
    );
  });

  it('allows an interval to differ by 45%', () => {
    assert.deepEqual(
      [hoursUntilOverdue(...steady(7), 2.8), hoursUntilOverdue(...steady(7), 3)],
      [5, Infinity],
    );
  });

  it('allows one irregular interval, plus one for every ten intervals', () => {
    assert.deepEqual(
      [hoursUntilOverdue(...steady(8), 1, 1), hoursUntilOverdue(...steady(8), 1, 1, 1)],
      [5, Infinity],
    );
  });

  it('allows nightly breaks of about the same length', () => {
    assert.deepEqual(
      [
        hoursUntilOverdue(...steady(8), 12, 12, 13, 11, 12),
        hoursUntilOverdue(...steady(8), 12, 9, 15, 7, 17),
      ],
      [5, Infinity],
    );
  });

  it('waits twice as long to be overdue if it has missed a run twice before', () => {
    assert.deepEqual(
      [hoursUntilOverdue(...steady(9), 4), hoursUntilOverdue(...steady(9), 4, 4)],
      [5, 10],
    );
  });
});

describe('a surge within a one-hour window', () => {
  const batch = (hours: number, count: number): number[] =>
    times(count, (index) => atHour(hours) + index * 1e6);
  function surges(acts: readonly number[], limits: Partial<SurgeLimits> = {}) {
    const all = { window: hourUsecs, least: 10, factor: 3, ...limits };
    return atOnce(findSurges(Float64Array.from(acts), undefined, all, quietContext()));
  }

  it('does not count a command that is exactly one window earlier', () => {
    const withLast = (time: number): number => surges([...batch(0, 9), time]).length;
    assert.deepEqual([atHour(1) - 1, atHour(1)].map(withLast), [1, 0]);
  });

  it('is compared with later windows if there are no earlier ones', () => {
    const peaksWithLaterBatch = (later: number) =>
      surges([...batch(0, 12), ...batch(48, later)], { pastFromUsecs: atHour(24) }).map(
        ({ peak }) => peak,
      );
    assert.deepEqual([4, 5].map(peaksWithLaterBatch), [[4], []]);
  });

  it('is reported each time, unless it recurs on three days that span a week', () => {
    const onDays = (...days: readonly number[]) =>
      surges(days.flatMap((one) => batch(24 * one, 10))).map(({ laterDays }) => laterDays);
    assert.deepEqual([onDays(0, 3, 6), onDays(0, 3, 7)], [[0, 0, 0], [2]]);
  });

  it('ends after a week if it never stops', () => {
    const acts = times(24 * 20, (index) => atHour(index));
    const [{ to } = assert.fail()] = surges(acts, { window: dayUsecs });
    assert.equal(to, 10 + 24 * 7);
  });
});
