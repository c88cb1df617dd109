import assert from 'node:assert/strict';
import { idFromTime } from '../../../../../src/cluster/findings/incidents/incidentIds';
import { buildReview } from '../../../../../src/cluster/findings/incidents/reviews';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { responses, userTypes } from '../../../../../generators/sample/codes';
import type { Coded, EventResponse } from '../../../../../generators/sample/eventText';
import {
  daySeconds,
  alarms,
  hourSeconds,
  daily,
  guessPassword,
  auditScenario,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

const user = 'signing_app';

function loginFindings(scenario: Scenario): readonly string[] {
  return auditScenario(scenario)
    .findings.filter(({ rule }) => rule.table === 'logins')
    .map(({ level, rule, isOngoing }) => `${level} ${rule.id}${isOngoing ? ' ongoing' : ''}`);
}

function reset(cluster: SimulatedCluster): void {
  asUser(cluster, 'security_officer', (client) => client.changePassword(user));
}

describe('refused logins', () => {
  describe('that keep coming back', () => {
    const isOngoing = (sizes: readonly number[], pause: number, wait: number): boolean =>
      auditScenario((cluster) => {
        for (const size of sizes) {
          cluster.pass(pause * hourSeconds);
          guessPassword(cluster, user, size);
        }
        cluster.pass(wait * hourSeconds);
      }).failing !== undefined;

    it('stay ongoing for as long as their longest pause', () => {
      assert.deepEqual(
        [15, 17].map((wait) => isOngoing([6, 6, 6, 6], 16, wait)),
        [true, false],
      );
    });

    it('stay ongoing if the latest occasion has only one refusal', () => {
      assert.ok(isOngoing([6, 6, 6, 6, 1], 16, 15));
    });

    it('are not ongoing if there were fewer than four long series, or over a day between them', () => {
      assert.deepEqual(
        [isOngoing([1, 6, 6, 6], 16, 15), isOngoing([6, 6, 6, 6], 25, 15)],
        [false, false],
      );
    });
  });

  it('that are spread over days mention the refusals of a quick series between them', () => {
    const { findings } = auditScenario((cluster) =>
      times(12, (at) => {
        cluster.pass(2 * hourSeconds);
        guessPassword(cluster, user, at === 5 ? 6 : 1);
      }),
    );
    assert.equal(
      findings.find(({ count }) => count === 11)?.why,
      'That is 11 refusals within 3 days. The user was also refused 6 times between them.',
    );
  });

  it('that end in a login are rated low for three, medium for four and high for more', () => {
    const after = (count: number): readonly string[] =>
      loginFindings((cluster) => {
        guessPassword(cluster, user, count);
        asUser(cluster, user);
      });
    assert.deepEqual([2, 3, 4, 5].map(after), [
      [],
      ['low login-after-failures'],
      ['medium login-after-failures'],
      ['high login-after-failures'],
    ]);
  });

  it('are one series across the logins of a busy user, whatever the letter case of the name', () => {
    const scenario: Scenario = (cluster) => {
      times(5, (index) => {
        asUser(cluster, user);
        cluster.pass(15);
        guessPassword(cluster, index % 2 === 0 ? user : user.toUpperCase(), 1);
        cluster.pass(600);
      });
      cluster.pass(daySeconds);
    };
    assert.deepEqual(loginFindings(scenario), ['medium refused-logins']);
  });

  it('do not include a second login on a connection that is already logged in', () => {
    const response = {
      code: 159,
      verdict: 'error',
      text: 'This type of user has already logged in',
    } as const;
    const scenario: Scenario = (cluster) =>
      times(12, () => cluster.refuse(user, userTypes.cryptoUser, cluster.hsms[0]!, response));
    assert.deepEqual(loginFindings(scenario), []);
  });

  it('count towards failuresBefore only if the password was wrong', () => {
    const where = { failuresBefore: { atLeast: 3 } };
    const rules = [{ id: 'own', level: 'critical', title: 'Ours', table: 'logins', where }];
    const matches = [responses.wrongPassword, responses.unknownUser].map((response) => {
      const scenario: Scenario = (cluster) => {
        times(3, () => cluster.refuse(user, userTypes.cryptoUser, cluster.hsms[0]!, response));
        asUser(cluster, user);
      };
      return alarms(auditScenario(scenario, { rules })).includes('critical own');
    });
    assert.deepEqual(matches, [true, false]);
  });

  it('are not added up across a pause of over an hour', () => {
    const scenario: Scenario = (cluster) =>
      times(2, () => {
        guessPassword(cluster, user, 4);
        cluster.pass(2 * hourSeconds);
      });
    assert.deepEqual(loginFindings(scenario), []);
  });

  it('after a password change are rated high while they last, and name who changed it', () => {
    const { incidents } = auditScenario((cluster) => {
      reset(cluster);
      guessPassword(cluster, user, 8);
    });
    const [{ level, isOngoing, why, steps } = assert.fail()] = incidents;
    assert.deepEqual([incidents.length, level, isOngoing, steps.length], [1, 'high', true, 2]);
    assert.match(
      why,
      /^security_officer changed the password \d+ seconds before the first refusal\./,
    );
  });

  it('after a password change are rated low once they are over', () => {
    const scenario: Scenario = (cluster) => {
      reset(cluster);
      guessPassword(cluster, user, 8);
      asUser(cluster, user);
    };
    assert.deepEqual(loginFindings(scenario), ['low old-password']);
  });

  it('after a password change stay medium if the user never logs in again', () => {
    const scenario: Scenario = (cluster) => {
      reset(cluster);
      guessPassword(cluster, user, 8);
      cluster.pass(14 * hourSeconds);
      asUser(cluster, 'payments_app');
    };
    assert.deepEqual(loginFindings(scenario), ['medium old-password']);
  });

  it('are reported if they are spread over days, for one name or many', () => {
    const findingsForSlowGuesses = (nameOf: (index: number) => string): readonly string[] =>
      loginFindings((cluster) =>
        times(10, (index) => {
          guessPassword(cluster, nameOf(index), 1);
          cluster.pass(3 * hourSeconds);
        }),
      );
    assert.deepEqual(
      findingsForSlowGuesses(() => user),
      ['medium refused-logins'],
    );
    assert.deepEqual(
      findingsForSlowGuesses((index) => `user${index}`),
      ['medium password-spray'],
    );
  });

  it('of a nightly job raise one alarm, which does not hide a larger attack', () => {
    const verdict = auditScenario((cluster) => {
      daily(cluster, 12, () => guessPassword(cluster, user, 5));
      guessPassword(cluster, user, 15);
      cluster.pass(daySeconds);
    });
    assert.deepEqual(alarms(verdict), ['medium refused-logins', 'medium refused-logins']);
  });

  it('are not counted if one HSM merely lacks a user that the others accept', () => {
    const scenario: Scenario = (cluster) => {
      cluster.hsms[2]!.users.delete(user);
      times(6, () => asUser(cluster, user));
    };
    assert.deepEqual(loginFindings(scenario), []);
  });
});

describe('the cause of a refusal', () => {
  const { cryptoUser, cryptoOfficer } = userTypes;
  const error = (code: number, text: string) => ({ code, verdict: 'error', text }) as const;
  const refuse = (
    cluster: SimulatedCluster,
    count: number,
    response: EventResponse,
    role: Coded = cryptoUser,
    name = user,
  ) => times(count, () => cluster.refuse(name, role, cluster.hsms[0]!, response));
  const wrongRole = (cluster: SimulatedCluster, count: number) =>
    refuse(cluster, count, responses.unknownUser, cryptoOfficer);
  const recreateUser = (cluster: SimulatedCluster): void =>
    asUser(cluster, 'security_officer', (admin) => {
      admin.deleteUser(user);
      admin.createUser(user);
    });
  /** The findings about logins, if these refusals are followed by a login. */
  const beforeLogin = (refusals: Scenario, name = user) =>
    auditScenario((cluster) => {
      refusals(cluster);
      asUser(cluster, name);
    }).findings.filter(({ rule }) => rule.table === 'logins');
  const gradesOf = (refusals: Scenario, name = user) =>
    beforeLogin(refusals, name).map(({ level, rule }) => `${level} ${rule.id}`);

  it('is ignored if it is “already logged in”, whatever the response code', () => {
    for (const type of ['This', 'Other']) {
      const response = error(9001, `${type} type of user has already logged in`);
      const { findings, facts } = auditScenario((cluster) => refuse(cluster, 8, response));
      assert.deepEqual(
        [findings.filter(({ isOngoing }) => isOngoing), facts.refusedLogins.total],
        [[], 0],
      );
    }
  });

  it('counts as password guessing if the response is unknown, or has the code of a wrong password', () => {
    for (const response of [
      error(9001, 'No'),
      error(163, 'This type of user has already logged in'),
    ])
      assert.deepEqual(
        gradesOf((cluster) => refuse(cluster, 5, response)),
        ['high login-after-failures'],
      );
  });

  it('is not password guessing if the role was wrong', () => {
    const [finding, ...more] = beforeLogin((cluster) => wrongRole(cluster, 6));
    assert.deepEqual([finding?.level, finding?.rule.id, more], ['medium', 'refused-logins', []]);
    assert.match(
      finding?.sentence ?? '',
      /refused 6 times in .* for a wrong role, .* A login succeeded/,
    );
    assert.match(finding?.advice ?? '', /correct the role/);
    assert.deepEqual(
      gradesOf((cluster) => wrongRole(cluster, 4)),
      ['low refused-logins'],
    );
  });

  it('is not an old password if a wrong role follows a password change', () => {
    const scenario: Scenario = (cluster) => {
      reset(cluster);
      wrongRole(cluster, 6);
    };
    assert.deepEqual(loginFindings(scenario), ['high refused-logins ongoing']);
  });

  it('is not password guessing if the account was created afterwards', () => {
    const [finding, ...more] = beforeLogin((cluster) => {
      refuse(cluster, 6, responses.unknownUser, cryptoUser, 'ana');
      asUser(cluster, 'security_officer', (admin) => admin.createUser('ana'));
    }, 'ana');
    assert.deepEqual([finding?.level, finding?.rule.id, more], ['medium', 'refused-logins', []]);
    assert.match(finding?.sentence ?? '', /as an unknown user, .* created in the meantime\.$/);
  });

  it('gives refused-logins, not login-after-failures, if the account is recreated before the login', () => {
    const grades = [3, 4, 8].map((count) =>
      gradesOf((cluster) => {
        guessPassword(cluster, user, count);
        recreateUser(cluster);
      }),
    );
    assert.deepEqual(grades, [
      ['low refused-logins'],
      ['medium refused-logins'],
      ['medium refused-logins'],
    ]);
  });

  it('counts towards failuresBefore only for the account that logs in', () => {
    const where = { failuresBefore: { atLeast: 3 } };
    const rules = [{ id: 'own', level: 'critical', title: 'Ours', table: 'logins', where }];
    const scenario: Scenario = (cluster) => {
      guessPassword(cluster, user, 4);
      recreateUser(cluster);
      asUser(cluster, user);
    };
    assert.ok(!alarms(auditScenario(scenario, { rules })).includes('critical own'));
  });

  it('still counts as guessing if wrong passwords are mixed with wrong roles, or follow a new account', () => {
    for (const disguise of [recreateUser, (cluster: SimulatedCluster) => wrongRole(cluster, 1)]) {
      const [finding, ...more] = beforeLogin((cluster) => {
        wrongRole(cluster, 9);
        disguise(cluster);
        guessPassword(cluster, user, 5);
        wrongRole(cluster, 1);
      });
      assert.deepEqual(
        [finding?.level, finding?.headline, more],
        ['high', `${user} logged in after 5 refusals`, []],
      );
      assert.match(finding?.why ?? '', /It was also refused 1[01] times for a wrong role\./);
    }
  });

  it('keeps an incident closed whose reviewed id came from a refusal that was not a wrong password', () => {
    const second = error(9001, 'Other type of user has already logged in');
    for (const response of [second, responses.unknownUser]) {
      let start = 0;
      const { events } = play((cluster) => {
        refuse(cluster, 2, response, cryptoOfficer);
        start = Number(cluster.events[0]!.at(-2)!.usecs);
        guessPassword(cluster, user, 5);
        asUser(cluster, user);
      });
      const review = {
        ...buildReview(auditEvents(events).incidents[0]!, 'Known'),
        incident: idFromTime(start),
      };
      assert.deepEqual(alarms(auditEvents(events, { reviews: [review] })), []);
    }
  });

  it('counts towards a spray even if it is an unknown name or a wrong role', () => {
    const scenario: Scenario = (cluster) => {
      wrongRole(cluster, 1);
      times(4, (at) => guessPassword(cluster, `name${at}`, 1));
      cluster.pass(daySeconds);
    };
    assert.deepEqual(loginFindings(scenario), ['high password-spray']);
  });
});

describe('the new accounts of a job', () => {
  it('are not reported as a spray if each is refused once and then logs in', () => {
    let serial = 100;
    const verdict = auditScenario((cluster) =>
      daily(cluster, 20, (day) => {
        const names = times(5, () => `ci_${serial++}`);
        for (const name of names) asUser(cluster, 'admin', (admin) => admin.createUser(name));
        for (const name of names) {
          if (day === 17) guessPassword(cluster, name, 1);
          asUser(cluster, name);
        }
      }),
    );
    assert.deepEqual(
      verdict.findings.filter(({ rule }) => rule.id === 'password-spray'),
      [],
    );
  });
});
