import assert from 'node:assert/strict';
import { opcodes } from '../../../../../generators/sample/codes';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import {
  daySeconds,
  alarms,
  daily,
  exportKeys,
  auditScenario,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

function exportSessionKeys(cluster: SimulatedCluster, count: number, wrapping: number): void {
  asUser(cluster, 'payments_app', (client) =>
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
    const { findings } = auditScenario(surge);
    const serious = findings.filter(({ level }) => level !== 'low');
    assert.match(
      serious.map(({ headline }) => headline).join(),
      /^payments_app exported 40 session keys in \d+ \w+$/,
    );
    const { measured, usual, limit } = serious[0]?.plain.measure ?? assert.fail();
    assert.deepEqual([measured, usual, limit], [40, 5, 20]);
  });

  it('is reported in the first days of a log by comparing with the days after them', () => {
    const verdict = auditScenario((cluster) =>
      daily(cluster, 9, (day) => times(day === 1 ? 100 : 1, () => asUser(cluster, 'signing_app'))),
    );
    assert.deepEqual(alarms(verdict), ['medium flood']);
  });

  it('is not reported for commands whose own rule is tuned or turned off', () => {
    const logins: Scenario = (cluster) => {
      daily(cluster, 6, () => asUser(cluster, 'signing_app'));
      times(30, () => asUser(cluster, 'signing_app'));
    };
    assert.deepEqual(alarms(auditScenario(logins)), ['medium surge']);
    assert.deepEqual(alarms(auditScenario(logins, { levels: { flood: 'off' } })), []);
    assert.deepEqual(alarms(auditScenario(logins, { thresholds: { floodCount: 500 } })), []);
  });

  it('is reported again in a second theft of the same size', () => {
    const purge = (cluster: SimulatedCluster, count: number): unknown =>
      asUser(cluster, 'payments_app', (client) =>
        times(count, () => client.deleteKey(client.makeTokenKey())),
      );
    const { findings } = auditScenario((cluster) =>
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
    const verdict = auditScenario((cluster) =>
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
    const alarmsWithWrappingKey = (
      wrapping: (cluster: SimulatedCluster) => number,
      count = 10,
    ): readonly string[] =>
      alarms(
        auditScenario((cluster) => {
          daily(cluster, 9, () => exportSessionKeys(cluster, 2, 77));
          exportSessionKeys(cluster, count, wrapping(cluster));
        }),
      );
    const importWrappingKey = (cluster: SimulatedCluster): number => {
      const key = asUser(cluster, 'payments_app', (client) =>
        client.makeTokenKey(opcodes.unwrapKey),
      );
      cluster.pass(daySeconds);
      return key;
    };
    assert.ok(alarmsWithWrappingKey(importWrappingKey, 1).includes('medium unusual-command'));
    assert.deepEqual(
      alarmsWithWrappingKey(() => 78, 9),
      [],
    );
    assert.deepEqual(
      alarmsWithWrappingKey(() => 78),
      ['medium unusual-command'],
    );
    assert.deepEqual(
      alarmsWithWrappingKey((cluster) => makeKeys(cluster, 1)[0] ?? 0),
      [],
    );
  });

  it('is reported when a wrapping key is used again after weeks', () => {
    const { findings } = auditScenario((cluster) =>
      daily(cluster, 20, (day) => exportSessionKeys(cluster, 1, day === 0 || day === 19 ? 76 : 77)),
    );
    assert.equal(findings[0]?.why, 'This wrapping key had not been used for 19 days.');
  });
});

describe('an account that returns', () => {
  it('is rated medium after a month without any login, and no alarm for an admin', () => {
    const after = (days: number, user: string): readonly string[] =>
      alarms(
        auditScenario((cluster) => {
          cluster.pass(days * daySeconds);
          asUser(cluster, user);
        }),
      );
    assert.deepEqual(
      [after(20, 'archive_app'), after(30, 'archive_app'), after(30, 'backup_officer')],
      [[], ['medium unusual-login'], []],
    );
  });

  it('is not reported if it was logged in for the whole time', () => {
    const returns = (staysLoggedIn: boolean): number =>
      auditScenario((cluster) => {
        asUser(cluster, 'archive_app', () => staysLoggedIn && cluster.pass(40 * daySeconds));
        if (!staysLoggedIn) cluster.pass(40 * daySeconds);
        asUser(cluster, 'archive_app');
      }).findings.filter(({ plain }) => plain.question === 'back').length;
    assert.deepEqual([returns(false), returns(true)], [1, 0]);
  });
});

describe('accounts that a job creates over and over', () => {
  const run = (
    cluster: SimulatedCluster,
    name: string,
    more?: Parameters<typeof asUser>[2],
    by = 'security_officer',
  ): void => {
    asUser(cluster, by, (client) => client.createUser(name));
    asUser(cluster, name, (client) => {
      const [key = 0, wrapping = 0] = times(2, () => client.makeTokenKey());
      client.exportKey(key, wrapping);
      more?.(client);
      for (const created of [key, wrapping]) client.deleteKey(created);
    });
    asUser(cluster, by, (client) => client.deleteUser(name));
  };
  const job = (cluster: SimulatedCluster, days = 12): void =>
    daily(cluster, days, (day) => run(cluster, `ci_${4263 + day}`));

  it('are treated as one account and give one incident, even in a short log', () => {
    const verdict = auditScenario(job);
    assert.deepEqual(alarms(verdict), ['high short-lived-user']);
    assert.ok(
      verdict.routine.some(({ who, what }) => `${who} ${what}` === 'ci_* exports persistent keys'),
    );
    assert.equal(auditScenario((cluster) => job(cluster, 5)).incidents.length, 1);
  });

  const intruders: readonly (readonly [string, Scenario])[] = [
    [
      'exports an older key',
      (cluster) => run(cluster, 'ci_9999', (client) => client.exportKey(7, 77)),
    ],
    ['has another creator', (cluster) => run(cluster, 'ci_9999', undefined, 'backup_officer')],
    ['has another kind of name', (cluster) => run(cluster, 'support')],
    [
      'is used days later',
      (cluster) => {
        asUser(cluster, 'security_officer', (client) => client.createUser('ci_9999'));
        cluster.pass(2 * daySeconds);
        asUser(cluster, 'ci_9999', (client) =>
          client.exportKey(client.makeTokenKey(), client.makeTokenKey()),
        );
      },
    ],
  ];
  for (const [what, intrude] of intruders) {
    it(`do not hide the export of an account that ${what}`, () => {
      const { incidents } = auditScenario((cluster) => {
        job(cluster);
        intrude(cluster);
      });
      const intruderIncidents = incidents.filter(
        ({ users, level }) => level === 'high' && users.some((user) => /9999|support/.test(user)),
      );
      assert.ok(
        intruderIncidents.some(({ findings }) =>
          findings.some(({ rule }) => rule.id === 'key-exported'),
        ),
      );
    });
  }
});

describe('a theft that is repeated until it looks like a habit', () => {
  const { events, now } = play((cluster) => {
    cluster.pass(15 * daySeconds);
    daily(cluster, 12, (day) => exportKeys(cluster, [100 + day], 77));
  });
  const lastDays = { from: Number(now) - 3 * daySeconds * 1e6 };

  it('is one incident at its first level, and gives the number of occasions', () => {
    const verdict = auditEvents(events);
    assert.deepEqual(alarms(verdict), ['high key-exported']);
    assert.match(verdict.findings[0]?.sentence ?? '', /followed, on 11 occasions\.$/);
  });

  it('is in the audit of a later period under the same id, until it is reviewed', () => {
    const [whole = assert.fail()] = auditEvents(events).incidents;
    const [late] = auditEvents(events, {}, lastDays).incidents;
    assert.deepEqual([late?.id, late?.level, late?.part?.keys[0]], [whole.id, 'high', '110']);
    assert.equal(late?.headline, whole.headline);
    assert.deepEqual(auditEvents(events, withReview('', whole, 'Escrow'), lastDays).findings, []);
  });
});
