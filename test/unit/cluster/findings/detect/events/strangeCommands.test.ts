import assert from 'node:assert/strict';
import {
  insertedKeys,
  unknownCommands,
} from '../../../../../../src/cluster/findings/detect/events/strangeCommands';
import { daySeconds, hourSeconds, times } from '../../scenarios/scenario';
import { secondOf } from '../contexts';
import { tableTest, detectorFindings } from '../departures/departures';
import {
  eventLabels,
  contextOfScript,
  findingsOf,
  onEach,
  auditScript,
  type Script,
} from '../scripts';

const login = onEach('ab', 0, '1.1 LOGIN bob');
const secondsOf = (rows: readonly { timeUsecs: number }[] = []) =>
  rows.map(({ timeUsecs }) => secondOf(timeUsecs));

describe('an unknown command', () => {
  const send = (at: number, hsm = 'a'): string => `${at} ${hsm} 1.1 MADE_UP`;
  const findingsFor = (...script: Script) =>
    detectorFindings(unknownCommands, contextOfScript([login, ...script]));

  it('is reported as new for its sender, and an unusual-command exception also covers it', () => {
    const [one] = findingsFor(send(100));
    assert.deepEqual(
      [one?.sentence, one?.question, one?.alsoExcusedBy, one?.occasions],
      ['bob ran CN_MADE_UP once.', 'new', 'unusual-command', undefined],
    );
  });

  it('is counted once in its sender’s activity, however many HSMs record it', () => {
    const context = contextOfScript([login, send(100), send(100.1, 'b')]);
    const activities = context.activities.filter(({ detail }) => detail === 'CN_MADE_UP');
    assert.deepEqual(
      activities.map(({ count }) => count),
      [1],
    );
  });

  tableTest(
    'counts once if another HSM records it within a second',
    (lines: readonly string[]) => findingsFor(send(100), lines)[0]?.rows.length,
    [
      [[send(101, 'b')], 1],
      [[send(101.1, 'b')], 2],
      [[send(100.5)], 2],
      [[send(100.2, 'b'), send(100.4)], 2],
      [[send(100.2, 'b'), send(100.4, 'b')], 2],
    ],
  );

  it('that is routine gives one finding, which also covers the later occasions', () => {
    const all = findingsFor(send(100), send(110), send(4 * daySeconds), send(8 * daySeconds));
    assert.deepEqual(
      all.map((one) => [secondsOf(one.rows), one.occasions?.(), secondsOf(one.laterRows?.())]),
      [[[100, 110], 3, [4 * daySeconds, 8 * daySeconds]]],
    );
  });

  it('gives a second finding after a day, even without a pause', () => {
    assert.equal(findingsFor(times(60, (index) => send(100 + index * 1800))).length, 2);
  });

  it('is not reported for a documented command, a new version of one, or an insertion', () => {
    const opcodes = [
      'GENERATE_KEY2 7',
      'INSERT_MASKED_OBJECT_USER 8',
      'AUTHORIZE_SESSION',
      'SESSION_CLOSE',
    ];
    assert.deepEqual(findingsFor(opcodes.map((opcode) => `100 a 1.1 ${opcode}`)), []);
  });

  it('is not reported if it failed', () => {
    assert.deepEqual(findingsFor('100 a 1.1 MADE_UP 7 !168'), []);
  });
});

describe('an inserted key', () => {
  const insert = (at: number, key = 7, where = 'b 1.1'): string =>
    `${at} ${where} INSERT_MASKED_OBJECT_USER ${key}`;
  const logout = onEach('b', 20 * daySeconds, '1.1 LOGOUT');
  const contextWith = (...script: Script) =>
    contextOfScript([login, ...script, onEach('ab', 21 * daySeconds)]);
  const findingsFor = (...script: Script) => detectorFindings(insertedKeys, contextWith(...script));

  it('is reported with its handle and its sender', () => {
    assert.equal(
      findingsFor(insert(100))[0]?.sentence,
      'bob inserted key 7 from outside these HSMs.',
    );
  });

  it('is counted in the headline and named in the sentence if there are several', () => {
    const [one] = findingsFor([7, 8, 9].map((key) => insert(100 + key, key)));
    assert.deepEqual(
      [one?.headline, one?.sentence],
      [
        'bob inserted 3 keys from outside these HSMs',
        'bob inserted 3 keys (7, 8, 9) from outside these HSMs.',
      ],
    );
  });

  tableTest(
    'is not reported the first time that an HSM receives a key that another HSM created',
    (seconds: readonly number[]) =>
      secondsOf(
        findingsFor(
          '50 a 1.1 GENERATE_KEY 7',
          seconds.map((at) => insert(at)),
        )[0]?.rows,
      ),
    [
      [[500], []],
      [[500, 509], []],
      [[500, 510], [510]],
    ],
  );

  tableTest(
    'without a readable handle is a copy if a key was extracted within ten seconds',
    (at: number) =>
      findingsFor(`${at} a 1.1 EXTRACT_MASKED_OBJECT_USER 9`, '100 b 1.1 INSERT_MASKED_OBJECT_USER')
        .length,
    [
      [89, 1],
      [110, 0],
    ],
  );

  tableTest(
    'is not reported if events are missing in the ten seconds before',
    (at: number) => findingsFor('50 a 0.0 -', onEach('a', at), insert(100)).length,
    [
      [89, 1],
      [90, 0],
    ],
  );

  tableTest(
    'is reported at the end of the log if every HSM has logged within the last hour',
    (pause: number) =>
      detectorFindings(insertedKeys, contextOfScript([login, insert(pause)])).length,
    [
      [hourSeconds - 1, 1],
      [hourSeconds, 0],
    ],
  );

  it('is listed as not tested if the log of another HSM ends before a login', () => {
    const outcome = (...more: Script) => {
      const verdict = auditScript([login, '90 b 2.1 LOGIN bob', insert(100, 7, 'b 2.1'), ...more]);
      const untested = verdict.notTested.find(({ rule }) => rule.id === 'key-inserted');
      return [findingsOf('key-inserted', verdict).length, untested?.reason];
    };
    assert.deepEqual(outcome(), [
      0,
      'It cannot be decided for key 7, because the log of another HSM may lack events from that time.',
    ]);
    assert.deepEqual(outcome(onEach('ab', 200)), [1, undefined]);
  });

  it('is reported if only the log of its own HSM ends at the insertion', () => {
    const script = [login, insert(100, 7, 'b 2.1'), '200 a 3.1 LOGIN bob', onEach('a', daySeconds)];
    assert.equal(detectorFindings(insertedKeys, contextOfScript(script)).length, 1);
  });

  tableTest(
    'is rated low if copies on several days point to an HSM whose log is absent',
    (script: Script) =>
      findingsFor(...script).map(({ lowered }) => lowered?.includes('unseen-hsm')),
    [
      [
        [insert(100), insert(9000, 8)],
        [false, false],
      ],
      [
        [insert(100), insert(daySeconds, 8)],
        [true, true],
      ],
      [
        [insert(100), insert(daySeconds, 8), logout],
        [false, false],
      ],
      [
        ['50 a 1.1 GENERATE_KEY 9', insert(90, 9, 'a 1.1'), insert(100), insert(daySeconds, 8)],
        [false, true],
      ],
    ],
  );

  it('is reported if another HSM stopped logging only after the insertion', () => {
    const script = [login, insert(100), onEach('a', 200), onEach('b', daySeconds)];
    assert.equal(detectorFindings(insertedKeys, contextOfScript(script)).length, 1);
  });

  it('is not reported as an unusual command if its own rule is off', () => {
    const past = times(20, (day) => onEach('ab', day * daySeconds + 50, `${day + 2}.1 LOGIN bob`));
    const rules = { levels: { 'key-inserted': 'off' } };
    const verdict = auditScript(
      [login, ...past, insert(20 * daySeconds), onEach('ab', 21 * daySeconds)],
      {
        rules,
      },
    );
    assert.deepEqual(findingsOf('unusual-command', verdict), []);
  });

  it('is rated low as a routine that began with the log', () => {
    const all = findingsFor(
      [0, 4, 8].map((days) => insert(100 + days * daySeconds, 7 + days)),
      logout,
    );
    assert.deepEqual(
      all.map(({ lowered }) => lowered?.filter(Boolean)),
      [['from-the-start']],
    );
  });

  describe('that was deleted before', () => {
    const deletion = ['50 a 1.1 GENERATE_KEY 7', '100 a 1.1 TOMBSTONE_OBJECT 7'];
    const causeOf = (...script: Script): string => {
      const context = contextWith(deletion, ...script);
      return eventLabels(
        context,
        detectorFindings(insertedKeys, context).map(({ causedBy }) => causedBy),
      ).join();
    };

    it('is described as inserted again', () => {
      const [one] = findingsOf(
        'key-inserted',
        auditScript([login, deletion, insert(200, 7, 'a 1.1')]),
      );
      assert.equal(one?.sentence, 'bob inserted key 7 again, from outside these HSMs.');
    });

    tableTest(
      'is explained by that deletion for a week',
      (pause: number) => causeOf(insert(100 + pause, 7, 'a 1.1')),
      [
        [7 * daySeconds - 1, 'a 100'],
        [7 * daySeconds, ''],
      ],
    );

    tableTest(
      'is not explained by a deletion that another user sent',
      (connection: number) =>
        causeOf(onEach('ab', 150, '2.1 LOGIN carol'), insert(200, 7, `a ${connection}.1`)),
      [
        [1, 'a 100'],
        [2, ''],
        [3, 'a 100'],
      ],
    );

    it('is not explained by that deletion if a new key is inserted with it', () => {
      assert.equal(causeOf(insert(200, 7, 'a 1.1'), insert(210, 8, 'a 1.1')), '');
    });
  });
});
