import assert from 'node:assert/strict';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import {
  decideGate,
  narrowVerdict,
  type Verdict,
  withoutReported,
} from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { schemaFaults } from '../../../../fixtures/reportSchema';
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
} from './scenario';

function reset(cluster: SimulatedCluster, user = 'payments_app'): void {
  asUser(cluster, 'security_officer', (client) => client.changePassword(user));
}

function theft(cluster: SimulatedCluster): void {
  reset(cluster);
  exportKeys(cluster, [7], 77);
}

const headlines = ({ incidents }: Verdict): readonly string[] =>
  incidents.map(({ headline }) => headline);

describe('an incident', () => {
  it('combines a reset, a login and an export', () => {
    const { incidents } = auditScenario(theft);
    const [incident = assert.fail()] = incidents;
    assert.deepEqual(headlines(auditScenario(theft)), [
      'payments_app exported key 7, after security_officer reset the password of payments_app',
    ]);
    assert.deepEqual(
      incident.steps.map(({ sentence }) => sentence),
      [
        'security_officer reset the password of payments_app.',
        'payments_app exported key 7, wrapped with key 77.',
      ],
    );
    assert.deepEqual(
      incident.findings.map(({ level }) => level),
      ['high', 'low'],
    );
    assert.deepEqual(
      [incident.level, incident.users, incident.keys],
      ['high', ['payments_app', 'security_officer'], ['7', '77']],
    );
    assert.ok(incident.innocent !== '' && incident.advice !== '');
  });

  it('names the user only once in its headline', () => {
    const verdict = auditScenario((cluster) =>
      asUser(cluster, 'payments_app', (client) => {
        client.exportKey(7, 77);
        client.deleteKey(7);
      }),
    );
    assert.deepEqual(headlines(verdict), ['payments_app exported key 7, then deleted key 7']);
    const shared = auditScenario((cluster) =>
      asUser(cluster, 'admin', (client) => client.changePassword('signing_app')),
    );
    assert.deepEqual(headlines(shared), [
      'The shared admin account logged in, then reset the password of signing_app',
    ]);
  });

  it('does not give a user’s own password change as a cause in its headline, and repeats no reason', () => {
    const { incidents } = auditScenario((cluster) => {
      daily(cluster, 9, () => asUser(cluster, 'payments_app', (client) => client.makeTokenKey()));
      asUser(cluster, 'payments_app', (client) => {
        client.changePassword('payments_app');
        client.deleteKey(8);
        client.exportKey(7, 77);
      });
    });
    assert.equal(incidents[0]?.headline, 'payments_app exported key 7, after it deleted key 8');
    assert.equal(incidents[0].why.match(/It normally/g)?.length, 1);
  });

  it('joins overlapping findings with “and”, not “then”', () => {
    const verdict = auditScenario((cluster) =>
      asUser(cluster, 'payments_app', (client) => {
        client.exportKey(7, 77);
        client.deleteKey(8);
        client.exportKey(9, 77);
      }),
    );
    assert.deepEqual(headlines(verdict), ['payments_app exported keys 7 and 9, and deleted key 8']);
  });

  it('includes a password reset, and keeps its id when resets become routine for the admin', () => {
    const resets = (cluster: SimulatedCluster, days: number): void => {
      cluster.pass(daySeconds);
      daily(cluster, days, () => reset(cluster, 'signing_app'));
    };
    const [before, after] = [0, 9].map((days) =>
      auditScenario((cluster) => {
        resets(cluster, 1);
        theft(cluster);
        resets(cluster, days);
      }),
    );
    assert.ok(after?.routine.some(({ verb }) => verb === 'resetPassword'));
    assert.deepEqual(
      after?.incidents.map(({ id, headline }) => [id, headline]),
      before?.incidents.map(({ id, headline }) => [id, headline]),
    );
  });

  it('links findings that share a login however far apart, but not those that share only an HSM', () => {
    const inOneLogin = auditScenario((cluster) =>
      asUser(cluster, 'payments_app', (client) => {
        client.exportKey(7, 77);
        cluster.pass(5 * hourSeconds);
        client.deleteKey(8);
      }),
    );
    const apart = auditScenario((cluster) => {
      exportKeys(cluster, [7], 77);
      asUser(cluster, 'signing_app', (client) => client.deleteKey(8));
    });
    assert.deepEqual([inOneLogin.incidents.length, apart.incidents.length], [1, 2]);
  });

  it('is ranked by whether it is ongoing, then by level, number of rules and recency', () => {
    const steps: readonly Scenario[] = [
      (cluster) => {
        guessPassword(cluster, 'payments_app', 4);
        exportKeys(cluster, [7], 77);
      },
      (cluster) => exportKeys(cluster, [8], 77),
      (cluster) => exportKeys(cluster, [9], 77),
      (cluster) => asUser(cluster, 'archive_app', (client) => client.deleteKey(10)),
      (cluster) => times(5, (index) => guessPassword(cluster, `user${index}`, 1)),
    ];
    const verdict = auditScenario((cluster) => {
      for (const step of steps) {
        cluster.pass(2 * hourSeconds);
        step(cluster);
      }
    });
    assert.deepEqual(
      headlines(verdict).map((one) => /names|key \d+/.exec(one)?.[0]),
      ['names', 'key 7', 'key 9', 'key 8', 'key 10'],
    );
    assert.deepEqual(
      [...new Set(verdict.findings.flatMap(({ incident }) => incident ?? []))],
      verdict.incidents.map(({ id }) => id),
    );
  });

  it('with one high finding ranks above one with two medium findings', () => {
    const { incidents } = auditScenario((cluster) => {
      exportKeys(cluster, [7], 77);
      cluster.pass(2 * hourSeconds);
      guessPassword(cluster, 'archive_app', 4);
      asUser(cluster, 'archive_app', (client) => client.deleteKey(10));
    });
    assert.deepEqual(
      incidents.map(({ findings }) => findings.map(({ level }) => level)),
      [['high'], ['medium', 'medium']],
    );
  });

  it('keeps its id and its steps in a period that includes only its end', () => {
    const { events } = play(theft);
    const [whole = assert.fail()] = auditEvents(events).incidents;
    const verdict = auditEvents(events, {}, { from: whole.lastUsecs });
    const [late] = verdict.incidents;
    assert.deepEqual(
      [late?.id, late?.headline, late?.steps.length, late?.part?.findings.length],
      [whole.id, whole.headline, whole.steps.length, 1],
    );
    // Findings from before the period do not count as new against a baseline.
    assert.deepEqual(withoutReported(verdict, new Set(verdict.findings)).incidents, []);
  });
});

describe('a review', () => {
  const [incident = assert.fail()] = auditScenario(theft).incidents;
  const rules = withReview('', incident, 'Planned');
  const auditAfterTheft = (scenario: Scenario, text: object | string = rules): Verdict =>
    auditScenario((cluster) => {
      theft(cluster);
      scenario(cluster);
    }, text);

  it('closes its incident and no other', () => {
    assert.deepEqual(schemaFaults('rules', rules), []);
    assert.equal(
      decideGate(
        auditAfterTheft((cluster) => cluster.pass(30 * daySeconds)),
        'medium',
      ),
      'pass',
    );
    const verdict = auditAfterTheft((cluster) => {
      cluster.pass(daySeconds);
      asUser(cluster, 'signing_app', (client) => client.deleteKey(8));
    });
    assert.deepEqual(
      verdict.incidents.map(({ review }) => review?.reason),
      [undefined, 'Planned'],
    );
    assert.deepEqual(
      [decideGate(verdict, 'high'), decideGate(verdict, 'medium')],
      ['pass', 'fail'],
    );
  });

  it('lapses once the incident gains a finding, whether it gives a count or a time', () => {
    const {
      reviews: [both],
    } = JSON.parse(rules) as { reviews: [object] };
    for (const review of [
      { ...both, through: undefined },
      { ...both, findings: undefined },
    ]) {
      assert.equal(
        decideGate(
          auditAfterTheft(() => undefined, { reviews: [review] }),
          'high',
        ),
        'pass',
      );
      const verdict = auditAfterTheft(
        (cluster) => asUser(cluster, 'payments_app', (client) => client.deleteKey(7)),
        { reviews: [review] },
      );
      const [{ id, lapsedReview } = assert.fail()] = verdict.incidents;
      assert.deepEqual(
        [id, lapsedReview?.reason, decideGate(verdict, 'high')],
        [incident.id, 'Planned', 'fail'],
      );
    }
  });
});

describe('a verdict', () => {
  it('matches a search by any command of a finding, not only by its evidence', () => {
    const verdict = auditScenario((cluster) => exportKeys(cluster, [7, 8, 9], 77));
    const [{ events, allEvents } = assert.fail()] = verdict.findings;
    const middle = allEvents.find((event) => !events.includes(event));
    assert.deepEqual(alarms(narrowVerdict(verdict, (event) => event === middle)), [
      'high key-exported',
    ]);
    assert.deepEqual(narrowVerdict(verdict, () => false).incidents, []);
  });

  it('on a part of the logs leaves out what the rest could explain, and says so', () => {
    const verdict = auditScenario(
      (cluster) => {
        exportKeys(cluster, [7, 8], 77);
        guessPassword(cluster, 'signing_app', 5);
      },
      {},
      { isPart: true },
    );
    assert.deepEqual(alarms(verdict), ['high refused-logins']);
    const reason = verdict.notTested.find(({ rule }) => rule.id === 'key-exported')?.reason;
    assert.match(reason ?? '', /Such commands in the loaded part: 2\.$/);
  });

  it('says which rules a short log cannot decide, and still passes the gate', () => {
    const verdict = auditScenario(() => undefined);
    const reasons = new Map(verdict.notTested.map(({ rule, reason }) => [rule.id, reason]));
    assert.match(reasons.get('dormant-user') ?? '', /needs 90 days .* 2 days\.$/);
    assert.match(reasons.get('user-without-quorum') ?? '', /does not show that a quorum was set/);
    assert.equal(decideGate(verdict, 'medium'), 'pass');
  });

  it('reports no missing events if the HSMs cannot be told apart', () => {
    const { events } = play((cluster) => times(9, () => asUser(cluster, 'signing_app')));
    const alike = [0, 1]
      .flatMap(() => events[0]!)
      .map(({ text }, index, { length }) =>
        index < length / 2
          ? text
          : text.replace(/(usecs:\d+)\d/, '$17').replace('signing_app', 'payments_app'),
      );
    const text = alike.filter((_, index) => index !== 20).join('\n\n');
    const record = new ClusterRecord([{ table: AuditLog.of(`${text}\n`).table, name: 'archive' }]);
    assert.ok(record.isMixed);
    const { findings, notTested } = atOnce(buildVerdict(record, defaultRules.rules));
    for (const id of ['events-missing', 'hsm-silent', 'user-on-some-hsms', 'masked-copy-out']) {
      assert.ok(!findings.some(({ rule }) => rule.id === id), id);
      assert.match(notTested.find(({ rule }) => rule.id === id)?.reason ?? '', /which HSM/, id);
    }
  });
});
