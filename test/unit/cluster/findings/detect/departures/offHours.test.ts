import assert from 'node:assert/strict';
import { unusualHours } from '../../../../../../src/cluster/findings/detect/departures/offHours';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { userTypes } from '../../../../../../generators/sample/codes';
import { daySeconds, hourSeconds, daily, onDays, times, asUser } from '../../scenarios/scenario';
import { onlyFinding, tableTest, detectorFindings } from './departures';
import { casesOf, contextOfScenario, every, logInDaily, user } from '../detections';

const cases = casesOf(unusualHours);
const unusual = 'unusual-login';

/** Ten days of logins at 09:00 UTC, and then the evening of the next day. */
function untilEvening(cluster: SimulatedCluster, name = user): void {
  onDays(cluster, 10, () => asUser(cluster, name));
  cluster.pass(12 * hourSeconds);
}

describe('the finding for an unusual hour', () => {
  const eveningFinding = (...names: readonly string[]) =>
    onlyFinding(unusualHours, (cluster) => {
      untilEvening(cluster, names[0]);
      for (const name of names) asUser(cluster, name);
    });

  it('gives the account, the number of earlier days and the time', () => {
    const { headline, why, steps } = eveningFinding(user, user);
    assert.equal(headline, 'payments_app logged in at an unusual hour');
    assert.equal(
      why,
      'On 10 earlier days, payments_app never logged in within 4 hours of 21:00 UTC.',
    );
    assert.equal(steps, undefined);
  });

  it('says that earlier unusual logins are not counted, if there were any', () => {
    const found = detectorFindings(unusualHours, (cluster) => {
      untilEvening(cluster);
      logInDaily(cluster, 2);
    });
    assert.deepEqual(
      found.map(({ why }) => why.includes('UTC. That leaves out logins that were unusual too')),
      [false, true],
    );
  });

  it('counts the logins, and uses the account’s activity as its repeat key', () => {
    const { question, measure, rows, activity, repeatKey } = eveningFinding(user, user);
    assert.deepEqual(measure, { unit: 'logins', measured: 2, usual: 0, days: 10 });
    assert.deepEqual(
      rows.map(({ timeUsecs }) => timeUsecs),
      [...activity!.times.slice(-2)],
    );
    assert.equal(question, 'off-hours');
    assert.equal(repeatKey, activity);
  });

  it('has a step for the first login of each admin', () => {
    const { headline, why, steps, rows } = eveningFinding('admin', 'admin', 'backup_officer');
    assert.equal(headline, 'admin and backup_officer logged in at an unusual hour');
    assert.match(why, /days, the admins never logged in/);
    assert.deepEqual(
      steps,
      [rows[0]!, rows[2]!].map(({ timeUsecs, events, event, sure, user: name }) => {
        return {
          timeUsecs,
          events,
          event,
          sure,
          sentence: `${name} logged in at an unusual hour.`,
        };
      }),
    );
  });

  it('rounds the distance from the usual hours up to whole hours', () => {
    const rules = { thresholds: { unusualHours: '90m' } };
    const loginAfterHours = (hours: number) => (cluster: SimulatedCluster) => {
      onDays(cluster, 10, () => asUser(cluster, user));
      cluster.pass(hours * hourSeconds);
      asUser(cluster, user);
    };
    assert.deepEqual(
      detectorFindings(unusualHours, contextOfScenario(loginAfterHours(2), { rules })),
      [],
    );
    assert.match(
      onlyFinding(unusualHours, contextOfScenario(loginAfterHours(3), { rules })).why,
      /within 2 hours of 12:00/,
    );
  });
});

describe('an occasion at an unusual hour', () => {
  tableTest(
    'ends after a pause of an hour',
    (minutes: number) =>
      detectorFindings(unusualHours, (cluster) => {
        untilEvening(cluster);
        every(cluster, minutes * 60, 2, () => asUser(cluster, user));
      }).map(({ rows }) => rows.length),
    [
      [59, [2]],
      [61, [1, 1]],
    ],
  );

  it('does not include a login at a usual hour', () => {
    const { rows } = onlyFinding(unusualHours, (cluster) => {
      untilEvening(cluster);
      cluster.pass(7.5 * hourSeconds);
      every(cluster, 0.75 * hourSeconds, 2, () => asUser(cluster, user));
    });
    assert.equal(rows.length, 1);
  });

  it('is split into two findings by a client’s reconnection after a restart', () => {
    const found = detectorFindings(unusualHours, (cluster) => {
      untilEvening(cluster);
      cluster.connect(cluster.hsms[0]).logIn(user);
      cluster.restart(cluster.hsms[1]!);
      every(cluster, 20 * 60, 2, () => asUser(cluster, user));
    });
    assert.deepEqual(
      found.map(({ rows }) => rows.length),
      [1, 1],
    );
  });
});

describe('the usual hours of an account', () => {
  cases(
    'count a day once, however many logins it has',
    (cluster, days) => {
      daily(cluster, days, () => times(2, () => asUser(cluster, user)));
      cluster.pass(12 * hourSeconds);
      asUser(cluster, user);
    },
    [[9, '']],
  );
  cases(
    'include a reconnection at a usual hour',
    (cluster, days) => {
      logInDaily(cluster, days - 1);
      cluster.connect(cluster.hsms[0]).logIn(user);
      cluster.pass(daySeconds);
      cluster.restart(cluster.hsms[1]!);
      asUser(cluster, user);
      cluster.pass(12 * hourSeconds);
      asUser(cluster, user);
    },
    [
      [9, ''],
      [10, unusual],
    ],
  );
  cases(
    'leave out the set-up of the cluster',
    (cluster, isAfterSetUp) => {
      cluster.pass((isAfterSetUp ? 1.5 : 0.5) * daySeconds);
      asUser(cluster, user);
      untilEvening(cluster);
      asUser(cluster, user);
    },
    [
      [true, ''],
      [false, unusual],
    ],
    { rules: { thresholds: { setUpPeriod: '3d' } } },
  );
  cases(
    'are learned after 100 logins, even if the work is irregular',
    (cluster, count) => {
      onDays(cluster, 10, (day) => {
        cluster.pass((day % 4) * hourSeconds);
        times(day === 0 ? count - 9 : 1, () => asUser(cluster, user));
      });
      cluster.pass(14 * hourSeconds);
      asUser(cluster, user);
    },
    [
      [99, ''],
      [100, unusual],
    ],
  );
  cases(
    'count as office hours unless it works between Saturday 08:00 and Sunday 16:00 UTC',
    (cluster, hoursIntoSaturday) => {
      onDays(cluster, 12, (day, isWeekend) => {
        cluster.pass((day === 5 ? hoursIntoSaturday - 9 : day % 4) * hourSeconds);
        if (day === 5 || !isWeekend) asUser(cluster, user);
      });
      cluster.pass(14 * hourSeconds);
      asUser(cluster, user);
    },
    [
      [7.9, unusual],
      [8.1, ''],
      [39.9, ''],
      [40.1, unusual],
    ],
  );
  cases(
    'are not tracked for the appliance user',
    (cluster, name) => {
      untilEvening(cluster, name);
      asUser(cluster, name);
    },
    [
      ['app_user', ''],
      [user, unusual],
    ],
  );
  cases(
    'are those of the admins if its first or its last login was as an admin',
    (cluster, roles: readonly (keyof typeof userTypes)[]) => {
      logInDaily(cluster, 10, 'admin');
      for (const [index, role] of roles.entries()) {
        asUser(cluster, 'admin', (client) => {
          if (index > 0) client.deleteUser('alice');
          client.createUser('alice', userTypes[role]);
        });
        cluster.pass(index * 12 * hourSeconds);
        asUser(cluster, 'alice');
      }
    },
    [
      [['cryptoOfficer', 'cryptoUser'], unusual],
      [['cryptoUser', 'cryptoOfficer'], unusual],
      [['cryptoUser', 'cryptoUser'], ''],
    ],
  );
});
