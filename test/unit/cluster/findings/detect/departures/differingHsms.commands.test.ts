import assert from 'node:assert/strict';
import { differingHsms } from '../../../../../../src/cluster/findings/detect/departures/differingHsms';
import { hsmNames } from '../../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import { hourSeconds, writeCommand, makeKeys, times, asUser } from '../../scenarios/scenario';
import { onlyFinding, tableTest, detectorFindings } from './departures';
import { casesOf, every, user } from '../detections';
import { expireEvents, sendAs } from '../pasts';
import { addHsm, asAdmin, resetPassword, withoutHsms } from '../partialWork';

const cases = casesOf(differingHsms);
const differ = 'hsms-differ';

function resetWithout(cluster: SimulatedCluster, ...indexes: readonly number[]): void {
  withoutHsms(cluster, indexes, () => resetPassword(cluster));
}

describe('a command that some HSMs lack', () => {
  it('is reported with those HSMs in the headline, and also involves the HSM that logged it', () => {
    const { headline, why, rows } = onlyFinding(differingHsms, (cluster) =>
      resetWithout(cluster, 1, 2),
    );
    assert.match(
      headline,
      /^security_officer reset the password of payments_app, but not on hsm-b+\b.* hsm-c+$/,
    );
    assert.equal(why, '');
    assert.deepEqual(rows[0]?.involved.hsms, [hsmNames.second, hsmNames.third, hsmNames.first]);
  });

  it('gives one finding for each occasion, with its activity as the repeat key', () => {
    const found = detectorFindings(differingHsms, (cluster) =>
      every(cluster, 2 * hourSeconds, 2, (index) =>
        times(index + 1, () => resetWithout(cluster, 2)),
      ),
    );
    assert.deepEqual(
      found.map(({ question, measure }) => [question, measure]),
      [1, 2].map((measured) => ['differing', { unit: 'commands', measured, usual: 0 }]),
    );
    for (const { repeatKey, rows } of found) assert.equal(repeatKey, rows[0]?.activity);
  });

  cases(
    'is reported for deleted keys unless most deletions miss that HSM',
    (cluster, missed) => {
      for (const [index, key] of makeKeys(cluster, 4).entries())
        withoutHsms(cluster, index < missed ? [2] : [], () =>
          asUser(cluster, user, (client) => client.deleteKey(key)),
        );
    },
    [
      [0, ''],
      [2, differ],
      [3, ''],
    ],
  );
  cases(
    'is not reported for a deletion that is meant for only one HSM',
    (cluster, opcode: keyof typeof opcodes) => {
      const [first, ...rest] = makeKeys(cluster, 3);
      asUser(cluster, user, (client) => {
        for (const key of rest) client.deleteKey(key);
      });
      sendAs(cluster, user);
      writeCommand(cluster, opcodes[opcode], first!);
    },
    [
      ['destroyObject', ''],
      ['tombstoneObject', differ],
    ],
  );
  cases(
    'is not reported if events of that HSM are missing within ten seconds',
    (cluster, [index, seconds]: readonly [number, number]) => {
      const client = cluster.connect(cluster.hsms[0]).logIn('security_officer');
      client.lose(cluster.hsms[2]!);
      cluster.pass(60);
      const hsm = cluster.hsms[index]!;
      const usecs = cluster.now + BigInt(seconds * 1e6);
      const loseOne = (): void => {
        times(3, () => hsm.write({ usecs, opcode: opcodes.backupBegin, sessionHandle: 1 }));
        hsm.events.splice(-2, 1);
      };
      if (seconds < 0) loseOne();
      client.changePassword(user);
      if (seconds > 0) loseOne();
      cluster.pass(60);
    },
    [
      [[2, -11], differ],
      [[2, -9], ''],
      [[2, 9], ''],
      [[2, 11], differ],
      [[1, 9], differ],
    ],
  );
  cases(
    'is not reported if that HSM logs nothing afterwards',
    (cluster, logsMore) => {
      cluster.hsms[2]!.isEnded = true;
      resetPassword(cluster);
      cluster.hsms[2]!.isEnded = !logsMore;
    },
    [
      [true, differ],
      [false, ''],
    ],
  );
  cases(
    'is not reported in the first ten minutes of a new HSM',
    (cluster, minutes) => {
      addHsm(cluster);
      // Only its first event shows that it is new.
      cluster.hsms[3]!.events.length = 0;
      cluster.backUp(cluster.hsms[3]!);
      cluster.pass(minutes * 60 - 30);
      resetWithout(cluster, 3);
    },
    [
      [9, ''],
      [11, differ],
    ],
  );
  cases(
    'is reported in the first minutes of the log, when no HSM is new',
    (cluster, minutes) => {
      expireEvents(cluster);
      cluster.pass(minutes * 60);
      resetWithout(cluster, 2);
    },
    [[1, differ]],
  );
  cases(
    'is not reported if that HSM stops logging within ten seconds and later restarts',
    (cluster, seconds) => {
      const third = cluster.hsms[2]!;
      const client = cluster.connect(cluster.hsms[0]).logIn('security_officer');
      client.lose(third);
      const usecs = cluster.now + BigInt(seconds * 1e6);
      third.write({ usecs, opcode: opcodes.backupBegin, sessionHandle: 1 });
      client.changePassword(user);
      cluster.pass(hourSeconds);
      cluster.restart(third);
    },
    [
      [-1, ''],
      [9, ''],
      [11, differ],
    ],
  );
  cases(
    'is reported right after the clock of that HSM was set back',
    (cluster, minutes) => {
      for (const step of [0, -minutes, 2 * minutes]) {
        cluster.pass(step * 60);
        cluster.backUp(cluster.hsms[2]!);
      }
      resetWithout(cluster, 2);
    },
    [[3, differ]],
  );

  it('does not name an HSM that has only just joined', () => {
    const { rows } = onlyFinding(differingHsms, (cluster) => {
      addHsm(cluster);
      resetWithout(cluster, 2, 3);
    });
    assert.deepEqual(rows[0]?.missing, [hsmNames.third]);
  });

  it('is reported for the older HSMs even if a new HSM logged it', () => {
    const { rows } = onlyFinding(differingHsms, (cluster) => {
      addHsm(cluster);
      resetWithout(cluster, 1, 2);
    });
    assert.deepEqual(rows[0]?.missing, [hsmNames.second, hsmNames.third]);
  });

  tableTest(
    'is not reported again when it is repeated on the HSM that lacked it',
    (verb: 'createUser' | 'deleteUser') => {
      const name = verb === 'createUser' ? 'new_app' : user;
      return detectorFindings(differingHsms, (cluster) => {
        const known = cluster.users.get(name);
        withoutHsms(cluster, [2], () => asAdmin(cluster, (client) => client[verb](name)));
        if (known) cluster.users.set(name, known);
        cluster.pass(2 * hourSeconds);
        withoutHsms(cluster, [0, 1], () => {
          const client = cluster.connect(cluster.hsms[2]).logIn('security_officer');
          client[verb](name);
          client.leave();
        });
      }).map(({ rows }) => rows.map(({ missing }) => missing));
    },
    [
      ['createUser', [[[hsmNames.third]]]],
      ['deleteUser', [[[hsmNames.third]]]],
    ],
  );
});
