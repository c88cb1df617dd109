import assert from 'node:assert/strict';
import type { Activity } from '../../../../../../src/cluster/findings/activity/activity';
import {
  deletionUsecs,
  isExplained,
  isFirstRest,
  isHandover,
  mayBeHoliday,
} from '../../../../../../src/cluster/findings/detect/departures/silenceCauses';
import { hourUsecs } from '../../../../../../src/log/time/units';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { quietContext } from '../../madeUpFindings';
import { daySeconds, times, asUser } from '../../scenarios/scenario';
import {
  contextBefore,
  contextWithWork,
  onHour,
  tableTest,
  hoursBetween,
  workAt,
} from './departures';
import { contextOfScenario, user } from '../detections';

const timeRange = (from: number, to: number) => ({ from: onHour(from), to: onHour(to) });

describe('a silence', () => {
  const job = (): Activity => workAt(user, [0, 100]);
  tableTest(
    'is explained by a gap in the log only if the gap covers most of it',
    (gaps: readonly (readonly [number, number])[]) =>
      isExplained(
        job(),
        timeRange(100, 110),
        gaps.map(([from, to]) => timeRange(from, to)),
        quietContext(),
      ),
    [
      [[[102, 108]], true],
      [[[0, 104]], false],
      [[[106, 200]], false],
      [
        [
          [100, 106],
          [108, 109],
        ],
        true,
      ],
    ],
  );

  const remove = (cluster: SimulatedCluster): void => {
    cluster.pass(3 * daySeconds);
    asUser(cluster, 'security_officer', (client) => client.deleteUser(user));
  };
  tableTest(
    'is explained if the account is deleted between a day after it begins and an hour after it ends',
    ([from, to]: readonly [number, number]) => {
      const context = contextOfScenario(remove);
      const { endUsecs } = context.facts;
      return isExplained(
        job(),
        { from: endUsecs + from * hourUsecs, to: endUsecs + to * hourUsecs },
        [],
        context,
      );
    },
    [
      [[-23, 0], false],
      [[-25, 0], true],
      [[-48, -0.9], true],
      [[-48, -1.1], false],
    ],
  );

  it('is not explained by a deletion after the audited period', () => {
    const isDeleted = [contextOfScenario(remove), contextBefore(() => undefined, remove)].map(
      (context) =>
        deletionUsecs(job(), context.facts.firstUsecs + 24 * hourUsecs, context) < Infinity,
    );
    assert.deepEqual(isDeleted, [true, false]);
  });

  tableTest(
    'of backups is explained if the cluster has no HSMs',
    (count: number) => {
      const context = contextOfScenario((cluster) =>
        times(count, (at) => cluster.fail(cluster.hsms[at]!)),
      );
      return isExplained(workAt(undefined, [0], 'backup'), timeRange(0, 100), [], context);
    },
    [
      [2, false],
      [3, true],
    ],
  );

  /** A log with a command of each of two accounts, whose responses cannot be read. */
  const unreadableContext = () =>
    contextOfScenario((cluster) => {
      const { events } = cluster.hsms[0]!;
      for (const name of ['signing_app', user])
        asUser(cluster, name, (client) => {
          client.makeSessionKey();
          const last = events.pop()!;
          events.push({ ...last, text: last.text.replace(/^Response.*\n/m, '') });
        });
    });
  tableTest(
    'is explained by an unreadable command from the same account during it',
    ([name, from, to]: readonly [string, number, number]) => {
      const context = unreadableContext();
      const { endUsecs } = context.facts;
      const silence = { from: endUsecs + from * hourUsecs, to: endUsecs + to * hourUsecs };
      return isExplained(workAt(name, [0]), silence, [], context);
    },
    [
      [[user, -1, 1], true],
      [['archive_app', -1, 1], false],
      [[user, -2, -1], false],
      [[user, 1, 2], false],
    ],
  );

  type Sender = 'name' | 'id' | 'connection';
  const workOf = (sender: Sender, hours: readonly number[], name: string): Activity =>
    sender === 'name'
      ? workAt(name, hours)
      : Object.defineProperty(workAt(Symbol(name), hours), 'knownBy', { value: sender });
  /** Whether another sender's work explains a silence from hour 100 to hour 110. */
  const isContinued = ([sender, other, ...hours]: readonly [
    Sender,
    Sender,
    ...number[],
  ]): boolean => {
    const work = [workOf(sender, [10, 100], user), workOf(other, hours, 'signing_app')] as const;
    return isExplained(work[0], timeRange(100, 110), [], contextWithWork(work));
  };
  tableTest(
    'of an account is explained if an unknown connection does the same work meanwhile',
    isContinued,
    [
      [['name', 'connection', 105], true],
      [['name', 'connection', 111], false],
      [['name', 'id', 105], false],
      [['name', 'name', 105], false],
    ],
  );
  tableTest(
    'of a connection is explained if a sender that began later does the same work',
    isContinued,
    [
      [['connection', 'name', 11, 105], true],
      [['connection', 'name', 9, 105], false],
    ],
  );
  tableTest(
    'of a user id is explained if a named user began the same work at most a day earlier',
    isContinued,
    [
      [['id', 'name', 77, 105], true],
      [['id', 'name', 75, 105], false],
      [['id', 'id', 77, 105], false],
    ],
  );
});

describe('a handover to another account', () => {
  const last = 20 * 24;
  const hourly = hoursBetween(0, last + 1);
  const isTakenOver = (hours: number, ...others: readonly Activity[]): boolean => {
    const old = workAt(user, hourly);
    return isHandover(old, timeRange(last, last + hours), contextWithWork([old, ...others]));
  };
  const successor = (delay: number, hours: number, verb?: 'export'): Activity =>
    workAt('signing_app', hoursBetween(last + delay, last + hours), verb);
  tableTest(
    'is recognised only if the new account begins within an hour of the last work',
    (delay: number) => isTakenOver(48, successor(delay, 48)),
    [
      [0.9, true],
      [1.1, false],
    ],
  );
  tableTest(
    'is recognised only after it has lasted for over a day',
    (hours: number) => isTakenOver(hours, successor(0, hours)),
    [
      [23, false],
      [25, true],
    ],
  );
  tableTest(
    'is recognised if the new account works for the first week, but not for just three days',
    (days: number) => isTakenOver(30 * 24, successor(0, days * 24)),
    [
      [3, false],
      [7, true],
    ],
  );
  tableTest(
    'is recognised only if the new account takes over every kind of work that stopped',
    (exportsToo: boolean) =>
      isTakenOver(
        48,
        workAt(user, hourly, 'export'),
        successor(0, 48),
        ...(exportsToo ? [successor(0, 48, 'export')] : []),
      ),
    [
      [false, false],
      [true, true],
    ],
  );
  const withExports = (hours: readonly number[]): boolean =>
    isTakenOver(48, workAt(user, hours, 'export'), successor(0, 48));
  tableTest(
    'need not cover work that was done only twice',
    (count: number) => withExports(hoursBetween(last - count, last)),
    [
      [2, true],
      [3, false],
    ],
  );
  tableTest(
    'need not cover work that the old account continues',
    (hours: number) => withExports([...hourly, last + hours]),
    [
      [24, true],
      [47.5, false],
    ],
  );
});

describe('a holiday', () => {
  /** The start of the third Wednesday. */
  const holiday = 16 * 24;
  const weeks = (ofDay: readonly number[], workDays = 5): number[] =>
    times(28, (day) => (day % 7 < workDays ? ofDay.map((one) => 24 * day + one) : [])).flat();
  const withBreaks = [
    ...hoursBetween(9, 9.5, 10),
    ...hoursBetween(10, 13, 10),
    ...hoursBetween(14, 17, 10),
  ];
  const office = weeks(withBreaks);
  const scheduled = weeks(hoursBetween(9, 17, 10));
  const without = (hours: readonly number[], from = 0, to = 24): number[] =>
    hours.filter((one) => one < holiday + from || one >= holiday + to);
  /** Judges the pause that includes 11:30 on that day. */
  function isHoliday(hours: readonly number[], ...others: readonly Activity[]): boolean {
    const work = workAt(user, hours);
    const next = work.indexAt(onHour(holiday + 11.5));
    const pause = { from: work.usecsAt(next - 1), to: work.usecsAt(next) };
    return mayBeHoliday(work, pause, contextWithWork([work, ...others]));
  }
  const colleague = (hours: readonly number[], name = 'signing_app'): Activity =>
    workAt(name, hours);

  tableTest(
    'is assumed only for work that pauses on some day of the week',
    (workDays: number) => isHoliday(without(weeks(withBreaks, workDays))),
    [
      [5, true],
      [7, false],
    ],
  );
  tableTest(
    'is assumed only for a pause of at least four hours',
    (hours: number) =>
      isHoliday(
        without(weeks(hoursBetween(9, 17, 30)), 10, 9.5 + hours),
        colleague(without(office, 9, 15)),
      ),
    [
      [3.5, false],
      [4.5, true],
    ],
  );
  tableTest(
    'is not assumed if the pause begins in the middle of steady work',
    (morning: readonly number[]) =>
      isHoliday([...without(office), ...morning.map((one) => holiday + one)]),
    [
      [hoursBetween(9, 11, 10), false],
      [[11], true],
    ],
  );
  tableTest(
    'is not assumed if the pause ends in the middle of steady work',
    (afternoon: readonly number[]) =>
      isHoliday([...without(office), ...afternoon.map((one) => holiday + one)]),
    [
      [hoursBetween(14, 17, 10), false],
      [[14], true],
    ],
  );

  it('explains the pause of a scheduled job only if another account is away too', () => {
    assert.equal(isHoliday(without(scheduled)), false);
    assert.equal(isHoliday(without(scheduled), colleague(without(office))), true);
  });

  it('is ruled out if more accounts are at work than away', () => {
    const atWork = colleague(office);
    const away = colleague(without(office), 'archive_app');
    assert.equal(isHoliday(without(office), atWork), false);
    assert.equal(isHoliday(without(office), atWork, away), true);
    assert.equal(isHoliday(without(office), atWork, away, colleague(office, 'admin')), false);
  });

  it('uses the following week to tell whether a new account is away', () => {
    const recent = office.filter((one) => one > holiday - 48);
    assert.equal(isHoliday(without(office), colleague(recent)), false);
    assert.equal(isHoliday(without(scheduled), colleague(without(recent))), true);
  });

  const irrelevantWork = {
    'a scheduled job': () => colleague(scheduled),
    'an account that works every day': () => colleague(weeks(withBreaks, 7)),
    'an account that does little': () => colleague(weeks([10, 14])),
    'other work of the same account': () => workAt(user, office, 'export'),
  };
  for (const [what, other] of Object.entries(irrelevantWork))
    it(`is not ruled out by ${what}`, () => {
      assert.equal(isHoliday(without(office), other()), true);
    });
});

describe('the first pause of a daily job', () => {
  /** Whether a pause is a rest, for a daily job that does not run on some days. */
  const isWeekend = ([from, to, ...idle]: readonly [number, number, ...number[]]): boolean => {
    const days = times(35, (day) => day).filter(
      (day) => !idle.includes(day) && (day <= from || day >= to),
    );
    const job = workAt(
      user,
      days.map((day) => 24 * day),
    );
    return isFirstRest(job, timeRange(24 * from, 24 * to), hourUsecs);
  };
  tableTest('counts as a weekend only if it recurs a week later', isWeekend, [
    [[4, 7, 12, 13], true],
    [[4, 7, 12], false],
  ]);
  tableTest('counts as a weekend only if it is in the first week', isWeekend, [
    [[6, 9, 14, 15], true],
    [[8, 11, 16, 17], false],
  ]);
  tableTest('counts as a weekend only if it is shorter than a week', isWeekend, [
    [[4, 10, 12, 13, 14, 15, 16], true],
    [[4, 11, 12, 13, 14, 15, 16, 17], false],
  ]);
});
