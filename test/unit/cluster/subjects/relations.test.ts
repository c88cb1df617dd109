import assert from 'node:assert/strict';
import { clockText } from '../../../../generators/sample/eventText';
import { fieldHovers } from '../../../fixtures/hoverText';
import { AuditLog } from '../../../../src/log/table/auditLog';
import {
  findSessionLogin,
  findSequenceGap,
  findSession,
} from '../../../../src/cluster/subjects/relations';

interface EventOptions {
  readonly opcode?: string;
  readonly sequence?: string;
  readonly reboot?: string;
  readonly session?: string;
  readonly response?: string;
  readonly key?: string;
  readonly user?: string;
  /** From 03:12 on. */
  readonly second?: number;
}

const usecs = (second: number): bigint => 1_773_285_120_140_812n + BigInt(second) * 1_000_000n;

function logOf(...events: readonly EventOptions[]): AuditLog {
  const text = events.map(
    (
      {
        opcode = 'CN_LOGIN',
        sequence,
        reboot = '0x1',
        session,
        response = '0:HSM Return: SUCCESS',
        key,
        user = opcode === 'CN_LOGIN' ? 'bob' : undefined,
        second = 7,
      },
      at,
    ) =>
      [
        `Time: ${clockText(usecs(second))}, usecs:${usecs(second)}`,
        `Sequence No : ${sequence ?? `0x${at.toString(16)}`}`,
        `Reboot counter : ${reboot}`,
        `Opcode : ${opcode} (0xd)`,
        session && `Session Handle : ${session}`,
        `Response : ${response}`,
        key && `Priv/Secret Key Handle : ${key}`,
        user && `User Name : ${user}`,
      ]
        .filter(Boolean)
        .join('\n'),
  );
  return AuditLog.of(`${text.join('\n\n')}\n`);
}

describe('the gap before an event', () => {
  it('does not exist if the previous number is anywhere in the log', () => {
    const newestFirst = logOf({ sequence: '0x2' }, { sequence: '0x1' }, { sequence: '0x0' });
    for (const row of [0, 1, 2]) assert.equal(findSequenceGap(newestFirst, row), undefined);
  });

  it('names the nearest lower number and counts what is missing', () => {
    assert.deepEqual(
      findSequenceGap(logOf({ sequence: '0x1' }, { sequence: '0x3' }, { sequence: '0x8' }), 2),
      {
        previous: 1,
        missing: 4n,
      },
    );
  });

  it('counts from 0x0 if the log has no lower sequence number', () => {
    assert.deepEqual(findSequenceGap(logOf({ sequence: '0x3' }), 0), {
      previous: undefined,
      missing: 3n,
    });
  });

  it('looks only at events of the same reboot counter', () => {
    const restarted = logOf({ sequence: '0x5', reboot: '0x1' }, { sequence: '0x0', reboot: '0x2' });
    assert.equal(findSequenceGap(restarted, 1), undefined);
  });

  it('is exact beyond 2^53', () => {
    const gap = findSequenceGap(
      logOf({ sequence: '0x20000000000001' }, { sequence: '0x20000000000003' }),
      1,
    );
    assert.deepEqual(gap, { previous: 0, missing: 1n });
  });
});

describe('the login of a session', () => {
  it('is the nearest earlier successful login on the same connection', () => {
    const events = logOf(
      { session: '0x7004000' },
      { session: '0x7004004' },
      { opcode: 'CN_WRAP_KEY', session: '0x7004003' },
    );
    assert.equal(findSessionLogin(events, 2), 1);
  });

  it('is found by sequence number in a newest-first log', () => {
    const newestFirst = logOf(
      { sequence: '0xc', session: '0x7004000' },
      { opcode: 'CN_WRAP_KEY', sequence: '0x5', session: '0x7004003' },
      { sequence: '0x4', session: '0x7004004' },
    );
    assert.equal(findSessionLogin(newestFirst, 1), 2);
  });

  it('is unknown for a login that failed', () => {
    const events = logOf(
      { session: '0x7004004' },
      { session: '0x7004004', response: '163:HSM Error: RET_USER_LOGIN_FAILURE' },
    );
    assert.equal(findSessionLogin(events, 1), undefined);
  });

  it('is never a failed login, or one from another connection or boot', () => {
    const events = logOf(
      { session: '0x7004004', reboot: '0x0' },
      { session: '0x7008004' },
      { session: '0x7004004', response: '163:HSM Error: RET_USER_LOGIN_FAILURE' },
      { opcode: 'CN_WRAP_KEY', session: '0x7004003' },
    );
    assert.equal(findSessionLogin(events, 3), undefined);
  });

  it('is never a login that a logout or a disconnection has ended', () => {
    for (const opcode of ['CN_LOGOUT', 'CN_APP_FINALIZE']) {
      const events = logOf(
        { session: '0x7004004' },
        { opcode, session: '0x7004004' },
        { opcode: 'CN_WRAP_KEY', session: '0x7004003' },
      );
      assert.equal(findSessionLogin(events, 2), undefined, opcode);
      assert.equal(findSessionLogin(events, 1), 0, `${opcode} itself`);
    }
  });
});

describe('the events of a session', () => {
  it('come only from its own HSM in a log of several HSMs', () => {
    const lines = (hsm: string, ...rest: readonly string[]): string =>
      ['Time: 03/12/26 03:12:07.140812, usecs:1773285127140812', 'Reboot counter : 0x1', ...rest]
        .map((line, at) => (at === 0 ? `2026-03-12T03:12:07+00:00 ${hsm} ${line}` : line))
        .join('\n');
    const login = ['Opcode : CN_LOGIN (0xd)', 'Session Handle : 0x7014004'];
    const ok = 'Response : 0:HSM Return: SUCCESS';
    const both = AuditLog.of(
      [
        lines('hsm-aaaaaaaaaaa', ...login, ok),
        lines('hsm-bbbbbbbbbbb', ...login, ok),
        lines(
          'hsm-bbbbbbbbbbb',
          'Opcode : CN_DESTROY_OBJECT (0x11)',
          'Session Handle : 0x7014005',
          ok,
        ),
        lines('hsm-aaaaaaaaaaa', 'Opcode : CN_WRAP_KEY (0x1a)', 'Session Handle : 0x7014005', ok),
      ].join('\n\n'),
    );
    assert.deepEqual(
      [0, 1, 2, 3].map((row) => both.table.stream(row)),
      ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-bbbbbbbbbbb', 'hsm-aaaaaaaaaaa'],
    );
    assert.deepEqual(findSession(both, 0)?.rows, [0, 3]);
    assert.deepEqual(findSession(both, 2)?.rows, [1, 2]);
  });

  it('begin with its login or connection, and end when the next session begins', () => {
    const session = '0x7004001';
    const events = logOf(
      { session },
      { opcode: 'CN_WRAP_KEY', session },
      { opcode: 'CN_ENCRYPT_SESSION_V2', session },
      { session },
      { opcode: 'CN_WRAP_KEY', session },
    );
    assert.deepEqual(findSession(events, 1), { rows: [0, 1], isOver: true });
    assert.deepEqual(findSession(events, 2), { rows: [2], isOver: true });
    assert.deepEqual(findSession(events, 4), { rows: [3, 4], isOver: false });
    assert.equal(findSessionLogin(events, 2), undefined);
  });
});

describe('a session in a log that does not name its HSMs', () => {
  const session = '0x1004001';
  const tombstone = { opcode: 'CN_TOMBSTONE_OBJECT', session, sequence: '0x20', second: 20 };

  it('continues across a gap, but has no login because the user may have changed', () => {
    const events = logOf({ user: 'alice', session, sequence: '0x10', second: 10 }, tombstone);
    assert.deepEqual(findSession(events, 1)?.rows, [0, 1]);
    assert.equal(findSessionLogin(events, 1), undefined);
  });

  it('is identified by the first byte of its handle when several HSMs interleave', () => {
    const events = logOf(
      { user: 'alice', session, sequence: '0x10', second: 10 },
      { opcode: 'CN_WRAP_KEY', session: '0x7004001', sequence: '0x18', second: 18 },
      tombstone,
    );
    assert.deepEqual(findSession(events, 2)?.rows, [0, 2]);
  });

  const signsOfMixedHsms: Readonly<Record<string, readonly EventOptions[]>> = {
    'the user who logs out is not the last one who logged in': [
      { user: 'alice', session, sequence: '0x10', second: 10 },
      { user: 'mallory', session, sequence: '0x18', second: 18 },
      tombstone,
      { opcode: 'CN_LOGOUT', user: 'alice', session, sequence: '0x21', second: 21 },
    ],
    'a user logs in during another user’s login, and sequence numbers are missing': [
      { user: 'alice', session, sequence: '0x10', second: 10 },
      { user: 'mallory', session, sequence: '0x18', second: 18 },
      tombstone,
    ],
    'two events have the same sequence number': [
      { user: 'alice', session, sequence: '0x10', second: 10 },
      { opcode: 'CN_WRAP_KEY', sequence: '0x10', second: 15 },
      tombstone,
    ],
    'a higher sequence number has an earlier time': [
      { user: 'alice', session, sequence: '0x10', second: 90 },
      { opcode: 'CN_WRAP_KEY', sequence: '0x11', second: 15 },
      tombstone,
    ],
  };
  for (const [sign, eventOptions] of Object.entries(signsOfMixedHsms)) {
    it(`cannot be determined if ${sign}`, () => {
      const events = logOf(...eventOptions);
      const row = eventOptions.indexOf(tombstone);
      assert.equal(findSessionLogin(events, row), undefined);
      assert.equal(findSession(events, row), undefined);
      assert.match(
        fieldHovers(events, row)
          .map(({ text }) => text)
          .join(),
        /The sender is unknown: .* mixes HSMs/,
      );
    });
  }

  it('has its login if many sequence numbers are consecutive, whoever logs out', () => {
    const eventOptions = Array.from({ length: 20 }, (_, at) => ({
      opcode: at === 19 ? 'CN_WRAP_KEY' : at % 2 === 0 ? 'CN_LOGIN' : 'CN_LOGOUT',
      user: `user${at % 3}`,
      session,
      sequence: `0x${at.toString(16)}`,
      second: at,
    }));
    assert.equal(findSessionLogin(logOf(...eventOptions), 19), 18);
    assert.equal(findSessionLogin(logOf(...eventOptions.slice(1)), 18), undefined);
  });

  it('has its login if the sequence numbers have no gap, whatever the handles', () => {
    const events = logOf(
      { user: 'alice', session, sequence: '0x1e', second: 18 },
      { opcode: 'CN_WRAP_KEY', session: '0x7004001', sequence: '0x1f', second: 19 },
      tombstone,
    );
    assert.equal(findSessionLogin(events, 2), 0);
  });
});

describe('the events on a key', () => {
  it('are those with its handle on any key line, exact to 64 bits', () => {
    const events = logOf(
      { key: '9007199254740993' },
      { key: '9007199254740992' },
      { key: '9007199254740993' },
    );
    assert.deepEqual([...events.lookups.onKey(9007199254740993n)], [0, 2]);
    const handles = AuditLog.of(
      'Time: x\nPublic Key Handle : 7\n\nTime: x\nKey Handle : 7\n\n{"op_code": "CreateObject", "object_handle": 7}\n',
    );
    assert.deepEqual([...handles.lookups.onKey(7n)], [0, 1, 2]);
  });

  it('do not treat a missing key line as handle 0', () => {
    assert.deepEqual([...logOf({}, { key: '0' }).lookups.onKey(0n)], []);
  });
});
