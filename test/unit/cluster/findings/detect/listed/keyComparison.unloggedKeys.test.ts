import assert from 'node:assert/strict';
import { daySeconds } from '../../scenarios/scenario';
import { gap } from '../../scriptedAudit';
import { tableTest } from '../departures/departures';
import { eventLabels, findingsOf, newKey, onEach, untestedReason, type Script } from '../scripts';
import { audit, deletion, endSeconds, keysOf, list } from '../threeKeys';

describe('a listed key that the log never created', () => {
  const unloggedKeys = (...args: Parameters<typeof audit>) =>
    keysOf('key-not-logged', audit(...args));

  it('is marked as inferred, and cites the first event that names it', () => {
    const verdict = audit([list([1, 2, 3, 7, 8], daySeconds)], ['500 a 1.1 WRAP_KEY 7']);
    const [one] = findingsOf('key-not-logged', verdict);
    assert.deepEqual(
      [one?.keys, one?.sure, eventLabels(verdict, one?.events)],
      [['7', '8'], 'inferred', ['a 500']],
    );
  });

  it('is counted in the headline and named in the sentence if there are several', () => {
    const [one] = findingsOf('key-not-logged', audit([list([1, 2, 3, 7, 8, 9], daySeconds)]));
    assert.deepEqual(
      [one?.headline, one?.sentence],
      [
        'The cluster has 3 keys, which the log never created',
        'The cluster has 3 keys (k7 7, k8 8, k9 9), which the log never created, according to the list of 2026-03-03.',
      ],
    );
  });

  it('is not reported if it was copied in from another cluster', () => {
    assert.equal(
      unloggedKeys([list([1, 2, 3, 7], daySeconds)], ['500 a 1.1 INSERT_MASKED_OBJECT_USER 7']),
      '',
    );
  });

  it('is not reported if it appears only in the output of another command', () => {
    const { keys, ...rest } = list([1, 2, 3, 7], daySeconds);
    const sources = keys.map((one) =>
      one.handle === 7 ? { ...one, source: 'answer' as const } : one,
    );
    assert.equal(unloggedKeys([{ ...rest, keys: sources }]), '');
  });

  it('is not checked if the initialised HSM was restored from the backup of an older cluster', () => {
    const verdict = audit([list([1, 2, 3, 7], daySeconds)], ['5 a 0.0 RESTORE_BEGIN']);
    assert.equal(
      untestedReason('key-not-logged', verdict),
      'It needs the complete log from the cluster’s first day.',
    );
  });

  it('is not checked if another HSM logged before the initialisation', () => {
    const verdict = audit([list([1, 2, 3, 7], daySeconds)], [onEach('b', -100)]);
    assert.match(untestedReason('key-not-logged', verdict), /first day/);
  });

  tableTest(
    'is not checked if events are missing before the list',
    (at: number) => unloggedKeys([list([1, 2, 3, 7], daySeconds)], gap(at)),
    [
      [1000, ''],
      [2 * daySeconds, 'high 7'],
    ],
  );

  tableTest(
    'is reported with the dates of its lists, unless one has no date',
    (at: number | undefined) =>
      findingsOf(
        'key-not-logged',
        audit([list([1, 2, 3, 8], at), list([1, 2, 3, 7], daySeconds)]),
      )[0]?.sentence.split('according to ')[1],
    [
      [daySeconds + 60, 'the list of 2026-03-03.'],
      [3 * daySeconds, 'the lists of 2026-03-03 to 2026-03-05.'],
      [undefined, 'the list.'],
    ],
  );

  it('is attributed to the earliest list that has it', () => {
    const [one] = findingsOf(
      'key-not-logged',
      audit([list([1, 2, 3, 7], 3 * daySeconds), list([1, 2, 3, 7], daySeconds)]),
    );
    assert.match(one?.sentence ?? '', /the list of 2026-03-03\.$/);
  });

  describe('on a cluster that often creates keys', () => {
    const onDays = (days: readonly number[]): Script =>
      days.map((day) => newKey(endSeconds - day * daySeconds, 20 + Math.floor(day)));
    const busy = onDays([1, 2, 3, 4]);
    const lists = (...seconds: readonly (number | undefined)[]) =>
      seconds.map((at) => list([1, 2, 3, 7], at));

    tableTest(
      'is rated low if keys were created on four of the last seven days',
      (days: readonly number[]) => unloggedKeys(lists(undefined), onDays(days)),
      [
        [[1, 2, 3], 'high 7'],
        [[1, 2, 3, 6.99], 'low 7'],
        [[1, 2, 3, 7.01], 'high 7'],
      ],
    );

    tableTest(
      'is rated low only if the list may be newer than the log',
      (at: number) => unloggedKeys(lists(at), busy),
      [
        [endSeconds, 'high 7'],
        [endSeconds + 1, 'low 7'],
      ],
    );

    it('is reported with advice on how to rule out that the list is newer than the log', () => {
      assert.equal(
        findingsOf('key-not-logged', audit(lists(undefined), busy))[0]?.why,
        'Keys are created on most days, and the list may be newer than the log. Read a later log, or set the exact time of the list.',
      );
    });

    it('keeps its level if any list is certainly not newer than the log', () => {
      assert.deepEqual(
        [
          unloggedKeys(lists(daySeconds, endSeconds + 1), busy),
          unloggedKeys(lists(undefined, endSeconds), busy),
        ],
        ['high 7', 'high 7'],
      );
    });

    it('is attributed to the first of two lists that may be newer than the log', () => {
      const [one] = findingsOf(
        'key-not-logged',
        audit(lists(endSeconds + 1, endSeconds + 0.9 * daySeconds), busy),
      );
      assert.match(one?.sentence ?? '', /the list of 2026-03-12\.$/);
    });

    it('keeps its level if the recent keys are session keys, or were only used', () => {
      const daily = (...opcodes: readonly string[]) =>
        [1, 2, 3, 4].map((day) =>
          opcodes.map(
            (opcode, at) => `${endSeconds - day * daySeconds + at} a 1.1 ${opcode} ${20 + day}`,
          ),
        );
      assert.deepEqual(
        [daily('GENERATE_KEY', 'DESTROY_OBJECT'), daily('WRAP_KEY')].map((script) =>
          unloggedKeys(lists(undefined), script),
        ),
        ['high 7', 'high 7'],
      );
    });

    it('also lowers the findings on a deleted key that is listed, and on a current key that is not', () => {
      const verdict = audit(
        [list([1, 2, 21, 22, 23, 24], endSeconds + 1)],
        [...busy, deletion(500, 1)],
      );
      assert.deepEqual(
        [keysOf('deleted-key-listed', verdict), keysOf('key-gone', verdict)],
        ['low 1', 'low 3'],
      );
    });
  });
});
