import assert from 'node:assert/strict';
import type { Act } from '../../../../../src/cluster/findings/activity/activity';
import { atSecond, secondOf } from '../detect/contexts';
import { daySeconds, times } from '../scenarios/scenario';
import { heartbeat, contextOfLines } from '../scriptedAudit';

describe('the accounts of a job', () => {
  /** An admin creates four accounts two hours apart, and deletes the first few after some seconds. */
  const job = ({
    life: lifeSeconds = 60,
    deleted = 4,
    count = 4,
    opcode = 'CREATE_USER',
    stem = 'ci_',
  } = {}) => [
    '0 a 1.1 LOGIN admin',
    ...times(count, (at) => `${(at + 1) * 7200} a 1.1 ${opcode} ${stem}${at}`),
    ...times(deleted, (at) => `${(at + 1) * 7200 + lifeSeconds} a 1.1 DELETE_USER ${stem}${at}`),
    ...heartbeat(9 * daySeconds),
  ];
  const family = (isShortLived: boolean) => ({ label: 'ci_*', isShortLived });

  it('are short-lived if they are deleted within a day', () => {
    assert.deepEqual(
      [daySeconds - 1, daySeconds].map((lifeSeconds) =>
        contextOfLines(job({ life: lifeSeconds })).subjectOf('ci_0'),
      ),
      [family(true), family(false)],
    );
  });

  it('are short-lived only if nine in ten are deleted', () => {
    assert.deepEqual(
      [9, 8].map((deleted) => contextOfLines(job({ count: 10, deleted })).subjectOf('ci_0')),
      [family(true), family(false)],
    );
  });

  it('count as short-lived if the period ends before they are a day old', () => {
    const context = contextOfLines(job({ deleted: 0 }), { to: atSecond(30_000) });
    assert.deepEqual(context.subjectOf('ci_0'), family(true));
  });

  it('exclude an account that logs in a day after its creation, unless they are all long-lived', () => {
    const isMember = (ageSeconds: number, deleted: number) =>
      contextOfLines([
        ...job({ count: 10, deleted }),
        `${72_000 + ageSeconds} a 2.1 LOGIN ci_9`,
      ]).subjectOf('ci_9') !== 'ci_9';
    assert.deepEqual(
      [isMember(daySeconds - 1, 9), isMember(daySeconds, 9), isMember(daySeconds, 0)],
      [true, false, true],
    );
  });

  it('are not a family if the fourth is created only at the end of the period', () => {
    assert.equal(contextOfLines(job(), { to: atSecond(4 * 7200) }).subjectOf('ci_0'), 'ci_0');
  });

  it('are not a family if they are admins', () => {
    assert.equal(
      contextOfLines(job({ opcode: 'CREATE_CO', stem: 'admin' })).subjectOf('admin0'),
      'admin0',
    );
  });

  it('are not a family if their creator is unknown', () => {
    assert.equal(contextOfLines(job().slice(1)).subjectOf('ci_0'), 'ci_0');
  });

  it('have their logins and their commands counted together, in time order', () => {
    const work = [3, 1].flatMap((at) => [
      `${(at + 1) * 7200 + 5} a ${at + 2}.1 LOGIN ci_${at}`,
      `${(at + 1) * 7200 + 9} a ${at + 2}.1 WRAP_KEY 7`,
    ]);
    const context = contextOfLines([...job(), ...work]);
    const activities = context.activitiesOf(context.subjectOf('ci_1'));
    assert.deepEqual(
      activities.map((one) => [one.verb, ...Array.from(one.times, secondOf)]),
      [
        ['export', 14_409, 28_809],
        ['login', 14_405, 28_805],
      ],
    );
    assert.equal(activities[1]!.loginRowAt(1)?.user, 'ci_3');
  });

  it('are grouped by a random suffix only if two names, and a quarter of all, have a letter after a digit', () => {
    const isFamily = (mixed: number, count: number) => {
      const names = times(count, (at) => `ci_${'ghijklmnopqr'[at]}${at < mixed ? '1' : 'y'}z`);
      const lines = names.map((name, at) => `${(at + 1) * 7200} a 1.1 CREATE_USER ${name}`);
      return contextOfLines(['0 a 1.1 LOGIN admin', ...lines]).subjectOf(names[0]) !== names[0];
    };
    assert.deepEqual(
      [isFamily(1, 4), isFamily(2, 8), isFamily(2, 9), isFamily(3, 12)],
      [false, true, false, true],
    );
  });

  /** Whether ci_1’s command on a key of unknown kind counts as one on a persistent key. */
  const isPersistent = (
    verb: Act['verb'],
    { deleted = 4, key = 8, earlier = 'WRAP_KEY', by = 'ci_0' } = {},
  ) =>
    contextOfLines([
      ...job({ deleted }),
      `7201 a 2.1 LOGIN ${by}`,
      ...['GENERATE_KEY', earlier, 'DESTROY_OBJECT'].map(
        (opcode, at) => `${7202 + at} a 2.1 ${opcode} 9`,
      ),
      '14401 a 3.1 LOGIN ci_1',
      '14402 a 3.1 GENERATE_KEY 8',
      `14403 a 3.1 WRAP_KEY ${key}`,
      '14404 a 3.1 GENERATE_KEY 6',
      '14405 a 3.1 DESTROY_OBJECT 6',
    ]).activities.some((one) => one.verb === verb && one.object === 'persistent keys');

  it('are assumed to export a session key if they created it and similar accounts export session keys', () => {
    assert.deepEqual(
      [{}, { key: 7 }, { earlier: 'MODIFY_OBJECT' }, { by: 'bob' }].map((more) =>
        isPersistent('export', more),
      ),
      [false, true, true, true],
    );
  });

  it('are assumed to create persistent keys, and to export persistent keys if the accounts are long-lived', () => {
    assert.deepEqual(
      [isPersistent('export', { deleted: 0 }), isPersistent('create')],
      [true, true],
    );
  });
});
