import assert from 'node:assert/strict';
import { withReview } from '../../../../src/cluster/findings/incidents/reviews';
import type { Verdict } from '../../../../src/cluster/findings/verdict';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../fixtures/sample/codes';
import {
  aDay,
  alarms,
  anHour,
  command,
  daily,
  exportKeys,
  guess,
  judge,
  makeKeys,
  onDays,
  play,
  times,
  verdictOn,
  visit,
  type Scenario,
} from './scenarios';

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

function exportSessionKeys(cluster: SimulatedCluster, count: number, wrapping: number): void {
  visit(cluster, 'payments_app', (client) =>
    times(count, () => {
      const key = client.makeSessionKey();
      client.exportKey(key, wrapping);
      client.deleteKey(key);
    }),
  );
}

describe('work that stops', () => {
  const outage: Scenario = (cluster) => {
    hourly(cluster, 6 * 24);
    cluster.pass(11 * anHour);
  };

  it('is medium once it is over, and says how much work was usual', () => {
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

  it('names the refusals of a job that runs too rarely for them to be a finding', () => {
    const { findings } = judge((cluster) => {
      daily(cluster, 10, () => visit(cluster, 'signing_app'));
      daily(cluster, 3, () => cluster.tryPassword('signing_app', cluster.hsms[0]!));
    });
    assert.match(
      findings[0]?.sentence ?? '',
      /^signing_app has stopped logging in\..* Its login was refused 3 times in that time\.$/,
    );
  });

  it('is high while it lasts, for seven days, under one id', () => {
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

  it('is seen in a log group that has had no event since, an hour after it was read', () => {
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

  it('is ended by a review, however long it goes on', () => {
    const rules = withReview('', judge(outage).incidents[0] ?? assert.fail(), 'Retired');
    const later = judge((cluster) => {
      outage(cluster);
      cluster.pass(3 * aDay);
    }, rules);
    assert.deepEqual(alarms(later), []);
  });

  it('includes backups, even if they have no steady schedule', () => {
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

  it('is low on a holiday, but medium if it stops abruptly or other accounts keep working @slow', () => {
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

  it('is found when an application that is always logged in disconnects', () => {
    const verdict = judge((cluster) => {
      for (const pause of [5, 5, 5, 7 * anHour, 0]) {
        visit(cluster, 'signing_app', () => cluster.pass(2 * aDay));
        cluster.pass(pause);
      }
    });
    assert.deepEqual(headlines(verdict), ['signing_app was not logged in for 7 hours']);
  });
});

describe('more than ever before', () => {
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

  it('is found in the first days of a log by comparing with the days after them', () => {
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

  it('is found again in a second theft of the same size', () => {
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

describe('something new', () => {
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

  it('is reported for another wrapping key of session keys, unless that was just generated in an HSM', () => {
    const under = (wrapping: (cluster: SimulatedCluster) => number): readonly string[] =>
      alarms(
        judge((cluster) => {
          daily(cluster, 9, () => exportSessionKeys(cluster, 2, 77));
          exportSessionKeys(cluster, 2, wrapping(cluster));
        }),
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
  it('is medium after a month without any login, and low for an admin', () => {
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

describe('accounts that a job makes over and over', () => {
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

  it('are one subject and one incident, also in a short log or with random names', () => {
    const verdict = judge(job);
    assert.deepEqual(alarms(verdict), ['high short-lived-user']);
    assert.ok(
      verdict.routine.some(({ who, what }) => `${who} ${what}` === 'ci_* exports persistent keys'),
    );
    assert.equal(judge((cluster) => job(cluster, 5)).incidents.length, 1);
    const names = ['xkqu', 'mrtw', 'zzpo', 'lkjh', 'qwrt', 'vbnm'];
    assert.equal(
      judge((cluster) => daily(cluster, 6, (day) => run(cluster, names[day] ?? ''))).incidents
        .length,
      1,
    );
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
    it(`do not hide one that ${what}`, () => {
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
    assert.deepEqual([late?.id, late?.level, late?.keys.slice(0, 1)], [whole.id, 'high', ['110']]);
    assert.deepEqual(verdictOn(events, withReview('', whole, 'Escrow'), lastDays).findings, []);
  });
});

describe('what happens to the HSMs', () => {
  const emptied = (cluster: SimulatedCluster): void => {
    cluster.backUp(cluster.hsms[0]!);
    for (const hsm of cluster.members) cluster.fail(hsm);
  };

  it('is high and ongoing while none is left', () => {
    const [first] = judge(emptied).incidents;
    assert.deepEqual(
      [first?.headline, first?.level, first?.isOngoing],
      ['The cluster has no HSM left', 'high', true],
    );
  });

  it('is only a low finding if AWS replaces an HSM', () => {
    const verdict = judge((cluster) => {
      cluster.backUp(cluster.hsms[0]!);
      cluster.fail(cluster.hsms[1]!);
      cluster.join('hsm-ddddddddddd', cluster.hsms[1]!.form, 9);
      cluster.pass(2 * aDay);
    });
    assert.deepEqual(alarms(verdict), []);
    assert.deepEqual(verdict.changes[0]?.plain.lowered, ['new-hsm']);
  });

  it('is a silence that is no longer ongoing once a new HSM has joined', () => {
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

  it('is not taken for the end of the cluster in the log of one HSM', () => {
    const { events } = play(emptied);
    const verdict = verdictOn(events.slice(0, 1));
    assert.deepEqual(alarms(verdict), []);
    assert.ok(verdict.notTested.some(({ rule }) => rule.id === 'few-hsms'));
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

describe('what is failing now', () => {
  it('is high, and comes before an older incident of a higher level', () => {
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

describe('a review of an incident', () => {
  const theft: Scenario = (cluster) => {
    daily(cluster, 21, () => visit(cluster, 'payments_app'));
    cluster.pass(12 * anHour);
    visit(cluster, 'payments_app');
    cluster.pass(600);
    exportKeys(cluster, [7], 77);
  };
  const without = { levels: { 'unusual-login': 'off' } };

  it('still holds, under its id, if another detector adds an earlier step', () => {
    const [before = assert.fail()] = judge(theft, without).incidents;
    const [unreviewed] = judge(theft).incidents;
    const [now] = judge(theft, withReview('', before, 'Planned')).incidents;
    assert.notEqual(unreviewed?.id, before.id);
    assert.deepEqual(
      [now?.id, now?.findings.length, now?.review?.reason],
      [before.id, 2, 'Planned'],
    );
  });

  it('does not hold where the earlier step is a change to keys', () => {
    const late =
      (isFound: boolean): Scenario =>
      (cluster) => {
        const { now } = cluster;
        if (isFound) visit(cluster, 'payments_app', (client) => client.deleteKey(8));
        cluster.now = now + 600_000_000n;
        cluster.random.next = () => 0.5;
        exportKeys(cluster, [7], 77);
      };
    const rules = withReview('', judge(late(false)).incidents[0] ?? assert.fail(), 'Planned');
    const [now] = judge(late(true), rules).incidents;
    assert.deepEqual([now?.review, now?.lapsedReview?.reason], [undefined, 'Planned']);
  });
});
