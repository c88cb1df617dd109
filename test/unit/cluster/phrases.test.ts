import assert from 'node:assert/strict';
import {
  describeActions,
  formatUsers,
  type CommandDetails,
} from '../../../src/cluster/findings/activity/actionWording';
import { formatRate } from '../../../src/cluster/findings/activity/rates';
import { warnOfUnseenHsms } from '../../../src/cluster/findings/activity/unseenHsms';
import { formatKeys } from '../../../src/cluster/findings/activity/keyWording';
import { formatLength, formatName, formatNames } from '../../../src/cluster/phrases';
import { atHour } from './findings/madeUpFindings';
import { times } from './findings/scenarios/scenario';

describe('the phrases in a sentence', () => {
  it('round a duration to seconds, minutes, hours or days, depending on its length', () => {
    for (const [seconds, expected] of [
      [0, '1 second'],
      [1.4, '1 second'],
      [2, '2 seconds'],
      [89, '89 seconds'],
      [90, '2 minutes'],
      [59 * 60, '59 minutes'],
      [3600, '1 hour'],
      [119 * 60, '119 minutes'],
      [120 * 60, '2 hours'],
      [47 * 3600, '47 hours'],
      [48 * 3600, '2 days'],
    ] as const)
      assert.equal(formatLength(seconds * 1e6), expected);
  });

  it('round a length down for “at least”, and up for “at most”', () => {
    const lengths = [26.65 * 86_400e6, 47.6 * 3600e6, 59.6 * 60e6, 40.2 * 60e6];
    assert.deepEqual(
      lengths.map((usecs) => `${formatLength(usecs, 'down')}, ${formatLength(usecs, 'up')}`),
      ['26 days, 27 days', '47 hours, 2 days', '59 minutes, 1 hour', '40 minutes, 41 minutes'],
    );
  });

  it('list five names, and count the rest', () => {
    const names = ['a', 'b', 'c', 'd', 'e'];
    assert.deepEqual([names, [...names, 'f']].map(formatNames), [
      'a, b, c, d, e',
      'a, b, c, d, e and 1 more',
    ]);
  });

  it('quote a name that is empty, has a space or is longer than 64 characters', () => {
    const names = ['a.b@c:d-e', 'a'.repeat(64), 'a'.repeat(65), 'a b', ''];
    assert.deepEqual(
      names.map((name) => formatName(name) === name),
      [true, true, false, false, false],
    );
  });

  it('name up to two users, and give a count for three', () => {
    assert.deepEqual(
      [[], ['a', 'b'], ['a', 'b', 'c']].map((names) => formatUsers(names, true)),
      ['a user', 'a and b', '3 users'],
    );
    assert.equal(formatUsers(['a', 'b', 'c'], false), '3 users (a, b, c)');
  });

  it('count a handle once, and put labelled keys first', () => {
    const keys = ['7', '7', '8', '9'].map((handle) => ({
      handle,
      label: handle === '9' ? 'root' : undefined,
    }));
    assert.deepEqual(
      [formatKeys(keys.slice(0, 2)), formatKeys(keys), formatKeys(keys, true)],
      ['key 7', '3 keys (root 9, 7, 8)', '3 keys'],
    );
  });

  it('give one day or a range of days for the copies to an absent HSM', () => {
    const days = (...hours: number[]) =>
      warnOfUnseenHsms(hours.map(atHour)).map((note) => /\((.*)\)/.exec(note)?.[1]);
    assert.deepEqual(
      [days(), days(0, 23), days(0, 24)],
      [[], ['2030-01-01'], ['2030-01-01 to 2030-01-02']],
    );
  });
});

describe('a sentence about commands', () => {
  /** Exports of alice, an hour apart unless they say otherwise. */
  const wordingFor = (...commands: Partial<CommandDetails>[]) =>
    describeActions(
      commands.map(({ handles = [], ...more }, index) => ({
        timeUsecs: atHour(index),
        isActivation: false,
        sharing: { operation: undefined, users: [] },
        createsAdmin: more.opcode === 'CN_CREATE_CO',
        opcode: 'CN_WRAP_KEY',
        hsm: 'hsm-a',
        by: 'alice',
        user: undefined,
        isOwnAccount: false,
        handles,
        labelledKeys: handles.map((handle) => ({ handle, label: undefined })),
        labelledWrappingKey: undefined,
        ...more,
      })),
    );
  const [seven, eight] = [{ handles: ['7'] }, { handles: ['8'] }];

  it('counts the commands if there are more of them than keys', () => {
    assert.equal(wordingFor(seven, eight).sentence, 'alice exported keys 7 and 8 in 1 hour.');
    assert.equal(wordingFor(seven, seven).sentence, 'alice exported key 7 twice in 1 hour.');
    assert.equal(
      wordingFor(seven, seven, eight).sentence,
      'alice exported keys 7 and 8 with 3 commands in 2 hours.',
    );
  });

  it('names the sender only if it is known for every command', () => {
    assert.deepEqual(
      ['bob', undefined].map((by) => wordingFor(seven, { ...seven, by }).who),
      ['alice and bob', 'Someone'],
    );
  });

  it('says for how many exports the log shows the wrapping key', () => {
    const wrapped = { ...seven, labelledWrappingKey: { handle: '6', label: undefined } };
    assert.match(wordingFor(wrapped, wrapped).sentence, /, wrapped with key 6\.$/);
    assert.match(wordingFor(wrapped, eight).sentence, /wrapping key of 1 of these: key 6\.$/);
  });

  it('counts the commands only if none of them names its key', () => {
    assert.deepEqual(
      [wordingFor({}), wordingFor({}, {}), wordingFor({}, seven)].map(({ action }) => action),
      ['exported a key', 'exported keys twice', 'exported key 7'],
    );
  });

  it('mentions the admin role only if every new user has it', () => {
    const both = (opcode: string) =>
      wordingFor({ opcode: 'CN_CREATE_CO', user: 'bob' }, { opcode, user: 'eve' }).action;
    assert.deepEqual(['CN_CREATE_CO', 'CN_CREATE_USER'].map(both), [
      'created bob and eve with the admin role',
      'created bob and eve',
    ]);
  });

  it('calls a password change a reset only if another user is known to have sent it', () => {
    const change = { opcode: 'CN_CHANGE_PSWD', user: 'bob' };
    assert.deepEqual(
      [{}, { by: undefined }, { by: 'bob', isOwnAccount: true }].map(
        (more) => wordingFor({ ...change, ...more }).action,
      ),
      ['reset the password of bob', 'changed the password of bob', 'changed its own password'],
    );
  });
});

describe('a rate', () => {
  /** Over four weeks from a Monday. */
  const rateOf = (countOn: (index: number) => number): string =>
    formatRate(
      Float64Array.from(
        times(28, (index) => times(countOn(index), () => atHour(24 * (6 + index)))).flat(),
      ),
    );

  it('is only a count until the work has happened on two days', () => {
    assert.deepEqual(
      [1, 2].map((days) => rateOf((index) => (index < days ? 3 : 0))),
      ['3 times so far', 'about 3 a day'],
    );
  });

  it('is given per working day only if weekends have less than a twentieth of the work', () => {
    const withWeekend = (count: number) =>
      rateOf((index) => (index % 7 < 5 ? 19 : index === 5 ? count : 0));
    assert.equal(withWeekend(19), 'about 19 each working day');
    assert.doesNotMatch(withWeekend(20), /working/);
  });

  it('is given per working day only if the work happens on at least five in six working days', () => {
    const without = (...idleDays: number[]) =>
      rateOf((index) => (index % 7 < 5 && !idleDays.includes(index) ? 20 : 0));
    assert.equal(without(2, 9, 16), 'about 17 each working day');
    assert.doesNotMatch(without(2, 9, 16, 23), /working/);
  });

  it('moves to a longer period if rounding would mislead', () => {
    assert.equal(
      rateOf((index) => 1 + Number(index % 7 === 0)),
      'about once a day',
    );
    assert.equal(
      rateOf((index) => 1 + (index % 2)),
      'about 11 a week',
    );
  });

  it('is a count and a time span until occasional work has happened on five days', () => {
    assert.deepEqual(
      [4, 5].map((runs) => rateOf((index) => (index % 6 === 0 && index < 6 * runs ? 5 : 0))),
      ['20 times in 19 days', 'about 7 a week'],
    );
  });

  it('is less than once a year if the work is much rarer than that', () => {
    const every = (days: number): string =>
      formatRate(Float64Array.from(times(30, (index) => atHour(24 * days * index))));
    assert.deepEqual([400, 450, 900].map(every), [
      'about once a year',
      'less than once a year',
      'less than once a year',
    ]);
  });
});
