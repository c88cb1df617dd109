import { stoppedWork } from '../../../../../../src/cluster/findings/detect/departures/stoppedWork';
import { times } from '../../scenarios/scenario';
import { contextWithWork, tableTest, workAt, detectorFindings } from './departures';
import { user } from '../detections';

function isMissed(hours: readonly number[], end: number): boolean {
  return detectorFindings(stoppedWork, contextWithWork([workAt(user, hours)], end)).some(
    ({ action }) => action?.startsWith('has stopped'),
  );
}

describe('the schedule of a weekly job', () => {
  const steady = (count: number): number[] => times(count, () => 7);
  /** Whether the job is overdue 18 days after runs with these intervals, in days. */
  const isOverdue = (pauses: readonly number[]): boolean => {
    let last = 0;
    const hours = [0, ...pauses].map((pause) => (last += 24 * pause));
    return isMissed(hours, last + 18 * 24);
  };

  tableTest(
    'is recognised only if at least half of its intervals are regular',
    (count: number) => isOverdue([1, 1, 1, ...times(17 - count, () => 35), ...steady(count)]),
    [
      [9, false],
      [10, true],
    ],
  );
  tableTest(
    'is still recognised with two early runs and one long break, but not with two breaks',
    (breaks: readonly number[]) => isOverdue([1, 1, ...breaks, ...steady(9)]),
    [
      [[35], true],
      [[35, 63], false],
    ],
  );
  tableTest(
    'waits longer to report the job after earlier missed runs, but not after long outages',
    (missedRuns: readonly number[]) => isOverdue([...missedRuns, ...steady(20)]),
    [
      [[14, 14], false],
      [[28, 49, 70], true],
    ],
  );
});

describe('a morning without the usual work', () => {
  /** Whether a silence until 10:30 is reported, after days with so many acts from 09:00. */
  const isMissedAfter = (days: number, countOn: (daysAgo: number) => number): boolean => {
    const hours = times(days, (day) =>
      times(countOn(days - day), (index) => 24 * day + 9 + index / 20),
    ).flat();
    // The silence follows one act just before 09:00, which every day has.
    return isMissed([...hours, ...times(days + 1, (day) => 24 * day + 8.9)], 24 * days + 10.5);
  };

  tableTest(
    'is reported only if a typical day has at least 20 commands',
    (count: number) => isMissedAfter(6, () => count),
    [
      [19, false],
      [20, true],
    ],
  );
  tableTest(
    'is compared with the same day of the week once the log has one',
    ([same, others]: readonly [number, number]) =>
      isMissedAfter(14, (ago) => (ago % 7 === 0 ? same : others)),
    [
      [[20, 10], true],
      [[10, 20], false],
    ],
  );
  tableTest(
    'is not reported if that day of the week was nearly idle once in six weeks',
    (count: number) => isMissedAfter(42, (ago) => (ago === 42 ? count : 20)),
    [
      [4, false],
      [5, true],
    ],
  );
  tableTest(
    'is reported after five busy weeks on that day of the week, even if other days are quiet',
    (weeks: number) => isMissedAfter(7 * weeks, (ago) => (ago % 7 === 0 || ago % 2 === 0 ? 20 : 1)),
    [
      [4, false],
      [5, true],
    ],
  );
});
