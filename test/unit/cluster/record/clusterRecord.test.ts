import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { ClusterRecords } from '../../../../src/cluster/record/clusterRecords';
import { buildClusterState } from '../../../../src/cluster/record/clusterState';
import { findHoldingHsms, type Lifetime } from '../../../../src/cluster/record/tables/presence';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { seededRandom } from '../../../../generators/sample/random';
import { caseCount } from '../../../host/caseCount';
import {
  clusterStory,
  smallCluster,
  recordLogs,
  simulateWork,
} from '../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';

const seeds = [1, 2, 3, 4, 5];

/** The reported and the true sender of each event. */
function senderNames(
  cluster: SimulatedCluster,
  isKept?: (event: KnownEvent) => boolean,
): readonly { readonly event: KnownEvent; readonly name: string | undefined }[] {
  const logs = recordLogs(cluster.events, isKept);
  const record = new ClusterRecord(logs);
  return logs.flatMap(({ events }, log) =>
    events.map((event, row) => ({ event, name: record.senderAt(log, row).name })),
  );
}

describe('the record of a cluster', () => {
  it('names the sender of each event', () => {
    for (const seed of seeds) {
      for (const { event, name } of senderNames(clusterStory(seed))) {
        assert.equal(name, event.by, `${event.opcode} ${event.hsm} ${event.sequence}`);
      }
    }
  });

  it('has no gap and no restart for a log that is cut within an event @slow', () => {
    const { log, name } = recordLogs(clusterStory().events)[0]!;
    for (let end = log.table.start(20); end < log.table.end(20); end++) {
      const { gaps, hsms } = new ClusterRecord([
        { name, table: AuditLog.of(log.text.slice(0, end)).table },
      ]);
      assert.deepEqual([gaps, hsms[0]?.restartsUsecs], [[], []], log.text.slice(end - 30, end));
    }
  });

  it('starts at the first readable time if the log has lost its first line', () => {
    const { log, name } = recordLogs(clusterStory().events)[0]!;
    const text = log.text.slice(log.table.start(0));
    const { table } = AuditLog.of(text.slice(text.indexOf('\n') + 1));
    assert.deepEqual(
      [table.timeUsecs(0), new ClusterRecord([{ name, table }]).firstUsecs],
      [NaN, table.timeUsecs(1)],
    );
  });

  it('names no wrong sender when events are missing', () => {
    let names = 0;
    for (const seed of seeds) {
      const random = seededRandom(seed);
      for (const { event, name } of senderNames(clusterStory(seed), () => !random.chance(0.1))) {
        if (name === undefined) continue;
        names++;
        assert.equal(name, event.by, `${event.opcode} ${event.hsm} ${event.sequence}`);
      }
    }
    assert.ok(names > 500, `${names} names`);
  });

  it('names no wrong sender when all HSMs lack the same periods', () => {
    let names = 0;
    for (let seed = 1; seed <= caseCount(30); seed++) {
      const random = seededRandom(seed);
      const cluster = smallCluster(seed, false);
      simulateWork(cluster, 200);
      const times = cluster.events.flat().map(({ usecs }) => usecs);
      const edges = Array.from({ length: 30 }, () => random.pick(times));
      const isKept = (event: KnownEvent): boolean =>
        edges.filter((edge) => edge <= event.usecs).length % 2 === 0;
      for (const { event, name } of senderNames(cluster, isKept)) {
        if (name === undefined) continue;
        names++;
        assert.equal(name, event.by, `seed ${seed}: ${event.hsm} ${event.sequence}`);
      }
    }
    assert.ok(names > 500, `${names} names`);
  });

  it('infers a login from before the log from its logout', () => {
    const cluster = clusterStory();
    const payments = cluster.connect().logIn('payments_app');
    const from = cluster.now;
    payments.makeTokenKey();
    payments.leave();
    for (const { event, name } of senderNames(cluster, ({ usecs }) => usecs > from)) {
      const isCopy = event.opcode === 'CN_INSERT_MASKED_OBJECT_USER';
      assert.ok(name === 'payments_app' || isCopy, event.opcode);
    }
  });

  it('gives the same result when it is extended as when it is built from scratch', () => {
    const cluster = clusterStory(2);
    const whole = recordLogs(cluster.events);
    const until = (usecs: number) => recordLogs(cluster.events, (event) => event.usecs <= usecs);
    let record: ClusterRecord | undefined;
    for (const { time } of cluster.states.filter((_, at) => at % 20 === 0)) {
      record = atOnce(ClusterRecord.buildInSteps(until(time), record));
    }
    const { hsms } = record ?? assert.fail();
    record = atOnce(ClusterRecord.buildInSteps(whole, record));
    assert.equal(record.hsms, hsms, 'it goes on');
    const fresh = new ClusterRecord(whole);
    assert.deepEqual(
      buildClusterState(record, record.lastUsecs),
      buildClusterState(fresh, fresh.lastUsecs),
    );
    for (const [log, { events }] of whole.entries()) {
      for (const row of events.keys())
        assert.deepEqual(record.senderAt(log, row), fresh.senderAt(log, row));
    }
  });

  it('finds the copy of a command when the log of a second HSM arrives later', () => {
    const cluster = smallCluster(1, false);
    const client = cluster.connect().logIn('payments_app');
    const key = client.makeTokenKey();
    const from = cluster.now;
    client.deleteKey(key);
    const logs = recordLogs(
      cluster.events,
      ({ usecs, opcode }) => usecs >= from && opcode === 'CN_TOMBSTONE_OBJECT',
    ).filter(({ events }) => events.length > 0);
    const record = atOnce(ClusterRecord.buildInSteps(logs, new ClusterRecord(logs.slice(0, 1))));
    assert.ok(logs.length > 1);
    assert.equal(logs.filter((_, log) => record.originalOf(log, 0) === undefined).length, 1);
  });

  it('gives the same senders and copies when it is built without tracking users and keys', () => {
    const logs = recordLogs(
      clusterStory(3).events.map((events) => events.filter((_, at) => at % 50 > 4)),
    );
    const record = new ClusterRecord(logs);
    assert.ok(record.gaps.length > 3);
    const senders = atOnce(ClusterRecords.buildInSteps(logs));
    for (const [log, { events }] of logs.entries()) {
      for (const row of events.keys()) {
        const actor = record.senderAt(log, row);
        const { name, sure } = senders.senderAt(log, row, false);
        assert.deepEqual([name, sure], [actor.name, actor.sure]);
        assert.deepEqual(senders.senderAt(log, row), actor);
        assert.equal(senders.originalOf(log, row), record.originalOf(log, row));
      }
    }
  });

  it('finds the key that had a handle at a time, and the last event before it @slow', () => {
    const { table } = AuditLog.of(auditLogText(20_000, 1));
    const record = new ClusterRecord([{ table, name: 'hsm' }]);
    const [hsm = assert.fail()] = record.hsms;
    const reused = record.keys.filter(({ handle }) => handle === 131_071);
    assert.ok(reused.length > 100 && [...table.parts()].length > 1);
    assert.equal(record.keys.withHandle(131_071).length, reused.length);
    assert.equal(record.keys.withHandleAt(7, record.lastUsecs), undefined);
    for (const { created = assert.fail() } of reused.slice(1)) {
      assert.deepEqual(record.keys.withHandleAt(131_071, created.timeUsecs)?.created, created);
      assert.equal(
        record.lastEventUsecsOf(hsm, created.timeUsecs - 1),
        table.timeUsecs(created.event - 1),
      );
    }
  });

  it('does not count users and logins twice if a log is given twice', () => {
    const logs = recordLogs(clusterStory().events);
    const [first] = logs;
    const record = new ClusterRecord([...logs, ...(first === undefined ? [] : [first])]);
    assert.deepEqual(record.users.length, new ClusterRecord(logs).users.length);
    assert.deepEqual(record.logins.length, new ClusterRecord(logs).logins.length);
  });

  it('has the users, keys and logins at any time, with the HSMs that hold them @slow', () => {
    for (const seed of seeds) {
      const cluster = clusterStory(seed);
      const record = new ClusterRecord(recordLogs(cluster.events));
      const holdings = (
        lifetimes: readonly (Lifetime & { readonly id: unknown })[],
        time: number,
      ): unknown =>
        lifetimes
          .flatMap((lifetime) => {
            const on = findHoldingHsms(lifetime, record.hsms, time);
            return on === undefined
              ? []
              : [
                  `${String(lifetime.id)} ${on
                    .map(({ name }) => name)
                    .sort()
                    .join()}`,
                ];
          })
          .sort();
      const expectedHoldings = (on: ReadonlyMap<unknown, readonly string[]>): unknown =>
        [...on].map(([id, hsms]) => `${String(id)} ${[...hsms].sort().join()}`).sort();
      const users = record.users.map((user) =>
        Object.assign(Object.create(user) as typeof user, { id: user.name }),
      );
      const keys = Array.from(record.keys, (key) =>
        Object.assign(Object.create(key) as typeof key, { id: key.handle }),
      );
      for (const { time, ...state } of cluster.states) {
        assert.deepEqual(holdings(users, time), expectedHoldings(state.users));
        // A session key that nobody destroyed cannot be told from a token key, so it stays.
        const comparableKeys = keys.filter(
          ({ id, kind }) => kind !== undefined || state.keys.has(Number(id)),
        );
        assert.deepEqual(holdings(comparableKeys, time), expectedHoldings(state.keys));
        const logins = record.logins
          .filter(
            ({ knownUsecs, untilUsecs = Infinity }) => knownUsecs <= time && time < untilUsecs,
          )
          .map(({ user, hsm }) => `${user} ${hsm}`);
        assert.deepEqual(logins.sort(), state.logins);
      }
    }
  });
});
