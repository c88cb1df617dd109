import assert from 'node:assert/strict';
import {
  bursts,
  floods,
  sprees,
} from '../../../../../../src/cluster/findings/detect/departures/highVolume';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import {
  daySeconds,
  hourSeconds,
  daily,
  exportKeys,
  makeKeys,
  times,
  asUser,
} from '../../scenarios/scenario';
import { casesOf, detections, every, logInDaily, user } from '../detections';

function exportMany(cluster: SimulatedCluster, count: number): void {
  exportKeys(
    cluster,
    times(count, (index) => 100 + index),
    77,
  );
}

function importMany(cluster: SimulatedCluster, count: number): void {
  asUser(cluster, user, (client) => times(count, () => client.makeTokenKey(opcodes.unwrapKey)));
}

describe('a burst', () => {
  const cases = casesOf(bursts);
  cases('is reported at ten exported keys, but not at nine', exportMany, [
    [9, ''],
    [10, 'burst'],
  ]);
  cases(
    'counts a key once, however often it is exported',
    (cluster, keys) =>
      exportKeys(
        cluster,
        times(20, (index) => 100 + (index % keys)),
        77,
      ),
    [
      [9, ''],
      [10, 'burst'],
    ],
  );
  cases(
    'is reported only if its ten keys fall within an hour',
    (cluster, seconds) =>
      every(cluster, seconds, 10, (index) => exportKeys(cluster, [100 + index], 77)),
    [
      [395, 'burst'],
      [405, ''],
    ],
  );
  cases(
    'of password resets needs three different users',
    (cluster, last) =>
      asUser(cluster, 'security_officer', (client) => {
        for (const name of [user, 'signing_app', last]) client.changePassword(name);
      }),
    [
      [user, ''],
      ['archive_app', 'burst'],
    ],
  );
  cases(
    'needs three times the earlier peak',
    (cluster, count) => daily(cluster, 2, (day) => exportMany(cluster, day === 0 ? 5 : count)),
    [
      [14, ''],
      [15, 'burst'],
    ],
  );
  cases(
    'of imports is marked as harmless, and is reported only after an earlier import',
    (cluster, before) => daily(cluster, 2, (day) => importMany(cluster, day === 0 ? before : 10)),
    [
      [0, ''],
      [1, 'burst harmless'],
    ],
  );
  cases(
    'of new keys is reported only at ten times the burstKeys threshold',
    (cluster, count) => daily(cluster, 2, (day) => makeKeys(cluster, day === 0 ? 1 : count)),
    [
      [29, ''],
      [30, 'burst harmless'],
    ],
    { rules: { thresholds: { burstKeys: 3 } } },
  );
  cases(
    'of imports is a repeat within a week of the last one',
    (cluster, days) => {
      daily(cluster, 1, () => importMany(cluster, 1));
      every(cluster, days * daySeconds, 2, () => importMany(cluster, 10));
    },
    [
      [6.9, 'burst harmless, burst repeat harmless'],
      [7.1, 'burst harmless, burst harmless'],
    ],
  );
  cases(
    'of exports is never a repeat',
    (cluster, days) => every(cluster, days * daySeconds, 2, () => exportMany(cluster, 10)),
    [[1, 'burst, burst']],
  );
  cases(
    'during the set-up is reported only for exports',
    (cluster, verb) => {
      const keys = makeKeys(cluster, 10);
      asUser(cluster, user, (client) => {
        for (const key of keys)
          if (verb === 'export') client.exportKey(key, 77);
          else client.deleteKey(key);
      });
    },
    [
      ['export', 'burst'],
      ['delete', ''],
    ],
    { rules: { thresholds: { setUpPeriod: '3d' } } },
  );
  cases(
    'is not reported if batches of at least half its size follow regularly',
    (cluster, later) =>
      every(cluster, 4 * daySeconds, 3, (index) => exportMany(cluster, index === 0 ? 12 : later)),
    [
      [5, 'burst'],
      [6, ''],
    ],
  );
  cases(
    'that becomes routine is reported only if it begins after the first two weeks',
    (cluster, days) => {
      exportMany(cluster, 1);
      cluster.pass(days * daySeconds);
      every(cluster, 4 * daySeconds, 3, () => exportMany(cluster, 10));
    },
    [
      [11, ''],
      [13, 'burst'],
    ],
  );

  it('leaves out ordinary work earlier in the same hour', () => {
    const found = detections(bursts, (cluster) => {
      exportKeys(cluster, [7], 77);
      cluster.pass(50 * 60);
      exportMany(cluster, 15);
    });
    assert.deepEqual(
      found.map(({ rows }) => rows.length),
      [15],
    );
  });
});

describe('a spree', () => {
  const cases = casesOf(sprees);
  const occasions = (cluster: SimulatedCluster, count: number, hours = 2): void =>
    every(cluster, hours * hourSeconds, count, () => exportMany(cluster, 1));
  cases('is reported at ten occasions, but not at nine', occasions, [
    [9, ''],
    [10, 'spree'],
  ]);
  cases(
    'is reported only if its ten occasions fall within three days',
    (cluster, hours) => occasions(cluster, 10, hours),
    [
      [7.9, 'spree'],
      [8.1, ''],
    ],
  );
  cases(
    'counts commands within an hour of each other as one occasion',
    (cluster, hours) => occasions(cluster, 10, hours),
    [
      [0.9, ''],
      [1.1, 'spree'],
    ],
  );
  cases(
    'needs twice the earlier peak',
    (cluster, count) => {
      occasions(cluster, 6);
      cluster.pass(4 * daySeconds);
      occasions(cluster, count);
    },
    [
      [11, ''],
      [12, 'spree'],
    ],
  );
  cases(
    'of password resets is reported for crypto users, but not for admins',
    (cluster, name) =>
      every(cluster, 2 * hourSeconds, 10, () =>
        asUser(cluster, 'security_officer', (client) => client.changePassword(name)),
      ),
    [
      [user, 'spree'],
      ['backup_officer', ''],
    ],
  );
});

describe('a surge', () => {
  const cases = casesOf(floods);
  const both = 'surge, surge';
  const sessionKeys = (cluster: SimulatedCluster, count: number): unknown =>
    asUser(cluster, user, (client) => times(count, () => client.makeSessionKey()));
  const workAfterRoutine = (
    cluster: SimulatedCluster,
    days: number,
    usual: number,
    count: number,
    apart = 2,
  ): void =>
    every(cluster, apart * daySeconds, days + 1, (day) =>
      sessionKeys(cluster, day < days ? usual : count),
    );
  cases(
    'needs 20 commands, and is reported both for the hour and for the day',
    (cluster, count) => workAfterRoutine(cluster, 5, 1, count),
    [
      [19, ''],
      [20, both],
    ],
  );
  cases(
    'needs three times the earlier peak',
    (cluster, count) => workAfterRoutine(cluster, 5, 8, count),
    [
      [23, ''],
      [24, both],
    ],
  );
  cases(
    'needs several earlier days of work',
    (cluster, days) => workAfterRoutine(cluster, days, 1, 20),
    [
      [3, ''],
      [5, both],
    ],
  );
  cases(
    'is reported if it is spread over a day',
    (cluster, hours) => {
      workAfterRoutine(cluster, 5, 1, 1);
      cluster.pass(2 * daySeconds);
      asUser(cluster, user, (client) =>
        every(cluster, hours * hourSeconds, 20, () => client.makeSessionKey()),
      );
    },
    [
      [1.2, 'surge'],
      [1.3, ''],
    ],
  );
  const logins = (cluster: SimulatedCluster, count: number): void => {
    logInDaily(cluster, 5);
    cluster.pass(2 * daySeconds);
    times(count, () => asUser(cluster, user));
  };
  cases('of logins is also a flood at 100 or more an hour', logins, [
    [99, both],
    [100, 'flood, surge, surge'],
  ]);
  cases(
    'of logins is reported again only if it is three times as large as the last',
    (cluster, count) => {
      logins(cluster, 20);
      cluster.pass(10 * daySeconds);
      times(count, () => asUser(cluster, user));
    },
    [
      [59, both],
      [60, `${both}, ${both}`],
    ],
  );
  cases(
    'of logins is reported only as a flood if the rules file sets floodCount',
    logins,
    [
      [29, ''],
      [30, 'flood'],
    ],
    { rules: { thresholds: { floodCount: 30 } } },
  );
});
