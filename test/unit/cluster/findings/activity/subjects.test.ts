import assert from 'node:assert/strict';
import type { Act } from '../../../../../src/cluster/findings/activity/activity';
import { formatSubject } from '../../../../../src/cluster/findings/activity/activityWording';
import {
  isOnOwnNewKeys,
  mergeKeyOf,
  ruleForAct,
  rankAct,
} from '../../../../../src/cluster/findings/activity/actRules';
import { opcodes } from '../../../../../generators/sample/codes';
import { atSecond } from '../detect/contexts';
import { activity } from '../madeUpFindings';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  play,
  times,
  auditEvents,
} from '../scenarios/scenario';
import { heartbeat, gap, lateStart, contextOfLines } from '../scriptedAudit';

/** `bob 3` for each subject that has acts with a verb. */
function counts(verb: Act['verb'], lines: readonly string[]): readonly string[] {
  return contextOfLines([lateStart, ...lines])
    .activities.filter((one) => one.verb === verb)
    .map((one) => `${formatSubject(one)} ${one.count}`)
    .sort();
}

function exportsOn(days: readonly number[], connection: number): readonly string[] {
  return days.map((day) => `${day * daySeconds} a ${connection}.1 WRAP_KEY 7`);
}

describe('commands', () => {
  it('each map to one rule, except logins and commands on session keys', () => {
    const rules = [
      ['create', 'persistent keys', 'key-created'],
      ['import', 'persistent keys', 'key-imported'],
      ['export', 'persistent keys', 'key-exported'],
      ['share', 'persistent keys', 'key-shared'],
      ['modify', 'persistent keys', 'key-modified'],
      ['delete', 'persistent keys', 'key-deleted'],
      ['changeQuorum', 'quorum', 'quorum-changed'],
      ['createUser', 'admins', 'admin-changed'],
      ['deleteUser', 'users', 'user-changed'],
      ['resetPassword', 'own password', 'user-changed'],
      ['export', 'session keys', undefined],
      ['login', 'cluster', undefined],
    ] as const;
    assert.deepEqual(
      rules.map(([verb, object]) => [verb, object, ruleForAct({ verb, object })]),
      rules,
    );
  });

  it('of different kinds are described separately, even for one user', () => {
    const keys = [
      activity('alice', 'import', 'persistent keys'),
      activity('alice', 'create', 'persistent keys'),
      activity('alice', 'export', 'persistent keys'),
      activity('alice', 'delete', 'persistent keys'),
    ].map(mergeKeyOf);
    assert.equal(new Set(keys).size, 4);
  });

  it('of unnamed connections are described separately for each connection and each kind', () => {
    const { history } = contextOfLines([
      lateStart,
      ...exportsOn([0], 1),
      ...exportsOn([1], 2),
      '9 a 1.1 TOMBSTONE_OBJECT 8',
    ]);
    assert.equal(new Set(history.activities.map(mergeKeyOf)).size, 3);
  });

  it('on persistent keys rank in the order export, share, import, creation, deletion', () => {
    const verbs = ['export', 'share', 'import', 'create', 'delete'] as const;
    const weight = (verb: Act['verb']) => rankAct({ verb, object: 'persistent keys' });
    assert.deepEqual(
      verbs.toReversed().sort((one, other) => weight(one) - weight(other)),
      verbs,
    );
  });

  it('count as work on the sender’s own new key only until the key is a day old', () => {
    const isNew = (age: number) => {
      const context = contextOfLines([
        '0 a 1.1 LOGIN bob',
        '1 a 1.1 GENERATE_KEY 7',
        `${1 + age} a 1.1 WRAP_KEY 7`,
      ]);
      return isOnOwnNewKeys(context.history.activities.at(-1)!.rows(), context);
    };
    assert.deepEqual([daySeconds - 1, daySeconds].map(isNew), [true, false]);
  });
});

describe('the sender of a command', () => {
  it('is one connection for all of its sessions, and is named by its number in hexadecimal', () => {
    const lines = ['0 a 10.1 WRAP_KEY 7', '1 a 10.2 WRAP_KEY 7', `${daySeconds} a 11.1 WRAP_KEY 7`];
    assert.deepEqual(counts('export', lines), [
      'someone on connection 0x280a 2',
      'someone on connection 0x280b 1',
    ]);
  });

  it('is a different sender if a connection with the same number is opened after a restart', () => {
    const { events } = play((cluster) => {
      const hsm = cluster.hsms[0]!;
      for (const key of [7, 8]) {
        writeCommand(cluster, opcodes.wrapKey, key);
        cluster.restart(hsm);
      }
    });
    const { history } = auditEvents([events[0]!.slice(-6)]);
    assert.equal(history.activities.length, 2);
  });

  it('is named by its user id if the HSM logs one, whichever connection it uses', () => {
    const { events } = play((cluster) => {
      const clients = times(2, () => cluster.connect(cluster.hsms[2]).logIn('payments_app'));
      for (const client of clients) client.exportKey(7, 77);
    });
    const { history } = auditEvents([events[2]!.slice(-6)]);
    assert.match(history.activities.map(formatSubject).join(), /^user id \d+$/);
  });
});

describe('unnamed connections that do the same work', () => {
  const countsForTwo = (first: readonly number[], other: readonly number[]) =>
    counts('export', [
      ...first.map((at) => `${at} a 1.1 WRAP_KEY 7`),
      ...other.map((at) => `${at} a 2.1 WRAP_KEY 7`),
    ]);

  it('are counted together if one begins within an hour of the other’s last command', () => {
    assert.deepEqual(countsForTwo([0, 5000], [5000 + hourSeconds]), ['an unknown user 3']);
    assert.deepEqual(countsForTwo([0, 5000], [5001 + hourSeconds]), [
      'someone on connection 0x2801 2',
      'someone on connection 0x2802 1',
    ]);
  });

  it('are counted separately if one works for a day or more', () => {
    assert.deepEqual(
      [daySeconds - 1, daySeconds].map((last) => countsForTwo([0, last], [5]).length),
      [1, 2],
    );
  });

  it('are not counted with a named user who does it at the same time', () => {
    const lines = ['0 a 1.1 LOGIN bob', '1 a 1.1 WRAP_KEY 7', '2 a 2.1 WRAP_KEY 7'];
    assert.deepEqual(counts('export', lines), ['bob 1', 'someone on connection 0x2802 1']);
  });
});

describe('an unnamed sender’s work that a named user takes over', () => {
  /** Connection 1 has no login in the log, and connection 2 is bob’s. */
  const isJoined = (unnamed: readonly number[], named: readonly number[]) =>
    counts('export', [
      ...heartbeat(0),
      ...exportsOn(unnamed, 1),
      `${named[0]! * daySeconds - 5} a 2.1 LOGIN bob`,
      ...exportsOn(named, 2),
    ]).length === 1;

  it('is counted as that user’s if it was routine', () => {
    assert.deepEqual([isJoined([20, 24, 28], [29]), isJoined([26, 27, 28], [29])], [true, false]);
  });

  it('is counted as that user’s only if the user begins within twice its longest pause', () => {
    assert.deepEqual(
      [36, 36.1].map((day) => isJoined([20, 24, 28], [day])),
      [true, false],
    );
  });

  it('is not counted as that user’s if both did the work at the same time for days', () => {
    assert.equal(
      isJoined(
        times(10, (day) => 20 + day),
        [21],
      ),
      false,
    );
  });

  it('is counted as that user’s even if brief, if it is in the first 14 days and the user’s routine starts within a day', () => {
    assert.deepEqual(
      [
        isJoined([13], [14, 18, 22]),
        isJoined([14], [15, 19, 23]),
        isJoined([13], [14, 18]),
        isJoined([13], [14.1, 18, 22]),
      ],
      [true, false, false, false],
    );
  });

  it('is counted as the work of the user who does most of it', () => {
    const lines = [
      ...exportsOn([20, 24, 28], 1),
      `${28.5 * daySeconds} a 2.1 LOGIN ann`,
      `${28.5 * daySeconds} a 3.1 LOGIN bob`,
      ...exportsOn([29], 2),
      ...exportsOn([30, 31], 3),
    ];
    assert.deepEqual(counts('export', lines), ['ann 1', 'bob 5']);
  });

  it('stays separate if it consists of failures', () => {
    const failures = [...exportsOn([20, 24, 28], 1), ...exportsOn([29], 2)].map(
      (line) => `${line} !1`,
    );
    assert.equal(counts('fail', [`${28.5 * daySeconds} a 2.1 LOGIN bob`, ...failures]).length, 2);
  });

  it('does not include the work of another named user', () => {
    const lines = [
      '0 a 1.1 LOGIN ann',
      '1 a 2.1 LOGIN bob',
      ...exportsOn([20, 24, 28], 1),
      ...exportsOn([29], 2),
    ];
    assert.deepEqual(counts('export', lines), ['ann 3', 'bob 1']);
  });
});

describe('an unnamed sender’s work that follows a user’s routine', () => {
  const isJoined = (routine: readonly number[], gapAt?: number) =>
    counts('export', [
      '0 a 2.1 LOGIN bob',
      ...exportsOn(routine, 2),
      ...(gapAt === undefined ? [] : gap(gapAt * daySeconds - 9, gapAt * daySeconds)),
      ...exportsOn([20], 1),
    ]).length === 1;
  const everyDay = times(9, (day) => 1 + day);

  it('continues that routine only if a gap in the previous day could hide the login', () => {
    assert.deepEqual(
      [undefined, 19, 18.99].map((at) => isJoined(everyDay, at)),
      [false, true, false],
    );
  });

  it('is attributed to a less frequent routine even if the gap was three days earlier', () => {
    assert.deepEqual(
      [17, 16.99].map((at) => isJoined([1, 5, 10], at)),
      [true, false],
    );
  });

  it('is attributed to that user if it comes from the user’s older connection, whose login precedes a gap', () => {
    const lines = [
      '0 a 2.1 LOGIN bob',
      '5 a 1.1 LOGIN bob',
      ...exportsOn(everyDay, 2),
      ...gap(10 * daySeconds, 10 * daySeconds + 9),
      ...exportsOn([20], 1),
      `${21 * daySeconds} a 1.1 LOGIN ann`,
    ];
    assert.deepEqual(counts('export', lines), ['bob 10']);
  });

  it('is attributed to that user even without a gap if it is only FIND_OBJECTS', () => {
    const searches = [...exportsOn(everyDay, 2), ...exportsOn([20], 1)].map((line) =>
      line.replace('WRAP_KEY 7', 'FIND_OBJECTS'),
    );
    assert.deepEqual(counts('run', ['0 a 2.1 LOGIN bob', ...searches]), ['bob 10']);
  });
});

describe('an export of a key of unknown kind', () => {
  /** Whether it counts as the export of a persistent key. bob also works with a session key. */
  const countsAsPersistent = (more: readonly string[], { owner = 'bob', scope = {} } = {}) =>
    contextOfLines(
      [
        '0 a 1.1 LOGIN bob',
        `0.5 a 2.1 LOGIN ${owner}`,
        '1 a 2.1 GENERATE_KEY 9',
        '2 a 2.1 DESTROY_OBJECT 9',
        ...more,
        ...heartbeat(9 * hourSeconds),
      ],
      scope,
    ).activities.some(({ verb, object }) => verb === 'export' && object === 'persistent keys');
  const exportAndDestroy = (at: number, end: number) => [
    `${at} a 1.1 WRAP_KEY 7`,
    `${end} a 1.1 DESTROY_OBJECT 7`,
  ];

  it('is not a persistent key export if the key is destroyed within the first hour of the log', () => {
    assert.deepEqual(
      [hourSeconds, hourSeconds + 1].map((end) => countsAsPersistent(exportAndDestroy(10, end))),
      [false, true],
    );
  });

  it('is not a persistent key export if the key is destroyed within an hour of a gap on its HSM', () => {
    const countsAfterGapOn = (hsm: string) =>
      countsAsPersistent([...gap(9000, 10_000, hsm), ...exportAndDestroy(10_010, 10_020)]);
    assert.deepEqual(['a', 'b'].map(countsAfterGapOn), [false, true]);
  });

  it('is a persistent key export if the key had been in use for over an hour', () => {
    const usedSince = (at: number) =>
      countsAsPersistent([...gap(9000, 9990), ...exportAndDestroy(at, 10_000)]);
    assert.deepEqual([6400, 6399].map(usedSince), [false, true]);
  });

  it('is a persistent key export if the key is never destroyed, or only after the period', () => {
    assert.equal(countsAsPersistent(['10 a 1.1 WRAP_KEY 7']), true);
    assert.equal(
      countsAsPersistent(exportAndDestroy(10, 20), { scope: { to: atSecond(20) } }),
      true,
    );
  });

  it('is a persistent key export if the key is later tombstoned', () => {
    assert.equal(countsAsPersistent(['10 a 1.1 WRAP_KEY 7', '20 a 1.1 TOMBSTONE_OBJECT 7']), true);
  });

  it('is a persistent key export if only other users have session keys', () => {
    assert.equal(countsAsPersistent(exportAndDestroy(10, 20), { owner: 'ann' }), true);
  });

  it('is not a persistent key export if its sender is unknown and any user has session keys', () => {
    const lines = ['10 a 5.1 WRAP_KEY 7', '20 a 5.1 DESTROY_OBJECT 7'];
    assert.equal(countsAsPersistent([lateStart, ...lines]), false);
    assert.deepEqual(counts('export', lines), ['someone on connection 0x2805 1']);
  });

  it('counts as a failure if it fails, even if the key is destroyed soon after', () => {
    const lines = [
      '0 a 1.1 LOGIN bob',
      '1 a 1.1 GENERATE_KEY 9',
      '2 a 1.1 DESTROY_OBJECT 9',
      '11 a 1.1 WRAP_KEY 7 !1',
      ...exportAndDestroy(10, 20),
    ];
    assert.deepEqual(counts('fail', lines), ['bob 1']);
  });
});
