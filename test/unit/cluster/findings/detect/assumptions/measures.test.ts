import assert from 'node:assert/strict';
import { formatHeldCount } from '../../../../../../src/cluster/findings/detect/assumptions/assumptions';
import { runDetectors } from '../../../../../../src/cluster/findings/detect/detection';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { daySeconds, times } from '../../scenarios/scenario';
import { gap } from '../../scriptedAudit';
import { atSecond } from '../contexts';
import { tableTest } from '../departures/departures';
import {
  contextOfScript,
  newKey,
  onEach,
  type Script,
  type ScriptScope,
  measureAssumption,
} from '../scripts';

const login = onEach('ab', 0, '1.1 LOGIN bob');

/** How often it held, of how many occasions: `1/3`. */
function counts(...args: Parameters<typeof measureAssumption>): string {
  const { held, occasions } = measureAssumption(...args);
  return `${held}/${occasions}`;
}

describe('the assumption', () => {
  describe('that every command is known', () => {
    it('counts each successful event, and fails on the third day with an unknown one', () => {
      const resultAfterDays = (days: number) =>
        measureAssumption('known-opcodes', [
          login,
          times(500, (at) => `${at} a 1.1 GENERATE_KEY2 7`),
          times(days, (day) => `${day * daySeconds} a 1.1 MADE_UP`),
        ]);
      assert.deepEqual(
        [resultAfterDays(2).result, resultAfterDays(3).result, formatHeldCount(resultAfterDays(3))],
        ['not-seen', 'fails', '502 of 505 successful events'],
      );
    });

    it('treats a documented command whose name ends in a digit as known', () => {
      assert.equal(counts('known-opcodes', [login, '5 a 1.1 CLONE_SOURCE_STAGE1']), '3/3');
    });
  });

  describe('that the session handles of an HSM share their first byte', () => {
    /** Connection 1024 carries over into the first byte. */
    const logins = (same: number): Script => [
      times(same + 1, (at) => `${at} a ${at + 1}.1 LOGIN bob`),
      '500 a 1024.1 LOGIN bob',
    ];

    it('compares each login with the one before on its own HSM', () => {
      assert.equal(counts('one-partition', [login, onEach('ab', 50, '2.1 LOGIN bob')]), '2/2');
    });

    tableTest(
      'holds if at least nine in ten logins agree',
      (same: number) =>
        `${counts('one-partition', logins(same))} ${measureAssumption('one-partition', logins(same)).result}`,
      [
        [8, '8/9 not-seen'],
        [9, '9/10 holds'],
      ],
    );

    it('is not tested in a log that mixes several HSMs', () => {
      assert.equal(
        counts('one-partition', [login, onEach('ab', 50, '2.1 LOGIN bob')], { isMixed: true }),
        '0/0',
      );
    });
  });

  describe('that approvals are logged', () => {
    it('counts creations, deletions and password resets after the quorum was set', () => {
      const changes = ['CREATE_USER', 'CHANGE_PSWD', 'DELETE_USER'].map((opcode, at) =>
        onEach('ab', 200 + 100 * at, `1.1 ${opcode} carol`),
      );
      const before = [
        onEach('ab', 0, '1.1 LOGIN admin'),
        onEach('ab', 50, '1.1 CREATE_USER bob'),
        onEach('ab', 100, '1.1 SET_M_VALUE'),
      ];
      assert.equal(counts('approval-tokens', [...before, ...changes, onEach('ab', 5000)]), '0/3');
    });
  });

  describe('that key handles can be read', () => {
    const keyCreations = (readable: number): Script => [
      times(readable, (at) => `${at} a 1.1 GENERATE_KEY ${at + 1}`),
      '9000 a 1.1 GENERATE_KEY',
    ];

    it('counts the events that create, import or delete a key', () => {
      const opcodes = [
        'GENERATE_KEY',
        'UNWRAP_KEY',
        'DESTROY_OBJECT',
        'TOMBSTONE_OBJECT',
        'WRAP_KEY',
      ];
      assert.equal(
        counts('readable-key-handles', [opcodes.map((opcode, at) => `${at} a 1.1 ${opcode} 7`)]),
        '4/4',
      );
    });

    tableTest(
      'holds if at least nine in ten events have a readable handle',
      (readable: number) =>
        measureAssumption('readable-key-handles', keyCreations(readable)).result,
      [
        [8, 'not-seen'],
        [9, 'holds'],
      ],
    );

    it('counts at most 2,000 events of an opcode, spread over the whole log', () => {
      const script = [times(2500, (at) => `${at} a 1.1 GENERATE_KEY${at < 1250 ? ' 7' : ''}`)];
      assert.equal(counts('readable-key-handles', script), '1000/2000');
    });
  });

  describe('that a key has the same handle on every HSM', () => {
    const copy = (at: number, inserted: string): string[] => [
      ...newKey(at, at).slice(0, 2),
      `${at + 2} b 1.1 INSERT_MASKED_OBJECT_USER${inserted}`,
    ];

    it('counts only the insertions that follow an extraction and name a key', () => {
      assert.equal(
        counts('equal-key-handles', [
          login,
          newKey(100, 7),
          copy(200, ' 9'),
          copy(300, ''),
          '400 b 1.1 INSERT_MASKED_OBJECT_USER 8',
        ]),
        '1/2',
      );
    });

    tableTest(
      'holds if at least half of the copies keep their handle',
      (others: number) =>
        measureAssumption('equal-key-handles', [
          login,
          newKey(50, 7),
          newKey(70, 8),
          ...times(others, (at) => copy(100 * (at + 1), ` ${at + 20}`)),
        ]).result,
      [
        [2, 'holds'],
        [3, 'not-seen'],
      ],
    );
  });

  describe('that both the extraction and the insertion of a key copy are logged', () => {
    const [creation = '', extraction = '', insertion = ''] = newKey(100, 7);
    const copyCounts = (script: Script, scope?: ScriptScope) =>
      counts('logged-copies', [login, creation, ...script, onEach('ab', 5000)], scope);

    tableTest(
      'expects an insertion for each extraction, and an extraction for each insertion',
      (lines: readonly string[]) => copyCounts([lines]),
      [
        [[extraction, insertion], '2/2'],
        [[extraction], '0/1'],
        [[insertion], '0/1'],
      ],
    );

    tableTest(
      'counts a copy only within ten seconds of the creation',
      (at: number) => copyCounts([`${at} a 1.1 EXTRACT_MASKED_OBJECT_USER 7`]),
      [
        [109, '0/1'],
        [110, '0/0'],
      ],
    );

    it('skips a copy whose insertion may be in a gap', () => {
      assert.equal(copyCounts([extraction, onEach('b', 105), '106 b 0.0 -']), '0/0');
    });

    it('counts no copy if the names of the HSMs are guessed', () => {
      assert.equal(copyCounts([extraction, insertion], { isGuessed: true }), '0/0');
    });

    it('counts no copy while the cluster has one HSM', () => {
      assert.equal(
        counts('logged-copies', [
          onEach('ab', 0),
          '50 b 0.0 END_MARKER_OPCODE',
          creation,
          insertion.replace(' b ', ' a '),
          onEach('a', 5000),
        ]),
        '0/0',
      );
    });

    tableTest(
      'holds if at least half of the extractions and insertions have their counterpart',
      (halves: number) =>
        measureAssumption('logged-copies', [
          login,
          newKey(50, 7),
          ...times(halves, (at) => newKey(100 * (at + 1), at + 20).slice(0, 2)),
          onEach('ab', 5000),
        ]).result,
      [
        [2, 'holds'],
        [3, 'not-seen'],
      ],
    );
  });

  describe('that the log of a deleted HSM ends with a marker', () => {
    const logins = [1000, 3000, 5000].map((at, index) => `${at} a ${index + 2}.1 LOGIN bob`);
    const endMarker = '100 c 0.0 END_MARKER_OPCODE';

    tableTest(
      'holds if at least half of the logs that end have a marker',
      (hsms: string) =>
        measureAssumption('end-markers', [onEach(hsms, 0), endMarker, logins]).result,
      [
        ['abc', 'holds'],
        ['abcd', 'not-seen'],
      ],
    );

    it('counts neither a silence that is over nor a marker after the audited period', () => {
      assert.equal(counts('end-markers', [onEach('ab', 0), logins, onEach('ab', 6000)]), '0/0');
      assert.equal(
        counts('end-markers', [onEach('ac', 0), endMarker], { to: atSecond(100) }),
        '0/0',
      );
    });

    it('counts no silence if the names of the HSMs are guessed', () => {
      const script = [onEach('ab', 0), onEach('ab', 50), onEach('ab', 100), logins];
      assert.deepEqual(
        [false, true].map((isGuessed) => counts('end-markers', script, { isGuessed })),
        ['0/1', '0/0'],
      );
    });

    it('explains only the silences that last until the end', () => {
      const script = [onEach('abc', 0), logins, onEach('b', 6000), onEach('a', 7000)];
      const context = contextOfScript(script);
      const silences = atOnce(runDetectors(context)).filter(({ rule }) => rule.id === 'hsm-silent');
      assert.deepEqual(
        silences.map((one) => measureAssumption('end-markers', script).explains(one, context)),
        [false, true],
      );
    });
  });

  describe('that every event reaches the log', () => {
    const script = [
      onEach('ab', 0),
      ...gap(daySeconds),
      ...gap(daySeconds + 100),
      ...gap(3 * daySeconds),
      onEach('ab', 4 * daySeconds),
    ];

    it('counts each day of each HSM once', () => {
      assert.deepEqual(
        [counts('rare-gaps', script), measureAssumption('rare-gaps', script).result],
        ['8/10', 'holds'],
      );
    });

    it('counts neither days nor gaps after the audited period', () => {
      assert.equal(counts('rare-gaps', script, { to: atSecond(2 * daySeconds) }), '5/6');
    });

    it('counts neither expired events at the start nor the days after an HSM’s log ends', () => {
      assert.equal(
        counts('rare-gaps', ['-1 a 0.0 -', onEach('ab', 0), onEach('a', 2 * daySeconds)]),
        '4/4',
      );
    });

    it('is not tested in a log that mixes several HSMs', () => {
      assert.equal(counts('rare-gaps', script, { isMixed: true }), '0/0');
    });
  });
});
