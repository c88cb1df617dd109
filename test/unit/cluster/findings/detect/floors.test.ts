import assert from 'node:assert/strict';
import { buildAlerts, describeAuditScope } from '../../../../../src/cli/audit/alerts';
import { buildReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import {
  daySeconds,
  alarms,
  hourSeconds,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from '../scenarios/scenario';

const user = 'payments_app';
const daysBefore = ({ now }: SimulatedCluster, days: number): number =>
  Number(now) - days * daySeconds * 1e6;
const reviewsOf = ({ incidents }: Verdict) => ({
  reviews: incidents.map((one) => buildReview(one, 'Known')),
});

/** Exports one key after another, from a handle on, with a pause of some days after each. */
function steal(
  cluster: SimulatedCluster,
  count: number,
  pause: number,
  first = 100,
  wrapping = 77,
): void {
  daily(
    cluster,
    count * pause,
    (day) => day % pause === 0 && exportKeys(cluster, [first + day / pause], wrapping),
  );
}

/** How many of the last nights would fail a job that keeps a baseline. */
function failingNights(cluster: SimulatedCluster, nights: number): number {
  let before = auditEvents(cluster.events, {}, { to: daysBefore(cluster, nights) });
  let alerts = buildAlerts(before, undefined);
  return times(nights, (night) => {
    const results = new Map(alerts.map((one) => [one.fingerprint, one.reported]));
    const baseline = { ...describeAuditScope(before, []), results, converted: new Map() };
    before = auditEvents(cluster.events, {}, { to: daysBefore(cluster, nights - night - 1) });
    alerts = buildAlerts(before, baseline);
    return alerts.some(
      ({ finding, novelty }) => novelty !== 'unchanged' && finding.level !== 'low',
    );
  }).filter(Boolean).length;
}

describe('the minimum level for routine exports of older keys', () => {
  it('gives one medium incident for three keys or more, at any pace', () => {
    for (const [count, pause] of [
      [3, 4],
      [8, 4],
      [20, 1],
      [4, 30],
    ] as const) {
      const verdict = auditScenario((cluster) => steal(cluster, count, pause));
      assert.deepEqual(alarms(verdict), ['medium key-exported']);
      assert.match(verdict.incidents[0]?.why ?? '', new RegExp(`has exported ${count} keys`));
      assert.ok(verdict.changes.every(({ rule }) => rule.id !== 'key-exported'));
    }
  });

  it('does not apply to two keys, or to keys that were created in the same login', () => {
    const two: Scenario = (cluster) => daily(cluster, 9, () => exportKeys(cluster, [7, 8], 77));
    const newKeys: Scenario = (cluster) =>
      daily(cluster, 9, () =>
        asUser(cluster, user, (client) => client.exportKey(client.makeTokenKey(), 77)),
      );
    assert.deepEqual([alarms(auditScenario(two)), alarms(auditScenario(newKeys))], [[], []]);
  });

  it('adds up the keys of accounts that each export fewer than three', () => {
    const verdict = auditScenario((cluster) =>
      daily(cluster, 9, () => {
        exportKeys(cluster, [7, 8], 77);
        asUser(cluster, 'signing_app', (client) => client.exportKey(9, 77));
      }),
    );
    assert.deepEqual(alarms(verdict), ['medium key-exported', 'medium key-exported']);
  });

  it('still applies in a later period, but fails no further nightly run with a baseline @slow', () => {
    const cluster = play((simulated) => steal(simulated, 8, 4));
    const late = auditEvents(cluster.events, {}, { from: daysBefore(cluster, 5) });
    assert.deepEqual([alarms(late), failingNights(cluster, 20)], [['medium key-exported'], 0]);
    assert.match(late.incidents[0]?.advice ?? '', /replace the 8 keys/);
  });

  it('fails a nightly run if the rate quadruples, even at only one key a day', () => {
    const cluster = play((simulated) => {
      steal(simulated, 10, 4);
      steal(simulated, 9, 1, 200);
    });
    assert.ok(failingNights(cluster, 9) > 0);
  });

  it('is overridden by an exception, and by a level in the rules file', () => {
    const { events } = play((cluster) => steal(cluster, 8, 4));
    const exception = {
      rule: 'key-exported',
      where: { by: user },
      reason: 'Escrow',
      until: '2099-01-01',
    };
    for (const rules of [
      { exceptions: [exception] },
      { levels: { 'key-exported': 'off' } },
      { levels: { 'key-exported': 'low' } },
    ])
      assert.deepEqual(alarms(auditEvents(events, rules)), []);
  });

  describe('after a review', () => {
    /** The review is written after five keys, one every six days. */
    const isOpenAfter = (more: Scenario, wait = 0): boolean => {
      let to = 0;
      const { events } = play((cluster) => {
        cluster.pass(wait * daySeconds);
        steal(cluster, 5, 6);
        to = Number(cluster.now);
        more(cluster);
      });
      return alarms(auditEvents(events, reviewsOf(auditEvents(events, {}, { to })))).length > 0;
    };

    it('reopens the incident at three times the rate, however late the routine began', () => {
      for (const wait of [0, 20])
        assert.deepEqual(
          [6, 3, 2].map((pause) => isOpenAfter((cluster) => steal(cluster, 6, pause, 200), wait)),
          [false, false, true],
        );
    });

    it('reopens the incident for another wrapping key or user', () => {
      assert.ok(isOpenAfter((cluster) => steal(cluster, 1, 6, 200, 78)));
      assert.ok(
        isOpenAfter((cluster) =>
          asUser(cluster, 'signing_app', (client) => client.exportKey(200, 77)),
        ),
      );
    });
  });
});

describe('the minimum level for a routine export after wrong passwords', () => {
  const exportAfterRefusals =
    (count: number, pause = 0): Scenario =>
    (cluster) => {
      daily(cluster, 9, () => exportKeys(cluster, [7], 77));
      times(count, () => {
        guessPassword(cluster, user, 1);
        cluster.pass(pause);
      });
      exportKeys(cluster, [7], 77);
    };

  it('is high after three or more, however slowly they came', () => {
    assert.deepEqual(
      [exportAfterRefusals(2), exportAfterRefusals(3), exportAfterRefusals(3, 5 * hourSeconds)].map(
        (scenario) => alarms(auditScenario(scenario)),
      ),
      [[], ['high key-exported'], ['high key-exported']],
    );
  });

  it('still applies after the routine has been reviewed', () => {
    const cluster = play((simulated) => {
      simulated.pass(20 * daySeconds);
      exportAfterRefusals(3)(simulated);
    });
    const rules = reviewsOf(auditEvents(cluster.events, {}, { to: daysBefore(cluster, 0.5) }));
    assert.deepEqual(alarms(auditEvents(cluster.events, rules)), ['high key-exported']);
  });

  it('gives one high incident if it happens every day', () => {
    const { incidents } = auditScenario((cluster) =>
      daily(cluster, 9, () => {
        guessPassword(cluster, user, 3);
        exportKeys(cluster, [7], 77);
      }),
    );
    assert.deepEqual(
      incidents.map(({ level }) => level),
      ['high'],
    );
  });
});

describe('the minimum level for a slow password spray', () => {
  const spray =
    (count: number, hours: number): Scenario =>
    (cluster) =>
      times(count, (at) => {
        guessPassword(cluster, `name${at}`, 1);
        cluster.pass(hours * hourSeconds);
      });

  it('is medium once five names are refused within 30 days', () => {
    assert.deepEqual(
      [spray(4, 24), spray(5, 7 * 24), spray(9, 8 * 24)].map((scenario) =>
        alarms(auditScenario(scenario)),
      ),
      [[], ['medium password-spray'], []],
    );
  });

  it('does not count a name that logs in, or is created later', () => {
    const nameCreatedLater: Scenario = (cluster) => {
      spray(5, 48)(cluster);
      asUser(cluster, 'security_officer', (admin) => admin.createUser('name2'));
    };
    const nameThatLogsIn: Scenario = (cluster) => {
      spray(4, 48)(cluster);
      guessPassword(cluster, user, 1);
      cluster.pass(daySeconds);
      asUser(cluster, user);
    };
    for (const scenario of [nameCreatedLater, nameThatLogsIn])
      assert.ok(!alarms(auditScenario(scenario)).includes('medium password-spray'));
  });

  it('keeps the incident’s id from day to day, and fails no further nightly run @slow', () => {
    const cluster = play(spray(40 * 8, 3));
    const ids = times(
      38,
      (day) =>
        auditEvents(cluster.events, {}, { to: daysBefore(cluster, day) }).incidents.at(-1)?.id,
    );
    assert.deepEqual(ids, Array<unknown>(38).fill(ids[0]));
    assert.deepEqual(alarms(auditEvents(cluster.events)), ['medium password-spray']);
    assert.equal(failingNights(cluster, 37), 0);
  });

  /** Sprays further names at each pace: how many, and the hours between them. */
  const sprays = (...paces: (readonly [number, number])[]): SimulatedCluster =>
    play((cluster) => {
      cluster.pass(16 * daySeconds);
      for (const [round, [count, hours]] of paces.entries())
        times(count, (at) => {
          guessPassword(cluster, `name${round}_${at}`, 1);
          cluster.pass(hours * hourSeconds);
        });
    });

  it('gives one incident in the first ten days, and fails no further nightly run', () => {
    const cluster = sprays([10 * 8, 3]);
    assert.deepEqual(alarms(auditEvents(cluster.events)), ['medium password-spray']);
    assert.equal(failingNights(cluster, 7), 0);
  });

  it('fails a nightly run if the spray gets much faster, or begins again @slow', () => {
    assert.ok(failingNights(sprays([20, 24], [5 * 8, 3]), 5) > 0);
    assert.ok(failingNights(sprays([16, 6], [1, 240], [24, 6]), 6) > 0);
  });

  it('gives an incident that a review closes until a further name is refused', () => {
    const cluster = play(spray(8, 48));
    const openAfter = (days: number) =>
      alarms(
        auditEvents(
          cluster.events,
          reviewsOf(auditEvents(cluster.events, {}, { to: daysBefore(cluster, days) })),
        ),
      );
    assert.deepEqual([0, 3].map(openAfter), [[], ['medium password-spray']]);
  });
});
