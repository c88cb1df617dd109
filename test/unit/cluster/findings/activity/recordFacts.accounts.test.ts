import assert from 'node:assert/strict';
import type { Act } from '../../../../../src/cluster/findings/activity/activity';
import {
  isHarmful,
  mergeKeyOf,
  rankAct,
  isOnOwnNewKeys,
} from '../../../../../src/cluster/findings/activity/actRules';
import { isAttempt } from '../../../../../src/cluster/findings/detect/departures/failingCommands';
import { once } from '../../../../../src/cluster/series';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { hourUsecs } from '../../../../../src/log/time/units';
import { activity } from '../madeUpFindings';
import {
  daySeconds,
  hourSeconds,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
} from '../scenarios/scenario';

describe('a family of accounts', () => {
  /** The label of each account's family, if admins create them some hours apart. */
  const labelsOf = (
    names: readonly string[],
    { hours = 2, isDeleted = false, lastBy = 'security_officer' } = {},
  ) => {
    const { context } = auditScenario((cluster) => {
      for (const [index, name] of names.entries()) {
        asUser(cluster, index === names.length - 1 ? lastBy : 'security_officer', (client) => {
          client.createUser(name);
          if (isDeleted) client.deleteUser(name);
        });
        cluster.pass(hours * hourSeconds);
      }
      cluster.pass(daySeconds);
    });
    const subjects = names.map((name) => context.subjectOf(name));
    return [...new Set(subjects.map((one) => (typeof one === 'object' ? one.label : 'none')))];
  };
  const numbered = times(4, (index) => `ci_${index}`);

  it('is formed only if its accounts are created on at least four separate occasions', () => {
    assert.deepEqual(
      [labelsOf(numbered), labelsOf(numbered.slice(1)), labelsOf(numbered, { hours: 0.5 })],
      [['ci_*'], ['none'], ['none']],
    );
  });

  it('excludes an account that another admin created', () => {
    assert.deepEqual(labelsOf([...numbered, 'ci_9'], { lastBy: 'backup_officer' }), [
      'ci_*',
      'none',
    ]);
  });

  it('may have names that end in a hexadecimal word, but not names that are only numbers', () => {
    assert.deepEqual(labelsOf(['ci-abcd', 'ci-beef', 'ci-f00d', 'ci-cafe']), ['ci-*']);
    assert.deepEqual(labelsOf(['11', '22', '33', '44']), ['none']);
  });

  it('may have names with a random suffix, even if some have no digit', () => {
    for (const stem of ['ci_', 'build_job_', 'runner'])
      assert.deepEqual(
        labelsOf(['zxlvv', '88cd5', 'g2Zqs', 'tlhr8', 'bbqln'].map((random) => stem + random)),
        [`${stem}*`],
      );
  });

  it('does not mistake words of equal length for a random suffix', () => {
    assert.deepEqual(labelsOf(['app_web1', 'app_sql1', 'app_sign', 'app_k8s1']), ['none']);
  });

  it('is not formed from unrelated names', () => {
    assert.deepEqual(labelsOf(['ann', 'bob', 'eve', 'joe'], { isDeleted: true }), ['none']);
  });

  it('is not formed from one name that is reused', () => {
    assert.deepEqual(
      labelsOf(
        times(4, () => 'ci_1'),
        { isDeleted: true },
      ),
      ['none'],
    );
  });
});

describe('the wrong passwords before a login', () => {
  const scenario = once(() => {
    const { facts, history } = auditScenario((cluster) => {
      guessPassword(cluster, 'signing_app', 2);
      asUser(cluster, 'signing_app');
      guessPassword(cluster, 'signing_app', 21);
      asUser(cluster, 'signing_app');
      asUser(cluster, 'signing_app');
      guessPassword(cluster, 'signing_app', 1);
    });
    const logins = history.logins.get('signing_app')!;
    return {
      facts,
      logins,
      failures: Array.from(logins.times, (timeUsecs) =>
        facts.failuresBefore({ user: 'signing_app', timeUsecs }),
      ),
    };
  });

  it('cite no attempt from before the previous login', () => {
    const { facts, history } = auditScenario((cluster) => {
      for (const count of [2, 3]) {
        guessPassword(cluster, 'signing_app', count);
        asUser(cluster, 'signing_app');
      }
    });
    const [previous, login] = history.logins.get('signing_app')!.times;
    const { events } = facts.failuresBefore({ user: 'signing_app', timeUsecs: login! });
    assert.deepEqual(
      events.map((event) => facts.record.usecsOf(event) > previous!),
      [true, true, true],
    );
  });

  it('are counted back to the previous login, and the last twenty are cited', () => {
    assert.deepEqual(
      scenario().failures.map(({ count, events }) => [count(), events.length]),
      [
        [2, 2],
        [21, 20],
        [0, 0],
      ],
    );
  });

  it('include an attempt at the very start of a given time window', () => {
    const { count, firstUsecs } = scenario().failures[0]!;
    const within = scenario().logins.firstUsecs - firstUsecs!;
    assert.deepEqual([count(within), count(within - 1)], [2, 1]);
  });

  it('are cleared from the moment of the login', () => {
    const { facts, logins } = scenario();
    const { firstUsecs } = logins;
    const pendingAttempts = (time: number) =>
      [...facts.refusedLogins.byUser.keys()]
        .map((user) => facts.refusedLogins.sinceLastLogin(user, time))
        .map(({ attempts, nextLogin }) => [attempts.length, nextLogin]);
    assert.deepEqual([firstUsecs - 1, firstUsecs, facts.endUsecs].flatMap(pendingAttempts), [
      [2, firstUsecs],
      [0, logins.times[1]],
      [1, Infinity],
    ]);
  });
});

describe('the facts about users', () => {
  const scenario = once(() =>
    auditScenario((cluster) =>
      asUser(cluster, 'security_officer', (client) => {
        client.changePassword('security_officer');
        client.changePassword('backup_officer');
        client.changePassword('signing_app');
        client.deleteUser('backup_officer');
        client.createUser('backup_officer');
        client.setQuorum();
      }),
    ),
  );

  it('count an admin from its creation until its deletion', () => {
    const { facts } = scenario();
    const { created, ended } = facts.usersNamed('backup_officer')[0]!;
    assert.deepEqual(
      [
        created!.timeUsecs - 1,
        created!.timeUsecs,
        ended!.timeUsecs - 1,
        ended!.timeUsecs,
        facts.endUsecs,
      ].map((time) => facts.countOfficers(time)),
      [2, 3, 3, 2, 2],
    );
    assert.equal(facts.countOfficers(facts.endUsecs, 'admin'), 1);
  });

  it('treat a name as deleted only until it is used again', () => {
    const { facts } = scenario();
    const [first, second] = facts.usersNamed('backup_officer');
    const moments = [
      first!.ended!.timeUsecs,
      first!.ended!.timeUsecs + 1,
      second!.created!.timeUsecs - 1,
      second!.created!.timeUsecs,
    ];
    assert.deepEqual(
      moments.map((time) => facts.deletionOf('backup_officer', time) !== undefined),
      [false, true, true, false],
    );
  });

  it('distinguish changing one’s own password from resetting an admin’s or a user’s', () => {
    const resets = scenario().history.activities.filter(
      ({ verb, user }) => verb === 'resetPassword' && user !== 'admin',
    );
    assert.deepEqual(
      resets.map(({ object }) => object),
      ['own password', 'admins', 'users'],
    );
  });

  it('measure a quorum’s age from the moment that it is set', () => {
    const { facts } = scenario();
    assert.deepEqual(
      [-1, 0, 5].map((later) => facts.quorumAge(facts.firstQuorumUsecs + later)),
      [undefined, 0, 5],
    );
  });
});

describe('a command', () => {
  it('is harmful only if it exports, shares or deletes a persistent key, or deletes or resets a user', () => {
    const verbs = ['create', 'import', 'export', 'share', 'modify', 'delete'] as const;
    assert.deepEqual(
      verbs.filter((verb) => isHarmful({ verb, object: 'persistent keys' })),
      ['export', 'share', 'delete'],
    );
    assert.ok(!verbs.some((verb) => isHarmful({ verb, object: 'session keys' })));
    assert.deepEqual(
      (['createUser', 'deleteUser', 'resetPassword'] as const).map((verb) =>
        isHarmful({ verb, object: 'users' }),
      ),
      [false, true, true],
    );
  });

  it('is merged with other users’ commands only if it is harmful to persistent keys', () => {
    const isMerged = (verb: Act['verb'], object: Act['object']) =>
      mergeKeyOf(activity('alice', verb, object)) === mergeKeyOf(activity('bob', verb, object));
    assert.deepEqual(
      [
        isMerged('export', 'persistent keys'),
        isMerged('import', 'persistent keys'),
        isMerged('deleteUser', 'users'),
      ],
      [true, false, false],
    );
    assert.equal(mergeKeyOf(activity('alice', 'login', 'cluster')), undefined);
  });

  it('ranks first if it is on persistent keys, next if it is an export, and last if it is unclassified', () => {
    const ranked = [
      { verb: 'delete', object: 'persistent keys' },
      { verb: 'export', object: 'session keys' },
      { verb: 'import', object: 'session keys' },
      { verb: 'create', object: 'session keys' },
      { verb: 'copy', object: 'cluster' },
      { verb: 'login', object: 'cluster' },
      { verb: 'delete', object: 'session keys' },
      { verb: 'run', object: 'cluster' },
    ] as const;
    assert.deepEqual(
      ranked.toReversed().sort((one, other) => rankAct(one) - rankAct(other)),
      ranked,
    );
  });

  it('counts as an attempt if it is harmful and was refused, unless the HSM was only busy', () => {
    assert.deepEqual(
      [1, 140, 187].map((response) => isAttempt('CN_WRAP_KEY', response)),
      [true, false, false],
    );
    assert.deepEqual(
      ['CN_GENERATE_KEY', 'CN_LOGOUT'].map((opcode) => isAttempt(opcode, 1)),
      [false, false],
    );
  });

  it('is low-risk only if its sender created the keys less than a day before', () => {
    const { history, context } = auditScenario((cluster) => {
      const [early = 0, others = 0, late = 0] = makeKeys(cluster, 3);
      cluster.pass(23 * hourSeconds);
      exportKeys(cluster, [early, 900], 77);
      asUser(cluster, 'signing_app', (client) => client.exportKey(others, 77));
      cluster.pass(hourSeconds);
      exportKeys(cluster, [late], 77);
    });
    const acts = history.activities
      .filter(({ verb }) => verb === 'export')
      .flatMap((one) => one.rows());
    assert.deepEqual(
      acts.map((act) => isOnOwnNewKeys([act], context)),
      [true, false, false, false],
    );
    assert.equal(isOnOwnNewKeys(acts, context), false);
  });
});

describe('the facts about a period', () => {
  it('include the period’s first microsecond, but not its end', () => {
    const { events } = play((cluster) => exportKeys(cluster, [7], 77));
    const acts = ({ history }: Verdict) =>
      history.activities.filter(({ verb }) => verb === 'export');
    const whole = auditEvents(events);
    const [time, login] = [
      acts(whole)[0]!.firstUsecs,
      whole.history.logins.get('payments_app')!.firstUsecs,
    ];
    assert.deepEqual(
      [time, time + 1].map((to) => acts(auditEvents(events, {}, { to })).length),
      [0, 1],
    );
    assert.deepEqual(
      [login, login + 1].map((to) =>
        auditEvents(events, {}, { to }).history.logins.has('payments_app'),
      ),
      [false, true],
    );
    const { facts } = auditEvents(events, {}, { from: login, to: time });
    assert.deepEqual(
      [login - 1, login, facts.endUsecs, time].map((one) => facts.isInPeriod(one)),
      [false, true, true, false],
    );
  });

  it('show a gap in any range that touches it, and only on its own HSM', () => {
    const [first = [], ...others] = play((cluster) =>
      times(3, () => asUser(cluster, 'signing_app')),
    ).events;
    const { facts } = auditEvents([first.toSpliced(-6, 1), ...others]);
    const { from, to, hsm } = facts.record.gaps[0]!;
    const ranges = [
      [0, from - 1],
      [0, from],
      [to, to + hourUsecs],
      [to + 1, to + hourUsecs],
    ] as const;
    assert.deepEqual(
      ranges.map(([start, end]) => facts.gapsBetween(start, end).length),
      [0, 1, 1, 0],
    );
    assert.deepEqual(
      [hsm, 'another'].map((name) => facts.gapsBetween(from, to, name).length),
      [1, 0],
    );
  });

  it('count an HSM as a member from its first event, and as joining just after a restart', () => {
    const { facts } = auditScenario((cluster) => cluster.restart(cluster.hsms[1]!));
    const { firstUsecs } = facts.record.hsms.at(-1)!;
    assert.equal(facts.hsmsAt(firstUsecs).length, facts.hsmsAt(firstUsecs - 1).length + 1);
    const [restart = NaN] = facts.record.hsms.flatMap(({ restartsUsecs }) => restartsUsecs);
    assert.deepEqual(
      [-1, 0, hourUsecs - 1, hourUsecs].map((later) =>
        facts.isJoinTime(restart + later, hourUsecs),
      ),
      [false, true, true, false],
    );
    assert.equal(facts.isJoinTime(firstUsecs, hourUsecs), false);
  });

  it('claim to know all users only if the log is complete from the cluster’s first day', () => {
    const { events } = play((cluster) => asUser(cluster, 'signing_app'));
    const verdicts = [
      auditEvents(events),
      auditEvents(events, {}, { isPart: true }),
      auditEvents(events.map((hsmEvents) => hsmEvents.slice(-4))),
    ];
    assert.deepEqual(
      verdicts.map(({ facts }) => facts.showsAllUsers),
      [true, false, false],
    );
  });
});
