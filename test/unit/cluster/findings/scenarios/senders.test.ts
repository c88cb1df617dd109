import assert from 'node:assert/strict';
import { UserIds } from '../../../../../src/cluster/record/senders';
import type { SimulatedClient } from '../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { daySeconds, hourSeconds, daily, play, times, auditEvents, asUser } from './scenario';

/** One application exports a new key every day, and another does so once. The log lacks the logins. */
function twoApplications(hsm: number, isFirstNamed = false) {
  let starts: readonly number[] = [];
  const { events } = play((cluster) => {
    const connect = (user: string) => cluster.connect(cluster.hsms[hsm]).logIn(user);
    const [early, other] = [connect('payments_app'), connect('signing_app')];
    starts = cluster.events.map(({ length }) => length);
    const steady = isFirstNamed ? connect('payments_app') : early;
    daily(cluster, 20, (day) => {
      asUser(cluster, 'archive_app');
      steady.exportKey(steady.makeTokenKey(), 77);
      cluster.pass(7200);
      if (day === 16) other.exportKey(other.makeTokenKey(), 77);
    });
  });
  return auditEvents(events.map((hsmEvents, at) => hsmEvents.slice(starts[at])));
}

describe('senders who logged in before the log', () => {
  for (const [trait, hsm, headline] of [
    ['user id', 2, /^User id \d+ .*exported/],
    ['connection', 0, /^Someone on connection 0x[\da-f]+ .*exported/],
  ] as const)
    it(`are told apart by their ${trait}, from one another and from named users`, () => {
      for (const isFirstNamed of [false, true]) {
        const { incidents } = twoApplications(hsm, isFirstNamed);
        assert.deepEqual(
          incidents.map(({ users }) => users),
          [[]],
        );
        assert.match(incidents[0]!.headline, headline);
      }
    });

  it('have no user name in machine-readable output, and a note counts their commands', () => {
    const { routine, notes } = twoApplications(2);
    const { user, who } = routine.find(({ verb }) => verb === 'export')!;
    assert.equal(user, undefined);
    assert.match(who, /^User id \d+$/);
    assert.match(notes.join(), /does not show who sent 42 commands/);
  });

  it('are not described as starting their work at the start of the log', () => {
    const text = twoApplications(2)
      .changes.map(({ sentence, why }) => `${sentence} ${why}`)
      .join();
    assert.match(text, /may be older than the log/);
    assert.doesNotMatch(text, /begins|began|become/);
  });
});

describe('several senders without a name', () => {
  /** Connects some users to one HSM, and audits only what follows. */
  function headlinesAfter(
    hsm: number,
    users: readonly string[],
    work: (cluster: SimulatedCluster, clients: readonly SimulatedClient[]) => unknown,
  ) {
    let starts: readonly number[] = [];
    const { events } = play((cluster) => {
      const clients = users.map((user) => cluster.connect(cluster.hsms[hsm]).logIn(user));
      starts = cluster.events.map(({ length }) => length);
      work(cluster, clients);
    });
    return auditEvents(events.map((hsmEvents, at) => hsmEvents.slice(starts[at]))).incidents.map(
      ({ level, headline }) => `${level}: ${headline}`,
    );
  }

  it('give one burst if their connections together delete many keys', () => {
    const found = headlinesAfter(
      0,
      times(4, () => 'payments_app'),
      (_, pool) => times(24, (key) => pool[key % 4]!.deleteKey(100 + key)),
    );
    assert.deepEqual(found, ['high: Someone deleted 24 keys']);
  });

  it('are counted together if their connections do the same at once', () => {
    const found = headlinesAfter(
      0,
      times(4, () => 'payments_app'),
      (_, pool) => times(24, (key) => pool[key % 4]!.exportKey(100 + key, 77)),
    );
    assert.deepEqual(found, ['high: Someone exported 24 keys']);
  });

  it('still get a routine-stopped finding if only one of them stops', () => {
    const found = headlinesAfter(2, ['payments_app', 'signing_app'], (cluster, clients) =>
      daily(cluster, 25, (day) =>
        clients.slice(day < 21 ? 0 : 1).map((client) => client.makeTokenKey()),
      ),
    );
    assert.match(found.join(), /^high: User id \d+ has stopped creating/);
  });

  it('prevent the headline “All clients lost their connections” if one of them keeps working', () => {
    const found = headlinesAfter(2, ['signing_app'], (cluster, [steady]) => {
      const others = times(2, () => cluster.connect().logIn('payments_app'));
      cluster.pass(6 * daySeconds);
      for (const client of others) client.leave();
      cluster.pass(2 * hourSeconds);
      steady!.makeSessionKey();
      cluster.pass(2 * hourSeconds);
      cluster.connect().logIn('payments_app');
    });
    assert.deepEqual(found, ['medium: payments_app was not logged in for 4 hours']);
  });
});

describe('a user id that is reused', () => {
  it('has a name only while that user exists', () => {
    const ids = new UserIds();
    ids.create('bob', 10);
    ids.learn(0, '8', 'bob', 20);
    ids.delete('bob', 30);
    for (const hsm of [0, 1])
      assert.deepEqual(
        [5, 15, 25, 35].map((time) => ids.nameOf(hsm, '8', time)),
        [undefined, 'bob', 'bob', undefined],
      );
  });
});
