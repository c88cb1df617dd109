import assert from 'node:assert/strict';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import {
  hourSeconds,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  play,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

/** The findings of a team's rule. */
function matches(
  scenario: Scenario,
  table: string,
  where: object,
  scope?: Parameters<typeof auditScenario>[2],
): Verdict['findings'] {
  const rules = [{ id: 'own', level: 'high', title: 'Own', table, where }];
  return auditScenario(scenario, { rules }, scope).findings.filter(({ rule }) => rule.id === 'own');
}

describe('the tables that a rule can query', () => {
  const nothing: Scenario = () => undefined;

  it('count the HSMs and admins of the cluster only if all logs were loaded', () => {
    for (const where of [{ hsms: 3 }, { officers: 3 }])
      assert.deepEqual(
        [false, true].map((isPart) => matches(nothing, 'cluster', where, { isPart }).length),
        [1, 0],
      );
  });

  it('leave out a deleted user', () => {
    const deletion: Scenario = (cluster) =>
      asUser(cluster, 'admin', (client) => client.deleteUser('archive_app'));
    assert.deepEqual(
      [nothing, deletion].map(
        (scenario) => matches(scenario, 'users', { user: 'archive_app' }).length,
      ),
      [1, 0],
    );
  });

  it('measure a user’s silence from its last login, or else from its creation', () => {
    const silentUsers = (atLeast: string, isPart = false) =>
      matches(
        (cluster) => asUser(cluster, 'signing_app'),
        'users',
        { user: '*_app', silence: { atLeast } },
        { isPart },
      )
        .flatMap(({ users }) => users)
        .sort();
    assert.deepEqual(
      [silentUsers('47h'), silentUsers('49h'), silentUsers('47h', true)],
      [['archive_app', 'payments_app'], [], []],
    );
  });

  it('measure a user’s silence only from the last gap in the logs', () => {
    const silentCount = (hasGap: boolean): number =>
      matches(
        (cluster) => {
          asUser(cluster, 'signing_app');
          if (hasGap) for (const { events } of cluster.hsms) events.pop();
        },
        'users',
        { user: 'archive_app', silence: { atLeast: '47h' } },
      ).length;
    assert.deepEqual([false, true].map(silentCount), [1, 0]);
  });

  it('count the other admins at a login, without the one who logs in', () => {
    const logins: Scenario = (cluster) =>
      ['security_officer', 'signing_app'].map((user) => asUser(cluster, user));
    const users = (otherOfficers: number) =>
      matches(logins, 'logins', { otherOfficers }).flatMap((one) => one.users);
    assert.deepEqual([users(2), users(3)], [['security_officer'], ['signing_app']]);
  });

  it('mention even one wrong password before a login, but only two or more before a command', () => {
    const sentence = (count: number, table: string, where: object): string =>
      matches(
        (cluster) => {
          guessPassword(cluster, 'payments_app', count);
          exportKeys(cluster, [7], 77);
        },
        table,
        where,
      )[0]!.sentence;
    const [login, command] = [{ user: 'payments_app' }, { key: 7, opcode: 'CN_WRAP_KEY' }];
    assert.match(sentence(1, 'logins', login), /after a wrong password\.$/);
    assert.doesNotMatch(sentence(1, 'actions', command), /wrong/);
    assert.match(sentence(2, 'actions', command), /after 2 wrong passwords\.$/);
  });

  it('include new session keys too, unless the rule asks for persistent keys', () => {
    const keys: Scenario = (cluster) =>
      asUser(cluster, 'payments_app', (client) => [
        client.makeTokenKey(),
        client.makeSessionKey(),
        client.makeSessionKey(),
      ]);
    assert.deepEqual(
      [{ kind: 'Persistent' }, {}].map((where) => matches(keys, 'keys', where).length),
      [1, 3],
    );
  });

  it('match “not” against a key handle in hexadecimal', () => {
    const where = { opcode: 'CN_WRAP_KEY', key: { not: '0x10' } };
    assert.deepEqual(
      matches((cluster) => exportKeys(cluster, [16, 17], 77), 'actions', where).map(
        ({ keys }) => keys[0],
      ),
      ['17'],
    );
  });

  it('match “takenIn: false” only if all logs were loaded', () => {
    const copy: Scenario = (cluster) => {
      const [key = 0] = makeKeys(cluster, 1);
      cluster.pass(hourSeconds);
      asUser(cluster, 'payments_app', (client) => client.takeCopy(key));
      cluster.pass(hourSeconds);
    };
    const where = { opcode: 'CN_EXTRACT_MASKED_OBJECT_USER', takenIn: false };
    assert.deepEqual(
      [false, true].map((isPart) => matches(copy, 'actions', where, { isPart }).length),
      [1, 0],
    );
  });
});

describe('the commands without a known sender', () => {
  /** The users who export, if payments_app does for some days, and then once more with its login lost. */
  const usersAfter = (days: number) => {
    let lost: readonly number[] = [];
    const { events } = play((cluster) => {
      daily(cluster, days, () => exportKeys(cluster, [7], 77));
      const client = cluster.connect(cluster.hsms[0]).logIn('payments_app');
      lost = cluster.events.map(({ length }) => length - 1);
      client.exportKey(7, 77);
    });
    return auditEvents(events.map((hsmEvents, at) => hsmEvents.toSpliced(lost[at]!, 1)))
      .context.activities.filter(({ verb }) => verb === 'export')
      .map(({ user }) => user);
  };

  it('are attributed to the user who did the same work before only if that work is routine', () => {
    assert.deepEqual(
      [usersAfter(8), usersAfter(2)],
      [['payments_app'], ['payments_app', undefined]],
    );
  });
});

describe('the usual work of a user', () => {
  it('leaves out the login of an incident, unless it came over an hour before the incident', () => {
    const usualLogins = (seconds: number): number => {
      const { context, history } = auditScenario((cluster) => {
        asUser(cluster, 'payments_app');
        asUser(cluster, 'payments_app', (client) => {
          cluster.pass(seconds);
          client.exportKey(7, 77);
        });
      });
      return context.withoutIncidentLogins(history.logins.get('payments_app')!).count;
    };
    assert.deepEqual([usualLogins(3500), usualLogins(3601)], [1, 2]);
  });
});
