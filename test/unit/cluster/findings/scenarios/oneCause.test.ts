import assert from 'node:assert/strict';
import { buildReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../fixtures/sample/codes';
import {
  aDay,
  alarms,
  anHour,
  command,
  daily,
  guess,
  judge,
  makeKeys,
  onDays,
  play,
  times,
  verdictOn,
  visit,
  type Scenario,
} from './scenario';

function headlines(happens: Scenario): readonly string[] {
  return judge(happens).incidents.map(({ headline }) => headline);
}

describe('findings with one cause', () => {
  it('are one incident for a gap in the logs of all HSMs', () => {
    const { events } = play((cluster) => daily(cluster, 9, () => visit(cluster, 'payments_app')));
    const from = events[0]!.at(-1)!.usecs - BigInt(4.5 * aDay * 1e6);
    const isKept = ({ usecs }: { usecs: bigint }) =>
      usecs < from || usecs > from + BigInt(aDay * 1e6);
    const { incidents } = verdictOn(events.map((own) => own.filter(isKept)));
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
          visit(cluster, 'payments_app');
          cluster.pass(hours * anHour);
        }),
      );
    assert.deepEqual(restarts(3, 2), ['hsm-aaaaaaaaaaa restarted 3 times in 4 hours']);
    assert.deepEqual(restarts(4, 2), ['hsm-aaaaaaaaaaa restarted 4 times in 6 hours']);
    assert.deepEqual(restarts(2, 14), [
      'hsm-aaaaaaaaaaa restarted twice in 14 hours, on 2 occasions',
    ]);
  });

  it('are one incident for admins who are refused in a row, but not for applications', () => {
    const refused = (...users: string[]) =>
      headlines((cluster) => {
        for (const user of users) guess(cluster, user, 6);
        cluster.pass(aDay);
      });
    assert.match(
      refused('admin', 'security_officer').join(),
      /^admin and security_officer were refused 12 times in [^,]+$/,
    );
    assert.equal(refused('payments_app', 'signing_app').length, 2);
  });

  it('are one incident for a deleted user, its refused logins and its re-creation', () => {
    const { incidents } = judge((cluster) => {
      visit(cluster, 'security_officer', (client) => client.deleteUser('signing_app'));
      times(2, () => {
        cluster.pass(5 * anHour);
        guess(cluster, 'signing_app', 6);
      });
      visit(cluster, 'security_officer', (client) => client.createUser('signing_app'));
      visit(cluster, 'signing_app');
      cluster.pass(aDay);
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
      visit(cluster, 'security_officer', (client) => client.deleteUser('signing_app'));
      cluster.pass(5 * anHour);
      guess(cluster, 'signing_app', 6);
      cluster.pass(aDay);
    });
    const [alone] = verdictOn(events, { levels: { 'user-changed': 'off' } }).incidents;
    const { incidents } = verdictOn(events, { reviews: [buildReview(alone!, 'Known')] });
    assert.deepEqual(
      incidents.map(({ findings, review }) => [findings.length, review?.reason]),
      [[2, 'Known']],
    );
  });
});

describe('rare exports on many occasions', () => {
  const exported = (count: number) =>
    alarms(
      judge((cluster) =>
        times(count, (key) => {
          visit(cluster, 'payments_app', (client) => client.exportKey(100 + key, 77));
          cluster.pass(2 * anHour);
        }),
      ),
    );

  it('are merged into one finding from the sixth on', () => {
    assert.deepEqual(
      exported(9),
      times(6, () => 'high key-exported'),
    );
  });

  it('are one high spree after the first, if there are at least ten', () => {
    assert.deepEqual(exported(12).toSorted(), ['high key-exported', 'high spree']);
  });
});

describe('deleted keys that were still in use', () => {
  const after = (restored: number, hours = 5) =>
    judge((cluster) => {
      const keys = makeKeys(cluster, 4);
      cluster.pass(3 * aDay);
      visit(cluster, 'payments_app', (client) => keys.forEach((key) => client.deleteKey(key)));
      cluster.pass(5 * anHour);
      times(12, () => command(cluster, opcodes.aesWrap, keys[0]!, 168));
      cluster.pass(hours * anHour);
      for (const key of keys.slice(0, restored)) command(cluster, opcodes.insertMaskedObject, key);
      cluster.pass(anHour);
    }).incidents;

  it('come first in the headline, and their reinsertion is the last step', () => {
    const [incident, ...others] = after(4);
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
    const [deletion, insertion] = after(4, 500);
    assert.match(deletion!.advice, /restore the 4 keys/);
    assert.match(insertion!.headline, /inserted 4 keys from outside/);
  });

  it('get advice to restore only those that are still missing', () => {
    assert.match(after(0)[0]!.advice, /restore the 4 keys/);
    assert.match(after(1)[0]!.advice, /restore the 3 keys/);
  });
});

describe('an outage', () => {
  const everyTenMinutes = (cluster: SimulatedCluster, count: number, work: () => unknown) =>
    times(count, () => {
      work();
      cluster.pass(600);
    });
  const refused = (loginsBefore: number, keepsWorking = false) =>
    judge((cluster) => {
      const work = () => visit(cluster, 'payments_app');
      everyTenMinutes(cluster, loginsBefore, work);
      everyTenMinutes(cluster, 13, () => {
        guess(cluster, 'payments_app', 1);
        if (keepsWorking) work();
      });
      everyTenMinutes(cluster, 12, work);
    });

  it('is reported for an application that is refused for two hours', () => {
    const verdict = refused(150);
    assert.deepEqual(alarms(verdict), ['medium refused-logins']);
    assert.equal(verdict.incidents[0]?.headline, 'payments_app was refused 13 times in 2 hours');
    assert.match(verdict.incidents[0].advice, /^payments_app logged in again afterwards\./);
    assert.equal(verdict.incidents[0].innocent, '');
  });

  it('has no innocent explanation, unlike a refused attempt', () => {
    const excuse = (opcode: typeof opcodes.aesWrap) =>
      judge((cluster) => times(60, () => command(cluster, opcode, 7, 168))).incidents[0]?.innocent;
    assert.equal(excuse(opcodes.generateKey), '');
    assert.match(excuse(opcodes.destroyObject) ?? '', /^A mistake/);
  });

  it('is reported for a server that had been logged in until then', () => {
    const verdict = judge((cluster) => {
      visit(cluster, 'payments_app', () => cluster.pass(aDay));
      everyTenMinutes(cluster, 13, () => guess(cluster, 'payments_app', 1));
      visit(cluster, 'payments_app', () => cluster.pass(aDay));
    });
    assert.deepEqual(alarms(verdict), ['medium refused-logins']);
  });

  it('is reported as a guessed password for an admin, or a user logged in for only a working day', () => {
    for (const [user, hours] of [
      ['security_officer', 30],
      ['payments_app', 8],
    ] as const) {
      const verdict = judge((cluster) => {
        visit(cluster, user, () => cluster.pass(hours * anHour));
        everyTenMinutes(cluster, 13, () => guess(cluster, user, 1));
        visit(cluster, user, () => cluster.pass(aDay));
      });
      assert.deepEqual(alarms(verdict), ['high login-after-failures'], user);
    }
  });

  it('is reported as a guessed password if the account had been idle, or kept working', () => {
    assert.deepEqual(alarms(refused(0)), ['high login-after-failures']);
    assert.deepEqual(alarms(refused(150, true)), ['high login-after-failures']);
  });

  it('is said to affect all clients only if none stayed connected', () => {
    const cutOff = (count: number) =>
      headlines((cluster) => {
        const users = ['payments_app', 'signing_app'];
        const clients = users.map((user) => cluster.connect().logIn(user));
        cluster.pass(6 * aDay);
        for (const client of clients.slice(0, count)) client.leave();
        cluster.pass(4 * anHour);
        for (const user of users) cluster.connect().logIn(user);
      });
    assert.deepEqual(cutOff(2), ['All clients lost their connections for 4 hours']);
    assert.deepEqual(cutOff(1), ['payments_app was not logged in for 4 hours']);
  });

  it('is dated Monday for a job that does not run at weekends', () => {
    const { incidents } = judge((cluster) =>
      onDays(cluster, 21, (day, isWeekend) => {
        if (!isWeekend && (day < 14 || day > 16)) visit(cluster, 'payments_app');
      }),
    );
    assert.deepEqual(
      incidents.map(({ time }) => new Date(time / 1000).getUTCDay()),
      [1],
    );
  });
});

describe('routine deletions just after a reset of kmsuser’s password', () => {
  it('are part of the reset’s incident, which is grouped under “Needs attention”', () => {
    const { incidents } = judge((cluster) => {
      const remove = (key: number) => visit(cluster, 'kmsuser', (client) => client.deleteKey(key));
      visit(cluster, 'security_officer', (client) => client.createUser('kmsuser'));
      daily(cluster, 9, (day) => remove(100 + day));
      visit(cluster, 'security_officer', (client) => client.changePassword('kmsuser'));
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
    const { incidents, routine } = judge((cluster) => {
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
