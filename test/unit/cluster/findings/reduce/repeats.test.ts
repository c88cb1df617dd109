import assert from 'node:assert/strict';
import { listReasons, type Finding } from '../../../../../src/cluster/findings/detect/finding';
import { cutToPeriod } from '../../../../../src/cluster/findings/reduce/period';
import { foldRepeats } from '../../../../../src/cluster/findings/reduce/repeats';
import { contextOfScenario } from '../detect/detections';
import { atHour, finding, quietContext, summaries } from '../madeUpFindings';
import { contextWithLimits, ruleWithLevelSet } from '../madeUpContext';

const exception = { rule: 'flood', where: {}, reason: 'Known', until: Infinity };

function onDays(days: readonly number[], more: Partial<Finding> = {}): Finding[] {
  return days.map((day) => finding('flood', [24 * day], { repeatKey: 'app', ...more }));
}

function fold(findings: readonly Finding[], context = quietContext()): readonly Finding[] {
  return foldRepeats(findings, () => undefined, context);
}

/** The days of the findings that keep their level. */
function unloweredDays(findings: readonly Finding[]): readonly number[] {
  return findings.flatMap(({ level, rows }) =>
    level === 'low' ? [] : (rows[0]!.timeUsecs - atHour(0)) / (atHour(24) - atHour(0)),
  );
}

describe('a finding that keeps coming back', () => {
  it('is left unchanged without a repeat key, or if the rules file sets its level', () => {
    for (const more of [{ repeatKey: undefined }, { rule: ruleWithLevelSet('flood') }]) {
      const findings = onDays([0, 3, 7], more);
      assert.deepEqual(fold(findings), findings);
    }
  });

  it('is not lowered if its rule, its level or its kind of anomaly changes', () => {
    const { rule } = finding('spree', []);
    for (const more of [{ rule }, { level: 'high' }, { question: 'new' }] as const)
      assert.deepEqual(unloweredDays(fold([...onDays([0, 3]), ...onDays([7], more)])), [0, 3, 7]);
  });

  it('keeps its level at three times the earlier size, even if burstFactor is raised', () => {
    const findings = [...onDays([0, 3, 7], { size: 1 }), ...onDays([40], { size: 3 })];
    const context = contextOfScenario(() => undefined, {
      rules: { thresholds: { burstFactor: 50 } },
    });
    assert.deepEqual(unloweredDays(fold(findings, context)), [0, 40]);
  });

  it('is lowered as a repeat once it occurs four times for a family of accounts, even within a week', () => {
    const family = { repeatKey: { label: 'ci_*', isShortLived: true } };
    assert.deepEqual(unloweredDays(fold(onDays([0, 1, 2], family))), [0, 1, 2]);
    assert.deepEqual(unloweredDays(fold(onDays([0, 1, 2, 3], family))), [0]);
    assert.deepEqual(unloweredDays(fold(onDays([0, 1, 2, 3]))), [0, 1, 2, 3]);
  });

  it('still has its repeats lowered if an exception covers only some of its rows', () => {
    const findings = [finding('flood', [0, 0.5], { repeatKey: 'app' }), ...onDays([3, 7])];
    const folded = foldRepeats(
      findings,
      (_, { timeUsecs }) => (timeUsecs === atHour(0) ? exception : undefined),
      quietContext(),
    );
    assert.deepEqual(unloweredDays(folded), [0]);
  });

  const findingsWithSizes = (sizes: Record<number, number>) =>
    Object.entries(sizes).flatMap(([day, size]) => onDays([Number(day)], { size }));

  it('is reported at full level again when it triples, but not when it stays at that size', () =>
    assert.deepEqual(unloweredDays(fold(findingsWithSizes({ 0: 10, 3: 30, 7: 30 }))), [0, 3]));

  it('stays low if it grows in the log’s first two weeks and later occasions are at least half as large', () => {
    const after = (later: number, firstDay: number) =>
      unloweredDays(
        fold(
          findingsWithSizes({ 0: 10, 1: 30, 4: later, 8: later }),
          contextWithLimits({ firstUsecs: atHour(24 * firstDay) }),
        ),
      );
    assert.deepEqual([after(15, -12), after(14, -12), after(15, -13)], [[0], [0, 1], [0, 1]]);
  });

  it('is counted in occurrences instead of days if it happens twice in a day', () => {
    const folded = fold(onDays([0, 0.125, 3, 7], { why: () => 'It is odd.' }));
    assert.deepEqual(
      folded.slice(0, 2).map((one) => listReasons(one)),
      [['It is odd. This has happened on 4 occasions.'], ['This has happened on 4 occasions.']],
    );
  });

  it('adds “repeat” to the reasons for each repeat’s lower level', () => {
    const folded = fold(onDays([0, 3, 7], { lowered: ['harmless'] }));
    assert.deepEqual(
      folded.map(({ lowered }) => lowered.join()),
      ['harmless', 'harmless,repeat', 'harmless,repeat'],
    );
  });

  it('counts in its sentence only those merged repeats that it is asked to describe', () => {
    const merged = fold(onDays([0, 2, 4, 6, 8]))[1]!;
    assert.deepEqual(
      [2, 3].map((from) => merged.describe(merged.rows.slice(from)).sentence),
      ['flood at 144. It is the first of 2 repeats.', 'flood at 192.'],
    );
  });
});

describe('a habit that began before the audited period', () => {
  const cut = (findings: readonly Finding[]) => summaries(cutToPeriod(findings, atHour(100)));

  it('is reported once, by its first repeat in the period', () =>
    assert.deepEqual(cut(fold(onDays([0, 5, 7]))), ['medium flood 120', 'low flood 168']));

  it('skips a repeat that an exception covers', () => {
    const [first, second, third] = fold(onDays([0, 5, 7]));
    assert.deepEqual(cut([first!, { ...second!, exception }, third!]), [
      'medium flood 168',
      'low flood 120',
    ]);
  });

  it('leaves its repeats unchanged, and in no incident, if it was rated low', () => {
    const [first, ...repeats] = fold(onDays([0, 5, 7], { level: 'low' }));
    assert.deepEqual(
      cutToPeriod([{ ...first!, incident: 'id' }, ...repeats], atHour(100)),
      repeats,
    );
  });
});
