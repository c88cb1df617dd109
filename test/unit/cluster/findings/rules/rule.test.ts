import assert from 'node:assert/strict';
import { gradeFinding, loweringNames } from '../../../../../src/cluster/findings/rules/levels';
import {
  atLeast,
  bundledRules,
  usesCondition,
} from '../../../../../src/cluster/findings/rules/rule';
import {
  describeRule,
  guidanceOf,
  ruleText,
} from '../../../../../src/cluster/findings/rules/ruleWording';
import {
  exactForm,
  exactValues,
  compileMayMatch,
  compileWhere,
  compileCondition,
} from '../../../../../src/cluster/findings/rules/values';
import { hourUsecs } from '../../../../../src/log/time/units';
import { finding } from '../madeUpFindings';
import { ruleWithLevelSet } from '../madeUpContext';

describe('a condition on a value', () => {
  it('includes the lower limit, but not the upper one', () => {
    assert.deepEqual([1, 2, 3, 4].map(compileCondition({ atLeast: 2, lessThan: 4 })), [
      false,
      true,
      true,
      false,
    ]);
  });

  it('ignores case, and accepts any value in a list', () => {
    assert.deepEqual(['ANN', 'Bobby', 'eve'].map(compileCondition(['Ann', 'BOB*', 'x*'])), [
      true,
      true,
      false,
    ]);
  });

  it('compares a duration, a flag and a number exactly', () => {
    assert.deepEqual(
      [
        compileCondition(['2h', '1h'])(hourUsecs),
        compileCondition('1h')(hourUsecs + 1),
        compileCondition(false)(false),
        compileCondition(false)(true),
        compileCondition(2)(() => 2),
        compileCondition(2)(() => 3),
      ],
      [true, false, true, false, true, false],
    );
  });

  it('is met by an uncertain age only if every possible age meets it, and may be met if any does', () => {
    const conditions = [
      { atLeast: 2 },
      { atLeast: 3 },
      { atLeast: 5 },
      { lessThan: 5 },
      { lessThan: 4 },
      { lessThan: 2 },
    ];
    const age = { least: 2, most: 4 };
    assert.deepEqual(
      conditions.map((one) => compileCondition(one)(age)),
      [true, false, false, true, false, false],
    );
    assert.deepEqual(
      conditions.map((one) => compileMayMatch(one)(age)),
      [true, true, false, true, true, false],
    );
  });

  it('may be met by an unknown value, but not by a different one', () => {
    assert.deepEqual([undefined, 'ann', 'bob'].map(compileMayMatch('ann')), [true, true, false]);
  });

  it('must be met in every column of a row', () => {
    const row = { value: (column: string) => column };
    assert.deepEqual(
      [
        { a: 'a', b: 'b' },
        { a: 'a', b: 'c' },
      ].map((where) => compileWhere(where)(row)),
      [true, false],
    );
  });

  it('can be looked up exactly, unless it has a range or a pattern', () => {
    const values = exactValues(['Ann', 2, '1h'])!;
    assert.deepEqual(
      ['ANN', () => 2, hourUsecs, 'bob'].map((value) => values.includes(exactForm(value))),
      [true, true, true, false],
    );
    assert.deepEqual([{ not: 'a' }, ['a', 'b*']].map(exactValues), [undefined, undefined]);
  });

  it('treats an escaped asterisk as a literal asterisk, without the backslash', () => {
    assert.deepEqual(['a*', 'a\\*'].map(compileCondition('a\\*')), [true, false]);
  });
});

describe('the level of a finding', () => {
  const { rule } = finding('burst', [0]);

  it('is lowered to medium for harmless, several, habit, over and some-left, and to low for other reasons', () => {
    const levels = loweringNames.map((name) => [name, gradeFinding(rule, [name]).level]);
    assert.deepEqual(
      levels.filter(([, level]) => level !== 'low'),
      ['harmless', 'several', 'habit', 'over', 'some-left'].map((name) => [name, 'medium']),
    );
  });

  it('is the lowest that its reasons allow, and names only those that lower it', () => {
    assert.deepEqual(
      (['high', 'medium'] as const).map((start) =>
        gradeFinding(rule, ['over', false, 'few'], start),
      ),
      [
        { rule, level: 'low', lowered: ['few', 'over'] },
        { rule, level: 'low', lowered: ['few'] },
      ],
    );
  });

  it('is never lowered if the rules file sets it', () => {
    const { level, lowered } = gradeFinding(ruleWithLevelSet('burst'), ['few'], 'medium');
    assert.deepEqual([level, lowered], ['high', []]);
  });

  it('can be raised to a minimum, which never lowers it', () => {
    assert.deepEqual([atLeast('low', 'medium'), atLeast('high', 'medium')], ['medium', 'high']);
  });
});

describe('a rule', () => {
  const { rule } = finding('burst', [0]);

  it('that has a detector too uses its conditions only if the rules file sets its level', () => {
    const methods = [undefined, 'condition', 'detector', 'both', 'observation'] as const;
    const methodsWithCondition = (isLevelSet: boolean) =>
      methods.filter((method) => usesCondition({ ...rule, method, isLevelSet }));
    assert.deepEqual([false, true].map(methodsWithCondition), [
      [undefined, 'condition'],
      [undefined, 'condition', 'both'],
    ]);
  });

  it('ends each innocent explanation with one full stop', () => {
    assert.deepEqual(
      guidanceOf({ ...rule, advice: undefined, falsepositives: ['A drill', 'A test.'] }),
      { advice: '', innocent: 'A drill. A test.' },
    );
  });

  it('has its text changed only if it is over 1,000 characters or has control characters', () => {
    assert.deepEqual(
      ['a'.repeat(1000), 'a'.repeat(1001), 'a\u001bb'].map((text) => ruleText(text) === text),
      [true, false, false],
    );
  });

  it('is looked up by its id in any letter case, with its link listed apart from its requirements', () => {
    for (const one of bundledRules) {
      const [links, standards] = [true, false].map((isLink) =>
        one.references.filter((text) => text.startsWith('https://') === isLink),
      );
      assert.deepEqual(describeRule(one.id.toUpperCase()), {
        title: `Rule ${one.id}`,
        sentences: [`${one.title}.`, one.description],
        facts: [
          ['Usual level', one.level],
          ['Could be innocent', guidanceOf(one).innocent],
          ['What to do', one.advice ?? ''],
          ...(standards!.length > 0 ? [['Requirements', standards!.join(', ')]] : []),
        ],
        link: links![0],
      });
    }
    assert.equal(describeRule('none'), undefined);
  });
});
