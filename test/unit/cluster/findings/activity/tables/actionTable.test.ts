import assert from 'node:assert/strict';
import { resolveWhere } from '../../../../../../src/cluster/findings/activity/ruleValues';
import {
  readActionRows,
  actionsIn,
  type ActionRow,
} from '../../../../../../src/cluster/findings/activity/tables/actionTable';
import { readLoginRows } from '../../../../../../src/cluster/findings/activity/tables/loginTable';
import type { EarlierEvents, Where } from '../../../../../../src/cluster/findings/rules/values';
import { opcodes } from '../../../../../../generators/sample/codes';
import { writeCommand, auditScenario } from '../../scenarios/scenario';
import { atSecond, secondOf, type Scope } from '../../detect/contexts';
import {
  heartbeat,
  gap,
  hsmA,
  hsmB,
  lateStart,
  rowsOf,
  contextOfLines,
  secondsOf,
} from '../../scriptedAudit';

const login = '10 a 1.1 LOGIN bob';

function commandIn(lines: readonly string[], opcode = 'CN_WRAP_KEY', scope?: Scope): ActionRow {
  return actionsIn(rowsOf(readActionRows(contextOfLines(lines, scope).facts, { opcode }))).at(-1)!;
}

describe('the row of a command', () => {
  const theft = [
    '5 a 3.1 LOGIN bob !163',
    login,
    '20 a 1.1 SET_M_VALUE',
    '30 a 1.1 GENERATE_KEY 7',
    '100 a 1.1 WRAP_KEY 7',
    '100.01 a 1.1 NIST_AES_WRAP 6',
    '200 a 1.1 TOMBSTONE_OBJECT 7',
    ...heartbeat(0, 'b'),
  ];

  it('has a value for each column', () => {
    const row = commandIn(theft);
    const values = {
      opcode: 'CN_WRAP_KEY',
      by: 'bob',
      hsm: hsmA,
      hsmAge: 95e6,
      user: undefined,
      ownAccount: false,
      approvals: 0,
      quorumAge: 80e6,
      key: '7',
      keyKind: 'token',
      keyAge: 70e6,
      wrappingKey: '6',
    };
    const columns = Object.keys(values) as (keyof typeof values)[];
    assert.deepEqual(
      Object.fromEntries(columns.map((column) => [column, row.value(column)])),
      values,
    );
    assert.equal((row.value('failuresBeforeLogin') as EarlierEvents)(), 1);
  });

  it('lists its sender, key, wrapping key, HSM and login as involved', () => {
    const { users, keys, hsms, login: involvedLogin } = commandIn(theft).involved;
    assert.deepEqual(
      [users, keys, hsms, involvedLogin?.user, involvedLogin?.timeUsecs],
      [['bob', undefined], ['7', '6'], [hsmA], 'bob', atSecond(10)],
    );
  });

  it('cites the wrong passwords, the login, the command and its wrapping step', () => {
    assert.deepEqual(
      secondsOf(contextOfLines(theft).facts, commandIn(theft).events),
      [5, 10, 100, 100.01],
    );
  });

  it('has no wrapping key unless it is an export', () => {
    assert.equal(
      commandIn([login, '20 a 1.1 UNWRAP_KEY 7', '20.01 a 1.1 NIST_AES_WRAP 6'], 'CN_UNWRAP_KEY')
        .wrappingKey,
      undefined,
    );
  });

  it('has the time of the login as the first HSM recorded it', () => {
    assert.equal(
      commandIn([login, '10.03 b 1.1 LOGIN bob', '20 b 1.1 WRAP_KEY 7']).login?.timeUsecs,
      atSecond(10),
    );
  });

  it('is inferred if only its connection shows the sender', () => {
    assert.deepEqual(
      [commandIn(theft).sure, commandIn(theft, 'CN_LOGIN').sure],
      ['inferred', 'recorded'],
    );
  });

  it('is on the sender’s own account only if the sender is known to change its own password', () => {
    const isOwn = (command: string) =>
      commandIn([lateStart, login, `20 a ${command}`], '*').value('ownAccount');
    assert.deepEqual(
      [
        '1.1 CHANGE_PSWD BOB',
        '1.1 CHANGE_PSWD ann',
        '2.1 CHANGE_PSWD bob',
        '1.1 DELETE_USER bob',
      ].map(isOwn),
      [true, false, undefined, false],
    );
  });

  it('points to the deletion of a persistent key that had its handle, but not of a session key', () => {
    const deletion = (opcode: string) => {
      const lines = [login, `20 a 1.1 ${opcode} 7`, '90 a 1.1 INSERT_MASKED_OBJECT_USER 7'];
      const event = commandIn(['15 a 1.1 GENERATE_KEY 7', ...lines], '*INSERT*').keyDeletion;
      return (
        event &&
        secondOf(contextOfLines(['15 a 1.1 GENERATE_KEY 7', ...lines]).facts.record.usecsOf(event))
      );
    };
    assert.deepEqual(['TOMBSTONE_OBJECT', 'DESTROY_OBJECT', 'WRAP_KEY'].map(deletion), [
      20,
      undefined,
      undefined,
    ]);
    assert.equal(commandIn(theft).keyDeletion, undefined);
  });

  it('has no key, and no age or kind of one, if the command is about a user', () => {
    const { key, keyAge, keyKind, user } = commandIn([login, '20 a 1.1 CREATE_USER ann'], '*');
    assert.deepEqual([key, keyAge, keyKind, user], [undefined, undefined, undefined, 'ann']);
  });
});

describe('the approvals of a command', () => {
  const approvals = (lines: readonly string[], scope?: Scope) =>
    commandIn([...lines, '100 a 1.1 CREATE_USER ann'], 'CN_CREATE_USER', scope).value('approvals');
  const request = '15 a 1.1 GET_TOKEN bob';
  const token = '20 a 1.1 APPROVE_TOKEN bob';

  it('are 1 with an approved token, and 0 without', () => {
    assert.deepEqual([approvals([login, token]), approvals([login])], [1, 0]);
  });

  it('are unknown without the login', () => {
    assert.equal(approvals([lateStart]), undefined);
  });

  it('are unknown after a gap on its own HSM, but not after one on another', () => {
    assert.deepEqual(
      ['a', 'b'].map((hsm) => approvals([login, ...gap(30, 40, hsm), '200 a 1.1 LOGOUT bob'])),
      [undefined, 0],
    );
  });

  it('are unknown after a gap on any HSM if the login had requested a token', () => {
    const withRequest = [login, request];
    assert.deepEqual(
      [approvals(withRequest), approvals([...withRequest, ...gap(30, 40, 'b')])],
      [0, undefined],
    );
  });

  it('are known in a part of the logs only if it has the logout, and no request for a token', () => {
    const logout = '200 a 1.1 LOGOUT bob';
    const all = [[login], [login, logout], [login, request, logout]];
    assert.deepEqual(
      all.map((lines) => approvals(lines, { isPart: true })),
      [undefined, 0, undefined],
    );
  });

  it('are unknown if the log of the HSM that executed it may be absent', () => {
    assert.equal(approvals([login, '20 a 1.1 INSERT_MASKED_OBJECT_USER 7']), undefined);
  });

  it('are unknown in a part of the logs without the logout, even if it has two HSMs', () => {
    assert.equal(approvals([login, ...heartbeat(0, 'b')], { isPart: true }), undefined);
  });
});

describe('the row of a login', () => {
  const lines = [
    '0 a 1.1 LOGIN admin',
    '20 a 2.1 LOGIN bob !163',
    '40 a 3.1 LOGIN bob !163',
    '70 a 4.1 LOGIN bob',
  ];
  const { facts } = contextOfLines(lines);
  const rows = (where: Where = {}) => rowsOf(readLoginRows(facts, where));

  it('is created only for the users that a rule names', () => {
    assert.deepEqual(
      [{}, { user: 'b*' }].map((where) => rows(where).map((row) => row.value('user'))),
      [['admin', 'bob'], ['bob']],
    );
  });

  it('is not created for a login at or after the end of the period, or for a logout alone', () => {
    const early = contextOfLines([lateStart, ...lines, '5 a 9.1 LOGOUT eve'], { to: atSecond(70) });
    assert.deepEqual(
      rowsOf(readLoginRows(early.facts, {})).map((row) => row.value('user')),
      ['admin'],
    );
  });

  it('has the role, the HSM and the number of wrong passwords', () => {
    assert.deepEqual(
      rows().map((row) => [
        row.value('role'),
        row.value('hsm'),
        (row.value('failuresBefore') as EarlierEvents)(),
        row.sure,
      ]),
      [
        ['crypto officer', hsmA, 0, 'recorded'],
        ['crypto user', hsmA, 2, 'recorded'],
      ],
    );
  });

  it('says how many wrong passwords came before it, and cites them', () => {
    assert.deepEqual(
      rows().map(({ sentence, events }) => [sentence, secondsOf(facts, events)]),
      [
        [`admin logged in to ${hsmA}.`, [0]],
        [`bob logged in to ${hsmA} after 2 wrong passwords in 50 seconds.`, [20, 40, 70]],
      ],
    );
  });

  it('lists its user, its HSM and itself as involved', () => {
    const { involved, timeUsecs, event } = rows()[0]!;
    assert.deepEqual(involved, {
      users: ['admin'],
      hsms: [hsmA],
      login: { user: 'admin', timeUsecs, event },
    });
  });
});

describe('the values in a rule’s condition', () => {
  const { facts } = contextOfLines([login, '20 a 1.1 ODD', ...heartbeat(0, 'b')]);
  const cases: readonly (readonly [
    what: string,
    table: string,
    written: Where,
    resolved: Where,
  ])[] = [
    [
      'a key handle in hexadecimal',
      'actions',
      { key: ' 0x10 ', wrappingKey: [7, '2*'] },
      { key: ['16'], wrappingKey: ['7', '2*'] },
    ],
    [
      'an opcode in lower case or as a pattern',
      'actions',
      { opcode: ['wrap_key', '*_USER'] },
      { opcode: ['CN_WRAP_KEY', '*_USER'] },
    ],
    ['an opcode that only the log has', 'actions', { opcode: 'CN_ODD' }, { opcode: ['CN_ODD'] }],
    [
      'a role in any spelling',
      'logins',
      { role: ['admin', 'Crypto_User', 'CN_CRYPTO_OFFICER'] },
      { role: ['crypto officer', 'crypto user', 'crypto officer'] },
    ],
    [
      'every kind and origin of a key',
      'keys',
      { kind: ['persistent', 'session'], origin: ['generated', 'imported', 'derived'] },
      { kind: ['token', 'session'], origin: ['generated', 'imported', 'derived'] },
    ],
    [
      'a part of an HSM’s id',
      'actions',
      { hsm: ['bbbb', hsmA, 'hsm-*', ''] },
      { hsm: ['bbbb', hsmB, hsmA, 'hsm-*', ''] },
    ],
    [
      'a flag, a number and a comparison',
      'actions',
      { takenIn: false, approvals: 0, keyAge: { atLeast: '1h' } },
      { takenIn: false, approvals: [0], keyAge: { atLeast: '1h' } },
    ],
    [
      'an exclusion next to a comparison',
      'actions',
      { approvals: { not: 1, lessThan: 3 } },
      { approvals: { not: [1], lessThan: 3 } },
    ],
  ];
  for (const [what, table, input, where] of cases)
    it(`may be ${what}`, () => {
      assert.deepEqual(resolveWhere(input, table, facts), { where, mistakes: [] });
    });

  it('are reported with the closest known value if they cannot occur', () => {
    const mistakes = (table: string, where: Where) => resolveWhere(where, table, facts).mistakes;
    assert.deepEqual(
      [
        ...mistakes('keys', { kind: 'sesion', origin: 'Importet', key: 'root' }),
        ...mistakes('logins', { role: { not: 'crypto usr' } }),
        ...mistakes('actions', { opcode: 'WRAP_KY' }),
      ],
      [
        'kind: "sesion" is not a known value. The closest is "session".',
        'origin: "Importet" is not a known value. The closest is "imported".',
        'key: "root" is not a key handle. Write it as 262152 or 0x40008.',
        'role: "crypto usr" is not a known value. The closest is "crypto user".',
        'opcode: "WRAP_KY" is not a known value. The closest is "CN_WRAP_KEY".',
      ],
    );
  });

  it('may be the number of an opcode, whether or not the log has it', () => {
    const { facts: factsWithOpcode } = auditScenario((cluster) =>
      writeCommand(cluster, { name: 'CN_ODD', code: 0x7abc }, 7),
    );
    assert.deepEqual(
      resolveWhere(
        { opcode: ['0x7abc', String(opcodes.shareObject.code)] },
        'actions',
        factsWithOpcode,
      ).where,
      { opcode: ['CN_ODD', 'CN_SHARE_OBJECT'] },
    );
  });
});
