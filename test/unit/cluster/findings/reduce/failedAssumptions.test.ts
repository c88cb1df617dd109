import assert from 'node:assert/strict';
import type { Assumption } from '../../../../../src/cluster/findings/detect/assumptions/assumptions';
import { listInvolved, type Finding } from '../../../../../src/cluster/findings/detect/finding';
import { indexExceptions } from '../../../../../src/cluster/findings/reduce/exceptions';
import { foldFailedAssumptions } from '../../../../../src/cluster/findings/reduce/failedAssumptions';
import { bundledRules, type Exception } from '../../../../../src/cluster/findings/rules/rule';
import { atHour, finding, hoursOf, quietContext, row } from '../madeUpFindings';
import { contextWithLimits } from '../madeUpContext';

const gaps: Assumption = {
  id: 'rare-gaps',
  claim: 'every event reaches the log',
  unit: 'days',
  failure: 'Events are often missing',
  readings: 'Either they are lost or they are removed.',
  rules: ['events-missing'],
  explains: () => true,
  isMild: false,
  occasions: 9,
  held: 2,
  missedDays: 7,
  result: 'fails',
};

function fold(
  findings: readonly Finding[],
  assumptions: readonly Partial<Assumption>[] = [{}],
  exceptions: readonly Exception[] = [],
): readonly Finding[] {
  const context = contextWithLimits({ fromUsecs: atHour(0) });
  return foldFailedAssumptions(
    findings,
    assumptions.map((one) => ({ ...gaps, ...one })),
    context.rule('assumption-fails'),
    indexExceptions({ rules: bundledRules, exceptions }, context.facts, []),
    context,
  );
}

const levelsAndRules = (findings: readonly Finding[]) =>
  findings.map(({ level, rule }) => `${level} ${rule.id}`);
const gap = (hours: number, more: Partial<Finding> = {}) =>
  finding('events-missing', [hours], more);

describe('an assumption that fails', () => {
  const untouched = ['high events-missing', 'medium assumption-fails'];

  it('keeps a finding that it does not explain', () =>
    assert.deepEqual(levelsAndRules(fold([gap(1)], [{ explains: () => false }])), untouched));

  it('keeps a finding that an exception covers, and that of a team’s rule with the same id', () => {
    const exception = { rule: 'events-missing', where: {}, reason: 'Known', until: Infinity };
    for (const more of [{ exception }, { rule: { ...gap(1).rule, method: undefined } }])
      assert.deepEqual(levelsAndRules(fold([gap(1, more)])), untouched);
  });

  it('replaces nothing if its own rule is off', () => {
    const folded = foldFailedAssumptions(
      [gap(1)],
      [gaps],
      undefined,
      () => undefined,
      quietContext(),
    );
    assert.deepEqual(levelsAndRules(folded), ['high events-missing']);
  });

  it('ignores the level of a finding that was over before the period', () => {
    assert.deepEqual(
      [-0.01, 0].flatMap((hours) => levelsAndRules(fold([gap(hours)]))),
      ['medium assumption-fails', 'high assumption-fails'],
    );
  });

  it('is rated low only if it is marked as mild and replaces no higher finding', () => {
    const level = (isMild: boolean, findingLevel: Finding['level']) =>
      fold([gap(1, { level: findingLevel })], [{ isMild }])[0]!.level;
    assert.deepEqual(
      [level(true, 'low'), level(true, 'high'), level(false, 'low')],
      ['low', 'high', 'medium'],
    );
  });

  it('shares one finding with another failed assumption that has the same possible explanations', () => {
    assert.deepEqual(
      [gaps.readings, 'Other.'].map(
        (readings) => fold([], [{}, { id: 'end-markers', readings }]).length,
      ),
      [1, 2],
    );
  });

  it('is excused by an exception that names it', () => {
    const isExcused = (subject: string) =>
      fold(
        [],
        [{}],
        [{ rule: 'assumption-fails', where: { subject }, reason: 'Known', until: Infinity }],
      )[0]!.exception !== undefined;
    assert.deepEqual(['rare-gaps', 'end-markers'].map(isExcused), [true, false]);
  });

  it('is an incident by itself, and cites the last five events of what it replaces', () => {
    const [failure] = fold([6, 5, 4, 3, 2, 1].map((hours) => gap(hours)));
    assert.deepEqual(
      [failure!.joins, failure!.anchor],
      ['none', { subject: 'rare-gaps', isDated: false }],
    );
    assert.deepEqual(hoursOf(failure!.evidence!), [1, 2, 3, 4, 5, 6]);
    assert.deepEqual(
      failure!.rows[0]!.events,
      [2, 3, 4, 5, 6].map((hours) => row(hours).event),
    );
  });

  const gapWithCount = (hours: number, missing: number) =>
    gap(hours, { rows: [{ ...row(hours), amounts: { missing } }] });
  const gapOnHsm = (hsm: string, joins?: 'hsm') =>
    gap(1, { rows: [row(1, { hsms: [hsm], keys: ['7'] })], joins });

  for (const [what, findings, ending] of [
    ['nothing more if it replaces nothing', [], ''],
    ['which finding it replaces', [gap(1)], ' This stands for 1 finding (events-missing).'],
    [
      'how many findings it replaces',
      [gap(1), gap(2)],
      ' This stands for 2 findings (events-missing).',
    ],
    [
      'how many events are missing',
      [gapWithCount(1, 2), gapWithCount(2, 3)],
      ' Missing events: 5. Gaps: 2.',
    ],
    [
      'which HSMs the findings were about',
      [gapOnHsm('hsm-a', 'hsm'), gapOnHsm('hsm-b')],
      ' This stands for 2 findings (events-missing). It concerns hsm-a.',
    ],
  ] as const)
    it(`says ${what}`, () => {
      const [failure] = fold(findings);
      assert.equal(
        failure!.describe(failure!.rows).sentence,
        `The audit assumes that every event reaches the log, which holds for 2 of 9 days.${ending}`,
      );
    });

  it('lists the keys of the findings that it replaces', () =>
    assert.deepEqual(listInvolved(fold([gapOnHsm('hsm-a')])[0]!).keys, ['7']));
});
