import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { buildClusterState } from '../../../../src/cluster/record/clusterState';
import { rowOf } from '../../../../src/cluster/record/recordLog';
import { listStateChanges } from '../../../../src/cluster/record/stateChanges';
import { listHistoryEvents } from '../../../../src/cluster/record/subjectHistory';
import { hsmNames, recordLogs, smallCluster } from '../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import type { KnownEvent, SimulatedHsm } from '../../../fixtures/cluster/simulatedHsm';

describe('the combined logs of several HSMs', () => {
  let cluster: SimulatedCluster;
  let first: SimulatedHsm;
  /** The time before the test's actions, Unix µs. */
  let beforeUsecs: number;

  beforeEach(() => {
    cluster = smallCluster(1, false);
    first = cluster.hsms[0]!;
    beforeUsecs = Number(cluster.now);
    cluster.pass(60);
  });

  const recordWithout = (isLost: (event: KnownEvent) => boolean): ClusterRecord =>
    new ClusterRecord(
      recordLogs(cluster.events, (event) => event.usecs < beforeUsecs || !isLost(event)),
    );

  it('show who created a key during a gap, and that it did not exist before', () => {
    const client = cluster.connect(first).logIn('payments_app');
    client.makeTokenKey();
    client.leave();
    const record = recordWithout(({ opcode }) => /GENERATE|EXTRACT/.test(opcode));
    assert.deepEqual(buildClusterState(record, beforeUsecs).keys, []);
    assert.deepEqual(
      buildClusterState(record, record.lastUsecs).keys.map(({ madeBy, origin, sure, on }) => [
        madeBy,
        origin,
        sure,
        on.length,
      ]),
      [['payments_app', null, 'inferred', 3]],
    );
  });

  it('list a user from its first login if no log has its creation', () => {
    cluster.connect(first).logIn('admin').createUser('unseen');
    cluster.connect().logIn('unseen');
    const record = recordWithout(({ opcode }) => opcode === 'CN_CREATE_USER');
    assert.ok(buildClusterState(record, beforeUsecs).users.every(({ name }) => name !== 'unseen'));
    assert.deepEqual(
      listStateChanges(record, beforeUsecs, record.lastUsecs).users.map(({ change, name, by }) => [
        change,
        name,
        by,
      ]),
      [['appeared', 'unseen', null]],
    );
  });

  it('name who deleted a user, with evidence, even if one log lacks the login', () => {
    const client = cluster.connect(first).logIn('backup_officer');
    client.deleteUser('archive_app');
    const deletion = (): readonly unknown[] => {
      const record = recordWithout(
        ({ opcode, hsm }) => opcode === 'CN_LOGIN' && hsm === first.name,
      );
      const { by, sure, event } = listStateChanges(record, beforeUsecs, record.lastUsecs).users[0]!;
      const evidence = record.findSenderEvidence(event);
      return [by, sure, ...evidence.map((one) => record.tableOf(one).opcode(rowOf(one)))];
    };
    assert.deepEqual(deletion(), ['backup_officer', 'inferred', 'CN_LOGIN', 'CN_DELETE_USER']);
    client.leave();
    assert.deepEqual(deletion(), ['backup_officer', 'inferred', 'CN_LOGIN', 'CN_LOGOUT']);
  });

  it('do not show a gap after a restart in the state at an earlier time', () => {
    cluster.backUp(first);
    cluster.restart(first);
    cluster.backUp(first);
    const record = recordWithout(({ sequence }) => sequence === 0);
    assert.deepEqual(
      [beforeUsecs, record.lastUsecs].map((at) => buildClusterState(record, at).gaps.length),
      [0, 1],
    );
  });

  it('show one key even if a slow clock puts its copy before its creation', () => {
    cluster.connect(first).logIn('payments_app').makeTokenKey();
    const slow = (event: KnownEvent): KnownEvent =>
      event.hsm === hsmNames.second
        ? { ...event, text: event.text.replace(/usecs:\d+/, `usecs:${event.usecs - 300_000n}`) }
        : event;
    const record = new ClusterRecord(recordLogs(cluster.events.map((events) => events.map(slow))));
    assert.deepEqual(
      listStateChanges(record, beforeUsecs, record.lastUsecs).keys.map(({ change, by }) => [
        change,
        by,
      ]),
      [['made', 'payments_app']],
    );
  });

  it('show one attempt when every HSM refuses the same login', () => {
    for (let attempt = 0; attempt < 2; attempt++) {
      const { now } = cluster;
      for (const [index, hsm] of cluster.hsms.entries()) {
        cluster.now = now + BigInt(index) * 30_000n;
        cluster.tryPassword('root', hsm);
      }
    }
    const attempts = listHistoryEvents(new ClusterRecord(recordLogs(cluster.events)), {
      user: 'root',
    });
    assert.deepEqual(
      attempts.map(({ hsms }) => hsms.length),
      [3, 3],
    );
  });
});
