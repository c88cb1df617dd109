import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { buildClusterState } from '../../../../src/cluster/record/clusterState';
import { atOnce } from '../../../../src/log/collections/slices';
import { recordLogs, twinClients } from '../../../fixtures/cluster/clusterStory';
import {
  scriptedLogs,
  scriptedRecord,
  scriptStartUsecs,
} from '../../../fixtures/cluster/scriptedLog';
import { seededRandom } from '../../../../generators/sample/random';

const lastSender = (record: ClusterRecord, log: number): string | undefined =>
  record.senderAt(log, (record.logs[log]?.table.length ?? 0) - 1).name;

const openLogins = (record: ClusterRecord): readonly string[] =>
  buildClusterState(record, record.lastUsecs).logins.map(
    ({ user, hsm }) => `${user} ${hsm.at(-1)}`,
  );

describe('near-simultaneous logins of one user on HSMs whose clocks differ', () => {
  for (const clocks of [[], [0, 1.5, -1.5], [4, 0, 0.3], [0, -0.2, 45]]) {
    const stories = (): ReturnType<typeof twinClients>[] =>
      [1, 2, 3].map((seed) => twinClients(seed, clocks));
    const title = clocks.length === 0 ? 'equal clocks' : `clocks ahead by ${clocks.join(', ')} s`;

    it(`get no wrong sender, and each login and key is counted once, with ${title}`, () => {
      for (const cluster of stories()) {
        const logs = recordLogs(cluster.events);
        const record = new ClusterRecord(logs);
        for (const [log, { events }] of logs.entries()) {
          for (const [row, { by, opcode, hsm, sequence }] of events.entries()) {
            const { name } = record.senderAt(log, row);
            // Only a copy may lose its sender when the other client logs out.
            if (name === undefined && record.originalOf(log, row) !== undefined) continue;
            assert.equal(name, by, `${opcode} ${hsm} ${sequence}`);
          }
        }
        // The first login is on one HSM, all others on three.
        const logins = cluster.events.flat().filter(({ opcode }) => opcode === 'CN_LOGIN');
        assert.equal(record.logins.length, (logins.length + 2) / 3);
        assert.equal(record.keys.length, cluster.everyKey.length);
        const state = buildClusterState(record, record.lastUsecs);
        assert.deepEqual(state.logins, []);
        assert.deepEqual(
          state.users.map(({ name, on }) => [name, on.length]).sort(),
          Array.from(cluster.users.keys(), (name) => [name, 3]).sort(),
        );
      }
    });

    it(`get no wrong sender even if events are missing, with ${title}`, () => {
      for (const [seed, cluster] of stories().entries()) {
        const random = seededRandom(seed + 1);
        const logs = recordLogs(cluster.events, () => !random.chance(0.1));
        const record = new ClusterRecord(logs);
        const wrong = logs.flatMap(({ events }, log) =>
          events.filter(({ by }, row) => (record.senderAt(log, row).name ?? by) !== by),
        );
        assert.deepEqual(wrong, []);
      }
    });
  }

  // The first client runs its commands on a, the second on b. Each copy follows the other's login.
  const twins = [
    '0 a 1.2 LOGIN app',
    '0.010 b 1.2 LOGIN app',
    '0.025 b 2.2 LOGIN app',
    '0.035 a 2.2 LOGIN app',
  ];

  it('name no sender for a command on an ambiguous copy of a login once one client has logged out', () => {
    const command = '9 a 2.2 INSERT_MASKED_OBJECT_USER 7';
    assert.equal(lastSender(scriptedRecord(...twins, command), 0), 'app');
    const record = scriptedRecord(...twins, '5 a 1.2 LOGOUT app', command);
    assert.equal(lastSender(record, 0), undefined);
  });

  it('keep the remaining login open, whichever client logs out first', () => {
    const second = scriptedRecord(...twins, '5 b 1.2 LOGOUT app', '9 a 1.2 GENERATE_KEY 7');
    assert.deepEqual([lastSender(second, 0), openLogins(second)], ['app', ['app a']]);
    const first = scriptedRecord(
      ...twins,
      '3 b 1.2 GENERATE_KEY 6',
      '5 a 1.2 LOGOUT app',
      '9 b 1.2 GENERATE_KEY 7',
    );
    assert.deepEqual([lastSender(first, 1), openLogins(first)], ['app', ['app b']]);
  });

  it('name the sender of commands on an ambiguous copy of a login if its own logout follows', () => {
    const record = scriptedRecord(
      ...twins,
      '5 a 1.2 LOGOUT app',
      '7 b 1.2 GENERATE_KEY 7',
      '9 b 1.2 LOGOUT app',
    );
    assert.deepEqual([record.senderAt(1, 2).name, openLogins(record)], ['app', []]);
  });

  it('end only one of the two logins if every HSM records the end of one connection', () => {
    const earlier = ['-9 a 3.2 LOGIN admin', '-8.97 b 3.2 LOGIN admin'];
    const ends = ['-5 a 3.2 APP_FINALIZE admin', '-4.97 b 3.2 APP_FINALIZE admin'];
    const record = scriptedRecord(
      ...earlier,
      ...ends,
      ...twins,
      '5 a 1.2 APP_FINALIZE app',
      '5.03 b 1.2 APP_FINALIZE app',
    );
    assert.deepEqual(openLogins(record), ['app b']);
  });

  it('keep a login that has run commands on another HSM when its first HSM is deleted', () => {
    const record = scriptedRecord(
      '0 a 1.2 LOGIN app',
      '0.03 b 1.2 LOGIN app',
      '5 b 1.2 GENERATE_KEY 6',
      '7 a 0.0 END_MARKER_OPCODE',
      '9 b 1.2 GENERATE_KEY 7',
    );
    assert.deepEqual([lastSender(record, 1), openLogins(record)], ['app', ['app b']]);
  });

  it('use the time that the executing HSM printed, even if a copy has an earlier time', () => {
    const record = scriptedRecord('2 a 1.2 LOGIN app', '0 b 1.2 LOGIN app', '9 a 1.2 LOGOUT app');
    assert.deepEqual(
      Array.from(record.logins, ({ hsm, sinceUsecs }) => [hsm.at(-1), sinceUsecs]),
      [['a', scriptStartUsecs + 2e6]],
    );
  });

  it('are paired by the smallest clock offset that fits if they recur on a schedule', () => {
    const lines = Array.from({ length: 30 }, (_, round) => [
      `${10 * round} a 1.2 LOGIN app`,
      `${10 * round + 2} b 1.2 LOGIN app`,
      `${10 * round + 1} a 1.2 LOGOUT app`,
    ]);
    const record = scriptedRecord(...lines.flat());
    assert.deepEqual([record.logins.length, record.originalOf(1, 5)], [30, 10]);
  });

  it('stay two logins if each ends on its own HSM', () => {
    const record = scriptedRecord(
      '0 a 1.2 LOGIN app',
      '3 b 1.2 LOGIN app',
      '20 a 1.2 LOGOUT app',
      '60 b 1.2 LOGOUT app',
    );
    assert.equal(record.logins.length, 2);
  });

  it('are paired retroactively once a growing log reveals the clock offset', () => {
    const lines = [0, 100, 230, 400].flatMap((time) => [
      `${time} a 1.2 LOGIN app`,
      `${time + 20} b 1.2 LOGIN app`,
    ]);
    const before = scriptedRecord(...lines.slice(0, 2));
    assert.equal(before.logins.length, 2);
    assert.equal(
      atOnce(ClusterRecord.buildInSteps(scriptedLogs(...lines), before)).logins.length,
      4,
    );
  });
});

describe('a refused login on a cluster whose logins take seconds', () => {
  it('counts once, although it reaches the HSMs sooner than a successful one', () => {
    const logins = [1, 2, 3, 4].flatMap((one) => [
      `${one * 1000} a ${one}.1 LOGIN bob`,
      `${one * 1000 + 3} b ${one}.1 LOGIN bob`,
    ]);
    const record = scriptedRecord(
      ...logins,
      '9000 a 9.1 LOGIN bob !163',
      '9000.1 b 9.1 LOGIN bob !163',
    );
    assert.equal(
      [record.originalOf(0, 4), record.originalOf(1, 4)].filter((one) => one !== undefined).length,
      1,
    );
  });
});
