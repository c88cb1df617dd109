import assert from 'node:assert/strict';
import { buildReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../generators/sample/codes';
import {
  daySeconds,
  alarms,
  hourSeconds,
  writeCommand,
  daily,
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

function headlines(scenario: Scenario): readonly string[] {
  return auditScenario(scenario).incidents.map(({ headline }) => headline);
}

describe('findings with one cause', () => {
  it('are one incident for a gap in the logs of all HSMs', () => {
    const { events } = play((cluster) => daily(cluster, 9, () => asUser(cluster, 'payments_app')));
    const from = events[0]!.at(-1)!.usecs - BigInt(4.5 * daySeconds * 1e6);
    const isKept = ({ usecs }: { usecs: bigint }) =>
      usecs < from || usecs > from + BigInt(daySeconds * 1e6);
    const { incidents } = auditEvents(events.map((hsmEvents) => hsmEvents.filter(isKept)));
    assert.match(
      incidents.map(({ headline }) => headline).join(),
      /^\d+ events are missing from the logs of 3 HSMs$/,
    );
  });

  it('are one incident for restarts in one evening, and count those on different days as repeats', () => {
    const restarts = (count: number, hours: number) =>
      headlines((cluster) =>
        times(count, () => {
          cluster.restart(cluster.hsms[0]!);
          asUser(cluster, 'payments_app');
          cluster.pass(hours * hourSeconds);
        }),
      );
    assert.deepEqual(restarts(3, 2), ['hsm-aaaaaaaaaaa restarted 3 times in 4 hours']);
    assert.deepEqual(restarts(4, 2), ['hsm-aaaaaaaaaaa restarted 4 times in 6 hours']);
    assert.deepEqual(restarts(2, 14), [
      'hsm-aaaaaaaaaaa restarted twice in 14 hours, on 2 occasions',
    ]);
  });

  it('are one incident for admins who are refused in a row, but not for applications', () => {
    const refusalHeadlines = (...users: string[]) =>
      headlines((cluster) => {
        for (const user of users) guessPassword(cluster, user, 6);
        cluster.pass(daySeconds);
      });
    assert.match(
      refusalHeadlines('admin', 'security_officer').join(),
      /^admin and security_officer were refused 12 times in [^,]+$/,
    );
    assert.equal(refusalHeadlines('payments_app', 'signing_app').length, 2);
  });

  it('are one incident for a deleted user, its refused logins and its re-creation', () => {
    const { incidents } = auditScenario((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.deleteUser('signing_app'));
      times(2, () => {
        cluster.pass(5 * hourSeconds);
        guessPassword(cluster, 'signing_app', 6);
      });
      asUser(cluster, 'security_officer', (client) => client.createUser('signing_app'));
      asUser(cluster, 'signing_app');
      cluster.pass(daySeconds);
    });
    assert.deepEqual(
      incidents.map(({ headline }) => headline),
      ['signing_app was refused 12 times in 5 hours, after security_officer deleted signing_app'],
    );
    assert.equal(incidents[0]?.steps.at(-1)?.sentence, 'security_officer created signing_app.');
    assert.match(incidents[0].advice, /^signing_app has since been created\./);
  });
});

describe('a review that covered only refused logins', () => {
  it('still closes the incident once it includes the deletion that caused them', () => {
    const { events } = play((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.deleteUser('signing_app'));
      cluster.pass(5 * hourSeconds);
      guessPassword(cluster, 'signing_app', 6);
      cluster.pass(daySeconds);
    });
    const [alone] = auditEvents(events, { levels: { 'user-changed': 'off' } }).incidents;
    const { incidents } = auditEvents(events, { reviews: [buildReview(alone!, 'Known')] });
    assert.deepEqual(
      incidents.map(({ findings, review }) => [findings.length, review?.reason]),
      [[2, 'Known']],
    );
  });
});

describe('rare exports on many occasions', () => {
  const exportAlarms = (count: number) =>
    alarms(
      auditScenario((cluster) =>
        times(count, (key) => {
          asUser(cluster, 'payments_app', (client) => client.exportKey(100 + key, 77));
          cluster.pass(2 * hourSeconds);
        }),
      ),
    );

  it('are merged into one finding from the sixth on', () => {
    assert.deepEqual(
      exportAlarms(9),
      times(6, () => 'high key-exported'),
    );
  });

  it('are one high spree after the first, if there are at least ten', () => {
    assert.deepEqual(exportAlarms(12).toSorted(), ['high key-exported', 'high spree']);
  });
});

describe('deleted keys that were still in use', () => {
  const incidentsAfter = (restored: number, hours = 5) =>
    auditScenario((cluster) => {
      const keys = makeKeys(cluster, 4);
      cluster.pass(3 * daySeconds);
      asUser(cluster, 'payments_app', (client) => keys.forEach((key) => client.deleteKey(key)));
      cluster.pass(5 * hourSeconds);
      times(12, () => writeCommand(cluster, opcodes.aesWrap, keys[0]!, 168));
      cluster.pass(hours * hourSeconds);
      for (const key of keys.slice(0, restored))
        writeCommand(cluster, opcodes.insertMaskedObject, key);
      cluster.pass(hourSeconds);
    }).incidents;

  it('come first in the headline, and their reinsertion is the last step', () => {
    const [incident, ...others] = incidentsAfter(4);
    assert.deepEqual(others, []);
    assert.match(
      incident!.headline,
      /^payments_app deleted 4 keys, then .+ had 12 failed commands \(no such key\)$/,
    );
    assert.match(incident!.steps.at(-1)!.sentence, /inserted 4 keys .* again/);
    assert.match(incident!.advice, /^The keys are back\./);
    assert.equal(incident!.innocent, '');
  });

  it('do not count as restored if their handles are inserted weeks later', () => {
    const [deletion, insertion] = incidentsAfter(4, 500);
    assert.match(deletion!.advice, /restore the 4 keys/);
    assert.match(insertion!.headline, /inserted 4 keys from outside/);
  });

  it('get advice to restore only those that are still missing', () => {
    assert.match(incidentsAfter(0)[0]!.advice, /restore the 4 keys/);
    assert.match(incidentsAfter(1)[0]!.advice, /restore the 3 keys/);
  });
});

describe('an outage', () => {
  const everyTenMinutes = (cluster: SimulatedCluster, count: number, work: () => unknown) =>
    times(count, () => {
      work();
      cluster.pass(600);
    });
  const auditRefusals = (loginsBefore: number, keepsWorking = false) =>
    auditScenario((cluster) => {
      const work = () => asUser(cluster, 'payments_app');
      everyTenMinutes(cluster, loginsBefore, work);
      everyTenMinutes(cluster, 13, () => {
        guessPassword(cluster, 'payments_app', 1);
        if (keepsWorking) work();
      });
      everyTenMinutes(cluster, 12, work);
    });

  it('is reported for an application that is refused for two hours', () => {
    const verdict = auditRefusals(150);
    assert.deepEqual(alarms(verdict), ['medium refused-logins']);
    assert.equal(verdict.incidents[0]?.headline, 'payments_app was refused 13 times in 2 hours');
    assert.match(verdict.incidents[0].advice, /^payments_app logged in again afterwards\./);
    assert.equal(verdict.incidents[0].innocent, '');
  });

  it('has no innocent explanation, unlike a refused attempt', () => {
    const innocentText = (opcode: typeof opcodes.aesWrap) =>
      auditScenario((cluster) => times(60, () => writeCommand(cluster, opcode, 7, 168)))
        .incidents[0]?.innocent;
    assert.equal(innocentText(opcodes.generateKey), '');
    assert.match(innocentText(opcodes.destroyObject) ?? '', /^A mistake/);
  });

  it('is reported for a server that had been logged in until then', () => {
    const verdict = auditScenario((cluster) => {
      asUser(cluster, 'payments_app', () => cluster.pass(daySeconds));
      everyTenMinutes(cluster, 13, () => guessPassword(cluster, 'payments_app', 1));
      asUser(cluster, 'payments_app', () => cluster.pass(daySeconds));
    });
    assert.deepEqual(alarms(verdict), ['medium refused-logins']);
  });

  it('is reported as a guessed password for an admin, or a user logged in for only a working day', () => {
    for (const [user, hours] of [
      ['security_officer', 30],
      ['payments_app', 8],
    ] as const) {
      const verdict = auditScenario((cluster) => {
        asUser(cluster, user, () => cluster.pass(hours * hourSeconds));
        everyTenMinutes(cluster, 13, () => guessPassword(cluster, user, 1));
        asUser(cluster, user, () => cluster.pass(daySeconds));
      });
      assert.deepEqual(alarms(verdict), ['high login-after-failures'], user);
    }
  });

  it('is reported as a guessed password if the account had been idle, or kept working', () => {
    assert.deepEqual(alarms(auditRefusals(0)), ['high login-after-failures']);
    assert.deepEqual(alarms(auditRefusals(150, true)), ['high login-after-failures']);
  });

  it('is said to affect all clients only if none stayed connected', () => {
    const disconnectHeadlines = (count: number) =>
      headlines((cluster) => {
        const users = ['payments_app', 'signing_app'];
        const clients = users.map((user) => cluster.connect().logIn(user));
        cluster.pass(6 * daySeconds);
        for (const client of clients.slice(0, count)) client.leave();
        cluster.pass(4 * hourSeconds);
        for (const user of users) cluster.connect().logIn(user);
      });
    assert.deepEqual(disconnectHeadlines(2), ['All clients lost their connections for 4 hours']);
    assert.deepEqual(disconnectHeadlines(1), ['payments_app was not logged in for 4 hours']);
  });

  it('is dated Monday for a job that does not run at weekends', () => {
    const { incidents } = auditScenario((cluster) =>
      onDays(cluster, 21, (day, isWeekend) => {
        if (!isWeekend && (day < 14 || day > 16)) asUser(cluster, 'payments_app');
      }),
    );
    assert.deepEqual(
      incidents.map(({ timeUsecs }) => new Date(timeUsecs / 1000).getUTCDay()),
      [1],
    );
  });
});

describe('routine deletions just after a reset of kmsuser’s password', () => {
  it('are part of the reset’s incident, which is grouped under “Needs attention”', () => {
    const { incidents } = auditScenario((cluster) => {
      const remove = (key: number) => asUser(cluster, 'kmsuser', (client) => client.deleteKey(key));
      asUser(cluster, 'security_officer', (client) => client.createUser('kmsuser'));
      daily(cluster, 9, (day) => remove(100 + day));
      asUser(cluster, 'security_officer', (client) => client.changePassword('kmsuser'));
      remove(7);
    });
    assert.deepEqual(
      incidents.map(({ group, headline }) => [group, headline]),
      [['attention', 'security_officer reset the password of kmsuser, then kmsuser deleted key 7']],
    );
  });
});

describe('key pairs', () => {
  it('are counted as pairs in the headline, the reason and the routine', () => {
    const { incidents, routine } = auditScenario((cluster) => {
      const [hsm] = cluster.hsms;
      let next = 1000;
      daily(cluster, 20, (day) =>
        times(day === 18 ? 120 : 2, () => {
          const details = { kind: 'keys', secret: next++, public: next++ } as const;
          hsm!.write({
            usecs: cluster.now,
            opcode: opcodes.generateKeyPair,
            sessionHandle: hsm!.handle(900, 3),
            details,
          });
          cluster.pass(5);
        }),
      );
    });
    const burst = incidents.find(({ lead }) => lead?.rule.id === 'burst')!;
    assert.match(burst.headline, /created 120 key pairs$/);
    assert.match(burst.why, /^That is 120 key pairs within 1 hour\. Its usual peak is 2\./);
    assert.match(routine[0]!.what, /key pairs/);
  });
});
