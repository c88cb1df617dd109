import assert from 'node:assert/strict';
import {
  deletedUserLogins,
  shortLivedUsers,
} from '../../../../../../src/cluster/findings/detect/events/accounts';
import { changesOfControl } from '../../../../../../src/cluster/findings/detect/events/changesOfControl';
import { daySeconds, hourSeconds, times } from '../../scenarios/scenario';
import { atSecond, secondOf } from '../contexts';
import { tableTest, detectorFindings } from '../departures/departures';
import {
  eventLabels,
  contextOfScript,
  findingsOf,
  auditScript,
  withFirstAdmin,
  type Script,
  type ScriptScope,
} from '../scripts';

const admins = ['0 a 1.1 LOGIN admin', '1 a 2.1 LOGIN admin2'];
const create = (at: number, name = 'bob', connection = 1): string =>
  `${at} a ${connection}.1 CREATE_USER ${name}`;
const remove = (at: number, name = 'bob', connection = 1): string =>
  `${at} a ${connection}.1 DELETE_USER ${name}`;

describe('a user who existed only briefly', () => {
  const findingsFor = (script: Script, scope?: ScriptScope) =>
    detectorFindings(shortLivedUsers, contextOfScript([admins, ...script], scope));

  tableTest(
    'is described with who created and who deleted it',
    ([creator, deleter]: readonly [number, number]) =>
      findingsFor([create(100, 'bob', creator), remove(700, 'bob', deleter)])[0]?.sentence,
    [
      [[1, 1], 'admin created bob and deleted it 10 minutes later.'],
      [[1, 2], 'admin created bob, and admin2 deleted it 10 minutes later.'],
    ],
  );

  it('is not said to be created and deleted by one sender if neither is known', () => {
    assert.match(
      findingsFor([create(100, 'bob', 8), remove(700, 'bob', 9)])[0]?.sentence ?? '',
      /created bob, and .+ deleted it/,
    );
  });

  it('is dated from its creation, and has its creation and its deletion as steps', () => {
    const verdict = auditScript([admins, create(100), remove(700, 'bob', 2)]);
    const [one = assert.fail()] = findingsOf('short-lived-user', verdict);
    assert.deepEqual(
      [one.headline, one.why, secondOf(one.timeUsecs), secondOf(one.lastUsecs)],
      [
        'bob existed for only 10 minutes',
        'bob was deleted 10 minutes later. A temporary account can hide who did something.',
        100,
        700,
      ],
    );
    assert.deepEqual(eventLabels(verdict, one.events), ['a 0', 'a 100', 'a 1', 'a 700']);
    assert.deepEqual(
      one.steps.map(({ timeUsecs, sentence, event, events }) => [
        secondOf(timeUsecs),
        sentence,
        eventLabels(verdict, [event, ...events]).join(),
      ]),
      [
        [100, 'admin created bob.', 'a 100,a 0,a 100'],
        [700, 'admin2 deleted bob.', 'a 700,a 1,a 700'],
      ],
    );
    assert.deepEqual(one.plain.measure, { unit: 'µs', measured: 600e6, limit: daySeconds * 1e6 });
    assert.deepEqual(
      one.plain.evidence?.map(({ timeUsecs }) => secondOf(timeUsecs)),
      [100],
    );
  });

  tableTest(
    'is reported only if it existed for less than a day',
    (lifetimeSeconds: number) => findingsFor([create(100), remove(100 + lifetimeSeconds)]).length,
    [
      [daySeconds - 1, 1],
      [daySeconds, 0],
    ],
  );

  tableTest(
    'is reported only if it was deleted within the audited period',
    (to: number) => findingsFor([create(100), remove(700)], { to: atSecond(to) }).length,
    [
      [700, 0],
      [701, 1],
    ],
  );

  it('is not reported if it is the first admin, which comes with the cluster', () => {
    assert.deepEqual(
      findingsFor(['-5 a 0.0 INIT_TOKEN', remove(700, 'admin', 2)], { edit: withFirstAdmin }),
      [],
    );
  });

  it('counts as a repeat of other short-lived users that the same admin created', () => {
    assert.equal(findingsFor([create(100), remove(700, 'bob', 2)])[0]?.repeatKey, 'admin');
  });

  it('has its family of accounts as its repeat key if an admin keeps creating such users', () => {
    const script = times(8, (day) => {
      const [at, name] = [100 + day * daySeconds, `job_${day}`];
      return [create(at, name), `${at + 10} a ${day + 3}.1 LOGIN ${name}`, remove(at + 600, name)];
    });
    const keys = new Set(findingsFor(script).map(({ repeatKey }) => repeatKey));
    assert.deepEqual(
      [...keys].map((key) => typeof key),
      ['object'],
    );
  });
});

describe('a login after its user was deleted', () => {
  const login = (at: number): string => `${at} a 3.1 LOGIN bob`;
  const findingsFor = (...script: Script) =>
    detectorFindings(
      deletedUserLogins,
      contextOfScript([admins, create(50), remove(100), ...script]),
    );

  it('says when the user was deleted, and cites both events', () => {
    const verdict = auditScript([admins, remove(100), login(700)]);
    const [one] = findingsOf('deleted-user-login', verdict);
    assert.deepEqual(
      [one?.sentence, one?.why, eventLabels(verdict, one?.events)],
      [
        'bob logged in 10 minutes after it was deleted.',
        'The user was deleted at 2026-03-02 08:01:40 UTC, and no event created it again.',
        ['a 100', 'a 700'],
      ],
    );
  });

  tableTest(
    'is not reported within ten seconds of the deletion',
    (at: number) => findingsFor(login(at)).length,
    [
      [109, 0],
      [111, 1],
    ],
  );

  tableTest(
    'is not reported within ten seconds before the user is created again',
    (at: number) => findingsFor(login(700), create(at)).length,
    [
      [710, 0],
      [711, 1],
    ],
  );

  it('is measured from the latest deletion', () => {
    assert.match(
      findingsFor(create(200), remove(400), login(700))
        .map(({ sentence }) => sentence)
        .join(),
      /^bob logged in 5 minutes after it was deleted\.$/,
    );
  });

  tableTest(
    'is not reported if a gap after the deletion may hide a creation',
    (at: number) => findingsFor(`${at} a 0.0 -`, login(700)).length,
    [
      [70, 1],
      [300, 0],
    ],
  );

  it('is not reported if users of different types share the name', () => {
    const edit = (text: string): string =>
      text.replace(/CN_CRYPTO_USER \(1\)(?=\s*$)/, 'CN_CRYPTO_OFFICER (2)');
    assert.deepEqual(
      detectorFindings(
        deletedUserLogins,
        contextOfScript([admins, create(50), remove(100), login(700)], { edit }),
      ),
      [],
    );
  });
});

describe('a change to admins or to the quorum', () => {
  const findingsFor = (script: Script, rules = {}) =>
    detectorFindings(changesOfControl, contextOfScript([admins, ...script], { rules }));

  it('is reported on every occasion, even as a routine', () => {
    const resets = [100, 200, 2 * hourSeconds, 4 * daySeconds, 8 * daySeconds].map(
      (at) => `${at} a 1.1 CHANGE_PSWD admin2`,
    );
    assert.deepEqual(
      findingsFor([resets]).map(({ rule, rows }) => `${rule} ${rows.length}`),
      ['admin-changed 2', ...times(3, () => 'admin-changed 1')],
    );
  });

  it('is reported as quorum-changed for SET_M_VALUE', () => {
    assert.deepEqual(
      findingsFor(['100 a 1.1 SET_M_VALUE']).map(({ rule }) => rule),
      ['quorum-changed'],
    );
  });

  it('is reported with what was done and how rare that is', () => {
    const [one] = findingsFor([remove(100, 'admin2'), `${8 * daySeconds} a 1.1 LOGOUT`]);
    assert.deepEqual(
      [one?.sentence, one?.why],
      [
        'admin deleted admin2.',
        'In 8 days of log, this is the only time that admin deleted admins.',
      ],
    );
  });

  it('includes a change to a crypto user only if the rules file sets its level', () => {
    const script = [create(100), '200 a 1.1 GENERATE_KEY 7'];
    const levels = { 'user-changed': 'medium', 'key-created': 'medium' };
    assert.deepEqual(
      [findingsFor(script), findingsFor(script, { levels }).map(({ rule }) => rule)],
      [[], ['user-changed']],
    );
  });
});
