import assert from 'node:assert/strict';
import { convertStoredFilter } from '../../../../src/log/search/storedFilter';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { filteredRows, type StoredFilter } from '../../../fixtures/filters';

function login(user: string, more: readonly string[] = []): string {
  return [
    'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812',
    'Opcode : CN_LOGIN (0xd)',
    ...more,
    `User Name : ${user}`,
  ].join('\n');
}

const failed = 'Response : 163:HSM Error: RET_USER_LOGIN_FAILURE';
const good = 'Response : 0:HSM Return: SUCCESS';

function rows(text: string, filter: StoredFilter): readonly number[] {
  return [...filteredRows(AuditLog.of(text).table, filter)];
}

describe('a filter that the first release stored', () => {
  it('is converted to a search, whatever names it contains', () => {
    assert.equal(
      convertStoredFilter(
        'outcomes=failure&opcodes=a%3Db%26c&users=a%20b&users=bob&connections=1&reboots=16&to=999999',
      ),
      'is:failed opcode:"a=b&c" user:"a b",bob connection:0x4000 start:0x10 until:1970-01-01T00:00:01Z',
    );
  });

  it('yields no search if it is malformed', () => {
    assert.equal(convertStoredFilter(''), '');
    for (const query of [
      'users',
      'users=%',
      'outcomes=maybe',
      'keys=x',
      'from=1e3',
      'made=up',
      'up=1',
    ])
      assert.equal(convertStoredFilter(query), undefined, query);
  });

  it('matches any of the values of one field, and requires all of its fields', () => {
    const text = [login('a', [failed]), login('b', [failed]), login('a', [good])].join('\n\n');
    assert.deepEqual(rows(text, { users: ['a', 'b'] }), [0, 1, 2]);
    assert.deepEqual(rows(text, { users: ['a'] }), [0, 2]);
    assert.deepEqual(rows(text, { users: [''] }), []);
    assert.deepEqual(rows(text, { opcodes: ['LOG', '13'] }), []);
    assert.deepEqual(rows(text, { users: ['a'], outcomes: ['failure'] }), [0]);
    assert.deepEqual(rows(text, { categories: ['login'], outcomes: ['success'] }), [2]);
    assert.deepEqual(rows(text, { users: [], opcodes: ['CN_LOGIN'] }), [0, 1, 2]);
  });

  it('matches a target user, a key on any key line, and a session or its whole connection', () => {
    const text = [
      'Opcode : CN_CREATE_USER (0x3)\nTarget User Name : bob',
      'Opcode : CN_WRAP_KEY (0x1a)\nPublic Key Handle : 18446744073709551615',
      'Opcode : CN_WRAP_KEY (0x1a)\nKey Handle : 18446744073709551614',
      'Opcode : CN_LOGIN (0xd)\nSession Handle : 0x2014005',
      'Opcode : CN_LOGOUT (0xe)\nSession Handle : 0x2014004',
    ]
      .map((event) => `Time: 03/12/26 03:12:07.140812\n${event}`)
      .join('\n\n');
    assert.deepEqual(rows(text, { users: ['bob'] }), [0]);
    assert.deepEqual(rows(text, { keys: [18446744073709551615n] }), [1]);
    assert.deepEqual(rows(text, { keys: [18446744073709551614n, 18446744073709551615n] }), [1, 2]);
    assert.deepEqual(rows(text, { sessions: [0x2014005n] }), [3]);
    assert.deepEqual(rows(text, { connections: [0x2014005n >> 14n] }), [3, 4]);
  });

  it('includes both ends of a time range, and excludes events without a time', () => {
    const at = (last: number) =>
      `Time: 03/12/26 03:12:07.140812, usecs:17732851271408${last}\nOpcode : CN_LOGIN (0xd)`;
    const text = [at(10), at(11), at(12), 'Time: x\nOpcode : CN_LOGIN (0xd)'].join('\n\n');
    assert.deepEqual(rows(text, { from: 1773285127140810n, to: 1773285127140811n }), [0, 1]);
    assert.deepEqual(rows(text, { from: 1773285127140811n }), [1, 2]);
    assert.deepEqual(rows(text, { to: 1773285127140810n }), [0]);
  });
});
