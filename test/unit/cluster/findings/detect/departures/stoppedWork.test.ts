import assert from 'node:assert/strict';
import type { Activity } from '../../../../../../src/cluster/findings/activity/activity';
import { stoppedWork } from '../../../../../../src/cluster/findings/detect/departures/stoppedWork';
import { hourUsecs } from '../../../../../../src/log/time/units';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { daySeconds, hourSeconds, guessPassword, times, asUser } from '../../scenarios/scenario';
import {
  contextWithWork,
  onHour,
  onlyFinding,
  tableTest,
  hoursBetween,
  workAt,
  detectorFindings,
} from './departures';
import { casesOf, every, logInDaily, loseEvents, user } from '../detections';

const cases = casesOf(stoppedWork);
const [over, ongoing] = ['routine-stopped', 'routine-stopped ongoing'];

describe('a daily job that stops', () => {
  const stop = (cluster: SimulatedCluster, days: number): void => {
    logInDaily(cluster, 21);
    cluster.pass(days * daySeconds);
  };
  cases('is reported once it has missed two runs', stop, [
    [1.9, ''],
    [2.9, ongoing],
  ]);
  cases('is ongoing for a week after it was due', stop, [
    [7.5, ongoing],
    [8.5, over],
  ]);
  cases(
    'is reported as no longer ongoing once it runs again',
    (cluster, days) => {
      stop(cluster, days);
      asUser(cluster, user);
    },
    [
      [2, ''],
      [3, over],
    ],
  );
  cases(
    'is not reported if its account is deleted',
    (cluster, isDeleted) => {
      stop(cluster, 0.5);
      if (isDeleted) asUser(cluster, 'security_officer', (client) => client.deleteUser(user));
      cluster.pass(4 * daySeconds);
    },
    [
      [true, ''],
      [false, ongoing],
    ],
  );
  cases(
    'is not reported while events are missing',
    (cluster, hasGap) => {
      stop(cluster, 1);
      if (hasGap) loseEvents(cluster, () => cluster.backUp(cluster.hsms[0]!));
      cluster.pass(3 * daySeconds);
    },
    [
      [true, ''],
      [false, ongoing],
    ],
  );
  cases(
    'is rated low and not ongoing if another account does the work at a similar rate',
    (cluster, runs) => {
      stop(cluster, 0);
      every(cluster, (6 * daySeconds) / (runs - 1), runs, () => asUser(cluster, 'signing_app'));
    },
    [
      [2, ongoing],
      [7, 'routine-stopped handover'],
      [30, ongoing],
    ],
  );
});

describe('an account that is always logged in', () => {
  const leave = (cluster: SimulatedCluster, days: number, minutes: number): void => {
    asUser(cluster, user, () => cluster.pass(days * daySeconds));
    cluster.pass(minutes * 60);
  };
  cases(
    'is reported once it has been logged out for an hour',
    (cluster, minutes) => leave(cluster, 6, minutes),
    [
      [58, ''],
      [61, ongoing],
    ],
  );
  cases(
    'is reported only if it had been logged in for five days',
    (cluster, days) => leave(cluster, days, 120),
    [
      [4.9, ''],
      [5.1, ongoing],
    ],
  );
  cases(
    'is reported only if it is away five times as long as its longest earlier absence',
    (cluster, minutes) => {
      leave(cluster, 1, 15);
      leave(cluster, 5, minutes);
    },
    [
      [70, ''],
      [80, ongoing],
    ],
  );
  cases(
    'is not reported if it has been away for over 20 minutes before',
    (cluster, minutes) => {
      leave(cluster, 1, minutes);
      leave(cluster, 5, 600);
    },
    [
      [19, ongoing],
      [21, ''],
    ],
  );
  cases(
    'is not reported if it is deleted',
    (cluster, isDeleted) => {
      leave(cluster, 6, 5);
      if (isDeleted) asUser(cluster, 'security_officer', (client) => client.deleteUser(user));
      cluster.pass(2 * hourSeconds);
    },
    [
      [true, ''],
      [false, ongoing],
    ],
  );
});

describe('steady work that stops', () => {
  const last = 10 * 24;
  const hourly = hoursBetween(0, last + 1);
  const silences = (end: number, ...work: readonly Activity[]) =>
    detectorFindings(stoppedWork, contextWithWork(work, end));
  const silence = (end: number, ...work: readonly Activity[]) =>
    onlyFinding(stoppedWork, contextWithWork(work, end));
  const hoursAfter = (time = NaN): number => Math.round((time - onHour(last)) / hourUsecs);

  tableTest(
    'is not reported for failures or for copies of keys',
    (verb: Activity['verb']) => silences(last + 5, workAt(user, hourly, verb)).length,
    [
      ['create', 1],
      ['fail', 0],
      ['copy', 0],
    ],
  );
  tableTest(
    'is measured up to now, but is linked only to findings in its first 12 hours',
    (hours: number) => {
      const { rows, cause, size } = silence(last + hours, workAt(user, hourly));
      return [hoursAfter(rows[0]?.lastUsecs), hoursAfter(cause?.untilUsecs), size! / hourUsecs];
    },
    [
      [5, [6, 6, 5]],
      [20, [21, 13, 20]],
    ],
  );

  it('stops being ongoing a week after the work was due', () => {
    const { rows, beganUsecs } = silence(last + 200, workAt(user, hourly));
    assert.equal(rows[0]!.lastUsecs! - beganUsecs!, 7 * 24 * hourUsecs);
  });

  it('is linked only to findings near the time it stopped, and repeats earlier stops of the same work', () => {
    const work = workAt(user, hourly);
    const { joins, repeatKey } = silence(last + 5, work);
    assert.equal(joins, 'start');
    assert.equal(repeatKey, work);
  });

  tableTest(
    'is attributed to failures of the same account during the silence',
    ([verb, hours]: readonly ['fail' | 'export', number]) =>
      silence(last + 5, workAt(user, hourly), workAt(user, [last + hours], verb)).cause?.key.trim(),
    [
      [['fail', 1], 'fail session keys'],
      [['fail', -1], 'silence'],
      [['export', 1], 'silence'],
    ],
  );

  it('is reported again if it stops at the same time on the next days', () => {
    const hours = hoursBetween(0, last + 72).filter((one) => one < last || one % 24 > 5);
    assert.equal(silences(last + 72, workAt(user, hours)).length, 3);
  });

  tableTest(
    'is reported only after 20 minutes of silence, however busy it was',
    (minutes: number) => {
      const hours = times(8, (day) => hoursBetween(24 * day, 24 * day + 1, 0.25)).flat();
      const before = hours.filter((one) => one <= 7 * 24 + 0.25);
      return silences(7 * 24 + 0.25 + minutes / 60, workAt(user, before)).length;
    },
    [
      [19, 0],
      [21, 1],
    ],
  );
  tableTest(
    'is reported after two and a half weeks if it is a weekly job',
    (days: number) =>
      silences((70 + days) * 24, workAt(user, hoursBetween(0, 71 * 24, 7 * 1440))).length,
    [
      [17, 0],
      [18, 1],
    ],
  );
  tableTest(
    'is treated as a holiday only once it has resumed',
    (isBack: boolean) => {
      const ofDay = [
        ...hoursBetween(9, 9.5, 10),
        ...hoursBetween(10, 13, 10),
        ...hoursBetween(14, 17, 10),
      ];
      const days = times(isBack ? 19 : 16, (day) => day).filter((day) => day % 7 < 5 && day !== 16);
      const hours = days.flatMap((day) => ofDay.map((one) => 24 * day + one));
      return silence(isBack ? hours.at(-1)! : 17 * 24 + 8, workAt(user, hours)).lowered;
    },
    [
      [true, ['holiday']],
      [false, [false]],
    ],
  );
});

describe('backups that stop', () => {
  /** Backups that are never at the same time on two days of a week. */
  const isOverdue = ([pauses, since]: readonly [readonly number[], number]): boolean => {
    let hours = 0;
    const all = [0, ...pauses].map((pause) => (hours += pause));
    const found = detectorFindings(
      stoppedWork,
      contextWithWork([workAt(undefined, all, 'backup')], hours + since),
    );
    return found.some(({ isOngoing }) => isOngoing);
  };
  const weekOfPauses = [22, 5, 23, 21, 4, 23, 22, 3, 23];
  tableTest('are overdue after three days, and stay overdue', isOverdue, [
    [[weekOfPauses, 71], false],
    [[weekOfPauses, 73], true],
    [[weekOfPauses, 500], true],
  ]);
  tableTest('are overdue only after three times their longest pause', isOverdue, [
    [[[40, ...weekOfPauses], 119], false],
    [[[40, ...weekOfPauses], 121], true],
  ]);
  tableTest('are overdue only if they had been made on seven days', isOverdue, [
    [[weekOfPauses.slice(0, -1), 73], false],
    [[weekOfPauses, 73], true],
  ]);
});

describe('the description of a job that stops', () => {
  it('dates the silence of frequent work at its last run', () => {
    const [found] = detectorFindings(stoppedWork, (cluster) => {
      every(cluster, 20 * 60, 8 * 72, () => asUser(cluster, user));
      cluster.pass(2 * daySeconds);
    });
    assert.equal(found!.beganUsecs, found!.rows[0]!.timeUsecs);
    assert.match(found!.sentence, /This was the last time before the pause/);
  });

  it('says whether it is still silent, and links to the next run if it is not', () => {
    const [open, ended] = [false, true].map((isBack) =>
      onlyFinding(stoppedWork, (cluster) => {
        logInDaily(cluster, 12);
        cluster.pass(3 * daySeconds);
        if (isBack) asUser(cluster, user);
      }),
    );
    assert.match(open!.sentence, /24 hours after the last\. The pause has lasted 3 days\.$/);
    assert.match(ended!.sentence, /for 3 days\. It was due at .*24 hours after the last\.$/);
    assert.deepEqual([open!.rows[0]!.events.length, ended!.rows[0]!.events.length], [1, 2]);
  });

  it('counts only the refusals during the silence', () => {
    const { sentence } = onlyFinding(stoppedWork, (cluster) => {
      guessPassword(cluster, user, 1);
      logInDaily(cluster, 12);
      cluster.pass(daySeconds);
      guessPassword(cluster, user, 2);
      cluster.pass(2 * daySeconds);
      asUser(cluster, user);
      guessPassword(cluster, user, 1);
    });
    assert.match(sentence, /Its login was refused twice in that time\.$/);
  });
});

describe('clients that lose their connections', () => {
  const oneClientHeadline = 'payments_app has not been logged in for 2 hours';
  const allClientsHeadline = 'All clients have lost their connections';
  interface Outage {
    readonly others?: readonly string[];
    readonly stays?: string;
    readonly minutesApart?: number;
    readonly isBack?: boolean;
  }
  const outage = ({ others = ['signing_app'], stays, minutesApart = 0, isBack }: Outage = {}) =>
    detectorFindings(stoppedWork, (cluster) => {
      const logIn = (name: string) => cluster.connect(cluster.hsms[0]).logIn(name);
      const [first, rest] = [logIn(user), others.map(logIn)];
      if (stays !== undefined) logIn(stays);
      first.makeSessionKey();
      cluster.pass(6 * daySeconds);
      first.leave();
      cluster.pass(minutesApart * 60);
      for (const client of rest) {
        client.makeSessionKey();
        client.leave();
      }
      cluster.pass((120 - minutesApart) * 60);
      if (isBack) logIn(user);
    }).find(({ activity }) => activity!.user === user)!;
  const headlineOf = (what: Outage): string => outage(what).headline;

  tableTest('are described as “all clients” if several disconnect within ten minutes', headlineOf, [
    [{ others: [] }, oneClientHeadline],
    [{ minutesApart: 9 }, allClientsHeadline],
    [{ minutesApart: 11 }, oneClientHeadline],
  ]);
  tableTest('are not described as “all clients” if a crypto user stays logged in', headlineOf, [
    [{ stays: 'archive_app' }, oneClientHeadline],
    [{ stays: 'security_officer' }, allClientsHeadline],
  ]);
  tableTest('are described in the past tense once they are back', headlineOf, [
    [{ isBack: true }, 'All clients lost their connections for 2 hours'],
    [{ isBack: true, others: [] }, 'payments_app was not logged in for 2 hours'],
  ]);

  it('get advice about the network only if all of them are disconnected', () => {
    assert.match(outage().advice ?? '', /security groups/);
    assert.equal(outage({ others: [] }).advice, undefined);
  });

  it('are reported with the number of days on which they were always logged in', () => {
    assert.equal(outage().why, 'In the 6 days before, it was normally logged in all the time.');
  });

  cases(
    'are not reported while an older connection of the account is open',
    (cluster, staysOpen) => {
      const older = cluster.connect(cluster.hsms[0]).logIn(user);
      asUser(cluster, user, () => cluster.pass(6 * daySeconds));
      if (!staysOpen) older.leave();
      cluster.pass(2 * hourSeconds);
    },
    [
      [true, ''],
      [false, ongoing],
    ],
  );

  it('count as absent from the last logout of any of their connections', () => {
    const { headline } = onlyFinding(stoppedWork, (cluster) => {
      asUser(cluster, user, () => {
        asUser(cluster, user);
        cluster.pass(6 * daySeconds);
      });
      cluster.pass(2 * hourSeconds);
    });
    assert.equal(headline, oneClientHeadline);
  });
});
