import assert from 'node:assert/strict';
import { returningAccounts } from '../../../../../../src/cluster/findings/detect/departures/returningAccounts';
import { dayUsecs } from '../../../../../../src/log/time/units';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  daily,
  times,
  asUser,
} from '../../scenarios/scenario';
import { onlyFinding, tableTest } from './departures';
import { casesOf, every, logInDaily, user } from '../detections';
import { expireEvents, loseEventsOnAllHsms, sendAs } from '../pasts';

const cases = casesOf(returningAccounts);
const [unusual, thinPast] = ['unusual-login', 'unusual-login thin-past'];

function comeBack(cluster: SimulatedCluster, days: number, name = user): void {
  cluster.pass(days * daySeconds);
  asUser(cluster, name);
}

describe('the finding for an account that returns', () => {
  const afterDaysOfWork = (days: number) =>
    onlyFinding(returningAccounts, (cluster) => {
      daily(cluster, days, () => times(2, () => asUser(cluster, user)));
      comeBack(cluster, 39);
    });

  tableTest(
    'says how long it was silent, or gives a minimum if it had never logged in',
    (days: number) => {
      const { headline, asCause } = afterDaysOfWork(days);
      return [headline, asCause];
    },
    [
      [
        0,
        [
          'payments_app logged in for the first time in at least 41 days',
          'at least 41 days without a login',
        ],
      ],
      [1, ['payments_app logged in after 40 days of silence', '40 days without a login']],
    ],
  );
  tableTest(
    'says on how many days it had logged in before',
    (days: number) => afterDaysOfWork(days).why,
    [
      [0, 'The log has no earlier login of this account.'],
      [1, 'Before that it had logged in on only one day.'],
      [2, 'Before that it had logged in on 2 days, with pauses of at most 24 hours.'],
    ],
  );

  it('cites the login, and compares the silence with the longest earlier pause', () => {
    const { question, activity, rows, measure } = onlyFinding(returningAccounts, (cluster) => {
      asUser(cluster, user);
      cluster.pass(2 * daySeconds);
      logInDaily(cluster, 6);
      comeBack(cluster, 20);
    });
    const inDays = [measure!.measured, measure!.usual!, measure!.limit!].map((one) =>
      Math.round(one / dayUsecs),
    );
    assert.deepEqual(
      [question, activity?.user, rows.map(({ timeUsecs }) => timeUsecs)],
      ['back', user, [activity?.lastUsecs]],
    );
    assert.deepEqual([measure!.unit, measure!.days, inDays], ['µs', 7, [20, 2, 14]]);
  });
});

describe('the silence of an account', () => {
  cases(
    'is not ended by commands that fail',
    (cluster, fails) => {
      sendAs(cluster, user);
      cluster.pass(20 * daySeconds);
      writeCommand(cluster, opcodes.generateKey, 7, fails ? 168 : undefined);
      comeBack(cluster, 5);
    },
    [
      [true, unusual],
      [false, ''],
    ],
  );
  cases(
    'is not shortened by the work that follows the login',
    (cluster, days) => {
      logInDaily(cluster, 7);
      cluster.pass(days * daySeconds);
      asUser(cluster, user, (client) => client.makeSessionKey());
    },
    [[15, unusual]],
  );
  cases(
    'begins again after a gap in the logs of all HSMs',
    (cluster, days) => {
      logInDaily(cluster, 7);
      cluster.pass(10 * daySeconds);
      loseEventsOnAllHsms(cluster, () => asUser(cluster, 'signing_app'));
      comeBack(cluster, days);
    },
    [
      [13, ''],
      [15, unusual],
    ],
  );
  cases(
    'is measured from the last logout, even if its login is not in the log',
    (cluster, days: readonly [older: number, lost: number]) => {
      const logIn = () => cluster.connect(cluster.hsms[0]).logIn(user);
      const older = logIn();
      expireEvents(cluster);
      const lost = loseEventsOnAllHsms(cluster, logIn);
      daily(cluster, 41, (today) => {
        if (today === days[0]) older.leave();
        if (today === days[1]) lost.leave();
      });
      asUser(cluster, user);
    },
    [
      [[1, 10], unusual],
      [[1, 12], ''],
      [[12, 1], ''],
    ],
  );
  cases(
    'is not reported at its first login if an older login was still open',
    (cluster, isLoggedIn) => {
      const older = isLoggedIn ? cluster.connect(cluster.hsms[0]).logIn(user) : undefined;
      expireEvents(cluster);
      comeBack(cluster, 40);
      older?.leave();
    },
    [
      [true, ''],
      [false, unusual],
    ],
  );
  cases(
    'is shortened by an older login only if that ended between the two logins',
    (cluster, endsBetween) => {
      const older = cluster.connect(cluster.hsms[0]).logIn(user);
      expireEvents(cluster);
      logInDaily(cluster, 7);
      cluster.pass(10 * daySeconds);
      if (endsBetween) older.leave();
      comeBack(cluster, 10);
      if (!endsBetween) older.leave();
    },
    [
      [true, ''],
      [false, unusual],
    ],
  );
  cases(
    'is not reported for the appliance user',
    (cluster, name) => {
      logInDaily(cluster, 7, name);
      comeBack(cluster, 20, name);
    },
    [
      ['app_user', ''],
      [user, unusual],
    ],
  );
});

describe('a login after an HSM restarts', () => {
  const logInAfterRestart = (cluster: SimulatedCluster, minutes = 1): void => {
    cluster.pass(40 * daySeconds);
    cluster.restart(cluster.hsms[1]!);
    cluster.pass((minutes - 1) * 60);
    asUser(cluster, user);
  };
  cases(
    'does not count as a return for ten minutes if the account was still logged in',
    (cluster, [staysIn, minutes]: readonly [boolean, number]) => {
      const client = cluster.connect(cluster.hsms[0]).logIn(user);
      if (!staysIn) client.leave();
      logInAfterRestart(cluster, minutes);
    },
    [
      [[true, 9], ''],
      [[true, 11], unusual],
      [[false, 9], unusual],
    ],
  );
  cases(
    'does not count as a return if an earlier login may have expired',
    (cluster, hasExpired) => {
      if (hasExpired) expireEvents(cluster);
      logInAfterRestart(cluster);
    },
    [
      [true, ''],
      [false, unusual],
    ],
  );
});

describe('an account that may rarely be needed', () => {
  const admin = 'security_officer';
  const afterLogins = (cluster: SimulatedCluster, count: number, apart: number, name = user) =>
    every(cluster, apart * daySeconds, count, () => asUser(cluster, name));
  cases(
    'is not reported for up to 30 days of silence, and is rated low after that',
    (cluster, days) => {
      asUser(cluster, admin);
      comeBack(cluster, days, admin);
    },
    [
      [29.9, ''],
      [30.1, thinPast],
    ],
  );
  cases(
    'keeps its level if it was away seven times as long as its longest earlier pause',
    (cluster, days) => {
      afterLogins(cluster, 7, 3, admin);
      comeBack(cluster, days, admin);
    },
    [
      [20.9, ''],
      [21.1, unusual],
    ],
  );
  cases(
    'keeps its level if it is an admin who had logged in on seven days in a row',
    (cluster, days) => {
      logInDaily(cluster, days, admin);
      comeBack(cluster, 35, admin);
    },
    [
      [6, thinPast],
      [7, unusual],
    ],
  );
  cases(
    'is rated low at any hour until the admins have worked on five days',
    (cluster, days) => {
      // The set-up is their first day.
      logInDaily(cluster, days - 1, 'admin');
      comeBack(cluster, 30.5, admin);
    },
    [
      [4, thinPast],
      [5, unusual],
    ],
  );
  cases(
    'is reported if it returns outside both its own hours and those of the admins',
    (cluster, hours) => {
      cluster.pass(6 * hourSeconds);
      afterLogins(cluster, 7, 6);
      comeBack(cluster, 20 + hours / 24);
    },
    [
      [0, ''],
      [-6, ''],
      [8, unusual],
    ],
  );
  cases(
    'is rated low once it has logged in on three days with long pauses between them',
    (cluster, count) => {
      logInDaily(cluster, 3);
      cluster.pass(35 * daySeconds);
      afterLogins(cluster, count, 12);
    },
    [
      [2, unusual],
      [3, thinPast],
    ],
  );
  cases(
    'is not reported after a single earlier day of logins if older logins may have expired',
    (cluster, [hasExpired, days]: readonly [boolean, number]) => {
      if (hasExpired) expireEvents(cluster);
      logInDaily(cluster, days);
      comeBack(cluster, 25);
    },
    [
      [[true, 1], ''],
      [[true, 2], unusual],
      [[false, 1], unusual],
    ],
  );
});
