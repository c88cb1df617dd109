import assert from 'node:assert/strict';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { decideGate, type Verdict } from '../../../../../src/cluster/findings/verdict';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { failingJob } from '../scenarios/repeatedWork';
import {
  daySeconds,
  hourSeconds,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  times,
  asUser,
  type Scenario,
} from '../scenarios/scenario';

const headlines = ({ incidents }: Verdict): readonly string[] =>
  incidents.map(({ headline }) => headline);

/** The number of incidents when these happen, half a day apart. */
function countOf(...steps: readonly Scenario[]): number {
  return auditScenario((cluster) => {
    for (const step of steps) {
      step(cluster);
      cluster.pass(12 * hourSeconds);
    }
  }).incidents.length;
}

describe('an incident that recurs', () => {
  it('is one incident with a count, and has a step for each time', () => {
    const [incident, ...others] = auditScenario(failingJob).incidents;
    assert.deepEqual(
      [incident?.headline, incident?.steps.length, others],
      ['archive_app was refused 18 times in 24 hours, on 3 occasions', 3, []],
    );
  });

  it('stays one incident if the thresholds for bursts are lowered', () => {
    const { incidents } = auditScenario(failingJob, {
      thresholds: { burstKeys: 1, burstFactor: 1 },
    });
    assert.equal(incidents.length, 1);
  });

  it('keeps the id of the first time, and ranks by the last', () => {
    const [first] = auditScenario((cluster) => failingJob(cluster, 1)).incidents;
    const { incidents } = auditScenario((cluster) => {
      failingJob(cluster, 1);
      guessPassword(cluster, 'signing_app', 6);
      cluster.pass(2 * hourSeconds);
      asUser(cluster, 'signing_app');
      failingJob(cluster, 1);
    });
    assert.deepEqual([incidents.length, incidents[0]?.id], [2, first?.id]);
  });

  it('counts the earlier occurrences when the latest is ongoing', () => {
    const { incidents } = auditScenario((cluster) => {
      failingJob(cluster, 2);
      guessPassword(cluster, 'archive_app', 6);
    });
    assert.deepEqual(
      incidents.map(({ level, group, findings }) => [level, group, findings.length]),
      [['high', 'now', 3]],
    );
  });

  it('does not include an occasion that is three times as large', () => {
    const tries = (count: number) => (cluster: SimulatedCluster) =>
      guessPassword(cluster, 'nobody', count);
    assert.deepEqual(
      [17, 18].map((count) => countOf(tries(6), tries(count))),
      [1, 2],
    );
  });

  it('does not include the export of another key, or one under another wrapping key', () => {
    const wrap = (key: number, wrapping: number) => (cluster: SimulatedCluster) =>
      exportKeys(cluster, [key], wrapping);
    assert.deepEqual(
      [wrap(7, 77), wrap(8, 77), wrap(7, 78)].map((next) => countOf(wrap(7, 77), next)),
      [1, 2, 2],
    );
  });

  it('does not include a second login after many wrong passwords', () => {
    const guessAndLogIn = (cluster: SimulatedCluster): void => {
      guessPassword(cluster, 'signing_app', 6);
      asUser(cluster, 'signing_app');
    };
    assert.equal(countOf(guessAndLogIn, guessAndLogIn), 2);
  });

  it('is a separate incident each time if the rules file sets the rule’s level', () => {
    assert.equal(
      auditScenario(failingJob, { levels: { 'refused-logins': 'high' } }).incidents.length,
      3,
    );
  });
});

describe('the same change by members of a family', () => {
  /** Six tenants get a key each. Then three of them, or two and `other`, each do something with it. */
  const tenantHeadlines = (
    verb: 'deleteKey' | 'exportKey',
    other?: (cluster: SimulatedCluster) => void,
  ) =>
    headlines(
      auditScenario((cluster) => {
        const keys: number[] = [];
        daily(cluster, 6, (day) => {
          asUser(cluster, 'security_officer', (client) => client.createUser(`tenant_${day}`));
          keys.push(asUser(cluster, `tenant_${day}`, (client) => client.makeTokenKey()));
        });
        cluster.pass(3 * daySeconds);
        times(other ? 2 : 3, (at) => {
          asUser(cluster, `tenant_${at}`, (client) => client[verb](keys[at]!, 77));
          cluster.pass(5 * hourSeconds);
        });
        other?.(cluster);
      }),
    );

  it('is one incident', () => {
    assert.deepEqual(tenantHeadlines('deleteKey'), ['3 users deleted 3 keys, on 3 occasions']);
  });

  it('is one incident if an admin removes each of them afterwards, as a routine', () => {
    const verdict = auditScenario(
      (cluster) => {
        daily(cluster, 6, (day) =>
          asUser(cluster, 'security_officer', (client) => client.createUser(`tenant_${day}`)),
        );
        times(3, (at) => {
          if (at < 2) asUser(cluster, `tenant_${at}`, (client) => client.deleteKey(7 + at));
          asUser(cluster, 'security_officer', (client) => client.deleteUser(`tenant_${at}`));
          cluster.pass(at < 2 ? 4 * daySeconds : hourSeconds);
        });
      },
      { levels: { 'short-lived-user': 'off' } },
    );
    assert.equal(verdict.incidents.length, 1);
  });

  it('is a separate incident for each exported key', () => {
    assert.equal(tenantHeadlines('exportKey').length, 3);
  });

  it('is reported separately for a member whose password has just been reset', () => {
    const found = tenantHeadlines('deleteKey', (cluster) => {
      asUser(cluster, 'security_officer', (client) => client.changePassword('tenant_5'));
      asUser(cluster, 'tenant_5', (client) => client.deleteKey(9));
    });
    assert.equal(
      found[0],
      'tenant_5 deleted key 9, after security_officer reset the password of tenant_5',
    );
  });

  it('is reported separately for a similarly named account that another admin created', () => {
    const found = tenantHeadlines('deleteKey', (cluster) => {
      asUser(cluster, 'backup_officer', (client) => client.createUser('tenant_9'));
      cluster.pass(daySeconds);
      asUser(cluster, 'tenant_9', (client) => client.deleteKey(9));
    });
    assert.ok(found.includes('tenant_9 deleted key 9'), found.join());
  });
});

describe('the review of an incident that has happened several times', () => {
  const auditAfterRuns = (runs: number, rules: object | string = {}, from?: number): Verdict =>
    auditScenario((cluster) => failingJob(cluster, runs), rules, { from });
  const reviewAfter = (runs: number): string =>
    withReview('', auditAfterRuns(runs).incidents[0]!, 'Known');

  it('closes it, until it happens again', () => {
    for (const runs of [1, 3]) {
      const [same, again] = [runs, runs + 1].map((count) =>
        auditAfterRuns(count, reviewAfter(runs)),
      );
      const [{ id, lapsedReview, news, findings } = assert.fail()] = again!.incidents;
      assert.deepEqual(
        [decideGate(same!, 'medium'), decideGate(again!, 'medium')],
        ['pass', 'fail'],
      );
      assert.deepEqual([id, lapsedReview?.reason], [same!.incidents[0]?.id, 'Known']);
      assert.match(news.join(), new RegExp(`^1 of its ${runs + 1} occasions, from 2026-`));
      assert.equal(findings.filter(({ review }) => review === undefined).length, 1);
    }
  });

  it('gives a step to the repeat that reopens it, however many were reviewed', () => {
    const recurringIncident = ({ incidents }: Verdict) =>
      incidents.find(({ findings }) => findings[1])!;
    const { steps, findings } = recurringIncident(
      auditAfterRuns(13, withReview('', recurringIncident(auditAfterRuns(12)), 'Known')),
    );
    assert.equal(steps.at(-1)?.timeUsecs, findings.at(-1)?.timeUsecs);
  });

  it('leaves later occasions open if it records only a time or only a number of findings', () => {
    const incident = auditAfterRuns(1).incidents[0]?.id;
    for (const limit of [{ findings: 9 }, { through: '2099-01-01T00:00:00Z' }]) {
      const verdict = auditAfterRuns(3, { reviews: [{ incident, reason: 'Known', ...limit }] });
      assert.match(verdict.incidents[0]?.news.join() ?? '', /^2 of its 3 occasions/);
    }
  });
});
