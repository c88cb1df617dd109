import assert from 'node:assert/strict';
import { opcodes } from '../../../../fixtures/sample/codes';
import {
  aDay,
  alarms,
  anHour,
  command,
  daily,
  exportKeys,
  makeKeys,
  play,
  times,
  verdictOn,
  visit,
  type Scenario,
} from './scenario';

/**
 * Plays `past`, and then `recent`, whose events the HSM with the index `late` does not deliver.
 * @returns a function that audits the log group some minutes later
 */
function lacking(late: number | undefined, recent: Scenario, past: Scenario = () => undefined) {
  const cluster = play(past);
  const cut = cluster.now;
  cluster.pass(30);
  recent(cluster);
  const events = cluster.events.map((own, at) =>
    own.filter(({ usecs }) => at !== late || usecs <= cut),
  );
  return (minutes: number, rules = {}) =>
    verdictOn(events, rules, { readAt: Number(cluster.now) + minutes * 60e6 });
}

describe('an HSM whose stream is late', () => {
  let [key, wrapping] = [0, 0];
  const withOldKeys: Scenario = (cluster) => {
    [key = 0, wrapping = 0] = makeKeys(cluster, 2);
    cluster.pass(2 * aDay);
  };

  it('causes no key-inserted finding until deliveryDelay has passed, and a note says what is waiting', () => {
    const after = lacking(0, (cluster) => makeKeys(cluster, 2));
    assert.deepEqual(alarms(after(5)), []);
    assert.match(after(5).notes.join(), /waiting for the events of hsm-a+\b.*at most 1 hour/);
    assert.doesNotMatch(after(5).notes.join(), /may be incomplete/);
    for (const verdict of [after(61), after(5, { thresholds: { deliveryDelay: '4m' } })]) {
      assert.deepEqual(alarms(verdict), ['medium key-inserted']);
      assert.doesNotMatch(verdict.notes.join(), /waiting/);
    }
  });

  it('no longer delays findings once it has caught up', () => {
    const after = lacking(undefined, (cluster) => {
      command(cluster, opcodes.insertMaskedObject, 9227);
      visit(cluster, 'signing_app');
    });
    assert.deepEqual(alarms(after(1)), ['medium key-inserted']);
  });

  it('does not delay a finding that needs only one HSM’s log', () => {
    const after = lacking(1, (cluster) => exportKeys(cluster, [key], wrapping), withOldKeys);
    assert.deepEqual(alarms(after(1)), ['high key-exported']);
  });

  it('is not reported as lacking a user until deliveryDelay has passed', () => {
    const after = lacking(1, (cluster) =>
      visit(cluster, 'security_officer', (client) => {
        client.createUser('report_app');
        cluster.pass(60);
      }),
    );
    assert.deepEqual(alarms(after(5)), []);
    assert.ok(alarms(after(61)).includes('high user-on-some-hsms'));
  });

  it('delays user-without-quorum, because it may have logged the approval', () => {
    const after = lacking(
      1,
      (cluster) => visit(cluster, 'security_officer', (client) => client.deleteUser('archive_app')),
      (cluster) => visit(cluster, 'security_officer', (client) => client.setQuorum()),
    );
    assert.deepEqual(
      [5, 61].map((wait) => alarms(after(wait)).includes('high user-without-quorum')),
      [false, true],
    );
  });

  it('delays a finding on a session key that may yet prove persistent, unless its connection deleted it', () => {
    const past: Scenario = (cluster) => {
      withOldKeys(cluster);
      daily(cluster, 10, () =>
        visit(cluster, 'signing_app', (client) => client.deleteKey(client.makeSessionKey())),
      );
    };
    const exported = (isDeleted: boolean) =>
      lacking(
        1,
        (cluster) =>
          visit(cluster, 'signing_app', (client) => {
            const own = client.makeSessionKey();
            client.exportKey(own, wrapping);
            if (isDeleted) client.deleteKey(own);
          }),
        past,
      );
    assert.deepEqual(alarms(exported(false)(5)), []);
    assert.deepEqual(alarms(exported(false)(61)), ['medium unusual-command']);
    assert.deepEqual(alarms(exported(true)(5)), ['medium unusual-command']);
  });

  it('delays a finding on a routine export’s new wrapping key, which it may have created', () => {
    const exportUnder = (cluster: Parameters<Scenario>[0], under: number): void => {
      const client = cluster.connect(cluster.hsms[1]).logIn('payments_app');
      const own = client.makeSessionKey();
      client.exportKey(own, under);
      client.deleteKey(own);
      client.leave();
    };
    const after = lacking(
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
    assert.deepEqual(alarms(after(5)), []);
    assert.deepEqual(alarms(after(61)), ['medium key-inserted']);
  });

  it('cannot be told from an idle HSM, so masked-copy-out is reported only after deliveryDelay', () => {
    const takeCopy: Scenario = (cluster) =>
      visit(cluster, 'payments_app', (client) => client.takeCopy(key));
    const after = lacking(undefined, takeCopy, withOldKeys);
    assert.deepEqual(alarms(after(5)), []);
    assert.deepEqual(alarms(after(61)), ['high masked-copy-out']);
  });

  it('is reported as silent, and nothing else, once it has missed logins for over deliveryDelay', () => {
    const after = lacking(1, (cluster) =>
      times(4, (at) => {
        cluster.pass(anHour);
        visit(cluster, 'security_officer', (client) => at === 0 && client.createUser('report_app'));
      }),
    );
    assert.deepEqual(alarms(after(5)), ['high hsm-silent']);
    assert.deepEqual(alarms(after(5, { thresholds: { deliveryDelay: '6h' } })), []);
  });
});
