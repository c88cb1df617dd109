import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { subtractBaseline } from '../../../../../src/cli/audit/alerts';
import { parseBaseline } from '../../../../../src/cli/audit/sarifBaseline';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import {
  decideGate,
  openIncidents,
  type Verdict,
} from '../../../../../src/cluster/findings/verdict';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { projectRoot } from '../../../../host/projectPaths';
import { coincidence, failingJob } from '../scenarios/repeatedWork';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  guessPassword,
  auditScenario,
  times,
  asUser,
  type Scenario,
} from '../scenarios/scenario';
import { upgradeBaseline } from '../../../../../src/cli/audit/baselineUpgrade';

const headlines = (verdict: Verdict): readonly string[] =>
  openIncidents(verdict).map(({ headline }) => headline);

function readReleasedFile(file: string): Buffer {
  return readFileSync(path.join(projectRoot, 'test/fixtures/released/verdicts-0.3.0', file));
}

/** In time order. */
function reviewsOf(name: string): readonly object[] {
  return (JSON.parse(readReleasedFile(`${name}.json`).toString()) as { reviews: object[] }).reviews;
}

function subtractReleasedBaseline(verdict: Verdict, name: string): Verdict {
  const stored = parseBaseline(gunzipSync(readReleasedFile(`${name}.sarif.gz`)).toString());
  return subtractBaseline(verdict, upgradeBaseline(stored, verdict), []);
}

describe('findings in the same hour', () => {
  it('are separate incidents if they share only an HSM', () => {
    const verdict = auditScenario(coincidence);
    assert.deepEqual(headlines(verdict), [
      'hsm-aaaaaaaaaaa restarted',
      'payments_app deleted key 262145',
    ]);
    assert.equal(verdict.changes[0]?.headline, 'security_officer created ana');
  });

  it('are not closed by the review of one of them', () => {
    const { incidents } = auditScenario(coincidence);
    for (const incident of incidents)
      assert.equal(
        headlines(auditScenario(coincidence, withReview('', incident, 'Planned'))).length,
        1,
      );
  });

  it('are one incident if they share a user, but share the headline only if they share a login', () => {
    const { incidents } = auditScenario((cluster) => {
      asUser(cluster, 'payments_app', (client) => client.exportKey(7, 77));
      asUser(cluster, 'payments_app', (client) => client.deleteKey(8));
    });
    assert.deepEqual(
      incidents.map(({ headline, steps }) => [headline, steps.length]),
      [['payments_app exported key 7', 2]],
    );
  });

  it('share the headline if the first deleted the wrapping key that the second used', () => {
    const verdict = auditScenario((cluster) => {
      asUser(cluster, 'signing_app', (client) => client.deleteKey(77));
      asUser(cluster, 'payments_app', (client) => client.exportKey(7, 77));
    });
    assert.deepEqual(headlines(verdict), [
      'payments_app exported key 7, after signing_app deleted key 77',
    ]);
  });

  it('do not share the headline just because the first created the user of the second', () => {
    for (const isReset of [false, true]) {
      const verdict = auditScenario((cluster) => {
        asUser(cluster, 'security_officer', (client) => {
          client.createUser('ana');
          if (isReset) client.changePassword('ana');
        });
        asUser(cluster, 'ana', (client) => client.exportKey(7, 77));
      });
      assert.deepEqual(headlines(verdict), ['ana exported key 7']);
    }
  });

  it('do not share the headline just because a key handle was reused', () => {
    const { incidents } = auditScenario((cluster) => {
      const key = asUser(cluster, 'signing_app', (client) => client.makeTokenKey());
      cluster.pass(2 * daySeconds);
      asUser(cluster, 'signing_app', (client) => client.deleteKey(key));
      writeCommand(cluster, { name: 'CN_GENERATE_KEY', code: 0x17 }, key);
      asUser(cluster, 'payments_app', (client) => client.exportKey(key, 77));
    });
    assert.match(incidents[0]?.headline ?? '', /^payments_app exported key \d+$/);
  });

  it('include a change to a user only if it was made in the same login', () => {
    const verdict = auditScenario((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.createUser('ana'));
      guessPassword(cluster, 'security_officer', 5);
      asUser(cluster, 'security_officer', (client) => client.createUser('bob'));
    });
    assert.deepEqual(headlines(verdict), [
      'security_officer logged in after 5 refusals, then created bob',
    ]);
  });

  it('leave an account’s deletion between two commands out of the headline', () => {
    const verdict = auditScenario((cluster) => {
      for (const [at, user] of ['signing_app', 'archive_app'].entries()) {
        asUser(cluster, user, (client) => client.deleteKey(7 + at));
        asUser(cluster, 'security_officer', (client) => client.deleteUser(user));
      }
    });
    assert.deepEqual(headlines(verdict), ['signing_app and archive_app deleted keys 7 and 8']);
  });

  it('are not linked to a short-lived user just because they have the same admin', () => {
    const { incidents } = auditScenario((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.createUser('temp'));
      cluster.pass(5 * hourSeconds);
      asUser(cluster, 'security_officer', (client) => client.changePassword('admin'));
      cluster.pass(5 * hourSeconds);
      asUser(cluster, 'security_officer', (client) => client.deleteUser('temp'));
    });
    assert.equal(incidents.length, 2);
  });
});

describe('users who are locked out by new passwords', () => {
  const users = ['payments_app', 'signing_app', 'archive_app'];
  const reset = (cluster: SimulatedCluster, admin: string): void =>
    asUser(cluster, admin, (client) => users.forEach((user) => client.changePassword(user)));

  it('come first in the headline, followed by the reset that locked them out and not the repair', () => {
    const verdict = auditScenario((cluster) => {
      reset(cluster, 'security_officer');
      times(4, () => {
        for (const user of users) guessPassword(cluster, user, 3);
        cluster.pass(hourSeconds / 2);
      });
      reset(cluster, 'backup_officer');
      for (const user of users) asUser(cluster, user);
      cluster.pass(daySeconds);
    });
    assert.deepEqual(headlines(verdict), [
      '3 users were refused 36 times and probably locked out, after security_officer reset the passwords of 3 users',
    ]);
  });

  /** The headline after each user was refused a number of times, and then whatever follows. */
  const headlineAfter = (count: number, then: Scenario): string | undefined =>
    headlines(
      auditScenario((cluster) => {
        reset(cluster, 'security_officer');
        for (const user of users) guessPassword(cluster, user, count);
        then(cluster);
      }),
    )[0];

  it('come first in the headline whether they are still locked out or were unlocked within minutes', () => {
    const repair: Scenario = (cluster) => {
      reset(cluster, 'security_officer');
      for (const user of users) asUser(cluster, user);
    };
    for (const then of [repair, () => undefined])
      assert.match(
        headlineAfter(6, then) ?? '',
        /^3 users were refused 18 times and probably locked out, after/,
      );
  });

  it('are not called locked out after four wrong passwords, or if they log in without a reset', () => {
    const logIn: Scenario = (cluster) => users.forEach((user) => asUser(cluster, user));
    for (const headline of [headlineAfter(4, () => undefined), headlineAfter(6, logIn)])
      assert.doesNotMatch(headline ?? 'locked', /locked/);
  });
});

describe('the reviews and baselines of version 0.3.0 for three incidents that are now one', () => {
  const reviews = reviewsOf('failing-job');

  it('close the incident only if each of the three was reviewed @slow', () => {
    const without = (at: number) =>
      auditScenario(failingJob, { reviews: reviews.toSpliced(at, 1) });
    assert.deepEqual(
      [0, 1, 2, 3].map((at) => [headlines(without(at)).length, decideGate(without(at), 'medium')]),
      [
        [1, 'fail'],
        [1, 'fail'],
        [1, 'fail'],
        [0, 'pass'],
      ],
    );
    assert.doesNotMatch(without(3).notes.join(), /no longer an incident/);
  });

  it('do not cover a fourth occurrence', () => {
    const again = (rules?: object) => auditScenario((cluster) => failingJob(cluster, 4), rules);
    assert.equal(decideGate(again({ reviews }), 'medium'), 'fail');
    assert.equal(decideGate(subtractReleasedBaseline(again(), 'failing-job'), 'medium'), 'fail');
  });

  it('leave no new incident against the baseline, even if it lacks a reviewed part', () => {
    for (const [name, rules] of [
      ['failing-job', {}],
      ['failing-job-reviewed-once', { reviews: reviews.slice(0, 1) }],
    ] as const) {
      const news = subtractReleasedBaseline(auditScenario(failingJob, rules), name);
      assert.deepEqual([headlines(news), decideGate(news, 'low')], [[], 'pass']);
    }
  });

  it('close the incident in a period that has only reviewed parts', () => {
    const from = auditScenario(failingJob).incidents[0]!.findings.at(-1)!.timeUsecs;
    assert.deepEqual(
      headlines(auditScenario(failingJob, { reviews: reviews.slice(2) }, { from })),
      [],
    );
  });
});

describe('the review and baseline of version 0.3.0 for an incident that is now two and a minor change', () => {
  it('close both incidents and the change', () => {
    const verdict = auditScenario(coincidence, { reviews: reviewsOf('coincidence') });
    assert.deepEqual([verdict.incidents.length, headlines(verdict)], [2, []]);
    assert.ok(!verdict.changes.some(({ users }) => users.includes('ana')));
    assert.doesNotMatch(verdict.notes.join(), /no longer an incident/);
  });

  it('leave no new incident against the baseline', () => {
    const news = subtractReleasedBaseline(auditScenario(coincidence), 'coincidence');
    assert.deepEqual([headlines(news), decideGate(news, 'low')], [[], 'pass']);
    assert.doesNotMatch(news.notes.join(), /no longer an incident/);
  });
});
