import assert from 'node:assert/strict';
import type {
  Act,
  Activity,
  ActivitySubject,
} from '../../../../../../src/cluster/findings/activity/activity';
import { floods } from '../../../../../../src/cluster/findings/detect/departures/highVolume';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { daySeconds, exportKeys, makeKeys, times, asUser } from '../../scenarios/scenario';
import { contextWithWork, tableTest, detectorFindings } from './departures';
import { detectionSummary, every, user } from '../detections';
import { batches, eachDay } from '../pasts';

type Batches = readonly (readonly [days: number, count: number])[];

const login: Act = { verb: 'login', object: 'cluster' };
const onSessionKeys = (verb: Act['verb']): Act => ({ verb, object: 'session keys' });
const creation = onSessionKeys('create');

function floodFindings(...work: readonly Activity[]) {
  return detectorFindings(floods, contextWithWork(work));
}

function rulesOf(all: Batches, act = creation): string {
  return floodFindings(batches(user, act, ...all))
    .map(({ rule }) => rule)
    .join(' ');
}

/** A batch after ten days of little work. */
function afterQuietDays(count: number, usual = 1): Batches {
  return [...eachDay(20, 30, usual), [32, count]];
}

const [surge, flood] = ['surge surge', 'flood surge surge'];

describe('a flood', () => {
  tableTest(
    'is reported only for logins and for imports of session keys',
    (act: Act) => rulesOf(afterQuietDays(100), act),
    [
      [login, flood],
      [onSessionKeys('import'), flood],
      [onSessionKeys('export'), surge],
      [{ verb: 'import', object: 'persistent keys' }, surge],
    ],
  );
  tableTest(
    'needs ten times the earlier peak',
    (count: number) => rulesOf(afterQuietDays(count, 11), login),
    [
      [109, surge],
      [110, flood],
    ],
  );
  tableTest(
    'is reported once the account is five days old, and as a surge too after five days of work',
    (days: readonly number[]) =>
      rulesOf([...days.map((one) => [one, 1] as const), [30, 100]], login),
    [
      [[25.1], ''],
      [[24.9], 'flood'],
      [[20, 21, 22, 23], 'flood'],
      [[20, 21, 22, 23, 24], flood],
    ],
  );

  it('is not reported for failures', () => {
    const failures = batches(user, { verb: 'fail', object: 'cluster' }, ...afterQuietDays(100));
    assert.deepEqual(floodFindings(batches(user, login, ...afterQuietDays(1)), failures), []);
  });

  it('is not reported for commands whose sender is unknown', () => {
    assert.deepEqual(floodFindings(batches(undefined, login, ...afterQuietDays(100))), []);
  });

  tableTest(
    'of logins shares its exceptions with a surge of the same logins',
    (act: Act) =>
      floodFindings(batches(user, act, ...afterQuietDays(100))).map((one) => one.alsoExcusedBy),
    [
      [login, [undefined, 'flood', 'flood']],
      [creation, [undefined, undefined]],
    ],
  );
});

describe('the finding for a surge', () => {
  tableTest(
    'counts logins or commands, within an hour and within a day',
    (act: Act) => floodFindings(batches(user, act, ...afterQuietDays(20))).map(({ why }) => why),
    [
      [
        login,
        [
          'That is 20 logins within 1 hour. Its usual peak is 1.',
          'That is 20 logins within 24 hours. Its usual peak is 1.',
        ],
      ],
      [
        creation,
        [
          'That is 20 commands within 1 hour. Its usual peak is 1.',
          'That is 20 commands within 24 hours. Its usual peak is 1.',
        ],
      ],
    ],
  );

  it('gives no usual peak if the account has never done such work', () => {
    const [first] = floodFindings(
      batches(user, login, ...eachDay(20, 30)),
      batches(user, creation, [32, 20]),
    );
    assert.equal(
      first?.why,
      'That is 20 commands within 1 hour. Nothing shows that this is routine: that takes 7 days, and the log covers 2 days.',
    );
  });

  it('counts as a repeat of earlier surges of the same work', () => {
    const work = batches(user, creation, ...afterQuietDays(20));
    assert.equal(floodFindings(work)[0]?.repeatKey, work);
  });

  tableTest(
    'merges with that of another account only if both export persistent keys',
    (act: Act) => {
      const work = [user, 'signing_app'].map((name: ActivitySubject) =>
        batches(name, act, ...afterQuietDays(20)),
      );
      return new Set(floodFindings(...work).map(({ mergeKey }) => mergeKey)).size;
    },
    [
      [{ verb: 'export', object: 'persistent keys' }, 1],
      [creation, 2],
      [login, 2],
    ],
  );
});

describe('a surge in the first days of an account', () => {
  const firstDays = (firstDay: number, days: number): Batches => [
    [firstDay, 20],
    ...eachDay(firstDay + 8 - days, firstDay + 7),
  ];
  tableTest(
    'is reported only if the account may be older than the log',
    (firstDay: number) => rulesOf(firstDays(firstDay, 8)),
    [
      [13, surge],
      [15, ''],
    ],
  );
  tableTest(
    'is reported only if the account works on more than five days',
    (days: number) => rulesOf(firstDays(2, days)),
    [
      [5, ''],
      [6, surge],
    ],
  );
  tableTest(
    'is not reported during the set-up',
    (firstDay: number) => rulesOf(firstDays(firstDay, 7)),
    [
      [0.9, ''],
      [1.1, surge],
    ],
  );
  tableTest(
    'is compared with the busiest time after its fifth day',
    (count: number) => rulesOf([[2, 20], ...eachDay(3, 8), [10, count], [12, 1]]),
    [
      [6, surge],
      [7, ''],
    ],
  );

  tableTest(
    'that is never repeated is reported only if the account did such work before',
    (before: number) =>
      floodFindings(
        batches(user, login, ...eachDay(2, 12)),
        batches(user, creation, [2, before], [4, 20]),
      ).length,
    [
      [0, 0],
      [1, 2],
    ],
  );

  it('is still reported if a busy day that overlaps those first days follows', () => {
    assert.equal(rulesOf([[2, 20], ...eachDay(3, 6), [6.99, 10], [7.01, 1], [10, 1]]), surge);
  });

  tableTest(
    'is not reported in the account’s first two weeks if it becomes routine',
    (days: number) =>
      rulesOf([...eachDay(20, 26), ...[0, 4, 8].map((later) => [20 + days + later, 20] as const)]),
    [
      [13.9, ''],
      [14.1, surge],
    ],
  );
});

describe('a surge under a rules file', () => {
  const workloads = {
    logins: (cluster: SimulatedCluster, count: number) => times(count, () => asUser(cluster, user)),
    'persistent keys': (cluster: SimulatedCluster, count: number) =>
      exportKeys(
        cluster,
        times(count, () => 7),
        77,
      ),
    'new keys': makeKeys,
    'session keys': (cluster: SimulatedCluster, count: number) =>
      asUser(cluster, user, (client) =>
        times(count, () => client.deleteKey(client.makeSessionKey())),
      ),
  };
  const isFound = ([work, rules]: readonly [keyof typeof workloads, object]): boolean =>
    detectionSummary(
      floods,
      (cluster) =>
        every(cluster, 2 * daySeconds, 6, (index) => workloads[work](cluster, index < 5 ? 1 : 20)),
      { rules },
    ) !== '';

  tableTest(
    'is not reported if the file sets a threshold of the matching rule for bursts or floods',
    isFound,
    [
      [['persistent keys', { thresholds: { burstKeys: 50 } }], false],
      [['persistent keys', { thresholds: { burstUsers: 50 } }], false],
      [['persistent keys', { thresholds: { burstFactor: 50 } }], false],
      [['persistent keys', { thresholds: { floodCount: 50 } }], true],
      [['new keys', {}], true],
      [['new keys', { thresholds: { burstKeys: 50 } }], false],
      [['session keys', { thresholds: { burstKeys: 50 } }], true],
      [['logins', { thresholds: { floodFactor: 50 } }], false],
      [['logins', { thresholds: { burstKeys: 50 } }], true],
    ],
  );
  tableTest(
    'is not reported if the file turns off the matching rule for bursts or floods',
    isFound,
    [
      [['persistent keys', { levels: { burst: 'off' } }], false],
      [['persistent keys', { levels: { flood: 'off' } }], true],
      [['logins', { levels: { flood: 'off' } }], false],
      [['logins', { levels: { burst: 'off' } }], true],
    ],
  );
});
