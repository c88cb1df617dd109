import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import type { RecordLog } from '../../../../src/cluster/record/recordLog';
import { buildClusterState, type ClusterState } from '../../../../src/cluster/record/clusterState';
import { opcodes, userTypes } from '../../../../generators/sample/codes';
import {
  clusterStory,
  hsmNames,
  recordLogs,
  smallCluster,
} from '../../../fixtures/cluster/clusterStory';
import { scriptedRecord } from '../../../fixtures/cluster/scriptedLog';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import type { KnownEvent, SimulatedHsm } from '../../../fixtures/cluster/simulatedHsm';

const allHsms = [hsmNames.first, hsmNames.second, hsmNames.third];

function threeHsms(): {
  cluster: SimulatedCluster;
  hsms: [SimulatedHsm, SimulatedHsm, SimulatedHsm];
} {
  const cluster = smallCluster();
  const [first, second, third] = cluster.hsms;
  if (first === undefined || second === undefined || third === undefined) assert.fail();
  return { cluster, hsms: [first, second, third] };
}

/** The state at the end of the log. */
function finalState(
  cluster: SimulatedCluster,
  isKept?: (event: KnownEvent) => boolean,
): ClusterState {
  const record = new ClusterRecord(recordLogs(cluster.events, isKept));
  return buildClusterState(record, record.lastUsecs);
}

const hsmsOfUser = (state: ClusterState, user: string): readonly string[] | undefined =>
  state.users.find(({ name }) => name === user)?.on;

describe('the replay of a cluster', () => {
  it('keeps a deleted user on an HSM that certainly missed the deletion', () => {
    const { cluster, hsms } = threeHsms();
    const admin = cluster.connect(hsms[0]).logIn('admin');
    admin.lose(hsms[2]);
    admin.deleteUser('archive_app');
    assert.equal(hsmsOfUser(finalState(cluster), 'archive_app'), undefined, 'its log may go on');
    cluster.connect(hsms[2]).logIn('payments_app');
    assert.deepEqual(hsmsOfUser(finalState(cluster), 'archive_app'), [hsmNames.third]);
  });

  it('treats a log with missing events as one HSM’s, whether or not it is named after it', () => {
    const isKept = ({ sequence }: KnownEvent): boolean => sequence < 40 || sequence > 43;
    const logs = recordLogs(clusterStory().events, isKept);
    const logsNamed = (name: string): RecordLog[] =>
      logs.map(({ table }, index) => ({ table, name: `${name}${index}` }));
    for (const name of ['hsm-0000000000', 'log']) {
      const { isMixed, gaps } = new ClusterRecord(logsNamed(name));
      assert.deepEqual([isMixed, gaps.length], [false, allHsms.length], name);
    }
  });

  it('assumes that a deletion reached an HSM whose log has a gap at that time', () => {
    const { cluster, hsms } = threeHsms();
    const admin = cluster.connect(hsms[0]).logIn('admin');
    admin.deleteUser('archive_app');
    admin.changePassword('signing_app');
    const state = finalState(
      cluster,
      ({ hsm, opcode }) => hsm !== hsmNames.third || opcode !== 'CN_DELETE_USER',
    );
    assert.equal(hsmsOfUser(state, 'archive_app'), undefined);
    assert.deepEqual(
      state.gaps.map(({ hsm, count }) => [hsm, count]),
      [[hsmNames.third, 1n]],
    );
  });

  it('distinguishes session keys that have the same handle on two HSMs at the same time', () => {
    const { cluster, hsms } = threeHsms();
    const one = cluster.connect(hsms[0]).logIn('payments_app');
    const other = cluster.connect(hsms[1]).logIn('signing_app');
    const first = one.makeSessionKey();
    const second = other.makeSessionKey();
    one.deleteKey(first);
    other.exportKey(second, 77);
    other.deleteKey(second);
    const withOneHandle = (event: KnownEvent): KnownEvent => ({
      ...event,
      text: event.text.replace(new RegExp(`(?<=Handle\\s*: )${second}\\b`), String(first)),
    });
    const { keys } = new ClusterRecord(
      recordLogs(cluster.events.map((hsmEvents) => hsmEvents.map(withOneHandle))),
    );
    assert.deepEqual(
      [...keys.withHandle(first)]
        .map(({ kind, marks }) => [kind, marks.map(({ hsm }) => hsm.name)])
        .slice(1),
      [['session', [hsmNames.second]]],
    );
  });

  it('infers a key’s kind from the other keys of its user id if the login is not in the log', () => {
    const { cluster, hsms } = threeHsms();
    const [one, other] = [0, 1].map(() => cluster.connect(hsms[2]).logIn('payments_app'));
    const start = hsms[2].events.length;
    for (let round = 0; round < 3; round++) one!.deleteKey(one!.makeSessionKey());
    const kept = other!.makeSessionKey();
    const { keys } = new ClusterRecord(recordLogs([hsms[2].events.slice(start)]));
    assert.equal(keys.withHandleAt(kept, Infinity)?.kind, 'session');
  });

  it('keeps a key that was copied out, and one whose kind is unknown', () => {
    const { cluster, hsms } = threeHsms();
    const payments = cluster.connect(hsms[0]).logIn('payments_app');
    const token = payments.makeTokenKey();
    const unknown = payments.makeSessionKey();
    assert.equal(finalState(cluster).keys.length, 2);
    payments.leave(opcodes.appFinalize);
    const { keys } = finalState(cluster, ({ opcode }) => opcode !== 'CN_INSERT_MASKED_OBJECT_USER');
    assert.deepEqual(
      keys.map(({ handle, kind, on }) => [handle, kind, on]),
      [
        [String(token), 'token', [hsmNames.first]],
        [String(unknown), null, [hsmNames.first]],
      ],
    );
  });

  it('ends a login on all HSMs when it ends on the HSM that executes its commands', () => {
    const { cluster, hsms } = threeHsms();
    const [, second] = hsms;
    const user = cluster.users.get('archive_app') ?? assert.fail();
    cluster.connect(hsms[0]).logIn('admin').leave();
    const handle = /Session Handle\s*: (\S+)/.exec(second.events.at(-1)?.text ?? '')?.[1];
    second.write({
      usecs: cluster.now,
      opcode: opcodes.deleteUser,
      sessionHandle: Number(handle),
      details: { kind: 'user', user },
    });
    const record = new ClusterRecord(recordLogs(cluster.events));
    const by = record.senderAt(1, second.events.length - 1);
    assert.deepEqual(by, { name: undefined, sure: 'unknown', why: 'no-login' });
  });

  it('tracks two logins of the same account separately', () => {
    const { cluster, hsms } = threeHsms();
    const one = cluster.connect(hsms[0]).logIn('admin');
    cluster.connect(hsms[1]).logIn('admin');
    assert.deepEqual(
      finalState(cluster).logins.map(({ hsm }) => hsm),
      allHsms.slice(0, 2),
    );
    one.leave();
    assert.deepEqual(
      finalState(cluster).logins.map(({ hsm }) => hsm),
      [hsmNames.second],
    );
  });

  it('ends the logins that a restarting HSM executes, and keeps those that were only copied to it', () => {
    const { cluster, hsms } = threeHsms();
    const admin = cluster.connect(hsms[0]).logIn('admin');
    cluster.connect(hsms[1]).logIn('payments_app');
    cluster.restart(hsms[1]);
    admin.createUser('late_officer', userTypes.cryptoOfficer);
    const { logins, users } = finalState(cluster);
    assert.deepEqual(
      logins.map(({ user }) => user),
      ['admin'],
    );
    assert.equal(users.find(({ name }) => name === 'late_officer')?.madeBy, 'admin');
  });

  it('counts two equal events on one HSM as two', () => {
    const { cluster, hsms } = threeHsms();
    const admin = cluster.connect(hsms[0]).logIn('admin');
    admin.setQuorum();
    admin.setQuorum();
    assert.equal(finalState(cluster).quorum.length, 2);
  });
});

describe('a new HSM', () => {
  const hourSeconds = 3600;
  const daySeconds = 86_400;
  const join = (time: number, hsm: string): string => `${time} ${hsm} 0.1 RESTORE_BEGIN`;
  const leave = (time: number, hsm: string): string => `${time} ${hsm} 0.1 END_MARKER_OPCODE`;
  /** `c for a` for each HSM that replaced another. */
  const replacements = (...lines: string[]): readonly string[] =>
    scriptedRecord(join(-9 * daySeconds, 'a'), join(-9 * daySeconds, 'b'), ...lines).hsms.flatMap(
      ({ name, replaces }) =>
        replaces === undefined ? [] : `${name.at(-1)} for ${replaces.at(-1)}`,
    );

  it('replaces an HSM that ended less than a day before', () => {
    assert.deepEqual(replacements(leave(0, 'a'), join(daySeconds - 1, 'c')), ['c for a']);
    assert.deepEqual(replacements(leave(0, 'a'), join(daySeconds, 'c')), []);
  });

  it('does not replace an HSM whose successor was added before it ended', () => {
    const lines = [
      join(0, 'c'),
      leave(60, 'a'),
      join(hourSeconds, 'd'),
      leave(hourSeconds + 60, 'b'),
    ];
    assert.deepEqual(replacements(...lines), []);
  });

  it('does not replace an HSM that already has a successor', () => {
    const lines = [leave(0, 'a'), leave(1, 'a'), join(60, 'c'), join(hourSeconds, 'd')];
    assert.deepEqual(replacements(...lines), ['c for a']);
  });
});
