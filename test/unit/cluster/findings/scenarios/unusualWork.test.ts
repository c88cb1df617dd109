import assert from 'node:assert/strict';
import { opcodes } from '../../../../fixtures/sample/codes';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import {
  aDay,
  alarms,
  daily,
  exportKeys,
  judge,
  makeKeys,
  play,
  times,
  verdictOn,
  visit,
  type Scenario,
} from './scenario';

function exportSessionKeys(cluster: SimulatedCluster, count: number, wrapping: number): void {
  visit(cluster, 'payments_app', (client) =>
    times(count, () => {
      const key = client.makeSessionKey();
      client.exportKey(key, wrapping);
      client.deleteKey(key);
    }),
  );
}

describe('an unusually large amount of work', () => {
  const surge: Scenario = (cluster) => {
    daily(cluster, 6, () => exportSessionKeys(cluster, 5, 77));
    exportSessionKeys(cluster, 40, 77);
  };

  it('is reported once, for the most significant kind of command', () => {
    const { findings } = judge(surge);
    const serious = findings.filter(({ level }) => level !== 'low');
    assert.match(
      serious.map(({ headline }) => headline).join(),
      /^payments_app exported 40 session keys in \d+ \w+$/,
    );
    const { measured, usual, limit } = serious[0]?.plain.measure ?? assert.fail();
    assert.deepEqual([measured, usual, limit], [40, 5, 20]);
  });

  it('is reported in the first days of a log by comparing with the days after them', () => {
    const verdict = judge((cluster) =>
      daily(cluster, 9, (day) => times(day === 1 ? 100 : 1, () => visit(cluster, 'signing_app'))),
    );
    assert.deepEqual(alarms(verdict), ['medium flood']);
  });

  it('is not reported for commands whose own rule is tuned or turned off', () => {
    const logins: Scenario = (cluster) => {
      daily(cluster, 6, () => visit(cluster, 'signing_app'));
      times(30, () => visit(cluster, 'signing_app'));
    };
    assert.deepEqual(alarms(judge(logins)), ['medium surge']);
    assert.deepEqual(alarms(judge(logins, { levels: { flood: 'off' } })), []);
    assert.deepEqual(alarms(judge(logins, { thresholds: { floodCount: 500 } })), []);
  });

  it('is reported again in a second theft of the same size', () => {
    const purge = (cluster: SimulatedCluster, count: number): unknown =>
      visit(cluster, 'payments_app', (client) =>
        times(count, () => client.deleteKey(client.makeTokenKey())),
      );
    const { findings } = judge((cluster) =>
      daily(cluster, 20, (day) => purge(cluster, day === 15 || day === 18 ? 12 : 1)),
    );
    assert.deepEqual(
      findings.filter(({ rule }) => rule.id === 'burst').map(({ level }) => level),
      ['high', 'high'],
    );
  });
});

describe('a new kind of work', () => {
  it('is reported when an application starts to create persistent keys instead of session keys', () => {
    const verdict = judge((cluster) =>
      daily(cluster, 14, (day) => {
        exportSessionKeys(cluster, 2, 77);
        if (day >= 9) makeKeys(cluster, 2);
      }),
    );
    assert.match(
      verdict.findings[0]?.sentence ?? '',
      /^payments_app created 10 persistent keys in 4 days\.$/,
    );
    assert.deepEqual(alarms(verdict), ['medium unusual-command']);
  });

  it('is reported for session keys under an imported wrapping key, or for many under an old one', () => {
    const under = (
      wrapping: (cluster: SimulatedCluster) => number,
      count = 10,
    ): readonly string[] =>
      alarms(
        judge((cluster) => {
          daily(cluster, 9, () => exportSessionKeys(cluster, 2, 77));
          exportSessionKeys(cluster, count, wrapping(cluster));
        }),
      );
    const imported = (cluster: SimulatedCluster): number => {
      const key = visit(cluster, 'payments_app', (client) =>
        client.makeTokenKey(opcodes.unwrapKey),
      );
      cluster.pass(aDay);
      return key;
    };
    assert.ok(under(imported, 1).includes('medium unusual-command'));
    assert.deepEqual(
      under(() => 78, 9),
      [],
    );
    assert.deepEqual(
      under(() => 78),
      ['medium unusual-command'],
    );
    assert.deepEqual(
      under((cluster) => makeKeys(cluster, 1)[0] ?? 0),
      [],
    );
  });

  it('is reported when a wrapping key is used again after weeks', () => {
    const { findings } = judge((cluster) =>
      daily(cluster, 20, (day) => exportSessionKeys(cluster, 1, day === 0 || day === 19 ? 76 : 77)),
    );
    assert.equal(findings[0]?.why, 'This wrapping key had not been used for 19 days.');
  });
});

describe('an account that returns', () => {
  it('is rated medium after a month without any login, and no alarm for an admin', () => {
    const after = (days: number, user: string): readonly string[] =>
      alarms(
        judge((cluster) => {
          cluster.pass(days * aDay);
          visit(cluster, user);
        }),
      );
    assert.deepEqual(
      [after(20, 'archive_app'), after(30, 'archive_app'), after(30, 'backup_officer')],
      [[], ['medium unusual-login'], []],
    );
  });

  it('is not reported if it was logged in for the whole time', () => {
    const returns = (staysLoggedIn: boolean): number =>
      judge((cluster) => {
        visit(cluster, 'archive_app', () => staysLoggedIn && cluster.pass(40 * aDay));
        if (!staysLoggedIn) cluster.pass(40 * aDay);
        visit(cluster, 'archive_app');
      }).findings.filter(({ plain }) => plain.question === 'back').length;
    assert.deepEqual([returns(false), returns(true)], [1, 0]);
  });
});

describe('accounts that a job creates over and over', () => {
  const run = (
    cluster: SimulatedCluster,
    name: string,
    more?: Parameters<typeof visit>[2],
    by = 'security_officer',
  ): void => {
    visit(cluster, by, (client) => client.createUser(name));
    visit(cluster, name, (client) => {
      const [key = 0, wrapping = 0] = times(2, () => client.makeTokenKey());
      client.exportKey(key, wrapping);
      more?.(client);
      for (const own of [key, wrapping]) client.deleteKey(own);
    });
    visit(cluster, by, (client) => client.deleteUser(name));
  };
  const job = (cluster: SimulatedCluster, days = 12): void =>
    daily(cluster, days, (day) => run(cluster, `ci_${4263 + day}`));

  it('are treated as one account and give one incident, even in a short log', () => {
    const verdict = judge(job);
    assert.deepEqual(alarms(verdict), ['high short-lived-user']);
    assert.ok(
      verdict.routine.some(({ who, what }) => `${who} ${what}` === 'ci_* exports persistent keys'),
    );
    assert.equal(judge((cluster) => job(cluster, 5)).incidents.length, 1);
  });

  const hiders: readonly (readonly [string, Scenario])[] = [
    [
      'exports an older key',
      (cluster) => run(cluster, 'ci_9999', (client) => client.exportKey(7, 77)),
    ],
    ['has another creator', (cluster) => run(cluster, 'ci_9999', undefined, 'backup_officer')],
    ['has another kind of name', (cluster) => run(cluster, 'support')],
    [
      'is used days later',
      (cluster) => {
        visit(cluster, 'security_officer', (client) => client.createUser('ci_9999'));
        cluster.pass(2 * aDay);
        visit(cluster, 'ci_9999', (client) =>
          client.exportKey(client.makeTokenKey(), client.makeTokenKey()),
        );
      },
    ],
  ];
  for (const [what, hides] of hiders) {
    it(`do not hide the export of an account that ${what}`, () => {
      const { incidents } = judge((cluster) => {
        job(cluster);
        hides(cluster);
      });
      const own = incidents.filter(
        ({ users, level }) => level === 'high' && users.some((user) => /9999|support/.test(user)),
      );
      assert.ok(
        own.some(({ findings }) => findings.some(({ rule }) => rule.id === 'key-exported')),
      );
    });
  }
});

describe('a theft that is repeated until it looks like a habit', () => {
  const { events, now } = play((cluster) => {
    cluster.pass(15 * aDay);
    daily(cluster, 12, (day) => exportKeys(cluster, [100 + day], 77));
  });
  const lastDays = { from: Number(now) - 3 * aDay * 1e6 };

  it('is one incident at its first level, and gives the number of occasions', () => {
    const verdict = verdictOn(events);
    assert.deepEqual(alarms(verdict), ['high key-exported']);
    assert.match(verdict.findings[0]?.sentence ?? '', /has happened 11 times since\.$/);
  });

  it('is in the audit of a later period under the same id, until it is reviewed', () => {
    const [whole = assert.fail()] = verdictOn(events).incidents;
    const [late] = verdictOn(events, {}, lastDays).incidents;
    assert.deepEqual([late?.id, late?.level, late?.part?.keys[0]], [whole.id, 'high', '110']);
    assert.equal(late?.headline, whole.headline);
    assert.deepEqual(verdictOn(events, withReview('', whole, 'Escrow'), lastDays).findings, []);
  });
});
