import assert from 'node:assert/strict';
import { runDetectors } from '../../../../../../src/cluster/findings/detect/detection';
import {
  fewHsms,
  hsmTransitions,
} from '../../../../../../src/cluster/findings/detect/events/hsmChanges';
import { jumpingClocks } from '../../../../../../src/cluster/findings/detect/events/jumpingClocks';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { daySeconds, hourSeconds } from '../../scenarios/scenario';
import { atSecond, secondOf } from '../contexts';
import { tableTest, detectorFindings } from '../departures/departures';
import {
  eventLabels,
  contextOfScript,
  contextInOrder,
  findingsOf,
  hsmDeletion,
  hsmIdOf,
  onEach,
  untestedReason,
  auditScript,
  type Script,
  type ScriptScope,
} from '../scripts';

const restart = (at: number, hsm = 'a'): string[] => [`${at} ${hsm} RESTART`, ...onEach(hsm, at)];
const restore = (at: number, hsm = 'a'): string => `${at} ${hsm} 0.0 RESTORE_BEGIN`;
const end = (hsms: string, at: number): string[] => onEach(hsms, at, '0.0 END_MARKER_OPCODE');
const transitionFindings = (script: Script, scope?: ScriptScope) =>
  detectorFindings(hsmTransitions, contextOfScript([onEach('a', 0), ...script], scope));
const isLowered = ({ lowered = [] }: { lowered?: readonly unknown[] | undefined }): boolean =>
  lowered.includes('new-hsm');

describe('a restart', () => {
  tableTest(
    'is reported with a count if there are several on one occasion',
    (seconds: readonly number[]) =>
      transitionFindings(seconds.map((at) => restart(at)))[0]?.sentence,
    [
      [[5000], 'hsm-aaaaaaaaaaa restarted.'],
      [[5000, 5300, 5600], 'hsm-aaaaaaaaaaa restarted 3 times in 10 minutes.'],
    ],
  );

  it('is marked as recorded, and points to the first event after it', () => {
    const verdict = auditScript([onEach('a', 0), restart(5000)]);
    const [one] = findingsOf('hsm-restarted', verdict);
    assert.deepEqual(
      [one?.sure, eventLabels(verdict, [one?.event]), eventLabels(verdict, one?.events)],
      ['recorded', ['a 5000'], ['a 0', 'a 5000']],
    );
    assert.equal(one?.plain.isCircumstantial, true);
  });

  it('is merged only with restarts of the same HSM, and linked to any restart in the next twelve hours', () => {
    const [{ joins, repeatKey, cause, mergeKey, why } = assert.fail()] = transitionFindings([
      restart(5000),
      restart(5100),
    ]);
    assert.deepEqual(
      [joins, repeatKey, cause, why],
      ['hsm', hsmIdOf('a'), { key: 'restart', untilUsecs: atSecond(5100 + 12 * hourSeconds) }, ''],
    );
    const keys = transitionFindings([onEach('b', 0), restart(9000), restart(9000, 'b')]).map(
      (one) => one.mergeKey,
    );
    assert.deepEqual(
      keys.map((key) => key !== undefined && key === mergeKey),
      [true, false],
    );
  });

  tableTest(
    'is rated low only if every restart of the occasion is in the HSM’s first hour',
    (seconds: readonly number[]) =>
      transitionFindings(seconds.map((at) => restart(at))).map(isLowered),
    [
      [[3000, 3599], [true]],
      [[3000, 3600], [false]],
    ],
  );

  tableTest(
    'is not rated low at the start of a log whose beginning has expired, unless only a part is loaded',
    (isPart: boolean) =>
      transitionFindings(['-1 a 0.0 -', restart(100)], { isPart }).map(isLowered),
    [
      [false, [false]],
      [true, [true]],
    ],
  );

  tableTest(
    'is reported only within the audited period',
    (to: number) => transitionFindings([restart(5000)], { to: atSecond(to) }).length,
    [
      [5000, 0],
      [5001, 1],
    ],
  );
});

describe('a restore', () => {
  it('of an HSM that is over an hour old is reported as a restore, and grouped by that HSM', () => {
    assert.deepEqual(
      transitionFindings([restore(3000), restore(3600)]).map(
        ({ sentence, joins, repeatKey, why }) => [sentence, joins, repeatKey, why],
      ),
      [
        [
          'hsm-aaaaaaaaaaa was restored from a backup twice in 10 minutes.',
          'hsm',
          hsmIdOf('a'),
          '',
        ],
      ],
    );
  });

  it('of a new HSM is described as joining, with the same repeat key for all new HSMs', () => {
    const [one, other] = transitionFindings([restore(5000, 'b'), restore(9000, 'c')]);
    assert.deepEqual(
      [one?.sentence, one?.why, one?.joins],
      [
        'hsm-bbbbbbbbbbb joined the cluster, restored from a backup.',
        'Every new HSM starts from a backup of the cluster.',
        undefined,
      ],
    );
    assert.ok(one?.repeatKey !== undefined && one.repeatKey === other?.repeatKey);
  });

  tableTest(
    'is not reported on the day of the set-up',
    (at: number) =>
      transitionFindings(['-1 a 0.0 INIT_TOKEN', '1 a 1.1 LOGIN admin', restore(at, 'b')]).length,
    [
      [daySeconds - 2, 0],
      [daySeconds, 1],
    ],
  );
});

describe('a clock that goes back', () => {
  const contextWith = (...seconds: readonly number[]) =>
    contextInOrder(seconds.flatMap((at) => onEach('a', at)));
  const jumps = (...seconds: readonly number[]) =>
    detectorFindings(jumpingClocks, contextWith(...seconds));

  tableTest(
    'is reported if it jumps by at least a minute',
    (by: number) => jumps(1000, 1000 - by).length,
    [
      [59, 0],
      [60, 1],
    ],
  );

  it('is reported with the size of the jump', () => {
    assert.equal(
      jumps(1000, 700)[0]?.sentence,
      'The clock of hsm-aaaaaaaaaaa went back by 5 minutes.',
    );
  });

  it('is measured by the largest of several jumps, taken in time order', () => {
    const [one] = jumps(1420, 1300, 1900, 700, 1100, 1000);
    assert.deepEqual(
      [one?.sentence, one?.size, one?.measure],
      [
        'The clock of hsm-aaaaaaaaaaa went back by up to 20 minutes, 3 times in 10 minutes.',
        1200e6,
        { unit: 'µs', measured: 1200e6, limit: 60e6 },
      ],
    );
  });

  it('is reported as clock-jumped for its HSM, and marked as circumstantial', () => {
    const [one] = atOnce(runDetectors(contextWith(1000, 700)));
    assert.deepEqual(
      [one?.rule.id, one?.joins, one?.repeatKey, one?.isCircumstantial],
      ['clock-jumped', 'hsm', hsmIdOf('a'), true],
    );
  });
});

describe('a shortage of HSMs', () => {
  const shortageFindings = (script: Script, scope?: ScriptScope) =>
    detectorFindings(fewHsms, contextOfScript(script, scope));
  const shortageTexts = (script: Script) =>
    shortageFindings(script).map(({ sentence, why }) => `${sentence} ${why}`);
  const oneLeft: Script = [onEach('ab', 0), end('b', 10_000), onEach('a', 17_200)];

  it('says that a single failure stops all work if only one HSM is left', () => {
    assert.deepEqual(shortageTexts(oneLeft), [
      'The cluster has only one HSM left, after hsm-bbbbbbbbbbb ended. Before that, the logs show 2 HSMs at once. With only one, a single failure stops all work.',
    ]);
  });

  it('says how long the cluster was without an HSM', () => {
    assert.deepEqual(shortageTexts([onEach('a', 0), end('a', 100), onEach('b', 700)]), [
      'The cluster had no HSM for 10 minutes, after hsm-aaaaaaaaaaa ended. Without an HSM, no key can be used.',
    ]);
  });

  it('says how many HSMs are left, and how many there were', () => {
    assert.deepEqual(
      shortageTexts([onEach('abc', 0), end('c', 2 * daySeconds), onEach('ab', 3 * daySeconds)]),
      [
        'The cluster has only 2 HSMs left, after hsm-ccccccccccc ended. Before that, the logs show 3 HSMs at once.',
      ],
    );
  });

  it('begins when an HSM ends, and involves the HSMs of the hour before', () => {
    const verdict = auditScript([onEach('abc', 0), end('c', 9000), ...oneLeft]);
    const [{ plain, timeUsecs, lastUsecs, involvement } = assert.fail()] = findingsOf(
      'few-hsms',
      verdict,
    );
    assert.deepEqual(
      [secondOf(timeUsecs), secondOf(lastUsecs), involvement.hsms],
      [10_000, 17_200, ['a', 'b', 'c'].map(hsmIdOf)],
    );
    assert.deepEqual(
      [plain.size, plain.measure, plain.joins, plain.repeatKey, plain.isCircumstantial],
      [7200e6, { unit: 'HSMs', measured: 1, usual: 3 }, 'hsm', '', true],
    );
  });

  it('involves an HSM that ended within an hour of joining', () => {
    const [one] = shortageFindings([
      onEach('a', 0),
      onEach('b', 9900),
      end('b', 10_000),
      onEach('a', 17_200),
    ]);
    assert.deepEqual(one?.rows[0]?.involved.hsms, ['a', 'b'].map(hsmIdOf));
  });

  tableTest(
    'is reported after exactly an hour with only one HSM',
    (length: number) =>
      shortageFindings([onEach('ab', 0), end('b', 100), onEach('c', 100 + length)]).length,
    [
      [3599, 0],
      [3600, 1],
    ],
  );

  it('is measured in a log group up to an hour before it was read', () => {
    assert.deepEqual(
      shortageFindings(oneLeft, { readAtUsecs: atSecond(23_600) }).map(({ size }) => size),
      [10_000e6],
    );
  });

  it('is not over if the next HSM joins only after the audited period', () => {
    const [one] = shortageFindings([...oneLeft, onEach('c', 20_000)], { to: atSecond(20_000) });
    assert.equal(one?.headline, 'The cluster has only one HSM left');
  });

  it('assumes that an HSM whose first events have expired was there from the start', () => {
    const sentences = shortageTexts([
      onEach('a', 0),
      end('a', 100),
      '8000 b 0.0 -',
      onEach('b', 9000),
    ]);
    assert.match(sentences.join(), /^The cluster has only one HSM left/);
  });

  tableTest(
    'is ongoing once the time without an HSM equals the longest earlier one',
    (length: number) => {
      const script = [
        onEach('a', 0),
        end('a', 100),
        onEach('b', 1100),
        end('b', 2000),
        onEach('c', 2100),
        end('c', 3000),
      ];
      return shortageFindings(script, { readAtUsecs: atSecond(3000 + length + hourSeconds) }).map(
        ({ isOngoing }) => isOngoing,
      );
    },
    [
      [999, [false, false, false]],
      [1000, [false, false, true]],
    ],
  );

  it('is ongoing as soon as no HSM is left, however long the cluster had only one', () => {
    assert.deepEqual(
      shortageFindings([...oneLeft, end('a', 20_000)]).map(({ isOngoing }) => isOngoing),
      [false, true],
    );
  });

  tableTest(
    'is not tested if keys were copied to an HSM whose log is absent, unless the logs show two at once',
    (others: string) => {
      const verdict = auditScript([
        '0 a 1.1 GENERATE_KEY 7',
        '1 a 1.1 EXTRACT_MASKED_OBJECT_USER 7',
        end('a', 100),
        onEach(others, 700),
      ]);
      return untestedReason('few-hsms', verdict) || findingsOf('few-hsms', verdict).length;
    },
    [
      ['b', 'The logs show only one HSM at a time, but keys were copied, so there may be others.'],
      ['bc', 1],
    ],
  );

  it('names who deleted an HSM whose log has no end marker, and cites its last event', () => {
    const script = [onEach('ab', 0), onEach('ab', 9000), onEach('a', 17_200)];
    const verdict = auditScript(script, { listings: [hsmDeletion('b', 10_000)] });
    const [one] = findingsOf('few-hsms', verdict);
    assert.deepEqual(
      [one?.sentence, secondOf(one?.timeUsecs), eventLabels(verdict, one?.events)],
      [
        'The cluster has only one HSM left, after operator deleted hsm-bbbbbbbbbbb.',
        10_000,
        ['b 9000'],
      ],
    );
  });

  it('begins at the last event of a deleted HSM if that comes after the call', () => {
    const script = [onEach('ab', 0), onEach('ab', 9000), onEach('a', 17_200)];
    const verdict = auditScript(script, { listings: [hsmDeletion('b', 8700)] });
    assert.equal(secondOf(findingsOf('few-hsms', verdict)[0]?.timeUsecs), 9000);
  });

  it('ignores a deletion that CloudTrail shows after the end of the log', () => {
    assert.deepEqual(
      shortageFindings([onEach('ab', 0)], {
        listings: [hsmDeletion('b', 100)],
        readAtUsecs: atSecond(daySeconds),
      }),
      [],
    );
  });

  it('ignores an end marker after which the HSM kept logging', () => {
    assert.deepEqual(shortageFindings([...oneLeft, onEach('b', 17_000)]), []);
  });
});
