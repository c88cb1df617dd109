import assert from 'node:assert/strict';
import { longLogins } from '../../../../../../src/cluster/findings/detect/departures/longLogins';
import { hourUsecs } from '../../../../../../src/log/time/units';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { anHour, daily, times, visit } from '../../scenarios/scenario';
import { contextBefore, only, outcomes, worded } from './departures';
import { casesOf, lose, user } from '../detected';
import { expire, loseEverywhere, sendAs } from '../pasts';

const cases = casesOf(longLogins);
const long = 'long-login';

function logIn(cluster: SimulatedCluster) {
  return cluster.connect(cluster.hsms[0]).logIn(user);
}

function stay(cluster: SimulatedCluster, hours: number): void {
  visit(cluster, user, () => cluster.pass(hours * anHour));
}

/** Twenty brief logins on five days. */
function usualPast(cluster: SimulatedCluster): void {
  daily(cluster, 5, () => times(4, () => visit(cluster, user)));
}

describe('the finding for a long login', () => {
  const found = () =>
    only(longLogins, (cluster) => {
      stay(cluster, 0.5);
      usualPast(cluster);
      stay(cluster, 3);
    });

  it('says how long it lasted, and how long the others did', () => {
    const { headline, why } = found();
    assert.equal(headline, 'payments_app stayed logged in for 3 hours');
    assert.equal(why, 'None of its 21 usual logins before lasted longer than 30 minutes.');
  });

  it('cites the login, and gives its length, the usual length and the limit', () => {
    const { question, rows, activity, measure, size } = found();
    const hours = [size, measure!.measured, measure!.usual, measure!.limit].map((one) =>
      (one! / hourUsecs).toFixed(1),
    );
    assert.deepEqual([question, rows.map(({ time }) => time)], ['longer', [activity?.last]]);
    assert.deepEqual(
      [measure!.unit, measure!.days, hours],
      ['µs', 5, ['3.0', '3.0', '0.5', '2.5']],
    );
  });

  it('counts as a repeat of earlier long logins of the same account', () => {
    const { repeatKey, activity } = found();
    assert.equal(activity?.user, user);
    assert.equal(repeatKey, activity);
  });

  outcomes(
    'is in the present tense if the login outlasts the audited period',
    (logsOutLater: boolean) => {
      let client: ReturnType<typeof logIn>;
      const context = contextBefore(
        (cluster) => {
          usualPast(cluster);
          client = logIn(cluster);
          cluster.pass(3 * anHour);
        },
        (cluster) => {
          cluster.pass(5 * anHour);
          if (logsOutLater) client.leave();
        },
      );
      return only(longLogins, context).headline;
    },
    [
      [true, 'payments_app has been logged in for 3 hours'],
      [false, 'payments_app has been logged in for 3 hours'],
    ],
  );
});

describe('a login without a logout', () => {
  it('is reported only the first time, since the client may never log out', () => {
    const found = worded(longLogins, (cluster) => {
      usualPast(cluster);
      times(2, () => {
        logIn(cluster);
        cluster.pass(2 * anHour);
      });
    });
    assert.deepEqual(
      found.map(({ headline }) => headline),
      ['payments_app has been logged in for 4 hours'],
    );
  });

  cases(
    'is not reported if a restart has ended it',
    (cluster, restarts) => {
      usualPast(cluster);
      logIn(cluster);
      cluster.pass(2 * anHour);
      if (restarts) for (const hsm of cluster.hsms) cluster.restart(hsm);
    },
    [
      [true, ''],
      [false, long],
    ],
  );
  cases(
    'is not reported if another login has taken over its connection',
    (cluster, isTakenOver) => {
      usualPast(cluster);
      sendAs(cluster, user);
      cluster.pass(2 * anHour);
      if (isTakenOver) sendAs(cluster, 'signing_app');
    },
    [
      [true, ''],
      [false, long],
    ],
  );
  cases(
    'is not reported unless every HSM has logged something an hour later',
    (cluster, minutes) => {
      usualPast(cluster);
      logIn(cluster);
      cluster.pass(minutes * 60);
      cluster.backUp(cluster.hsms[2]!);
      cluster.hsms[2]!.isEnded = true;
      cluster.pass(2 * anHour);
    },
    [
      [55, ''],
      [65, long],
    ],
  );
  cases(
    'counts towards the usual length until the restart that ended it',
    (cluster, hours) => {
      logIn(cluster);
      cluster.pass(anHour);
      for (const hsm of cluster.hsms) cluster.restart(hsm);
      usualPast(cluster);
      stay(cluster, hours);
    },
    [
      [4.9, ''],
      [5.5, long],
    ],
  );
  cases(
    'does not lower the usual length',
    (cluster, hours) => {
      stay(cluster, 1);
      logIn(cluster);
      for (const hsm of cluster.hsms) cluster.restart(hsm);
      usualPast(cluster);
      stay(cluster, hours);
    },
    [
      [4.9, ''],
      [5.1, long],
    ],
  );
  cases(
    'does not raise the usual length while it is open',
    (cluster, count) => {
      times(count, () => logIn(cluster));
      usualPast(cluster);
      stay(cluster, 2);
    },
    [
      [1, long],
      [2, long],
    ],
  );
});

describe('the usual length of a login', () => {
  cases(
    'includes the longest session whose login event is not in the log',
    (cluster, hours) => {
      const older = times(2, () => logIn(cluster));
      expire(cluster);
      for (const client of older) {
        cluster.pass(anHour);
        client.leave();
      }
      loseEverywhere(cluster, () => logIn(cluster)).leave();
      usualPast(cluster);
      stay(cluster, hours);
    },
    [
      [9, ''],
      [11, long],
    ],
  );
  outcomes(
    'leaves out an older login that ends after the audited period',
    (hours: number) => {
      let older: ReturnType<typeof logIn>;
      const context = contextBefore(
        (cluster) => {
          older = logIn(cluster);
          expire(cluster);
          usualPast(cluster);
          stay(cluster, hours);
        },
        () => older.leave(),
      );
      return worded(longLogins, context).length;
    },
    [[2, 1]],
  );
  cases(
    'includes a login that spans a gap only if that login was not too long',
    (cluster, minutes) => {
      visit(cluster, user, () => {
        lose(cluster, () => cluster.backUp(cluster.hsms[0]!));
        cluster.pass(minutes * 60);
      });
      usualPast(cluster);
      stay(cluster, 2);
    },
    [
      [50, ''],
      [70, long],
    ],
  );
});
