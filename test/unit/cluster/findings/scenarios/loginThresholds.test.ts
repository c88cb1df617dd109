import { returningAccounts } from '../../../../../src/cluster/findings/detect/departures/returningAccounts';
import { longLogins } from '../../../../../src/cluster/findings/detect/departures/longLogins';
import { unusualHours } from '../../../../../src/cluster/findings/detect/departures/offHours';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { daySeconds, hourSeconds, daily, onDays, times, asUser } from './scenario';
import { casesOf, every, logInDaily, loseEvents, user } from '../detect/detections';

const unusual = 'unusual-login';

function logInAfter(cluster: SimulatedCluster, seconds: number, name = user): void {
  cluster.pass(seconds);
  asUser(cluster, name);
}

describe('an account that returns', () => {
  const cases = casesOf(returningAccounts);
  const afterLogins =
    (count: number, daysApart: number) => (cluster: SimulatedCluster, days: number) => {
      every(cluster, daysApart * daySeconds, count, () => asUser(cluster, user));
      logInAfter(cluster, days * daySeconds);
    };
  cases('is reported after 14 days if it had worked on seven days', afterLogins(7, 1), [
    [13.9, ''],
    [14.1, unusual],
  ]);
  cases('is reported only after 21 days if it had worked on six days', afterLogins(6, 1), [
    [20.9, ''],
    [21.1, unusual],
  ]);
  cases(
    'is reported only if it was away three times as long as its longest earlier pause',
    afterLogins(7, 11),
    [
      [32.9, ''],
      [33.1, unusual],
    ],
  );
  cases('is not reported within 30 days if it works only now and then', afterLogins(7, 6), [
    [29.9, ''],
    [30.1, unusual],
  ]);
  cases(
    'with little history is reported only if it was away seven times its longest pause',
    afterLogins(3, 4),
    [
      [27.9, ''],
      [28.1, unusual],
    ],
  );
  cases(
    'counts as silent from its last logout, not from its last login',
    (cluster, days) => {
      asUser(cluster, user, () => cluster.pass(30 * daySeconds));
      logInAfter(cluster, days * daySeconds);
    },
    [
      [20, ''],
      [22, unusual],
    ],
  );
  cases(
    'does not count as silent while an open connection sent commands',
    (cluster, works) => {
      const client = cluster.connect(cluster.hsms[0]).logIn(user);
      asUser(cluster, user);
      cluster.pass(20 * daySeconds);
      if (works) client.makeSessionKey();
      logInAfter(cluster, 5 * daySeconds);
    },
    [
      [true, ''],
      [false, unusual],
    ],
  );
  cases(
    'is reported at its first login if it was created 30 days before',
    (cluster, days) => {
      cluster.pass(10 * daySeconds);
      asUser(cluster, 'security_officer', (client) => client.createUser('new_app'));
      logInAfter(cluster, days * daySeconds, 'new_app');
    },
    [
      [29.9, ''],
      [30.1, unusual],
    ],
  );
  cases(
    'is rated low if it is an admin, unless it comes at an hour at which no admin works',
    (cluster, hours) => {
      logInDaily(cluster, 5, 'admin');
      logInAfter(cluster, 30 * daySeconds + hours * hourSeconds, 'security_officer');
    },
    [
      [0, 'unusual-login thin-past'],
      [12, unusual],
    ],
  );
  cases(
    'is rated low if its later pauses are at least a third as long',
    (cluster, days) => {
      logInDaily(cluster, 3);
      cluster.pass(35 * daySeconds);
      every(cluster, days * daySeconds, 3, () => asUser(cluster, user));
    },
    [
      [11, unusual],
      [12, 'unusual-login thin-past'],
    ],
  );
});

describe('a long login', () => {
  const cases = casesOf(longLogins);
  const stayLoggedIn = (cluster: SimulatedCluster, minutes: number): void =>
    asUser(cluster, user, () => cluster.pass(minutes * 60));
  const logInAsUsual = (cluster: SimulatedCluster, minutes = 0, count = 20, days = 5): void =>
    daily(cluster, days, (day) =>
      times(Math.floor((count + day) / days), () => stayLoggedIn(cluster, minutes)),
    );
  cases(
    'is reported only if it lasts at least an hour',
    (cluster, minutes) => {
      logInAsUsual(cluster);
      stayLoggedIn(cluster, minutes);
    },
    [
      [59, ''],
      [61, 'long-login'],
    ],
  );
  cases(
    'is reported only if it lasts five times as long as any earlier login',
    (cluster, minutes) => {
      logInAsUsual(cluster, 20);
      stayLoggedIn(cluster, minutes);
    },
    [
      [99, ''],
      [102, 'long-login'],
    ],
  );
  cases(
    'needs 20 earlier logins on five days',
    (cluster, [count, days]: readonly [number, number]) => {
      logInAsUsual(cluster, 0, count, days);
      stayLoggedIn(cluster, 120);
    },
    [
      [[19, 5], ''],
      [[20, 4], ''],
      [[20, 5], 'long-login'],
    ],
  );
  cases(
    'is no longer reported after four such logins',
    (cluster, count) => {
      logInAsUsual(cluster);
      times(count, () => stayLoggedIn(cluster, 120));
    },
    [
      [4, times(4, () => 'long-login').join(', ')],
      [5, times(4, () => 'long-login').join(', ')],
    ],
  );
  cases(
    'is not reported if events are missing while it lasts',
    (cluster, hasGap) => {
      logInAsUsual(cluster);
      asUser(cluster, user, () => {
        if (hasGap) loseEvents(cluster, () => cluster.backUp(cluster.hsms[0]!));
        cluster.pass(2 * hourSeconds);
      });
    },
    [
      [true, ''],
      [false, 'long-login'],
    ],
  );
  cases(
    'is reported while it is still open',
    (cluster, minutes) => {
      logInAsUsual(cluster);
      cluster.connect(cluster.hsms[0]).logIn(user);
      cluster.pass(minutes * 60);
    },
    [
      [50, ''],
      [70, 'long-login'],
    ],
  );
});

describe('a login at an unusual hour', () => {
  const cases = casesOf(unusualHours);
  cases(
    'needs ten earlier days',
    (cluster, days) => {
      logInDaily(cluster, days);
      logInAfter(cluster, 12 * hourSeconds);
    },
    [
      [9, ''],
      [10, unusual],
    ],
  );
  cases(
    'is reported if it is more than four hours from every usual hour, even across midnight',
    (cluster, hours) => {
      cluster.pass(14 * hourSeconds);
      logInDaily(cluster, 10);
      logInAfter(cluster, hours * hourSeconds);
    },
    [
      [4, ''],
      [5, unusual],
      [19, unusual],
      [20, ''],
    ],
  );
  cases(
    'is no longer reported after four occasions',
    (cluster, count) => {
      logInDaily(cluster, 10);
      cluster.pass(12 * hourSeconds);
      logInDaily(cluster, count);
    },
    [
      [4, times(4, () => unusual).join(', ')],
      [6, times(4, () => unusual).join(', ')],
    ],
  );
  const logInIrregularly = (
    cluster: SimulatedCluster,
    days: number,
    hours: number,
    skipsWeekends = false,
  ): void => {
    onDays(
      cluster,
      days,
      (day, isWeekend) =>
        (skipsWeekends && isWeekend) || logInAfter(cluster, (day % hours) * hourSeconds),
    );
    logInAfter(cluster, 14 * hourSeconds);
  };
  cases(
    'needs 20 earlier days if the work is irregular',
    (cluster, days) => logInIrregularly(cluster, days, 4),
    [
      [19, ''],
      [20, unusual],
    ],
  );
  cases(
    'is reported sooner if the work keeps to three hours of the day',
    (cluster, hours) => logInIrregularly(cluster, 12, hours),
    [
      [3, unusual],
      [4, ''],
    ],
  );
  cases(
    'is reported sooner if the work pauses at weekends',
    (cluster, skipsWeekends) => logInIrregularly(cluster, 14, 4, skipsWeekends),
    [
      [true, unusual],
      [false, ''],
    ],
  );
  cases(
    'is compared with all admins for an admin, but only with its own past for an application',
    (cluster, name) => {
      logInDaily(cluster, 10, 'security_officer');
      logInAfter(cluster, 12 * hourSeconds, name);
    },
    [
      ['backup_officer', unusual],
      [user, ''],
    ],
  );
  cases(
    'is not reported for a running client that reconnects after a restart',
    (cluster, restarts) => {
      logInDaily(cluster, 10);
      cluster.connect(cluster.hsms[0]).logIn(user);
      cluster.pass(12 * hourSeconds);
      if (restarts) cluster.restart(cluster.hsms[1]!);
      asUser(cluster, user);
    },
    [
      [true, ''],
      [false, unusual],
    ],
  );
});
