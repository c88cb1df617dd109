import assert from 'node:assert/strict';
import type { Act, Activity } from '../../../../../../src/cluster/findings/activity/activity';
import {
  newCommands,
  firstSessionKeys,
} from '../../../../../../src/cluster/findings/detect/departures/newActs';
import { hsmNames } from '../../../../../fixtures/cluster/clusterStory';
import type { SimulatedClient } from '../../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import { newerForm } from '../../../../../../generators/sample/eventText';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  daily,
  makeKeys,
  times,
  asUser,
} from '../../scenarios/scenario';
import { contextWithWork, onlyFinding, tableTest, detectorFindings } from './departures';
import { casesOf, every, logInDaily, user } from '../detections';
import { batches, dailyJobs, eachDay, expireEvents, sendAs } from '../pasts';

const cases = casesOf(newCommands);
const unusual = 'unusual-command';

describe('a new kind of command', () => {
  const login: Act = { verb: 'login', object: 'cluster' };
  const exports: Act = { verb: 'export', object: 'session keys' };
  const findingsFor = (...work: readonly Activity[]) =>
    detectorFindings(
      newCommands,
      contextWithWork([batches(user, login, ...eachDay(20, 25)), ...work]),
    );

  tableTest(
    'is reported if it exports or imports session keys, or is a known command that no rule covers',
    (act: Act) => findingsFor(batches(user, act, [30, 1])).length,
    [
      [exports, 1],
      [{ verb: 'import', object: 'session keys' }, 1],
      [{ verb: 'create', object: 'session keys' }, 0],
      [{ verb: 'export', object: 'persistent keys' }, 0],
      [{ verb: 'run', object: 'cluster', detail: opcodes.getToken.name }, 1],
      [{ verb: 'run', object: 'cluster', detail: 'CN_MADE_UP' }, 0],
    ],
  );
  tableTest(
    'is not new if an unknown sender, which may be that account, sent it earlier',
    (days: number) =>
      findingsFor(batches(user, exports, [30, 1]), batches(undefined, exports, [days, 1])).length,
    [
      [29, 0],
      [31, 1],
    ],
  );

  it('is not reported for an unknown sender', () => {
    const work = [
      batches(undefined, login, ...eachDay(20, 25)),
      batches(undefined, exports, [30, 1]),
    ];
    assert.deepEqual(findingsFor(...work), []);
  });

  tableTest(
    'counts the fifth day of earlier work only if that work began over an hour before',
    (minutes: number) => findingsFor(batches(user, exports, [24 + minutes / 1440, 1])).length,
    [
      [59, 0],
      [61, 1],
    ],
  );
  tableTest(
    'is reported with the commands of its first occasion, for a day at most',
    (minutes: number) => {
      const all = times(60, (index) => [30 + (index * minutes) / 1440, 1] as const);
      return findingsFor(batches(user, exports, ...all))[0]?.rows.length;
    },
    [
      [30, 48],
      [61, 1],
    ],
  );

  it('is reported with the days of work without it, and a session-keys exception covers it', () => {
    const { headline, why, question, measure, alsoExcusedBy } = onlyFinding(
      newCommands,
      (cluster) => {
        logInDaily(cluster, 6);
        cluster.pass(600);
        asUser(cluster, user, (client) => {
          const key = client.makeSessionKey();
          client.exportKey(key, 77);
          client.deleteKey(key);
        });
      },
    );
    assert.match(headline, /^payments_app exported /);
    assert.equal(why, 'On 6 earlier days of work, payments_app never exported session keys.');
    assert.deepEqual(measure, { unit: 'commands', measured: 1, usual: 0, days: 6 });
    assert.deepEqual([question, alsoExcusedBy], ['new', 'session-keys']);
  });
});

describe('an account that switches from session keys to persistent keys', () => {
  const useSessionKeys = (cluster: SimulatedCluster, days = 5): void =>
    daily(cluster, days, () => asUser(cluster, user, (client) => client.makeSessionKey()));

  it('is described with the days on which its keys stayed on one HSM', () => {
    const { why, question, measure, activity } = onlyFinding(newCommands, (cluster) => {
      useSessionKeys(cluster, 6);
      makeKeys(cluster, 11);
    });
    assert.match(why, /^On 6 earlier days, the new keys of payments_app stayed on one HSM, /);
    assert.deepEqual(measure, { unit: 'keys', measured: 11, usual: 0, limit: 10, days: 6 });
    assert.deepEqual([question, activity!.verb], ['new', 'copy']);
  });

  cases(
    'is still reported if it also created a persistent key on its first day',
    (cluster, hours) => {
      useSessionKeys(cluster, 1);
      cluster.pass((hours - 24) * hourSeconds);
      makeKeys(cluster, 1);
      useSessionKeys(cluster);
      makeKeys(cluster, 10);
    },
    [
      [23, unusual],
      [25, ''],
    ],
  );
  cases(
    'is also reported if it imports its keys',
    (cluster, count) => {
      sendAs(cluster, user);
      daily(cluster, 5, (day) => {
        writeCommand(cluster, opcodes.unwrapKey, 100 + day);
        writeCommand(cluster, opcodes.destroyObject, 100 + day);
      });
      asUser(cluster, user, (client) => times(count, () => client.makeTokenKey(opcodes.unwrapKey)));
    },
    [[10, unusual]],
  );
  cases(
    'is reported only if it creates ten within a week, without a pause of three days',
    (cluster, [batchCount, days]: readonly [number, number]) => {
      useSessionKeys(cluster);
      every(cluster, days * daySeconds, batchCount, () => makeKeys(cluster, 10 / batchCount));
    },
    [
      [[2, 2.9], unusual],
      [[2, 3.1], ''],
      [[5, 1.5], unusual],
      [[5, 1.8], ''],
    ],
  );
  cases(
    'is not reported if that becomes routine and began in the first 14 days',
    (cluster, days) => {
      useSessionKeys(cluster, days);
      every(cluster, 4 * daySeconds, 3, () => makeKeys(cluster, 10));
    },
    [
      [11, ''],
      [13, unusual],
    ],
  );
  cases(
    'is reported for the keys of several days together, even if routineSpan is shortened',
    (cluster, days) => {
      useSessionKeys(cluster, 16);
      daily(cluster, days, () => makeKeys(cluster, 5));
    },
    [
      [1, ''],
      [2, unusual],
    ],
    { rules: { thresholds: { routineSpan: '1h' } } },
  );
  cases(
    'is not reported if it only copies older keys',
    (cluster, count) => {
      useSessionKeys(cluster);
      asUser(cluster, user, (client) => times(count, (index) => client.takeCopy(100 + index)));
    },
    [[10, '']],
  );
  cases(
    'is not reported until the cluster has had a second HSM for five days',
    (cluster, days) => {
      for (const hsm of cluster.hsms.slice(1)) cluster.fail(hsm);
      useSessionKeys(cluster, 2);
      cluster.backUp(cluster.hsms[0]!);
      cluster.join(hsmNames.replacement, newerForm, 0x09);
      useSessionKeys(cluster, days);
      makeKeys(cluster, 10);
    },
    [
      [4, ''],
      [6, unusual],
    ],
  );
});

describe('the first work with session keys', () => {
  const work = (client: SimulatedClient): void => client.deleteKey(client.makeSessionKey());

  it('is one finding for each account, with its first command', () => {
    const found = detectorFindings(firstSessionKeys, (cluster) => {
      asUser(cluster, 'archive_app', (client) => client.makeTokenKey());
      for (const name of [user, 'signing_app', user]) asUser(cluster, name, work);
    });
    assert.deepEqual(
      found.map(({ rule, question, rows }) => [rule, question, rows.map(({ by }) => by)]),
      [user, 'signing_app'].map((name) => ['session-keys', 'new', [name]]),
    );
    assert.equal(found[0]?.rows[0]?.verb, 'create');
  });

  it('is one finding for a whole family', () => {
    assert.equal(
      detectorFindings(firstSessionKeys, (cluster) => dailyJobs(cluster, 5, work)).length,
      1,
    );
  });

  it('is one finding for all connections whose login is not in the log', () => {
    const found = detectorFindings(firstSessionKeys, (cluster) => {
      const clients = times(2, () => cluster.connect(cluster.hsms[0]).logIn(user));
      expireEvents(cluster);
      for (const client of clients) work(client);
    });
    assert.equal(found.length, 1);
  });

  tableTest(
    'is described as beginning, unless it may be older than the log',
    (hasExpired: boolean) =>
      onlyFinding(firstSessionKeys, (cluster) => {
        if (hasExpired) expireEvents(cluster);
        asUser(cluster, user, work);
      }).headline,
    [
      [true, 'payments_app worked with session keys'],
      [false, 'payments_app began to work with session keys'],
    ],
  );
});
