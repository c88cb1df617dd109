import { stopped } from '../../../../../src/cluster/findings/detect/departures/stopped';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { aDay, anHour, visit } from '../scenarios';
import { casesOf, every, logInDaily, lose, user } from './detected';

const cases = casesOf(stopped);
const [over, ongoing] = ['routine-stopped', 'routine-stopped ongoing'];

describe('a daily job that stops', () => {
  const stop = (cluster: SimulatedCluster, days: number): void => {
    logInDaily(cluster, 21);
    cluster.pass(days * aDay);
  };
  cases('is found once it has missed two runs', stop, [
    [1.9, ''],
    [2.9, ongoing],
  ]);
  cases('is ongoing for a week after it was due', stop, [
    [7.5, ongoing],
    [8.5, over],
  ]);
  cases(
    'is over once it runs again',
    (cluster, days) => {
      stop(cluster, days);
      visit(cluster, user);
    },
    [
      [2, ''],
      [3, over],
    ],
  );
  cases(
    'is not missed if its account is deleted',
    (cluster, isDeleted) => {
      stop(cluster, 0.5);
      if (isDeleted) visit(cluster, 'security_officer', (client) => client.deleteUser(user));
      cluster.pass(4 * aDay);
    },
    [
      [true, ''],
      [false, ongoing],
    ],
  );
  cases(
    'is not missed while events are missing',
    (cluster, hasGap) => {
      stop(cluster, 1);
      if (hasGap) lose(cluster, () => cluster.backUp(cluster.hsms[0]!));
      cluster.pass(3 * aDay);
    },
    [
      [true, ''],
      [false, ongoing],
    ],
  );
  cases(
    'is low and not ongoing if another account does the work at a similar rate',
    (cluster, runs) => {
      stop(cluster, 0);
      every(cluster, (6 * aDay) / (runs - 1), runs, () => visit(cluster, 'signing_app'));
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
    visit(cluster, user, () => cluster.pass(days * aDay));
    cluster.pass(minutes * 60);
  };
  cases('is missed after an hour', (cluster, minutes) => leave(cluster, 6, minutes), [
    [58, ''],
    [61, ongoing],
  ]);
  cases('must have been logged in for five days', (cluster, days) => leave(cluster, days, 120), [
    [4.9, ''],
    [5.1, ongoing],
  ]);
  cases(
    'must be away five times as long as ever before',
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
    'is not one that has been away for 20 minutes before',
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
    'is not missed if it is deleted',
    (cluster, isDeleted) => {
      leave(cluster, 6, 5);
      if (isDeleted) visit(cluster, 'security_officer', (client) => client.deleteUser(user));
      cluster.pass(2 * anHour);
    },
    [
      [true, ''],
      [false, ongoing],
    ],
  );
});
