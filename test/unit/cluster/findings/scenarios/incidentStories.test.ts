import assert from 'node:assert/strict';
import type { Incident } from '../../../../../src/cluster/findings/wording/incident';
import { formatRate } from '../../../../../src/cluster/findings/activity/rates';
import { dayUsecs } from '../../../../../src/log/time/units';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes, userTypes } from '../../../../../generators/sample/codes';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  onDays,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

function firstIncident(scenario: Scenario): Incident {
  return auditScenario(scenario).incidents[0] ?? assert.fail('There is no incident');
}

const reasons = ({ steps }: Incident): string => steps.map(({ why = '' }) => why).join(' ');

/** Makes keys, and lets them grow old. */
function oldKeys(cluster: SimulatedCluster, count: number): readonly number[] {
  const keys = makeKeys(cluster, count);
  cluster.pass(2 * daySeconds);
  return keys;
}

describe('the headline of an incident', () => {
  it('counts together the keys that were exported through several HSMs', () => {
    const { headline, steps, advice } = firstIncident((cluster) => {
      const keys = oldKeys(cluster, 6);
      for (const [at, hsm] of cluster.members.entries()) {
        const client = cluster.connect(hsm).logIn('payments_app');
        for (const key of keys.slice(3 * at, 3 * at + 3)) client.takeCopy(key);
        client.leave();
      }
    });
    assert.equal(headline, 'payments_app took masked copies of 6 keys from 2 HSMs');
    assert.equal(steps.filter(({ sentence }) => sentence.includes('copies of 3 keys')).length, 2);
    assert.match(advice, /replace the 6 keys\.$/);
  });

  it('counts every export of the login, including those with the usual wrapping key', () => {
    const { headline, keys, steps } = firstIncident((cluster) => {
      const [usual = 0, other = 0, ...exportedKeys] = makeKeys(cluster, 6);
      daily(cluster, 12, () => exportKeys(cluster, exportedKeys, usual));
      asUser(cluster, 'payments_app', (client) => {
        for (const [at, key] of exportedKeys.entries())
          client.exportKey(key, at === 2 ? other : usual);
      });
    });
    assert.equal(headline, 'payments_app exported 4 keys');
    assert.deepEqual([keys.length, steps.length], [6, 1]);
  });

  it('gives the number of occasions if the same kind of export recurs', () => {
    const { headline } = firstIncident((cluster) => {
      cluster.pass(20 * daySeconds);
      daily(cluster, 9, (at) => exportKeys(cluster, [100 + at], 77));
    });
    assert.equal(headline, 'payments_app exported key 100, the first of 9 such occasions');
  });
});

describe('the steps of an incident', () => {
  it('say that a login succeeded between the refusals', () => {
    const incident = firstIncident((cluster) =>
      times(2, () => {
        guessPassword(cluster, 'payments_app', 7);
        asUser(cluster, 'payments_app');
      }),
    );
    assert.match(reasons(incident), /It also logged in once between them\./);
    assert.equal(incident.headline, 'payments_app logged in between and after 14 refusals');
  });

  it('each have their own reason', () => {
    const { steps } = firstIncident((cluster) => {
      guessPassword(cluster, 'payments_app', 6);
      exportKeys(cluster, [7], 77);
    });
    assert.deepEqual(
      steps.map(({ sentence, why = '' }) => [
        /refused|logged in|exported/.exec(sentence)?.[0],
        /refused logins|routine/.exec(why)?.[0],
      ]),
      [
        ['refused', 'refused logins'],
        ['logged in', undefined],
        ['exported', 'routine'],
      ],
    );
  });

  it('do not include a gap just after a command, which is a separate incident', () => {
    const { events } = play((cluster) => {
      exportKeys(cluster, [7], 77);
      asUser(cluster, 'payments_app', (client) => client.makeSessionKey());
    });
    const [firstLog = [], ...others] = events;
    const at = firstLog.findIndex(({ text }) => text.includes('CN_WRAP_KEY'));
    const { incidents } = auditEvents([firstLog.toSpliced(at + 1, 2), ...others]);
    const [theft, gap] = incidents.map(({ steps }) => steps.map(({ sentence }) => sentence).join());
    assert.match(theft ?? '', /^payments_app exported key 7\b/);
    assert.match(gap ?? '', /^2 events are missing/);
  });

  it('say which HSMs refused a login', () => {
    const refusalSentence = (count: number): string | undefined =>
      firstIncident((cluster) => {
        for (const hsm of cluster.members.slice(0, count))
          times(6, () => cluster.tryPassword('signing_app', hsm));
      }).steps[0]?.sentence;
    assert.match(refusalSentence(1) ?? '', /for a wrong password, on hsm-a+\.$/);
    assert.match(refusalSentence(3) ?? '', /for a wrong password, on all 3 HSMs\.$/);
  });

  it('say that a refused account had been deleted, and advise no new password', () => {
    const incident = firstIncident((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.deleteUser('signing_app'));
      cluster.pass(8 * daySeconds);
      guessPassword(cluster, 'signing_app', 8);
    });
    assert.match(incident.why, /^security_officer had deleted this user 8 days earlier\./);
    assert.doesNotMatch(incident.advice, /password/);
  });

  it('say that the wrapping key had just been imported', () => {
    const incident = firstIncident((cluster) => {
      const [key = 0] = oldKeys(cluster, 1);
      asUser(cluster, 'payments_app', (client) => {
        const wrapping = client.makeTokenKey(opcodes.unwrapKey);
        client.exportKey(key, wrapping);
        client.deleteKey(wrapping);
      });
    });
    assert.match(reasons(incident), /The wrapping key had been imported \d+ seconds? earlier/);
    assert.doesNotMatch(incident.advice, /restore/);
  });

  it('mention the age of the wrapping key only if it is new', () => {
    const mentions = [hourSeconds, 5 * daySeconds].map((age) => {
      const incident = firstIncident((cluster) => {
        const [wrapping = 0] = makeKeys(cluster, 1);
        cluster.pass(age);
        exportKeys(cluster, [7], wrapping);
      });
      return reasons(incident).includes('The wrapping key had been created');
    });
    assert.deepEqual(mentions, [true, false]);
  });

  it('say that the log does not show the wrapping key, rather than that it was another', () => {
    const incident = firstIncident((cluster) => {
      const [key = 0, wrapping = 0] = makeKeys(cluster, 2);
      daily(cluster, 12, () => exportKeys(cluster, [key], wrapping));
      const client = cluster.connect(cluster.hsms[0]).logIn('payments_app');
      client.exportKey(key, wrapping);
      const lost = cluster.hsms[0]!.events.pop()!;
      cluster.hsms[0]!.events.push({
        ...lost,
        text: lost.text.replace(/CN_NIST_AES_WRAP \(\w+\)/, 'CN_GET_TOKEN (0x88)'),
      });
      client.leave();
    });
    assert.match(reasons(incident), /^The log does not show its wrapping key/);
  });

  it('name a missing quorum as the cause of refused changes, with advice about the token', () => {
    const { headline, advice } = firstIncident((cluster) => {
      const hsm = cluster.hsms[0]!;
      times(4, () => {
        hsm.write({
          usecs: cluster.now,
          opcode: opcodes.deleteUser,
          sessionHandle: hsm.handle(900, 3),
          details: { kind: 'user', user: { name: 'signing_app', type: userTypes.cryptoUser } },
          response: { code: 190, verdict: 'error', text: 'RET_MXN_AUTH_FAILED' },
        });
        cluster.pass(5);
      });
    });
    assert.match(headline, /was refused 4 changes to users \(quorum not reached\)$/);
    assert.match(advice, /token/);
  });
});

describe('the advice on an incident', () => {
  it('is to replace exported keys, and to restore deleted ones', () => {
    const adviceFor = (verb: 'export' | 'delete'): string =>
      firstIncident((cluster) => {
        const keys = oldKeys(cluster, 12);
        asUser(cluster, 'payments_app', (client) => {
          for (const key of keys)
            if (verb === 'export') client.exportKey(key, 77);
            else client.deleteKey(key);
        });
      }).advice;
    assert.match(adviceFor('export'), /password of payments_app and replace the 12 keys\.$/);
    assert.match(
      adviceFor('delete'),
      /restore the 12 keys from a backup made before 2026-.* UTC\.$/,
    );
  });

  it('says which keys to restore if some were made after the deletions began', () => {
    const { advice } = firstIncident((cluster) => {
      const keys = oldKeys(cluster, 12);
      asUser(cluster, 'payments_app', (client) => {
        for (const key of keys) client.deleteKey(key);
        client.deleteKey(client.makeTokenKey());
      });
    });
    assert.match(advice, /restore the oldest 12 keys from/);
  });

  const adviceAfterEveDeletes = (deleted: readonly string[]): string =>
    firstIncident((cluster) => {
      asUser(cluster, 'security_officer', (one) => one.createUser('eve', userTypes.cryptoOfficer));
      asUser(cluster, 'eve', (client) => {
        for (const name of deleted) client.deleteUser(name);
      });
      if (deleted.length === 0) asUser(cluster, 'security_officer', (one) => one.deleteUser('eve'));
    }).advice;

  it('is to create deleted admins again before deleting the only one left', () => {
    assert.match(
      adviceAfterEveDeletes(['security_officer', 'backup_officer', 'admin']),
      /, create security_officer, backup_officer and admin again, and delete eve\.$/,
    );
  });

  it('is to stop the clients of a user who is still logged in, before its password is changed', () => {
    const { incidents } = auditScenario((cluster) =>
      cluster.connect(cluster.hsms[0]).logIn('payments_app').exportKey(7, 77),
    );
    assert.match(
      incidents[0]!.advice,
      /, stop the clients that are logged in as payments_app, change the password of/,
    );
  });

  it('does not suggest deleting an admin who is already gone', () => {
    assert.doesNotMatch(adviceAfterEveDeletes([]), /delete eve/);
  });

  it('does not suggest changing the password of a deleted user', () => {
    const { advice } = firstIncident((cluster) => {
      exportKeys(cluster, [7], 77);
      cluster.pass(daySeconds);
      asUser(cluster, 'security_officer', (client) => client.deleteUser('payments_app'));
    });
    assert.match(advice, /If it was not, replace key 7\.$/);
  });

  it('is to ask the owner of the account if a command was refused', () => {
    const { advice } = firstIncident((cluster) =>
      times(3, (at) => writeCommand(cluster, opcodes.wrapKey, at + 7, 199)),
    );
    assert.match(advice, /^Ask the owner of the account whether they sent these commands\./);
  });
});

describe('the routine work in a verdict', () => {
  it('leaves out the commands of incidents', () => {
    const { routine, incidents } = auditScenario((cluster) => {
      const [wrapping = 0, ...keys] = makeKeys(cluster, 41);
      daily(cluster, 36, (at) => {
        if (at % 7 === 0) exportKeys(cluster, keys.slice(0, 1), wrapping);
        if (at === 30) exportKeys(cluster, keys, wrapping);
      });
    });
    const { count, howOften } = routine.find(({ verb }) => verb === 'export') ?? assert.fail();
    assert.deepEqual([count, howOften], [6, 'about once a week, plus 40 in incidents']);
    assert.deepEqual(
      incidents.map(({ headline }) => headline),
      ['payments_app exported 40 keys'],
    );
  });

  it('does not call keys persistent if the log does not show their kind', () => {
    const { routine } = auditScenario((cluster) =>
      daily(cluster, 9, () => asUser(cluster, 'payments_app', (client) => client.makeSessionKey())),
    );
    assert.equal(routine[0]?.what, 'creates keys that may be persistent');
  });

  it('does not report the first weekend of a log as a stopped job', () => {
    const { incidents } = auditScenario((cluster) =>
      onDays(cluster, 19, (at, isWeekend) => {
        if (at < 2 || isWeekend) return;
        // A late visit on Friday and an early one on Monday make the second weekend look busy.
        if (at === 14) cluster.pass(-hourSeconds);
        asUser(cluster, 'payments_app');
        if (at !== 11) return;
        cluster.pass(7 * hourSeconds);
        asUser(cluster, 'payments_app');
      }),
    );
    assert.deepEqual(incidents, []);
  });

  it('learns the weekends of a job that begins weeks into the log', () => {
    const { findings } = auditScenario((cluster) =>
      onDays(cluster, 56, (at, isWeekend) => {
        if (at < 21 || isWeekend) return;
        times(4, () => {
          asUser(cluster, 'payments_app');
          cluster.pass(6 * hourSeconds - 60);
        });
      }),
    );
    assert.deepEqual(
      findings.filter(({ rule }) => rule.id === 'routine-stopped').map(({ sentence }) => sentence),
      [],
    );
  });

  const mondayUsecs = Date.UTC(2026, 0, 5, 12) * 1000;
  for (const [expected, countOn] of [
    ['about 195 a day', () => 195],
    ['about 9 each working day', (at) => (at % 7 < 5 ? 9 : 0)],
    ['about 7 a week', (at) => (at % 2 === 0 ? 2 : 0)],
    ['about 6 a month', (at) => Number(at % 5 === 0)],
    ['about 24 a month', (at) => (at % 30 === 0 ? 20 : 0)],
    ['3 times in 181 days', (at) => Number(at % 90 === 0)],
  ] as const satisfies readonly (readonly [string, (day: number) => number])[])
    it(`describes a rate as “${expected}”`, () => {
      const all = times(181, (at) =>
        times(countOn(at), (act) => mondayUsecs + at * dayUsecs + act),
      ).flat();
      assert.equal(formatRate(Float64Array.from(all)), expected);
    });
});
