import assert from 'node:assert/strict';
import { opcodes } from '../../../../../generators/sample/codes';
import {
  daySeconds,
  alarms,
  hourSeconds,
  writeCommand,
  daily,
  exportKeys,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

/**
 * Plays `past`, and then `recent`, whose events the HSM with the index `late` does not deliver.
 * @returns a function that audits the log group some minutes later
 */
function playWithLateHsm(
  late: number | undefined,
  recent: Scenario,
  past: Scenario = () => undefined,
) {
  const cluster = play(past);
  const cut = cluster.now;
  cluster.pass(30);
  recent(cluster);
  const events = cluster.events.map((hsmEvents, at) =>
    hsmEvents.filter(({ usecs }) => at !== late || usecs <= cut),
  );
  return (minutes: number, rules = {}) =>
    auditEvents(events, rules, { readAtUsecs: Number(cluster.now) + minutes * 60e6 });
}

describe('an HSM whose stream is late', () => {
  let [key, wrapping] = [0, 0];
  const withOldKeys: Scenario = (cluster) => {
    [key = 0, wrapping = 0] = makeKeys(cluster, 2);
    cluster.pass(2 * daySeconds);
  };

  it('causes no key-inserted finding until deliveryDelay has passed, and a note says what is waiting', () => {
    const auditAfter = playWithLateHsm(0, (cluster) => makeKeys(cluster, 2));
    assert.deepEqual(alarms(auditAfter(5)), []);
    assert.match(auditAfter(5).notes.join(), /waiting for the events of hsm-a+\b.*at most 1 hour/);
    assert.doesNotMatch(auditAfter(5).notes.join(), /may be incomplete/);
    for (const verdict of [
      auditAfter(61),
      auditAfter(5, { thresholds: { deliveryDelay: '4m' } }),
    ]) {
      assert.deepEqual(alarms(verdict), ['medium key-inserted']);
      assert.doesNotMatch(verdict.notes.join(), /waiting/);
    }
  });

  it('no longer delays findings once it has caught up', () => {
    const auditAfter = playWithLateHsm(undefined, (cluster) => {
      writeCommand(cluster, opcodes.insertMaskedObject, 9227);
      asUser(cluster, 'signing_app');
    });
    assert.deepEqual(alarms(auditAfter(1)), ['medium key-inserted']);
  });

  it('does not delay a finding that needs only one HSM’s log', () => {
    const auditAfter = playWithLateHsm(
      1,
      (cluster) => exportKeys(cluster, [key], wrapping),
      withOldKeys,
    );
    assert.deepEqual(alarms(auditAfter(1)), ['high key-exported']);
  });

  it('is not reported as lacking a user until deliveryDelay has passed', () => {
    const auditAfter = playWithLateHsm(1, (cluster) =>
      asUser(cluster, 'security_officer', (client) => {
        client.createUser('report_app');
        cluster.pass(60);
      }),
    );
    assert.deepEqual(alarms(auditAfter(5)), []);
    assert.ok(alarms(auditAfter(61)).includes('high user-on-some-hsms'));
  });

  it('delays user-without-quorum, because it may have logged the approval', () => {
    const auditAfter = playWithLateHsm(
      1,
      (cluster) =>
        asUser(cluster, 'security_officer', (client) => client.deleteUser('archive_app')),
      (cluster) => asUser(cluster, 'security_officer', (client) => client.setQuorum()),
    );
    assert.deepEqual(
      [5, 61].map((wait) => alarms(auditAfter(wait)).includes('high user-without-quorum')),
      [false, true],
    );
  });

  it('delays a finding on a session key that may yet prove persistent, unless its connection deleted it', () => {
    const past: Scenario = (cluster) => {
      withOldKeys(cluster);
      daily(cluster, 10, () =>
        asUser(cluster, 'signing_app', (client) => client.deleteKey(client.makeSessionKey())),
      );
    };
    const playExport = (isDeleted: boolean) =>
      playWithLateHsm(
        1,
        (cluster) =>
          asUser(cluster, 'signing_app', (client) => {
            const sessionKey = client.makeSessionKey();
            client.exportKey(sessionKey, wrapping);
            if (isDeleted) client.deleteKey(sessionKey);
          }),
        past,
      );
    assert.deepEqual(alarms(playExport(false)(5)), []);
    assert.deepEqual(alarms(playExport(false)(61)), ['medium unusual-command']);
    assert.deepEqual(alarms(playExport(true)(5)), ['medium unusual-command']);
  });

  it('delays a finding on a routine export’s new wrapping key, which it may have created', () => {
    const exportUnder = (cluster: Parameters<Scenario>[0], wrappingKey: number): void => {
      const client = cluster.connect(cluster.hsms[1]).logIn('payments_app');
      const sessionKey = client.makeSessionKey();
      client.exportKey(sessionKey, wrappingKey);
      client.deleteKey(sessionKey);
      client.leave();
    };
    const auditAfter = playWithLateHsm(
      0,
      (cluster) => {
        const [next = 0] = makeKeys(cluster, 1);
        times(10, () => exportUnder(cluster, next));
      },
      (cluster) => {
        withOldKeys(cluster);
        daily(cluster, 15, () => times(10, () => exportUnder(cluster, wrapping)));
      },
    );
    assert.deepEqual(alarms(auditAfter(5)), []);
    assert.deepEqual(alarms(auditAfter(61)), ['medium key-inserted']);
  });

  it('cannot be told from an idle HSM, so masked-copy-out is reported only after deliveryDelay', () => {
    const takeCopy: Scenario = (cluster) =>
      asUser(cluster, 'payments_app', (client) => client.takeCopy(key));
    const auditAfter = playWithLateHsm(undefined, takeCopy, withOldKeys);
    assert.deepEqual(alarms(auditAfter(5)), []);
    assert.deepEqual(alarms(auditAfter(61)), ['high masked-copy-out']);
  });

  it('is reported as silent, and nothing else, once it has missed logins for over deliveryDelay', () => {
    const auditAfter = playWithLateHsm(1, (cluster) =>
      times(4, (at) => {
        cluster.pass(hourSeconds);
        asUser(
          cluster,
          'security_officer',
          (client) => at === 0 && client.createUser('report_app'),
        );
      }),
    );
    assert.deepEqual(alarms(auditAfter(5)), ['high hsm-silent']);
    assert.deepEqual(alarms(auditAfter(5, { thresholds: { deliveryDelay: '6h' } })), []);
  });
});
