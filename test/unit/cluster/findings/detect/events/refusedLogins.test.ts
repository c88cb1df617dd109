import assert from 'node:assert/strict';
import type { FactRow } from '../../../../../../src/cluster/findings/activity/tables/factRow';
import { isStillGoing } from '../../../../../../src/cluster/findings/detect/events/refusals';
import { refusedLogins } from '../../../../../../src/cluster/findings/detect/events/refusedLogins';
import { slowRefusals } from '../../../../../../src/cluster/findings/detect/events/slowRefusals';
import { noEvent } from '../../../../../../src/cluster/record/recordLog';
import { scriptedLogs } from '../../../../../fixtures/cluster/scriptedLog';
import {
  daySeconds,
  hourSeconds,
  guessPassword,
  times,
  asUser,
  type Scenario,
} from '../../scenarios/scenario';
import { contextOfLogs, atSecond } from '../contexts';
import { detectorFindings } from '../departures/departures';
import { contextOfScenario, user } from '../detections';

/** Refusals for a wrong password, some seconds apart. */
const refusalLines = (name: string, from: number, count: number, pause = 10): string[] =>
  times(count, (at) => `${from + at * pause} a 2.1 LOGIN ${name} !163`);
const login = (name: string, at: number): string[] => [
  `${at} a 3.1 LOGIN ${name}`,
  `${at + 1} a 3.1 LOGOUT ${name}`,
];
const newPassword = (name: string, at: number): string => `${at} a 1.1 CHANGE_PSWD ${name}`;

function contextFor(lines: readonly (string | readonly string[])[], rules: object = {}) {
  const all = ['0 a 1.1 LOGIN admin', ...lines.flat()];
  const sorted = all.toSorted((one, other) => parseFloat(one) - parseFloat(other));
  return contextOfLogs(scriptedLogs(...sorted), { rules });
}

const findingsFor = (...lines: readonly (string | readonly string[])[]) =>
  detectorFindings(refusedLogins, contextFor(lines));
const scenarioFindings = (scenario: Scenario) =>
  detectorFindings(refusedLogins, contextOfScenario(scenario));
const rulesOf = (all: readonly { rule: string }[]): string => all.map(({ rule }) => rule).join(' ');
const off = (id: string) => ({ levels: { [id]: 'off' } });

describe('a refusal', () => {
  it('has the columns “user”, “hsm” and “role” for exceptions to match', () => {
    const [row]: readonly FactRow[] = findingsFor(refusalLines('bob', 100, 5))[0]?.rows ?? [];
    assert.deepEqual(
      ['user', 'hsm', 'role', 'key'].map((column) => row?.value(column)),
      ['bob', 'hsm-aaaaaaaaaaa', 'crypto user', undefined],
    );
  });

  it('of an unknown user does not count within ten seconds of a login that was accepted', () => {
    const sizeWithLoginAt = (offset: number) =>
      findingsFor(
        '500 a 2.1 LOGIN bob !206',
        `${500 + offset} b 3.1 LOGIN bob`,
        refusalLines('bob', 600, 5),
      )[0]?.size;
    assert.deepEqual([-11, -9, 9, 11].map(sizeWithLoginAt), [6, 5, 5, 6]);
  });

  it('is ongoing for twice the last or the average pause, whichever is longer', () => {
    const context = contextFor(login('bob', 999));
    const isOngoing = (...before: readonly number[]): boolean =>
      isStillGoing(
        before.map((seconds) => ({ timeUsecs: atSecond(1000 - seconds), event: noEvent })),
        true,
        context,
      );
    assert.deepEqual(
      [isOngoing(162, 161, 160, 100), isOngoing(300, 101, 100), isOngoing(180, 140, 100)],
      [true, true, false],
    );
  });
});

describe('the text for refused logins', () => {
  it('blames the password only if it was wrong each time', () => {
    assert.deepEqual(
      ['163', '200'].map(
        (code) =>
          findingsFor(refusalLines('bob', 100, 4), `140 a 2.1 LOGIN bob !${code}`)[0]?.sentence,
      ),
      [
        'bob was refused 5 times in 40 seconds for a wrong password.',
        'bob was refused 5 times in 40 seconds (4 times for a wrong password, once for another reason).',
      ],
    );
  });

  it('says whether all HSMs refused', () => {
    const sentenceEnding = (...letters: readonly string[]) =>
      findingsFor(
        ['b', ...letters].map((hsm) => `0 ${hsm} 1.1 LOGIN admin`),
        refusalLines('bob', 100, 5).flatMap((line) =>
          ['a', ...letters].map((hsm) => line.replace(' a ', ` ${hsm} `)),
        ),
      )[0]?.sentence.split(', ')[1];
    assert.deepEqual(
      [sentenceEnding(), sentenceEnding('b'), sentenceEnding('b', 'c')],
      ['on hsm-aaaaaaaaaaa.', 'on both HSMs.', 'on all 3 HSMs.'],
    );
  });

  it('names the user if an exception leaves one refusal of a spray', () => {
    const context = contextFor(times(5, (at) => refusalLines(`name${'abcde'[at]}`, 100 + at, 1)));
    const [spray = assert.fail()] = detectorFindings(refusedLogins, context);
    assert.equal(spray.describe(spray.rows.slice(0, 1)).headline, 'namea was refused once');
  });

  it('says what share of all refusals they are', () => {
    const bobRefusals = refusalLines('bob', 100, 5);
    assert.match(
      String(findingsFor(bobRefusals)[0]?.why),
      /^These 5 are the only refused logins in [^.]*\.$/,
    );
    assert.match(
      String(findingsFor(bobRefusals, refusalLines('eve', 200, 2))[0]?.why),
      /^These are 5 of the 7 /,
    );
  });

  it('includes in the total of refusals a login that only one HSM refused', () => {
    const partial = ['200 a 4.1 LOGIN eve', '200 b 4.1 LOGIN eve !162'];
    assert.match(
      String(findingsFor(refusalLines('bob', 100, 5), partial)[0]?.why),
      /^These are 5 of the 6 /,
    );
  });

  it('says that a user never existed only for a single name, and only in a complete log', () => {
    const [unknownUser] = scenarioFindings((cluster) => guessPassword(cluster, 'mallory', 5));
    assert.match(String(unknownUser?.why), /^The cluster has never had a user of this name\./);
    assert.match(unknownUser?.advice ?? '', /Do not create the user/);
    const others = [
      ...scenarioFindings((cluster) => guessPassword(cluster, user, 5)),
      ...scenarioFindings((cluster) =>
        ['ann', 'bob', 'cy', 'di', 'ed'].map((one) => guessPassword(cluster, one, 1)),
      ),
      ...findingsFor(refusalLines('mallory', 100, 5)),
    ];
    assert.deepEqual(
      others.map(({ why, advice }) => [why.includes('never had'), advice]),
      times(3, () => [false, undefined]),
    );
  });

  it('mentions logins in between only if the password may have been guessed', () => {
    const whyOf = (...more: readonly string[][]) =>
      findingsFor(refusalLines('bob', 100, 5), ...more).map(({ why }) => why.split('. ').slice(1));
    assert.deepEqual(whyOf(login('bob', 200)), [[]]);
    assert.deepEqual(whyOf(login('bob', 115), login('bob', 200)), [
      ['It also logged in once between them.'],
    ]);
    const [plain] = findingsFor(refusalLines('bob', 100, 5), login('bob', 115), login('bob', 125));
    assert.doesNotMatch(String(plain?.why), /also logged in/);
  });

  it('mentions a password change only if the user has not logged in since', () => {
    const isMentioned = (...more: readonly string[][]): boolean =>
      String(
        findingsFor(newPassword('bob', 50), refusalLines('bob', daySeconds, 5), ...more)[0]?.why,
      ).includes('changed the password');
    assert.deepEqual([isMentioned(), isMentioned(login('bob', 100))], [true, false]);
  });

  it('says whether a login has succeeded since the refusals of an old password', () => {
    const after = (...more: readonly string[][]) =>
      findingsFor(newPassword('bob', 50), refusalLines('bob', 100, 5), ...more)[0];
    const [down, mixed, over] = [
      after(),
      after(login('bob', 145)),
      after(login('bob', 145), login('eve', 900)),
    ];
    assert.match(down?.sentence ?? '', /It has not logged in since\.$/);
    assert.match(over?.sentence ?? '', /A login succeeded 5 seconds after the last\.$/);
    assert.match(over?.advice ?? '', /^bob logged in again afterwards/);
    assert.deepEqual([down?.advice, mixed?.advice], [undefined, undefined]);
  });
});

describe('refusals after a change of the password', () => {
  const first = [newPassword('bob', 50), ...refusalLines('bob', 100, 3)];
  const later = refusalLines('bob', 3 * hourSeconds, 3);
  const sizes = (...more: readonly (string | string[])[]) =>
    findingsFor(first, later, ...more).map(({ rule, size }) => `${rule} ${size}`);

  it('are one outage until the user logs in, or the password changes again', () => {
    assert.deepEqual(sizes(), ['old-password 6']);
    assert.deepEqual(sizes(login('bob', 200)), ['old-password 3']);
    assert.deepEqual(sizes(newPassword('bob', 3 * hourSeconds - 60)), [
      'old-password 3',
      'old-password 3',
    ]);
  });

  it('are not reported as old-password if the change was the cluster’s activation', () => {
    const soon: Scenario = (cluster) => {
      cluster.now -= BigInt((2 * daySeconds - 10) * 1e6);
      guessPassword(cluster, 'admin', 5);
    };
    assert.equal(rulesOf(scenarioFindings(soon)), 'refused-logins');
  });
});

describe('refused logins', () => {
  const linksAfter = (name: string) => {
    const [one] = findingsFor(newPassword(name, 50), refusalLines(name, daySeconds, 5));
    return [one?.causedBy !== undefined, one?.mergeKey];
  };

  it('are linked to an earlier password change for an application, but not for an admin', () => {
    assert.deepEqual(linksAfter('bob'), [true, 'refusals bob']);
    assert.deepEqual(linksAfter('admin2'), [false, 'refused admins']);
  });

  it('of a deleted admin are linked to the deletion, and not merged with those of other admins', () => {
    const [one] = scenarioFindings((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.deleteUser('backup_officer'));
      guessPassword(cluster, 'backup_officer', 5);
    });
    assert.deepEqual(
      [one?.causedBy !== undefined, one?.mergeKey],
      [true, 'refusals backup_officer'],
    );
  });

  it('of an application are not merged with those of admins', () => {
    assert.equal(findingsFor(refusalLines('bob', 100, 5))[0]?.mergeKey, 'refusals bob');
  });

  it('in a spray are not linked to the admins just because the first name is an admin’s', () => {
    const names = ['admin', 'bob', 'cy', 'di', 'ed'];
    const [spray] = findingsFor(...names.map((name, at) => refusalLines(name, 100 + at, 1)));
    assert.deepEqual([spray?.rule, spray?.cause], ['password-spray', undefined]);
  });

  it('that end in a login are dated from the first refusal, and not merged with others', () => {
    const [one] = findingsFor(refusalLines('bob', 100, 5), login('bob', 200));
    assert.deepEqual(
      [one?.beganUsecs, one?.evidence?.length, one?.mergeKey, one?.repeatKey],
      [atSecond(100), 5, undefined, 'bob'],
    );
  });

  it('of one user are also excused by an exception for login-after-failures', () => {
    const all = [
      ...findingsFor(refusalLines('bob', 100, 5)),
      ...findingsFor(newPassword('bob', 50), refusalLines('bob', 100, 5)),
      ...detectorFindings(
        slowRefusals,
        contextFor([refusalLines('bob', 100, 10, 3 * hourSeconds)]),
      ),
    ];
    assert.deepEqual(
      all.map(({ alsoExcusedBy }) => alsoExcusedBy),
      times(3, () => 'login-after-failures'),
    );
  });
});

describe('a spray', () => {
  const others = ['cy', 'di', 'ed', 'flo'].map((name, at) => refusalLines(name, 200 + at, 1));
  const spray = [refusalLines('bob', 100, 5), ...others];

  it('is the only finding if one of its names is refused repeatedly, unless password-spray is off', () => {
    assert.equal(rulesOf(findingsFor(...spray)), 'password-spray');
    assert.equal(
      rulesOf(detectorFindings(refusedLogins, contextFor(spray, off('password-spray')))),
      'refused-logins',
    );
  });

  it('counts a name towards its threshold even if that user then logs in', () => {
    assert.equal(
      rulesOf(findingsFor(refusalLines('bob', 100, 1), login('bob', 300), ...others)),
      'password-spray',
    );
  });

  it('that is slow is the only finding, even if one of its names is refused ten times', () => {
    const names = times(10, (at) =>
      refusalLines(`${'abcdefghij'[at]}name`, (at + 1) * 3 * hourSeconds, 1),
    );
    const context = contextFor([
      ...names,
      refusalLines('bob', 4 * hourSeconds, 10, 2.5 * hourSeconds),
    ]);
    const all = detectorFindings(slowRefusals, context);
    assert.equal(rulesOf(all), 'password-spray');
    assert.match(String(all[0]?.why), /^That is 11 names within 3 days\./);
  });
});

describe('slow refusals', () => {
  it('of an admin are not linked to those of other admins just because they coincide', () => {
    const [one] = detectorFindings(
      slowRefusals,
      contextFor([refusalLines('admin2', 100, 10, 3 * hourSeconds)]),
    );
    assert.deepEqual([one?.rule, one?.cause], ['refused-logins', undefined]);
  });

  it('give a usual peak only if there were earlier refusals', () => {
    const why = (...earlier: readonly string[]) =>
      detectorFindings(
        slowRefusals,
        contextFor([earlier, refusalLines('bob', 9 * daySeconds, 10, 3 * hourSeconds)]),
      )[0]?.why;
    const amount = 'That is 10 refusals within 3 days.';
    assert.deepEqual(
      [why(), why(...refusalLines('bob', 100, 2))],
      [amount, `${amount} The usual peak is 2.`],
    );
  });
});

describe('a login among refusals', () => {
  it('takes its size from the longest run of refusals before a login', () => {
    const [one] = findingsFor(
      refusalLines('bob', 100, 1),
      login('bob', 150),
      refusalLines('bob', 200, 3),
      login('bob', 250),
      refusalLines('bob', 300, 1),
    );
    assert.deepEqual([one?.rule, one?.size], ['login-after-failures', 3]);
  });

  it('gives no finding at all if the rules file requires more refusals before a login', () => {
    const rules = { thresholds: { refusalsBeforeLogin: 8 } };
    const after = (...more: readonly string[][]): string =>
      rulesOf(
        detectorFindings(refusedLogins, contextFor([refusalLines('bob', 100, 6), ...more], rules)),
      );
    assert.deepEqual([after(), after(login('bob', 200))], ['refused-logins', '']);
  });

  it('counts as a recovery if a server that is usually logged in was locked out for 20 minutes', () => {
    const after = (count: number, minutes: number, until = 2 * daySeconds): string =>
      rulesOf(
        findingsFor(
          '10 a 4.1 LOGIN bob',
          `${until} a 4.1 LOGOUT bob`,
          refusalLines('bob', 2 * daySeconds + 10, count, (minutes * 60) / (count - 1)),
          login('bob', 2 * daySeconds + 1800),
        ),
      );
    assert.equal(after(5, 21), 'refused-logins');
    assert.deepEqual(
      [after(5, 19), after(4, 21), after(5, 21, 3 * daySeconds), after(5, 21, 20)],
      times(4, () => 'login-after-failures'),
    );
  });

  it('counts as a recovery on the first day if the server had been logged in until the refusals', () => {
    const after = (since: number) =>
      findingsFor(
        `${since} a 4.1 LOGIN bob`,
        '7000 a 4.1 LOGOUT bob',
        refusalLines('bob', 7010, 5, 400),
        login('bob', 9000),
      );
    assert.deepEqual([10, 6990].map(after).map(rulesOf), [
      'refused-logins',
      'login-after-failures',
    ]);
    assert.deepEqual(after(10)[0]?.aliases, [
      { rule: 'login-after-failures', timeUsecs: atSecond(9000) },
    ]);
  });

  it('is not mentioned if it comes over an hour after them', () => {
    const [one] = scenarioFindings((cluster) => {
      guessPassword(cluster, user, 5);
      cluster.pass(2 * hourSeconds);
      asUser(cluster, user);
    });
    assert.equal(one?.rule, 'refused-logins');
    assert.doesNotMatch(one.sentence, /login succeeded|not logged in/);
  });
});
