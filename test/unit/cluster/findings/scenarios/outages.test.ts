import assert from 'node:assert/strict';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { smallCluster } from '../../../../fixtures/cluster/clusterStory';
import { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../fixtures/sample/codes';
import { classicForm } from '../../../../fixtures/sample/eventText';
import {
  aDay,
  alarms,
  anHour,
  command,
  daily,
  exportKeys,
  guess,
  judge,
  onDays,
  play,
  times,
  verdictOn,
  visit,
  type Scenario,
} from './scenario';

const headlines = ({ incidents }: Verdict): readonly string[] =>
  incidents.map(({ headline }) => headline);

/** Logs in every hour for some hours, and ends an hour after the last. */
function hourly(cluster: SimulatedCluster, hours: number, user = 'signing_app'): void {
  const start = cluster.now;
  times(hours, (hour) => {
    visit(cluster, user);
    cluster.now = start + BigInt((hour + 1) * anHour * 1e6);
  });
}

/** Each user logs in so many times at uneven intervals, 70 times in a working day. */
function workday(cluster: SimulatedCluster, users: readonly string[], count = 70): void {
  times(count, () => {
    for (const user of users) visit(cluster, user);
    cluster.pass(cluster.random.integer(100, 800));
  });
}

describe('work that stops', () => {
  const outage: Scenario = (cluster) => {
    hourly(cluster, 6 * 24);
    cluster.pass(11 * anHour);
  };

  it('is rated medium once it is over, and says how much work was usual', () => {
    const { findings } = judge((cluster) => {
      outage(cluster);
      hourly(cluster, 5);
    });
    const [{ level, headline, plain } = assert.fail()] = findings;
    assert.deepEqual(
      [level, headline, plain.question, plain.measure?.measured, plain.measure?.usual],
      ['medium', 'signing_app stopped logging in for 12 hours', 'stopped', 0, 11],
    );
  });

  it('mentions the job’s refused logins if they are too few to be a finding', () => {
    const { findings } = judge((cluster) => {
      daily(cluster, 10, () => visit(cluster, 'signing_app'));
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
        judge((cluster) => {
          outage(cluster);
          cluster.pass(days * aDay);
        }).incidents[0] ?? assert.fail(),
    );
    assert.deepEqual(
      [soon?.level, soon?.isOngoing, late?.level, late?.isOngoing],
      ['high', true, 'medium', false],
    );
    assert.equal(soon?.id, late?.id);
  });

  it('is reported in a log group with no later events, measured up to an hour before it was read', () => {
    const { events, now } = play((cluster) => hourly(cluster, 6 * 24));
    const readAfter = (hours: number, to?: number): Verdict =>
      verdictOn(events, {}, { readAt: Number(now) + hours * anHour * 1e6, to });
    assert.deepEqual(alarms(verdictOn(events)), []);
    assert.deepEqual(alarms(readAfter(2)), []);
    assert.deepEqual(alarms(readAfter(6)), ['high routine-stopped']);
    assert.match(
      readAfter(6).notes.join(),
      /silences are measured until 2026-\d\d-\d\d \d\d:\d\d UTC/,
    );
    assert.deepEqual(alarms(readAfter(6, Number(now))), []);
  });

  it('stays closed after a review, however long the silence lasts', () => {
    const rules = withReview('', judge(outage).incidents[0] ?? assert.fail(), 'Retired');
    const later = judge((cluster) => {
      outage(cluster);
      cluster.pass(3 * aDay);
    }, rules);
    assert.deepEqual(alarms(later), []);
  });

  it('is reported for backups, even if they have no steady schedule', () => {
    const headlinesAfter = (days: number): readonly string[] => {
      const cluster = smallCluster(1, false);
      for (const hours of [5, 22, 9, 23, 3, 14, 21, 6, 23, 11, 20, 4, 22, 16, 8, 23]) {
        cluster.pass(hours * anHour);
        cluster.backUp(cluster.hsms[0]!);
      }
      cluster.pass(days * aDay);
      visit(cluster, 'signing_app');
      return verdictOn(cluster.events).incidents.map(
        ({ level, headline }) => `${level}: ${headline}`,
      );
    };
    assert.deepEqual(headlinesAfter(2), []);
    assert.deepEqual(headlinesAfter(4), ['high: AWS has stopped backing up the cluster']);
  });

  it('is one incident for applications that stop together', () => {
    const verdict = judge((cluster) => {
      times(6 * 24, () => {
        visit(cluster, 'payments_app');
        hourly(cluster, 1);
      });
      cluster.pass(9 * anHour);
    });
    assert.deepEqual([verdict.incidents.length, alarms(verdict).length], [1, 2]);
  });

  it('is rated low on a holiday, but medium if it stops abruptly or other accounts keep working @slow', () => {
    const both = ['signing_app', 'archive_app'];
    const week = (onDay18: (cluster: SimulatedCluster) => void): readonly string[] =>
      alarms(
        judge((cluster) =>
          onDays(cluster, 23, (day, isWeekend) => {
            if (day === 18) onDay18(cluster);
            else if (!isWeekend) workday(cluster, both);
          }),
        ),
      );
    assert.deepEqual(
      week(() => undefined),
      [],
    );
    assert.deepEqual(
      week((cluster) => workday(cluster, ['archive_app'])),
      ['medium routine-stopped'],
    );
    assert.deepEqual(
      week((cluster) => workday(cluster, both, 20)),
      ['medium routine-stopped', 'medium routine-stopped'],
    );
  });

  it('is reported when an application that is always logged in disconnects', () => {
    const verdict = judge((cluster) => {
      for (const pause of [5, 5, 5, 7 * anHour, 0]) {
        visit(cluster, 'signing_app', () => cluster.pass(2 * aDay));
        cluster.pass(pause);
      }
    });
    assert.deepEqual(headlines(verdict), ['signing_app was not logged in for 7 hours']);
  });
});

describe('a finding about the HSMs', () => {
  const emptied = (cluster: SimulatedCluster): void => {
    cluster.backUp(cluster.hsms[0]!);
    for (const hsm of cluster.members) cluster.fail(hsm);
  };

  it('is rated high and ongoing while no HSM is left', () => {
    const [first] = judge(emptied).incidents;
    assert.deepEqual(
      [first?.headline, first?.level, first?.isOngoing],
      ['The cluster has no HSM left', 'high', true],
    );
  });

  it('is rated low if AWS merely replaces an HSM', () => {
    const verdict = judge((cluster) => {
      cluster.backUp(cluster.hsms[0]!);
      cluster.fail(cluster.hsms[1]!);
      cluster.join('hsm-ddddddddddd', cluster.hsms[1]!.form, 9);
      cluster.pass(2 * aDay);
    });
    assert.deepEqual(alarms(verdict), []);
    assert.deepEqual(verdict.changes[0]?.plain.lowered, ['new-hsm']);
  });

  it('reports a silence, which stops being ongoing once a new HSM has joined', () => {
    const silence = (isReplaced: boolean) => {
      const { findings } = judge((cluster) => {
        visit(cluster, 'signing_app');
        cluster.hsms[1]!.isEnded = true; // no client connects, and no end marker is written
        cluster.pass(600);
        if (isReplaced) cluster.join('hsm-new', cluster.hsms[1]!.form, 9);
        hourly(cluster, 6);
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
    const { events } = play(emptied);
    const verdict = verdictOn(events.slice(0, 1));
    assert.deepEqual(alarms(verdict), []);
    assert.ok(verdict.notTested.some(({ rule }) => rule.id === 'few-hsms'));
  });

  it('reports a time without an HSM, even if a single HSM is later replaced by two', () => {
    const cluster = new SimulatedCluster(1, false);
    const lone = cluster.initialise('hsm-aaaaaaaaaaa', classicForm);
    visit(cluster, 'admin', (client) => {
      client.activate();
      client.createUser('payments_app');
    });
    cluster.pass(2 * aDay);
    cluster.backUp(lone);
    cluster.fail(lone);
    cluster.pass(3 * aDay);
    for (const [at, name] of ['hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'].entries())
      cluster.join(name, classicForm, 8 + at);
    cluster.connect().logIn('payments_app').makeTokenKey();
    cluster.pass(anHour);
    for (const hsm of cluster.members) cluster.backUp(hsm);
    assert.equal(headlines(verdictOn(cluster.events))[0], 'The cluster had no HSM for 3 days');
  });

  it('names the HSM that refuses a user whom the others let in', () => {
    const verdict = judge((cluster) => {
      cluster.hsms[2]!.users.delete('signing_app');
      hourly(cluster, 3);
      cluster.pass(aDay);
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
      hourly(cluster, 3);
    });
    const untilLastLogin = events.map((own) =>
      own.slice(0, own.findLastIndex(({ text }) => text.includes('CN_LOGIN')) + 1),
    );
    const verdict = verdictOn(untilLastLogin);
    const refused = verdict.findings.find(({ rule }) => rule.id === 'hsms-differ');
    assert.match(refused?.headline ?? '', /^signing_app was refused 3 times/);
  });
});

describe('an ongoing failure', () => {
  it('is rated high, and comes before an older incident of a higher level', () => {
    const verdict = judge(
      (cluster) => {
        exportKeys(cluster, [7], 77);
        cluster.pass(3 * aDay);
        times(4, () => command(cluster, opcodes.generateKey, 0, 140));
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
    const refused: Scenario = (cluster) => guess(cluster, 'signing_app', 6);
    assert.deepEqual(alarms(judge(refused, { levels: { 'refused-logins': 'medium' } })), [
      'medium refused-logins',
    ]);
  });
});
