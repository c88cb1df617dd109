import assert from 'node:assert/strict';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import { gradeFinding } from '../../../../../src/cluster/findings/rules/levels';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { usesCondition } from '../../../../../src/cluster/findings/rules/rule';
import { guidanceOf } from '../../../../../src/cluster/findings/rules/ruleWording';
import {
  compileCondition,
  compileMayMatch,
  exactValues,
  compileWhere,
} from '../../../../../src/cluster/findings/rules/values';
import { hourUsecs } from '../../../../../src/log/time/units';
import { atHour } from '../madeUpFindings';
import { times } from '../scenarios/scenario';

function ruleIn(file: object, id: string): Finding['rule'] {
  return readRules(JSON.stringify(file)).rules.find((rule) => rule.id === id)!;
}

describe('a comparison in a rule', () => {
  it('includes its lower limit and excludes its upper one', () => {
    assert.deepEqual([1, 2, 3, 4].map(compileCondition({ atLeast: 2, lessThan: 4 })), [
      false,
      true,
      true,
      false,
    ]);
    assert.deepEqual([2, 3].map(compileCondition({ atLeast: 2, not: 2 })), [false, true]);
  });

  it('matches an age range only if both ends match, and may match it if one does', () => {
    const ages = [
      { least: 1, most: 4 },
      { least: 4, most: 5 },
      { least: 5, most: 9 },
    ];
    assert.deepEqual(ages.map(compileCondition({ atLeast: 5 })), [false, false, true]);
    assert.deepEqual(ages.map(compileCondition({ lessThan: 5 })), [true, false, false]);
    assert.deepEqual([...ages, undefined].map(compileMayMatch({ atLeast: 5 })), [
      false,
      true,
      true,
      true,
    ]);
    assert.deepEqual(ages.map(compileMayMatch({ lessThan: 5 })), [true, true, false]);
  });

  it('ignores the letter case on both sides', () => {
    assert.deepEqual(
      [
        compileCondition('Alice')('aLICE'),
        compileCondition('Al*')('aLICE'),
        compileCondition('Al')('alice'),
      ],
      [true, true, false],
    );
  });

  it('matches an exact duration or count', () => {
    assert.deepEqual([hourUsecs, hourUsecs + 1].map(compileCondition('1h')), [true, false]);
    assert.deepEqual([() => 2, () => 3].map(compileCondition(2)), [true, false]);
  });

  it('needs every column to match', () => {
    const matches = compileWhere({ by: 'alice', user: 'bob' });
    assert.deepEqual(
      [
        matches({ value: () => 'alice' }),
        matches({ value: (column) => (column === 'by' ? 'alice' : 'bob') }),
      ],
      [false, true],
    );
  });

  it('has a list of exact values unless it is a pattern or a range', () => {
    assert.ok(exactValues(['Alice', 7])?.includes('alice'));
    assert.deepEqual(
      [exactValues(['alice', 'b*']), exactValues({ not: 'alice' })],
      [undefined, undefined],
    );
  });
});

describe('the level of a finding', () => {
  const rule = ruleIn({}, 'key-exported');

  it('is the lowest that any reason allows', () => {
    assert.deepEqual(
      [[], ['over'], ['few', 'over'], [false]].map(
        (reasons) => gradeFinding(rule, reasons as Parameters<typeof gradeFinding>[1]).level,
      ),
      ['high', 'medium', 'low', 'high'],
    );
  });

  it('lists only the reasons that lowered it', () => {
    assert.deepEqual(gradeFinding(rule, ['over', 'few'], 'medium').lowered, ['few']);
  });

  it('is never lowered if the rules file sets it', () => {
    const { level, lowered } = gradeFinding(
      ruleIn({ levels: { 'key-exported': 'critical' } }, 'key-exported'),
      ['few'],
      'medium',
    );
    assert.deepEqual([level, lowered], ['critical', []]);
  });

  it('is not raised either if the rules file sets it', () => {
    const rules = [
      {
        id: 'own',
        level: 'low',
        title: 'Own',
        table: 'logins',
        where: {},
        raise: { level: 'high', where: {} },
      },
    ];
    assert.deepEqual(
      [{}, { own: 'low' }].map((levels) => ruleIn({ rules, levels }, 'own').raise?.level),
      ['high', undefined],
    );
  });

  it('turns on a built-in rule’s condition when it is set, if the rule has both that and a detector', () => {
    const uses = (id: string) =>
      [{}, { [id]: 'high' }].map((levels) => usesCondition(ruleIn({ levels }, id)));
    assert.deepEqual(['key-exported', 'burst', 'shared-account'].map(uses), [
      [false, true],
      [false, false],
      [true, true],
    ]);
  });
});

describe('the values in a rules file', () => {
  const review = { incident: 'a', reason: 'Drill', findings: 1 };
  const exception = { rule: 'burst', reason: 'Job', until: '2030-01-01' };
  const teamRule = { id: 'own', level: 'low', title: 'Own', table: 'actions', where: {} };
  const where = (conditions: object) => ({ rules: [{ ...teamRule, where: conditions }] });

  for (const [what, good, bad, sentence] of [
    [
      'a threshold below 1',
      { thresholds: { burstKeys: 1 } },
      { thresholds: { burstFactor: 0.9 } },
      /1 or more/,
    ],
    [
      'a fraction other than a factor',
      { thresholds: { burstFactor: 1.5 } },
      { thresholds: { burstKeys: 1.5 } },
      /whole number/,
    ],
    [
      'a negative count',
      { reviews: [{ ...review, findings: 0 }] },
      { reviews: [{ ...review, findings: -1 }] },
      /whole number/,
    ],
    [
      'an unknown count',
      { reviews: [{ ...review, covers: { keys: 1 } }] },
      { reviews: [{ ...review, covers: { key: 1 } }] },
      /not allowed/,
    ],
    [
      'a blank reason for a review',
      { reviews: [review] },
      { reviews: [{ ...review, reason: ' ' }] },
      /needs a reason/,
    ],
    [
      'a blank reason for an exception',
      { exceptions: [exception] },
      { exceptions: [{ ...exception, reason: ' ' }] },
      /needs a reason/,
    ],
    [
      'an exception without an end',
      { exceptions: [exception] },
      { exceptions: [{ ...exception, until: undefined }] },
      /"until" is missing/,
    ],
    [
      'a time without a zone',
      { exceptions: [{ ...exception, until: '2030-01-01T10:00Z' }] },
      { exceptions: [{ ...exception, until: '2030-01-01T10:00' }] },
      /not a valid time/,
    ],
    [
      'a column from another table than its rule’s',
      { exceptions: [{ ...exception, where: { by: 'a' } }] },
      { exceptions: [{ ...exception, rule: 'long-login', where: { by: 'a' } }] },
      /not allowed/,
    ],
    [
      'two hyphens in a row in an id',
      { rules: [{ ...teamRule, id: 'a-1' }] },
      { rules: [{ ...teamRule, id: 'a--1' }] },
      /single hyphens/,
    ],
    [
      'a rule on observations',
      { rules: [teamRule] },
      { rules: [{ ...teamRule, table: 'observations' }] },
      /must be one of/,
    ],
    [
      'a range of names',
      where({ by: { not: ['a'] } }),
      where({ by: { atLeast: 'a' } }),
      /not allowed/,
    ],
    [
      '“within” for a plain number',
      where({ failuresBeforeLogin: { within: '1h' } }),
      where({ approvals: { within: '1h' } }),
      /not allowed/,
    ],
    ['a fraction as a key handle', where({ key: 7 }), where({ key: 7.5 }), /a string/],
  ] as const)
    it(`may not include ${what}`, () => {
      assert.doesNotThrow(() => readRules(JSON.stringify(good)));
      assert.throws(() => readRules(JSON.stringify(bad)), sentence);
    });

  it('may not give a member twice', () => {
    assert.throws(() => readRules('{ "rules": [], "rules": [] }'), /"rules" appears twice/);
  });

  it('may include 40 reviews without hitting the limit on nesting', () => {
    assert.equal(
      readRules(JSON.stringify({ reviews: times(40, () => review) })).reviews?.length,
      40,
    );
  });

  it('make a review cover its whole last day, and an exception end at its exact time', () => {
    const { reviews, exceptions } = readRules(
      JSON.stringify({
        reviews: [{ ...review, through: '2030-01-01' }],
        exceptions: [{ ...exception, until: '2030-01-01T10:00Z' }],
      }),
    );
    assert.deepEqual([reviews?.[0]?.through, exceptions[0]?.until], [atHour(24), atHour(10)]);
  });

  it('get exactly one full stop after each innocent explanation', () => {
    const rule = ruleIn({ rules: [{ ...teamRule, falsepositives: ['A drill', 'A job.'] }] }, 'own');
    assert.equal(guidanceOf(rule).innocent, 'A drill. A job.');
  });
});
