import assert from 'node:assert/strict';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { smallCluster } from '../../../../fixtures/cluster/clusterStory';
import { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../generators/sample/codes';
import { classicForm } from '../../../../../generators/sample/eventText';
import {
  daySeconds,
  alarms,
  hourSeconds,
  writeCommand,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  onDays,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

const headlines = ({ incidents }: Verdict): readonly string[] =>
  incidents.map(({ headline }) => headline);

/** Logs in every hour for some hours, and ends an hour after the last. */
function logInHourly(cluster: SimulatedCluster, hours: number, user = 'signing_app'): void {
  const start = cluster.now;
  times(hours, (hour) => {
    asUser(cluster, user);
    cluster.now = start + BigInt((hour + 1) * hourSeconds * 1e6);
  });
}

/** Each user logs in so many times at uneven intervals, 70 times in a working day. */
function workday(cluster: SimulatedCluster, users: readonly string[], count = 70): void {
  times(count, () => {
    for (const user of users) asUser(cluster, user);
    cluster.pass(cluster.random.integer(100, 800));
  });
}

describe('work that stops', () => {
  const outage: Scenario = (cluster) => {
    logInHourly(cluster, 6 * 24);
    cluster.pass(11 * hourSeconds);
  };

  it('is rated medium once it is over, and says how much work was usual', () => {
    const { findings } = auditScenario((cluster) => {
      outage(cluster);
      logInHourly(cluster, 5);
    });
    const [{ level, headline, plain } = assert.fail()] = findings;
    assert.deepEqual(
      [level, headline, plain.question, plain.measure?.measured, plain.measure?.usual],
      ['medium', 'signing_app stopped logging in for 12 hours', 'stopped', 0, 11],
    );
  });

  it('mentions the job’s refused logins if they are too few to be a finding', () => {
    const { findings } = auditScenario((cluster) => {
      daily(cluster, 10, () => asUser(cluster, 'signing_app'));
      daily(cluster, 3, () => cluster.tryPassword('signing_app', cluster.hsms[0]!));
    });
    assert.match(
      findings[0]?.sentence ?? '',
      /^signing_app has stopped logging in\..* Its login was refused 3 times in that time\.$/,
    );
  });

  it('is rated high for its first seven days and medium after that, under the same id', () => {
    const [soon, late] = [0, 8].map(
      (days) =>
        auditScenario((cluster) => {
          outage(cluster);
          cluster.pass(days * daySeconds);
        }).incidents[0] ?? assert.fail(),
    );
    assert.deepEqual(
      [soon?.level, soon?.isOngoing, late?.level, late?.isOngoing],
      ['high', true, 'medium', false],
    );
    assert.equal(soon?.id, late?.id);
  });

  it('is reported in a log group with no later events, measured up to an hour before it was read', () => {
    const { events, now } = play((cluster) => logInHourly(cluster, 6 * 24));
    const readAfter = (hours: number, to?: number): Verdict =>
      auditEvents(events, {}, { readAtUsecs: Number(now) + hours * hourSeconds * 1e6, to });
    assert.deepEqual(alarms(auditEvents(events)), []);
    assert.deepEqual(alarms(readAfter(2)), []);
    assert.deepEqual(alarms(readAfter(6)), ['high routine-stopped']);
    assert.match(
      readAfter(6).notes.join(),
      /silences are measured until 2026-\d\d-\d\d \d\d:\d\d UTC/,
    );
    assert.deepEqual(alarms(readAfter(6, Number(now))), []);
  });

  it('stays closed after a review, however long the silence lasts', () => {
    const rules = withReview('', auditScenario(outage).incidents[0] ?? assert.fail(), 'Retired');
    const later = auditScenario((cluster) => {
      outage(cluster);
      cluster.pass(3 * daySeconds);
    }, rules);
    assert.deepEqual(alarms(later), []);
  });

  it('is reported for backups, even if they have no steady schedule', () => {
    const headlinesAfter = (days: number): readonly string[] => {
      const cluster = smallCluster(1, false);
      for (const hours of [5, 22, 9, 23, 3, 14, 21, 6, 23, 11, 20, 4, 22, 16, 8, 23]) {
        cluster.pass(hours * hourSeconds);
        cluster.backUp(cluster.hsms[0]!);
      }
      cluster.pass(days * daySeconds);
      asUser(cluster, 'signing_app');
      return auditEvents(cluster.events).incidents.map(
        ({ level, headline }) => `${level}: ${headline}`,
      );
    };
    assert.deepEqual(headlinesAfter(2), []);
    assert.deepEqual(headlinesAfter(4), ['high: AWS has stopped backing up the cluster']);
  });

  it('is one incident for applications that stop together', () => {
    const verdict = auditScenario((cluster) => {
      times(6 * 24, () => {
        asUser(cluster, 'payments_app');
        logInHourly(cluster, 1);
      });
      cluster.pass(9 * hourSeconds);
    });
    assert.deepEqual([verdict.incidents.length, alarms(verdict).length], [1, 2]);
  });

  it('is rated low on a holiday, but medium if it stops abruptly or other accounts keep working @slow', () => {
    const both = ['signing_app', 'archive_app'];
    const alarmsWithDay18 = (onDay18: (cluster: SimulatedCluster) => void): readonly string[] =>
      alarms(
        auditScenario((cluster) =>
          onDays(cluster, 23, (day, isWeekend) => {
            if (day === 18) onDay18(cluster);
            else if (!isWeekend) workday(cluster, both);
          }),
        ),
      );
    assert.deepEqual(
      alarmsWithDay18(() => undefined),
      [],
    );
    assert.deepEqual(
      alarmsWithDay18((cluster) => workday(cluster, ['archive_app'])),
      ['medium routine-stopped'],
    );
    assert.deepEqual(
      alarmsWithDay18((cluster) => workday(cluster, both, 20)),
      ['medium routine-stopped', 'medium routine-stopped'],
    );
  });

  it('is reported when an application that is always logged in disconnects', () => {
    const verdict = auditScenario((cluster) => {
      for (const pause of [5, 5, 5, 7 * hourSeconds, 0]) {
        asUser(cluster, 'signing_app', () => cluster.pass(2 * daySeconds));
        cluster.pass(pause);
      }
    });
    assert.deepEqual(headlines(verdict), ['signing_app was not logged in for 7 hours']);
  });
});

describe('a finding about the HSMs', () => {
  const removeAllHsms = (cluster: SimulatedCluster): void => {
    cluster.backUp(cluster.hsms[0]!);
    for (const hsm of cluster.members) cluster.fail(hsm);
  };

  it('is rated high and ongoing while no HSM is left', () => {
    const [first] = auditScenario(removeAllHsms).incidents;
    assert.deepEqual(
      [first?.headline, first?.level, first?.isOngoing],
      ['The cluster has no HSM left', 'high', true],
    );
  });

  it('is rated low if AWS merely replaces an HSM', () => {
    const verdict = auditScenario((cluster) => {
      cluster.backUp(cluster.hsms[0]!);
      cluster.fail(cluster.hsms[1]!);
      cluster.join('hsm-ddddddddddd', cluster.hsms[1]!.form, 9);
      cluster.pass(2 * daySeconds);
    });
    assert.deepEqual(alarms(verdict), []);
    assert.deepEqual(verdict.changes[0]?.plain.lowered, ['new-hsm']);
  });

  it('reports a silence, which stops being ongoing once a new HSM has joined', () => {
    const silence = (isReplaced: boolean) => {
      const { findings } = auditScenario((cluster) => {
        asUser(cluster, 'signing_app');
        cluster.hsms[1]!.isEnded = true; // no client connects, and no end marker is written
        cluster.pass(600);
        if (isReplaced) cluster.join('hsm-new', cluster.hsms[1]!.form, 9);
        logInHourly(cluster, 6);
      });
      return findings.find(({ rule }) => rule.id === 'hsm-silent')!;
    };
    assert.deepEqual([silence(false).isOngoing, silence(true).isOngoing], [true, false]);
    assert.match(
      silence(true).sentence,
      /hsm-new joined .* after its last event, and may have replaced it\.$/,
    );
  });

  it('does not report an empty cluster if only one HSM’s log is loaded', () => {
    const { events } = play(removeAllHsms);
    const verdict = auditEvents(events.slice(0, 1));
    assert.deepEqual(alarms(verdict), []);
    assert.ok(verdict.notTested.some(({ rule }) => rule.id === 'few-hsms'));
  });

  it('reports a time without an HSM, even if a single HSM is later replaced by two', () => {
    const cluster = new SimulatedCluster(1, false);
    const lone = cluster.initialise('hsm-aaaaaaaaaaa', classicForm);
    asUser(cluster, 'admin', (client) => {
      client.activate();
      client.createUser('payments_app');
    });
    cluster.pass(2 * daySeconds);
    cluster.backUp(lone);
    cluster.fail(lone);
    cluster.pass(3 * daySeconds);
    for (const [at, name] of ['hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'].entries())
      cluster.join(name, classicForm, 8 + at);
    cluster.connect().logIn('payments_app').makeTokenKey();
    cluster.pass(hourSeconds);
    for (const hsm of cluster.members) cluster.backUp(hsm);
    assert.equal(headlines(auditEvents(cluster.events))[0], 'The cluster had no HSM for 3 days');
  });

  it('names the HSM that refuses a user whom the others let in', () => {
    const verdict = auditScenario((cluster) => {
      cluster.hsms[2]!.users.delete('signing_app');
      logInHourly(cluster, 3);
      cluster.pass(daySeconds);
    });
    assert.ok(
      verdict.findings.some(
        ({ headline }) =>
          headline ===
          'signing_app was refused 3 times by hsm-ccccccccccc and let in by another HSM',
      ),
    );
  });

  it('counts a refusal that is the last event of its HSM', () => {
    const { events } = play((cluster) => {
      cluster.hsms[2]!.users.delete('signing_app');
      logInHourly(cluster, 3);
    });
    const untilLastLogin = events.map((hsmEvents) =>
      hsmEvents.slice(0, hsmEvents.findLastIndex(({ text }) => text.includes('CN_LOGIN')) + 1),
    );
    const verdict = auditEvents(untilLastLogin);
    const refused = verdict.findings.find(({ rule }) => rule.id === 'hsms-differ');
    assert.match(refused?.headline ?? '', /^signing_app was refused 3 times/);
  });
});

describe('an ongoing failure', () => {
  it('is rated high, and comes before an older incident of a higher level', () => {
    const verdict = auditScenario(
      (cluster) => {
        exportKeys(cluster, [7], 77);
        cluster.pass(3 * daySeconds);
        times(4, () => writeCommand(cluster, opcodes.generateKey, 0, 140));
      },
      { levels: { 'key-exported': 'critical' } },
    );
    assert.deepEqual(
      verdict.incidents.map(({ level, isOngoing }) => [level, isOngoing]),
      [
        ['high', true],
        ['critical', false],
      ],
    );
  });

  it('keeps the level that the rules file gives it', () => {
    const wrongPasswords: Scenario = (cluster) => guessPassword(cluster, 'signing_app', 6);
    assert.deepEqual(
      alarms(auditScenario(wrongPasswords, { levels: { 'refused-logins': 'medium' } })),
      ['medium refused-logins'],
    );
  });
});
