import {
  firstOccasions,
  laterOccasions,
  newCommands,
} from '../../../../../../src/cluster/findings/detect/departures/newActs';
import { outOfPattern } from '../../../../../../src/cluster/findings/detect/departures/outOfPattern';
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
import { casesOf, every, logInDaily, user } from '../detections';

const exported = 'key-exported';

describe('the first occasion of a routine', () => {
  const cases = casesOf(firstOccasions);
  const routineAfter = (cluster: SimulatedCluster, days: number): void => {
    cluster.pass((days - 2) * daySeconds);
    every(cluster, 4 * daySeconds, 3, () => exportKeys(cluster, [7], 77));
  };
  // Leaves out the users of the set-up.
  const rules = { levels: { 'user-changed': 'low' } };
  cases(
    'is rated low only in the first 14 days of the log',
    routineAfter,
    [
      [13.9, 'key-exported from-the-start'],
      [14.1, exported],
    ],
    { rules },
  );
});

describe('a later occasion of rare work', () => {
  const cases = casesOf(laterOccasions);
  const importKey = (cluster: SimulatedCluster): unknown =>
    asUser(cluster, user, (client) => client.makeTokenKey(opcodes.unwrapKey));
  cases(
    'is a separate finding after a pause of over an hour',
    (cluster, minutes) => every(cluster, minutes * 60, 2, () => exportKeys(cluster, [7], 77)),
    [
      [59, ''],
      [61, exported],
    ],
  );
  cases(
    'is a repeat for an import within a week of the last one',
    (cluster, days) => every(cluster, days * daySeconds, 2, () => importKey(cluster)),
    [
      [6.9, 'key-imported repeat'],
      [7.1, 'key-imported'],
    ],
  );
  cases(
    'is not a repeat of an import during the set-up',
    (cluster, days) => every(cluster, days * daySeconds, 2, () => importKey(cluster)),
    [[2, 'key-imported']],
    { rules: { thresholds: { setUpPeriod: '3d' } } },
  );
  cases(
    'is a repeat for new keys if the previous occasion created ten',
    (cluster, count) => daily(cluster, 2, (day) => makeKeys(cluster, day === 0 ? count : 1)),
    [
      [9, 'key-created'],
      [10, 'key-created repeat'],
    ],
  );
  cases(
    'is never a repeat for an export',
    (cluster, count) =>
      daily(cluster, 2, () =>
        exportKeys(
          cluster,
          times(count, (index) => 100 + index),
          77,
        ),
      ),
    [[10, exported]],
  );
});

describe('a command that an account has never sent', () => {
  const cases = casesOf(newCommands);
  const exportSessionKey = (cluster: SimulatedCluster): void =>
    asUser(cluster, user, (client) => {
      const key = client.makeSessionKey();
      client.exportKey(key, 77);
      client.deleteKey(key);
    });
  cases(
    'is reported after five days of other work',
    (cluster, days) => {
      logInDaily(cluster, days);
      cluster.pass(daySeconds);
      exportSessionKey(cluster);
    },
    [
      [4, ''],
      [5, 'unusual-command'],
    ],
  );
  cases(
    'is not reported if it becomes routine and began in the first 14 days',
    (cluster, days) => {
      logInDaily(cluster, days);
      cluster.pass(daySeconds);
      every(cluster, 4 * daySeconds, 3, () => exportSessionKey(cluster));
    },
    [
      [11, ''],
      [13, 'unusual-command'],
    ],
  );
  const keepKeys = (cluster: SimulatedCluster, [days, keys]: readonly [number, number]): void => {
    daily(cluster, days, () => asUser(cluster, user, (client) => client.makeSessionKey()));
    makeKeys(cluster, keys);
  };
  cases('is reported if it creates ten persistent keys after five days of session keys', keepKeys, [
    [[5, 9], ''],
    [[4, 10], ''],
    [[5, 10], 'unusual-command'],
  ]);
});

describe('a routine that always uses the same keys', () => {
  const cases = casesOf(outOfPattern);
  const wrapWith = (cluster: SimulatedCluster, keys: readonly number[]): void =>
    daily(cluster, keys.length, (day) => exportKeys(cluster, [7], keys[day]!));
  const usual = (days: number, key = 77): number[] => times(days, () => key);
  cases(
    'is not reported for a second wrapping key in its first 12 hours',
    (cluster, hours) => {
      exportKeys(cluster, [7], 77);
      cluster.pass(hours * hourSeconds);
      wrapWith(cluster, [78, ...usual(8)]);
    },
    [
      [11, ''],
      [13, exported],
    ],
  );
  cases(
    'is not reported for a lasting change of wrapping key in its first 14 days',
    (cluster, days) => wrapWith(cluster, [...usual(days), ...usual(8, 78)]),
    [
      [13, ''],
      [15, exported],
    ],
  );
  cases(
    'is marked as a rotation if its wrapping key changes a second time and stays for three days',
    (cluster, days) => wrapWith(cluster, [...usual(15), ...usual(3, 78), ...usual(days, 79)]),
    [
      [2, 'key-exported, key-exported'],
      [3, 'key-exported, key-exported rotation'],
    ],
  );
  cases(
    'is marked as a rotation if its exported key changes a second time and stays for three days',
    (cluster, days) => {
      const keys = [...usual(15, 7), ...usual(3, 8), ...usual(days, 9)];
      daily(cluster, keys.length, (day) => exportKeys(cluster, [keys[day]!], 77));
    },
    [
      [2, 'key-exported, key-exported'],
      [3, 'key-exported, key-exported rotation'],
    ],
  );
  cases(
    'is no longer reported for new wrapping keys if it uses a new one on three of ten days',
    (cluster, count) =>
      wrapWith(cluster, [77, ...times(count, (index) => 80 + index), ...usual(6)]),
    [
      [2, 'key-exported, key-exported'],
      [3, ''],
    ],
  );
  cases(
    'is still reported for three days with new wrapping keys if twelve other days have none',
    (cluster, days) => wrapWith(cluster, [77, 80, 81, 82, ...usual(days)]),
    [
      [11, ''],
      [12, 'key-exported, key-exported, key-exported'],
    ],
  );
  cases(
    'is reported if a wrapping key returns after 14 days',
    (cluster, days) => wrapWith(cluster, [77, ...usual(days - 1, 78), 77]),
    [
      [13, ''],
      [15, exported],
    ],
  );
  const deleteAfter = (cluster: SimulatedCluster, newKeyCount: number, hours: number): void => {
    every(cluster, daySeconds, newKeyCount, () =>
      asUser(cluster, user, (client) => client.deleteKey(client.makeTokenKey())),
    );
    asUser(cluster, user, (client) => {
      const key = client.makeTokenKey();
      cluster.pass(hours * hourSeconds);
      client.deleteKey(key);
    });
  };
  cases(
    'is reported if it deletes an old key after ten new ones',
    (cluster, newKeyCount) => deleteAfter(cluster, newKeyCount, 48),
    [
      [9, ''],
      [10, 'key-deleted'],
    ],
  );
  cases(
    'treats a key as new until it is a day old',
    (cluster, hours) => deleteAfter(cluster, 10, hours),
    [
      [23, ''],
      [25, 'key-deleted'],
    ],
  );
});
