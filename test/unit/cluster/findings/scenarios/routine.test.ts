import assert from 'node:assert/strict';
import { smallCluster } from '../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../generators/sample/codes';
import {
  daySeconds,
  alarms,
  hourSeconds,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
} from './scenario';

/** Exports the same key under the same wrapping key every day. */
function exportDaily(
  cluster: SimulatedCluster,
  days = 9,
): { key: number; wrapping: number; other: number } {
  const [key = 0, wrapping = 0, other = 0] = makeKeys(cluster, 3);
  daily(cluster, days, () => exportKeys(cluster, [key], wrapping));
  return { key, wrapping, other };
}

function exportSessionKeysDaily(cluster: SimulatedCluster, days: number): void {
  daily(cluster, days, () =>
    asUser(cluster, 'payments_app', (client) =>
      times(12, () => {
        const key = client.makeSessionKey();
        client.exportKey(key, 77);
        client.deleteKey(key);
      }),
    ),
  );
}

describe('routine work', () => {
  it('is listed, and raises no alarm', () => {
    const verdict = auditScenario((cluster) => exportSessionKeysDaily(cluster, 8));
    assert.deepEqual(alarms(verdict), []);
    const { who, what, howOften, count, perDay } = verdict.routine.find(
      ({ verb }) => verb === 'export',
    )!;
    assert.deepEqual(
      [who, what, howOften, count],
      ['payments_app', 'exports session keys', 'about 12 a day', 96],
    );
    assert.deepEqual(
      perDay.map((day) => day.count),
      Array<number>(8).fill(12),
    );
  });

  it('is recognised only after three days that span a week', () => {
    const onDays = (...days: readonly number[]): readonly string[] =>
      alarms(
        auditScenario((cluster) =>
          daily(cluster, 8, (day) => days.includes(day) && exportKeys(cluster, [7], 77)),
        ),
      );
    assert.deepEqual(onDays(0, 3, 7), []);
    assert.equal(onDays(0, 3, 6).length, 3);
    assert.equal(onDays(0, 7).length, 2);
  });

  it('with session keys does not cover the export of a persistent key, and the reason gives its rate', () => {
    const verdict = auditScenario((cluster) => {
      exportSessionKeysDaily(cluster, 8);
      exportKeys(cluster, makeKeys(cluster, 1), 77);
    });
    assert.deepEqual(alarms(verdict), ['high key-exported']);
    assert.match(
      verdict.incidents[0]?.why ?? '',
      /^In 10 days .* It normally exports session keys, about 12 a day\.$/,
    );
  });

  it('is reported once when it begins: low early in the log, and at the rule’s level later', () => {
    assert.deepEqual(alarms(auditScenario(exportDaily)), []);
    const late = auditScenario((cluster) => {
      cluster.pass(15 * daySeconds);
      exportDaily(cluster);
    });
    assert.deepEqual(alarms(late), ['high key-exported']);
    assert.match(late.findings[0]?.sentence ?? '', /followed, on 8 occasions\.$/);
  });

  it('counts the occasions since it began, not their commands', () => {
    const { findings } = auditScenario((cluster) =>
      daily(cluster, 9, () => exportKeys(cluster, [7, 8], 77)),
    );
    assert.ok(findings.some(({ sentence }) => sentence.endsWith('followed, on 8 occasions.')));
  });

  it('is learned from before the period, and never from after it', () => {
    const { events, now } = play(exportDaily);
    const daysAgo = (days: number): number => Number(now) - days * daySeconds * 1e6;
    assert.deepEqual(auditEvents(events, {}, { from: daysAgo(2) }).findings, []);
    const early = auditEvents(events, {}, { to: daysAgo(6.5) });
    assert.deepEqual(alarms(early), Array<string>(3).fill('high key-exported'));
    assert.match(early.notes.join(), /no work on persistent keys counts as routine/);
  });

  it('raises no alarm when its sender, unnamed at first, logs in under a name', () => {
    const { events } = play((cluster) => {
      const client = cluster.connect(cluster.hsms[0]).logIn('payments_app');
      daily(cluster, 20, () => client.deleteKey(client.makeTokenKey()));
      daily(cluster, 9, () =>
        asUser(cluster, 'payments_app', (next) => next.deleteKey(next.makeTokenKey())),
      );
    });
    const start = events[0]!.findIndex(({ opcode }) => opcode === 'CN_GENERATE_KEY');
    const verdict = auditEvents([events[0]!.slice(start)]);
    assert.deepEqual(alarms(verdict), []);
    assert.deepEqual(
      verdict.routine.filter(({ verb }) => verb === 'delete').map(({ user }) => user),
      [undefined, 'payments_app'],
    );
  });

  it('is recognised by the thresholds in the rules file', () => {
    assert.equal(
      alarms(auditScenario(exportDaily, { thresholds: { routineSpan: '30d' } })).length,
      6,
    );
    const burst = (cluster: SimulatedCluster): void =>
      exportKeys(cluster, makeKeys(cluster, 10), 77);
    assert.deepEqual(alarms(auditScenario(burst, { thresholds: { burstKeys: 11 } })), [
      'high key-exported',
    ]);
  });
});

describe('a departure from routine', () => {
  const departures: readonly (readonly [
    string,
    (cluster: SimulatedCluster) => void,
    string,
    RegExp,
  ])[] = [
    [
      'another wrapping key',
      (cluster) => exportKeys(cluster, [exportDaily(cluster).key], 78),
      'high key-exported',
      /^All 9 earlier exports were wrapped with key \d+\.$/,
    ],
    [
      'another key than the usual one',
      (cluster) => {
        const { other, wrapping } = exportDaily(cluster);
        exportKeys(cluster, [other], wrapping);
      },
      'high key-exported',
      /were only on key \d+\.$/,
    ],
    [
      'an old key among young ones',
      (cluster) => {
        const [old = 0] = makeKeys(cluster, 1);
        daily(cluster, 11, () =>
          asUser(cluster, 'payments_app', (client) => client.deleteKey(client.makeTokenKey())),
        );
        asUser(cluster, 'payments_app', (client) => client.deleteKey(old));
      },
      'medium key-deleted',
      /^The key was at least 11 days old\. The usual keys/,
    ],
    [
      'three times the earlier peak',
      (cluster) => {
        const purge = (count: number): unknown =>
          asUser(cluster, 'payments_app', (client) =>
            times(count, () => client.deleteKey(client.makeTokenKey())),
          );
        daily(cluster, 9, (day) => purge(day === 8 ? 11 : 4));
        purge(33);
      },
      'high burst',
      /^That is 33 keys within 1 hour\. Its usual peak is 11\.$/,
    ],
    [
      'three password resets within an hour',
      (cluster) =>
        asUser(cluster, 'security_officer', (client) => {
          for (const user of ['payments_app', 'signing_app', 'archive_app'])
            client.changePassword(user);
        }),
      'high burst',
      /^That is 3 users within 1 hour\./,
    ],
    [
      'an hour at which the user never logs in',
      (cluster) => {
        daily(cluster, 21, () => asUser(cluster, 'signing_app'));
        cluster.pass(12 * hourSeconds);
        asUser(cluster, 'signing_app');
      },
      'medium unusual-login',
      /^On 21 earlier days, signing_app never logged in within 4 hours of \d\d:\d\d UTC\.$/,
    ],
  ];
  for (const [what, scenario, alarm, why] of departures) {
    it(`is reported for ${what}`, () => {
      const verdict = auditScenario(scenario);
      assert.deepEqual(alarms(verdict), [alarm]);
      assert.match(verdict.findings[0]?.why ?? '', why);
    });
  }

  it('gives one incident, lowered as a habit, for a bulk export that runs weekly from the start', () => {
    const verdict = auditScenario((cluster) => {
      const keys = makeKeys(cluster, 12);
      daily(cluster, 15, (day) => day % 7 === 0 && exportKeys(cluster, keys, 77));
    });
    assert.deepEqual(
      verdict.incidents.map(({ lead }) => lead?.plain.lowered),
      [['habit']],
    );
  });

  it('is reported for a key that a weekly job has never exported before', () => {
    const verdict = auditScenario((cluster) => {
      const keys = makeKeys(cluster, 4);
      daily(cluster, 29, (day) => {
        if (day % 7 === 0) exportKeys(cluster, day === 28 ? keys : keys.slice(0, 3), 77);
      });
    });
    assert.deepEqual(alarms(verdict), ['high key-exported', 'medium key-exported']);
  });

  it('is reported only once if a user keeps deleting keys that it has just created', () => {
    const verdict = auditScenario((cluster) =>
      daily(cluster, 4, () =>
        asUser(cluster, 'payments_app', (client) => client.deleteKey(client.makeTokenKey())),
      ),
    );
    assert.deepEqual(alarms(verdict), ['medium key-deleted']);
  });

  it('is reported each time a user deletes a new key that another user created', () => {
    const verdict = auditScenario((cluster) =>
      daily(cluster, 3, () => {
        const [key = 0] = makeKeys(cluster, 1);
        asUser(cluster, 'signing_app', (client) => client.deleteKey(key));
      }),
    );
    assert.deepEqual(alarms(verdict), Array(3).fill('medium key-deleted'));
  });

  it('is not reported for a routine export if another login follows three refused ones', () => {
    const verdict = auditScenario((cluster) => {
      const { key, wrapping } = exportDaily(cluster);
      guessPassword(cluster, 'payments_app', 3);
      asUser(cluster, 'payments_app');
      cluster.pass(2 * hourSeconds);
      exportKeys(cluster, [key], wrapping);
    });
    assert.deepEqual(alarms(verdict), []);
  });

  it('is not reported if every export has its own wrapping key', () => {
    const verdict = auditScenario((cluster) =>
      daily(cluster, 12, (day) => exportKeys(cluster, [7], 100 + day)),
    );
    assert.deepEqual(alarms(verdict), []);
  });
});

describe('the set-up of a cluster', () => {
  const cluster = smallCluster(1, false);
  asUser(cluster, 'payments_app', (client) =>
    client.exportKey(client.makeTokenKey(opcodes.unwrapKey), 77),
  );

  it('is rated low, except for exports', () => {
    assert.deepEqual(alarms(auditEvents(cluster.events)), ['high key-exported']);
  });

  it('is not assumed if the first event of the log is missing', () => {
    const verdict = auditEvents(cluster.events.map((hsmEvents) => hsmEvents.slice(1)));
    assert.deepEqual(alarms(verdict).toSorted(), [
      'high key-exported',
      'medium admin-changed',
      'medium key-imported',
    ]);
    assert.match(verdict.notes.join(), /beginning of the log has expired/);
  });
});

describe('a finding that comes back every day', () => {
  it('keeps its level only the first time, and is then one low finding', () => {
    const { findings } = auditScenario((cluster) =>
      daily(cluster, 10, () => asUser(cluster, 'admin')),
    );
    assert.deepEqual(
      findings
        .filter(({ rule }) => rule.id === 'shared-account')
        .map(({ level, count }) => [level, count]),
      [
        ['medium', 1],
        ['low', 9],
      ],
    );
  });
});
