import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { groupOfOne } from '../../../../../src/cluster/findings/detect/observations';
import { gunzipSync } from 'node:zlib';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { idFromTime } from '../../../../../src/cluster/findings/incidents/incidentIds';
import { withReview, buildReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import type { Verdict, VerdictScope } from '../../../../../src/cluster/findings/verdict';
import { buildIncidentFooter } from '../../../../../src/cluster/findings/wording/incidentFooter';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { formatUtc } from '../../../../../src/log/time/moments';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { userList } from '../../../../fixtures/listings';
import { schemaFaults } from '../../../../fixtures/reportSchema';
import { opcodes, userTypes } from '../../../../../generators/sample/codes';
import { projectRoot } from '../../../../host/projectPaths';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  auditWithListings,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

type Version = 'today' | '0.1.0';

/** Reviews every incident as a version would write it. */
function reviewsOf({ incidents }: Verdict, version: Version): object {
  const reviews = incidents.map((incident) => {
    const through = `${formatUtc(incident.extent.latest).replace(' ', 'T')}Z`;
    const review = buildReview(incident, 'Planned');
    return version === 'today' ? review : { ...review, through, covers: undefined };
  });
  assert.deepEqual(schemaFaults('rules', JSON.stringify({ reviews })), []);
  return { reviews };
}

/** For each open incident, what is new since its review. */
function news({ incidents }: Verdict): readonly string[] {
  return incidents.flatMap(({ review, lapsedReview, news: incidentNews, headline }) =>
    review === undefined ? (lapsedReview === undefined ? headline : incidentNews.join('; ')) : [],
  );
}

function afterReview(version: Version, reviewed: Scenario, then: Scenario): Verdict {
  return auditScenario(inTurn(reviewed, then), reviewsOf(auditScenario(reviewed), version));
}

const inTurn =
  (...parts: readonly Scenario[]): Scenario =>
  (cluster) => {
    for (const part of parts) part(cluster);
  };

const days =
  (count: number): Scenario =>
  (cluster) =>
    cluster.pass(count * daySeconds);

const createAdmin = (cluster: SimulatedCluster, name: string): void =>
  asUser(cluster, 'security_officer', (client) => client.createUser(name, userTypes.cryptoOfficer));

function run(cluster: SimulatedCluster, name: string): void {
  asUser(cluster, 'security_officer', (client) => client.createUser(name));
  asUser(cluster, name, (client) => {
    const [key = 0, wrapping = 0] = times(2, () => client.makeTokenKey());
    client.exportKey(key, wrapping);
  });
  asUser(cluster, 'security_officer', (client) => client.deleteUser(name));
}

for (const version of ['today', '0.1.0'] as const) {
  describe(`a review as it is written ${version === 'today' ? 'today' : 'by version 0.1.0'}`, () => {
    const after = (reviewed: Scenario, then: Scenario) =>
      news(afterReview(version, reviewed, then));
    const oneExport = inTurn(days(20), (cluster) => exportKeys(cluster, [7], 77));
    const repeatSlowly = (
      cluster: SimulatedCluster,
      count: number,
      work: (at: number) => unknown,
    ) =>
      times(count, (at) => {
        cluster.pass(55 * 60);
        work(at);
      });

    it('covers all commands that were seen', () => {
      const many: Scenario = (cluster) =>
        exportKeys(
          cluster,
          times(30, (at) => 100 + at),
          77,
        );
      assert.deepEqual(
        after(many, (cluster) => cluster.pass(daySeconds)),
        [],
      );
    });

    it('does not cover further keys that are exported within the hour', () => {
      const more: Scenario = (cluster) =>
        repeatSlowly(cluster, 2, (at) => exportKeys(cluster, [8 + at], 77));
      assert.deepEqual(after(oneExport, more), ['keys 8 and 9']);
    });

    it('does not cover another wrapping key', () => {
      const more: Scenario = (cluster) =>
        repeatSlowly(cluster, 1, () => exportKeys(cluster, [7], 78));
      assert.deepEqual(after(oneExport, more), ['wrapping with key 78']);
    });

    it('does not cover a deleted admin who is created again', () => {
      const deletion: Scenario = (cluster) => {
        createAdmin(cluster, 'bob');
        cluster.pass(2 * daySeconds);
        asUser(cluster, 'security_officer', (client) => client.deleteUser('bob'));
      };
      const again: Scenario = (cluster) =>
        repeatSlowly(cluster, 1, () => createAdmin(cluster, 'bob'));
      assert.deepEqual(after(deletion, again), ['the admin role']);
    });

    it('does not cover a further admin', () => {
      const bob: Scenario = (cluster) => createAdmin(cluster, 'bob');
      const mallory: Scenario = (cluster) =>
        repeatSlowly(cluster, 1, () => createAdmin(cluster, 'mallory'));
      assert.deepEqual(after(bob, mallory), ['user mallory']);
    });

    it('covers a habit of exporting the same key, but not one of exporting a different key each time', () => {
      const habit =
        (keyOn: (day: number) => number): Scenario =>
        (cluster) => {
          cluster.pass(daySeconds);
          daily(cluster, 10, (day) => exportKeys(cluster, [keyOn(day)], 77));
        };
      assert.deepEqual(
        after(
          oneExport,
          habit(() => 7),
        ),
        [],
      );
      assert.match(
        after(
          oneExport,
          habit((day) => 100 + day),
        ).join(),
        /^10 keys \(100, 101, /,
      );
    });

    it('covers further accounts of a family that do the same to their own new keys', () => {
      const job =
        (from: number): Scenario =>
        (cluster) =>
          daily(cluster, 10, (day) => run(cluster, `ci_${from + day}`));
      const reviewed = inTurn(days(20), job(100));
      assert.deepEqual(after(reviewed, job(200)), []);
      const theft: Scenario = (cluster) => {
        asUser(cluster, 'security_officer', (client) => client.createUser('ci_200'));
        asUser(cluster, 'ci_200', (client) => client.exportKey(7, client.makeTokenKey()));
        asUser(cluster, 'security_officer', (client) => client.deleteUser('ci_200'));
      };
      assert.match(after(reviewed, theft).join(), /key 7/);
    });

    it('covers more refusals until there are twice as many', () => {
      const reviewed: Scenario = (cluster) => guessPassword(cluster, 'signing_app', 10);
      const more =
        (count: number): Scenario =>
        (cluster) =>
          repeatSlowly(cluster, 1, () => guessPassword(cluster, 'signing_app', count));
      assert.deepEqual(
        [after(reviewed, more(9)), after(reviewed, more(10))],
        [[], ['10 more refusals']],
      );
    });

    it('covers more failed commands until there are twice as many', () => {
      const fail =
        (count: number): Scenario =>
        (cluster) =>
          times(count, () => writeCommand(cluster, opcodes.wrapKey, 7, 198));
      const more =
        (count: number): Scenario =>
        (cluster) =>
          repeatSlowly(cluster, 1, () => fail(count)(cluster));
      assert.deepEqual(
        [after(fail(6), more(5)), after(fail(6), more(6))],
        [[], ['6 more refusals']],
      );
    });

    it('covers a job that is refused every few hours until its refusals double', () => {
      const job =
        (runs: number): Scenario =>
        (cluster) =>
          times(runs, () => {
            cluster.pass(3 * hourSeconds);
            guessPassword(cluster, 'signing_app', 1);
          });
      const reviewed = inTurn(days(20), job(16));
      assert.deepEqual(
        [after(reviewed, job(8)), after(reviewed, job(16))],
        [[], ['16 more refusals']],
      );
    });

    it('does not cover another change of the quorum', () => {
      const change: Scenario = (cluster) =>
        repeatSlowly(cluster, 1, () =>
          asUser(cluster, 'security_officer', (one) => one.setQuorum()),
        );
      assert.deepEqual(after(change, change), ['another change of the quorum']);
    });

    it('does not cover further gaps, even if they become a habit', () => {
      const { events } = play((cluster) =>
        daily(cluster, 30, () => asUser(cluster, 'payments_app')),
      );
      const without = (gaps: number) =>
        events.map((all, hsm) => {
          const cut = times(gaps, (at) => all.length - 55 + 10 * at);
          return hsm === 0 ? all.filter((_, at) => !cut.includes(at)) : all;
        });
      const rules = reviewsOf(auditEvents(without(1)), version);
      assert.deepEqual(news(auditEvents(without(5), rules)), ['4 more missing events']);
    });

    it('does not cover a gap that has grown', () => {
      const { events } = play((cluster) =>
        daily(cluster, 9, () => asUser(cluster, 'payments_app')),
      );
      const without = (count: number) =>
        events.map((all, hsm) => (hsm === 0 ? all.toSpliced(all.length - 20, count) : all));
      const rules = reviewsOf(auditEvents(without(1)), version);
      assert.deepEqual(news(auditEvents(without(1), rules)), []);
      assert.match(news(auditEvents(without(16), rules)).join(), /^1[56] more missing events$/);
    });

    it('does not cover a user who is locked again', () => {
      const files = { users: userList({ username: 'payments_app', locked: 'true' }) };
      const login = inTurn((cluster) => asUser(cluster, 'payments_app'), days(1));
      const rules = reviewsOf(auditWithListings(play(login), files), version);
      const later = (then: Scenario) =>
        news(auditWithListings(play(inTurn(login, days(1), then)), files, rules));
      assert.deepEqual(
        [later(() => undefined), later(login)],
        [[], ['another lockout of payments_app']],
      );
    });
  });
}

describe('a review', () => {
  const oneExport: Scenario = (cluster) => exportKeys(cluster, [7], 77);

  it('does not cover the very next command, and the incident says what is new', () => {
    const { incidents } = afterReview('today', oneExport, (cluster) =>
      exportKeys(cluster, [8], 77),
    );
    const { explanations } = buildIncidentFooter(incidents[0] ?? assert.fail());
    assert.deepEqual(explanations[0], { label: 'New since review', text: 'key 8.' });
  });

  it('without a time covers the given number of findings', () => {
    const [{ id } = assert.fail()] = auditScenario(oneExport).incidents;
    const reviews = [{ incident: id, findings: 1, reason: 'Planned' }];
    const verdict = auditScenario(
      inTurn(oneExport, (cluster) => exportKeys(cluster, [8], 77)),
      {
        reviews,
      },
    );
    assert.deepEqual(news(verdict), []);
  });

  it('does not cover a further new key if the rules file asks for each', () => {
    const levels = { 'key-created': 'high' };
    const make: Scenario = (cluster) => makeKeys(cluster, 1);
    const rules = { levels, ...reviewsOf(auditScenario(make, { levels }), 'today') };
    assert.match(news(auditScenario(inTurn(make, make), rules)).join(), /^key \d+$/);
  });

  it('does not cover a shorter retention', () => {
    const scopeWithRetention = (retentionDays: number): VerdictScope => {
      const observation = {
        rule: 'short-retention',
        subject: 'group',
        headline: 'Short',
        sentence: 'Short.',
      };
      const observations = [
        { ...observation, level: 'medium', amounts: { retentionDays } } as const,
      ];
      return {
        observed: [{ rules: [observation.rule], groups: () => observations.map(groupOfOne) }],
      };
    };
    const quiet = (): undefined => undefined;
    const rules = reviewsOf(auditScenario(quiet, {}, scopeWithRetention(14)), 'today');
    assert.deepEqual(
      [21, 14, 3].map((days) => news(auditScenario(quiet, rules, scopeWithRetention(days)))),
      [[], [], ['a retention of 3 days instead of 14']],
    );
  });

  it('gets a note when its incident has become routine', () => {
    const verdict = afterReview('today', oneExport, (cluster) =>
      daily(cluster, 10, () => oneExport(cluster)),
    );
    assert.deepEqual(verdict.incidents, []);
    assert.match(verdict.notes.join(), /^Reported earlier, and no longer an incident: 2026\S+\.$/);
  });

  it('does not close another incident that also lasts until the end of the log', () => {
    const jobsStop: Scenario = (cluster) => {
      daily(cluster, 21, (at) => {
        if (at < 19) asUser(cluster, 'signing_app');
        asUser(cluster, 'payments_app');
      });
      cluster.pass(3 * daySeconds);
    };
    const retired = auditScenario(jobsStop).incidents.find(({ users }) =>
      users.includes('signing_app'),
    )!;
    const where = { by: 'signing_app' };
    const verdict = auditScenario(jobsStop, {
      reviews: [buildReview(retired, 'Retired')],
      exceptions: [{ rule: 'routine-stopped', where, reason: 'Retired', until: '2099-01-01' }],
    });
    assert.deepEqual(news(verdict), ['payments_app has stopped logging in']);
  });

  it('closes a routine-stopped incident under an id from the job’s last key creation, but not an earlier one', () => {
    const jobPauses: Scenario = (cluster) =>
      daily(cluster, 27, (at) => (at < 21 || at > 24) && makeKeys(cluster, 1));
    const { incidents, history } = auditScenario(jobPauses);
    const creations = history.activities.find(({ verb }) => verb === 'create')!;
    const newsWithIdFrom = (act: number): readonly string[] => {
      const incident = idFromTime(creations.usecsAt(act), 'routine-stopped');
      assert.notEqual(incident, incidents[0]?.id);
      return news(
        auditScenario(jobPauses, {
          reviews: [{ ...buildReview(incidents[0]!, 'Planned'), incident }],
        }),
      );
    };
    assert.deepEqual([20, 19].map(newsWithIdFrom), [
      [],
      ['payments_app stopped logging in for 5 days'],
    ]);
  });

  it('gets a note when a newer list no longer shows the problem, but not when there is no list', () => {
    const cluster = play(days(1));
    const userFiles = (locked: string) => ({
      users: userList({ username: 'payments_app', locked }),
    });
    const rules = reviewsOf(auditWithListings(cluster, userFiles('true')), 'today');
    const hasNote = (files: Record<string, string>): boolean =>
      auditWithListings(cluster, files, rules)
        .notes.join()
        .includes('no longer an incident: user-locked-');
    assert.deepEqual([hasNote(userFiles('false')), hasNote({})], [true, false]);
  });

  it('finds its incident under the same id if the files are sorted newest first', () => {
    const folder = path.join(projectRoot, 'sample/cluster-sampledemo2');
    const logs = readdirSync(folder)
      .filter((file) => file.startsWith('hsm-'))
      .map((file) => {
        const text = gunzipSync(readFileSync(path.join(folder, file))).toString();
        return { name: file.replace(/\..*/, ''), events: text.trim().split(/\n+(?=Time)/) };
      });
    const ids = (order: (events: readonly string[]) => readonly string[]): readonly string[] => {
      const record = new ClusterRecord(
        logs.map(({ name, events }) => ({
          name,
          table: AuditLog.of(`${order(events).join('\n\n')}\n`).table,
        })),
      );
      return atOnce(buildVerdict(record, defaultRules.rules)).incidents.map(({ id }) => id);
    };
    const oldestFirst = ids((events) => events);
    assert.equal(oldestFirst.length, 10);
    assert.deepEqual(
      ids((events) => events.toReversed()),
      oldestFirst,
    );
  });
});

describe('an exception for the first occasion of a habit', () => {
  const openIncidentsAfter = (
    rule: string,
    where: object,
    work: (cluster: SimulatedCluster, at: number) => void,
  ) => {
    const habit = inTurn(days(20), (cluster) => daily(cluster, 10, (at) => work(cluster, at)));
    const exceptions = [{ rule, where, reason: 'Planned', until: '2099-01-01' }];
    return news(auditScenario(habit, { exceptions }));
  };

  it('does not hide later exports of other keys', () => {
    assert.deepEqual(
      openIncidentsAfter('key-exported', { key: 100 }, (cluster, at) =>
        exportKeys(cluster, [100 + at], 77),
      ),
      ['payments_app exported key 101, the first of 9 such occasions'],
    );
  });

  it('does not hide other short-lived users', () => {
    const headlines = openIncidentsAfter('short-lived-user', { user: 'bob' }, (cluster, at) =>
      asUser(cluster, 'security_officer', (client) => {
        client.createUser(at === 0 ? 'bob' : 'mallory');
        client.deleteUser(at === 0 ? 'bob' : 'mallory');
      }),
    );
    assert.match(headlines.join(), /^mallory existed for only .*, the first of 9 such occasions$/);
  });
});

describe('a review of an incident', () => {
  const theft: Scenario = (cluster) => {
    daily(cluster, 21, () => asUser(cluster, 'payments_app'));
    cluster.pass(12 * hourSeconds);
    asUser(cluster, 'payments_app');
    cluster.pass(600);
    exportKeys(cluster, [7], 77);
  };
  const without = { levels: { 'unusual-login': 'off' } };

  it('still applies, with the same id, if another detector adds an earlier step', () => {
    const [before = assert.fail()] = auditScenario(theft, without).incidents;
    const [unreviewed] = auditScenario(theft).incidents;
    const [now] = auditScenario(theft, withReview('', before, 'Planned')).incidents;
    assert.notEqual(unreviewed?.id, before.id);
    assert.deepEqual(
      [now?.id, now?.findings.length, now?.review?.reason],
      [before.id, 2, 'Planned'],
    );
  });

  it('lapses if the added earlier step is a change to keys', () => {
    const late =
      (isFound: boolean): Scenario =>
      (cluster) => {
        const { now } = cluster;
        if (isFound) asUser(cluster, 'payments_app', (client) => client.deleteKey(8));
        cluster.now = now + 600_000_000n;
        cluster.random.next = () => 0.5;
        exportKeys(cluster, [7], 77);
      };
    const rules = withReview(
      '',
      auditScenario(late(false)).incidents[0] ?? assert.fail(),
      'Planned',
    );
    const [now] = auditScenario(late(true), rules).incidents;
    assert.deepEqual([now?.review, now?.lapsedReview?.reason], [undefined, 'Planned']);
  });
});
