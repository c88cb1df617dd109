import assert from 'node:assert/strict';
import {
  formatActivity,
  formatSubject,
} from '../../../../../src/cluster/findings/activity/activityWording';
import { Activity } from '../../../../../src/cluster/findings/activity/activity';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { dayUsecs } from '../../../../../src/log/time/units';
import { scriptedLogs, scriptedTexts } from '../../../../fixtures/cluster/scriptedLog';
import { contextOfLogs, atSecond, secondOf } from '../detect/contexts';
import { play, times, auditEvents } from '../scenarios/scenario';
import { actsAt } from '../madeUpStages';
import { contextOfLines, secondsOf } from '../scriptedAudit';

const login = '0 a 1.1 LOGIN bob';

/** `bob exports persistent keys: 2` for each activity apart from logins and the service’s backups. */
function activitiesIn(...lines: string[]): readonly string[] {
  return contextOfLines([login, ...lines])
    .activities.filter(({ verb }) => verb !== 'login' && verb !== 'backup')
    .map((one) => `${formatSubject(one)} ${formatActivity(one)}: ${one.count}`);
}

describe('the history of a cluster', () => {
  it('lists the work in order of first appearance', () => {
    const { history } = contextOfLines([
      login,
      '1 a 1.1 WRAP_KEY 7',
      '2 a 1.1 TOMBSTONE_OBJECT 8',
      '3 a 2.1 LOGIN ann',
      '4 a 2.1 WRAP_KEY 7',
    ]);
    assert.deepEqual(
      history.activities.map(({ user, verb }) => `${user} ${verb}`),
      ['bob export', 'bob delete', 'ann export'],
    );
  });

  it('does not take a password change by an unknown sender for the user’s own', () => {
    assert.deepEqual(activitiesIn('1 a 1.1 CHANGE_PSWD bob', '2 a 5.1 CHANGE_PSWD ann'), [
      'bob changes its own password: 1',
      'someone on connection 0x2805 resets the passwords of users: 1',
    ]);
  });

  it('sorts an activity by the printed times when a clock has gone back', () => {
    const { history } = contextOfLogs(
      scriptedLogs(login, '50 a 1.1 WRAP_KEY 7', '20 a 1.1 WRAP_KEY 8', '30 a 1.1 WRAP_KEY 9'),
    );
    assert.deepEqual(
      history.activities[0]
        ?.rows()
        .map(({ timeUsecs, handles }) => `${secondOf(timeUsecs)} ${handles[0]}`),
      ['20 8', '30 9', '50 7'],
    );
  });

  it('counts the first admin as an admin while it is still a pre-officer', () => {
    const lines = ['0 a 1.1 LOGIN admin', '1 a 2.1 LOGIN ann', '2 a 2.1 DELETE_USER admin'];
    const [[name, text] = ['', '']] = scriptedTexts(lines);
    const { table } = AuditLog.of(text.replaceAll('OFFICER (2)', 'PRE_OFFICER (6)'));
    const { history, facts } = contextOfLogs([{ name, table }]);
    assert.deepEqual(
      [facts.usersNamed('admin')[0]?.type, history.activities[0]?.object],
      ['CN_CRYPTO_PRE_OFFICER', 'admins'],
    );
  });

  it('records every user’s login times, and none for a logout without a login', () => {
    const { history } = contextOfLines([
      login,
      '1 a 3.1 LOGOUT eve',
      '2 a 2.1 LOGIN ann',
      '3 a 4.1 LOGIN bob',
    ]);
    assert.deepEqual(Array.from(history.loginTimes, secondOf), [0, 2, 3]);
    assert.deepEqual([...history.logins.keys()], ['bob', 'ann']);
  });

  it('counts backups and restores when they are completed', () => {
    const opcodes = ['RESTORE_BEGIN', 'RESTORE_END', 'BACKUP_BEGIN', 'BACKUP_END', 'BACKUP_BEGIN'];
    const { history, facts } = contextOfLines(opcodes.map((opcode, at) => `${at} a 0.1 ${opcode}`));
    assert.deepEqual(
      [history.restores, history.backups].map(({ refs }) => secondsOf(facts, refs.values())),
      [[1], [3]],
    );
  });

  it('distinguishes a session key from a persistent key that reuses its handle', () => {
    const commands = [
      'GENERATE_KEY',
      'WRAP_KEY',
      'DESTROY_OBJECT',
      'GENERATE_KEY',
      'WRAP_KEY',
      'WRAP_KEY',
      'TOMBSTONE_OBJECT',
    ];
    assert.deepEqual(
      activitiesIn(...commands.map((opcode, at) => `${60 * (at + 1)} a 1.1 ${opcode} 7`)).filter(
        (one) => one.includes('exports'),
      ),
      ['bob exports session keys: 1', 'bob exports persistent keys: 2'],
    );
  });

  it('assumes that a command that names no key is on a persistent key', () => {
    assert.deepEqual(activitiesIn('1 a 1.1 WRAP_KEY'), ['bob exports persistent keys: 1']);
  });

  it('has separate activities for changes to admins, to other users and to the quorum', () => {
    const commands = [
      'CREATE_CO admin2',
      'CREATE_USER ann',
      'DELETE_USER admin2',
      'DELETE_USER ann',
      'SET_M_VALUE',
    ];
    assert.deepEqual(activitiesIn(...commands.map((one, at) => `${at + 1} a 1.1 ${one}`)), [
      'bob creates admins: 1',
      'bob creates users: 1',
      'bob deletes admins: 1',
      'bob deletes users: 1',
      'bob changes the quorum: 1',
    ]);
  });

  it('has an activity for each other opcode and for copies of keys, but none for logouts', () => {
    const commands = [
      'FIND_OBJECTS',
      'FIND_OBJECTS',
      'EXTRACT_MASKED_OBJECT_USER 7',
      'INSERT_MASKED_OBJECT_USER 8',
      'LOGOUT',
    ];
    const { activities } = contextOfLines([
      login,
      ...commands.map((one, at) => `${60 * (at + 1)} a 1.1 ${one}`),
    ]);
    assert.deepEqual(
      activities
        .filter(({ count }) => count > 0)
        .map(({ verb, detail, count }) => [verb, detail, count]),
      [
        ['login', undefined, 1],
        ['run', 'CN_FIND_OBJECTS', 2],
        ['copy', undefined, 1],
        ['run', 'CN_INSERT_MASKED_OBJECT_USER', 1],
      ],
    );
  });

  it('groups failures by their response, whatever the command', () => {
    const { activities } = contextOfLines([
      login,
      '1 a 1.1 WRAP_KEY 7 !140',
      '2 a 1.1 GENERATE_KEY 0 !140',
      '3 a 1.1 WRAP_KEY 7 !1',
    ]);
    assert.deepEqual(
      activities.filter(({ verb }) => verb === 'fail').map(({ detail, count }) => [detail, count]),
      [
        ['140', 2],
        ['1', 1],
      ],
    );
  });

  it('puts the commands of several HSMs in time order', () => {
    const { history, facts } = contextOfLines([
      login,
      '0.1 b 1.1 LOGIN bob',
      '20 a 1.1 WRAP_KEY 7',
      '60 b 1.1 WRAP_KEY 8',
      '80 a 1.1 WRAP_KEY 7',
    ]);
    assert.deepEqual(secondsOf(facts, history.activities[0]!.refs.values()), [20, 60, 80]);
  });
});

describe('an activity', () => {
  const exportsOf = (lines: readonly string[]) =>
    contextOfLines([login, ...lines]).history.activities.find(({ verb }) => verb === 'export')!;

  it('is marked “kind unknown” if a key is not known to be persistent, even one that is older than the log', () => {
    const isUnknown = (last: number) =>
      exportsOf([
        '1 a 1.1 GENERATE_KEY 8',
        '1.1 a 1.1 EXTRACT_MASKED_OBJECT_USER 8',
        '1.2 b 1.1 INSERT_MASKED_OBJECT_USER 8',
        ...times(20, (at) => `${2 + at} a 1.1 WRAP_KEY 8`),
        `99 a 1.1 WRAP_KEY ${last}`,
      ]).isKindUnknown;
    assert.deepEqual([7, 8].map(isUnknown), [true, false]);
  });

  it('is checked for keys of unknown kind in all of its commands, not only the first ones', () => {
    const lines = times(200, (at) => `${2 + at} a 1.1 WRAP_KEY ${at < 100 ? 7 : 8}`);
    assert.equal(exportsOf(['1 a 1.1 GENERATE_KEY 8', ...lines]).isKindUnknown, true);
  });

  it('distinguishes two keys with the same handle, and has no key for a command that names none', () => {
    const commands = [
      'WRAP_KEY 7',
      'WRAP_KEY 7',
      'TOMBSTONE_OBJECT 7',
      'GENERATE_KEY 7',
      'WRAP_KEY 7',
      'WRAP_KEY',
    ];
    const [first, again, next, missing] = atOnce(
      exportsOf(commands.map((one, at) => `${60 * (at + 1)} a 1.1 ${one}`)).readKeys(),
    );
    assert.deepEqual(
      [first === again, first === next, next! >= 0, missing! >= 0],
      [true, false, true, false],
    );
  });

  it('returns only the rows and runs within a given range', () => {
    const acts = exportsOf([1, 2, 3, 4].map((at) => `${at} a 1.1 WRAP_KEY 7`));
    assert.deepEqual(
      acts.rows({ from: 1, to: 3 }).map(({ timeUsecs }) => secondOf(timeUsecs)),
      [2, 3],
    );
    assert.deepEqual([...acts.runs(dayUsecs, { from: 1, to: 3 })], [{ from: 1, to: 3 }]);
  });

  it('finds the first login that is later than a time, if there is one', () => {
    const logins = contextOfLines([login, '60 a 2.1 LOGIN bob']).history.logins.get('bob')!;
    assert.deepEqual(
      [atSecond(0) - 1, atSecond(0), atSecond(60)].map(
        (time) => logins.loginAfter(time)?.timeUsecs,
      ),
      [atSecond(0), atSecond(60), undefined],
    );
    assert.equal(logins.loginRowAt(-1), undefined);
  });

  it('is never marked “kind unknown” unless it is about persistent keys', () => {
    const { activities } = contextOfLines([
      login,
      '1 a 1.1 GENERATE_KEY 8',
      '9 a 1.1 WRAP_KEY 8 !1',
    ]);
    assert.equal(activities.find(({ verb }) => verb === 'fail')?.isKindUnknown, false);
  });

  it('contains the commands of all activities that were merged into it', () => {
    assert.equal(atOnce(Activity.merge([actsAt([1]), actsAt([2])], 'alice')).count, 2);
  });

  it('identifies an unnamed sender by its user id if the HSM logs one, or else by its connection', () => {
    const senderOn = (hsm: number) => {
      const { events } = play((cluster) =>
        cluster.connect(cluster.hsms[hsm]).logIn('payments_app').exportKey(7, 77),
      );
      const [exports] = auditEvents([events[hsm]!.slice(-4)]).history.activities;
      return [exports?.knownBy, exports?.isUnnamed, exports?.user];
    };
    assert.deepEqual([2, 0].map(senderOn), [
      ['id', true, undefined],
      ['connection', true, undefined],
    ]);
  });

  it('has no user name, user id or connection if AWS is its subject', () => {
    const { backups } = contextOfLines(['0 a 0.1 BACKUP_END']).history;
    assert.deepEqual([backups.knownBy, backups.isUnnamed], [undefined, true]);
  });
});
