import assert from 'node:assert/strict';
import { longLogins } from '../../../../../../src/cluster/findings/detect/departures/longLogins';
import { hourUsecs } from '../../../../../../src/log/time/units';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { hourSeconds, daily, times, asUser } from '../../scenarios/scenario';
import { contextBefore, onlyFinding, tableTest, detectorFindings } from './departures';
import { casesOf, loseEvents, user } from '../detections';
import { expireEvents, loseEventsOnAllHsms, sendAs } from '../pasts';

const cases = casesOf(longLogins);
const long = 'long-login';

function logIn(cluster: SimulatedCluster) {
  return cluster.connect(cluster.hsms[0]).logIn(user);
}

function stayLoggedIn(cluster: SimulatedCluster, hours: number): void {
  asUser(cluster, user, () => cluster.pass(hours * hourSeconds));
}

/** Twenty brief logins on five days. */
function logInAsUsual(cluster: SimulatedCluster): void {
  daily(cluster, 5, () => times(4, () => asUser(cluster, user)));
}

describe('the finding for a long login', () => {
  const longLoginFinding = () =>
    onlyFinding(longLogins, (cluster) => {
      stayLoggedIn(cluster, 0.5);
      logInAsUsual(cluster);
      stayLoggedIn(cluster, 3);
    });

  it('says how long it lasted, and how long the others did', () => {
    const { headline, why } = longLoginFinding();
    assert.equal(headline, 'payments_app stayed logged in for 3 hours');
    assert.equal(why, 'None of its 21 usual logins before lasted longer than 31 minutes.');
  });

  it('cites the login, and gives its length, the usual length and the limit', () => {
    const { question, rows, activity, measure, size } = longLoginFinding();
    const hours = [size, measure!.measured, measure!.usual, measure!.limit].map((one) =>
      (one! / hourUsecs).toFixed(1),
    );
    assert.deepEqual(
      [question, rows.map(({ timeUsecs }) => timeUsecs)],
      ['longer', [activity?.lastUsecs]],
    );
    assert.deepEqual(
      [measure!.unit, measure!.days, hours],
      ['µs', 5, ['3.0', '3.0', '0.5', '2.5']],
    );
  });

  it('counts as a repeat of earlier long logins of the same account', () => {
    const { repeatKey, activity } = longLoginFinding();
    assert.equal(activity?.user, user);
    assert.equal(repeatKey, activity);
  });

  tableTest(
    'is in the present tense if the login outlasts the audited period',
    (logsOutLater: boolean) => {
      let client: ReturnType<typeof logIn>;
      const context = contextBefore(
        (cluster) => {
          logInAsUsual(cluster);
          client = logIn(cluster);
          cluster.pass(3 * hourSeconds);
        },
        (cluster) => {
          cluster.pass(5 * hourSeconds);
          if (logsOutLater) client.leave();
        },
      );
      return onlyFinding(longLogins, context).headline;
    },
    [
      [true, 'payments_app has been logged in for 3 hours'],
      [false, 'payments_app has been logged in for 3 hours'],
    ],
  );
});

describe('a login without a logout', () => {
  it('is reported only the first time, since the client may never log out', () => {
    const found = detectorFindings(longLogins, (cluster) => {
      logInAsUsual(cluster);
      times(2, () => {
        logIn(cluster);
        cluster.pass(2 * hourSeconds);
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
      logInAsUsual(cluster);
      logIn(cluster);
      cluster.pass(2 * hourSeconds);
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
      logInAsUsual(cluster);
      sendAs(cluster, user);
      cluster.pass(2 * hourSeconds);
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
      logInAsUsual(cluster);
      logIn(cluster);
      cluster.pass(minutes * 60);
      cluster.backUp(cluster.hsms[2]!);
      cluster.hsms[2]!.isEnded = true;
      cluster.pass(2 * hourSeconds);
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
      cluster.pass(hourSeconds);
      for (const hsm of cluster.hsms) cluster.restart(hsm);
      logInAsUsual(cluster);
      stayLoggedIn(cluster, hours);
    },
    [
      [4.9, ''],
      [5.5, long],
    ],
  );
  cases(
    'does not lower the usual length',
    (cluster, hours) => {
      stayLoggedIn(cluster, 1);
      logIn(cluster);
      for (const hsm of cluster.hsms) cluster.restart(hsm);
      logInAsUsual(cluster);
      stayLoggedIn(cluster, hours);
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
      logInAsUsual(cluster);
      stayLoggedIn(cluster, 2);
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
      expireEvents(cluster);
      for (const client of older) {
        cluster.pass(hourSeconds);
        client.leave();
      }
      loseEventsOnAllHsms(cluster, () => logIn(cluster)).leave();
      logInAsUsual(cluster);
      stayLoggedIn(cluster, hours);
    },
    [
      [9, ''],
      [11, long],
    ],
  );
  tableTest(
    'leaves out an older login that ends after the audited period',
    (hours: number) => {
      let older: ReturnType<typeof logIn>;
      const context = contextBefore(
        (cluster) => {
          older = logIn(cluster);
          expireEvents(cluster);
          logInAsUsual(cluster);
          stayLoggedIn(cluster, hours);
        },
        () => older.leave(),
      );
      return detectorFindings(longLogins, context).length;
    },
    [[2, 1]],
  );
  cases(
    'includes a login that spans a gap only if that login was not too long',
    (cluster, minutes) => {
      asUser(cluster, user, () => {
        loseEvents(cluster, () => cluster.backUp(cluster.hsms[0]!));
        cluster.pass(minutes * 60);
      });
      logInAsUsual(cluster);
      stayLoggedIn(cluster, 2);
    },
    [
      [50, ''],
      [70, long],
    ],
  );
});
