import assert from 'node:assert/strict';
import { withItem, withoutReviews } from '../../../../../src/cluster/findings/rules/editRules';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { isOfCluster, resolveThresholds } from '../../../../../src/cluster/findings/rules/rule';
import { RulesError } from '../../../../../src/cluster/findings/rules/ruleReader';
import { hourUsecs } from '../../../../../src/log/time/units';

const teamRule = { id: 'own', level: 'low', title: 'Own', table: 'actions', where: {} };
const review = { incident: 'a', reason: 'Drill', findings: 1 };
const exception = { rule: 'burst', reason: 'Job', until: '2026-12-31' };

function read(file: object) {
  return readRules(JSON.stringify(file));
}

function usecs(time: string): number {
  return Date.parse(time) * 1000;
}

describe('reading a rules file', () => {
  it('keeps every member of a rule', () => {
    const rule = {
      ...teamRule,
      id: 'own-2',
      description: 'Why.',
      falsepositives: ['A drill'],
      advice: 'Call us.',
      references: ['PCI 3.6'],
      where: {
        by: { not: ['a', 'b'] },
        user: { not: 'c' },
        takenIn: false,
        approvals: { not: 1, atLeast: 0, lessThan: 2 },
        failuresBeforeLogin: { atLeast: 3, lessThan: 9, within: '10m' },
      },
      raise: { level: 'high', where: { keyAge: { lessThan: '1d' } } },
    };
    assert.deepEqual(read({ $schema: 'rules.json', rules: [rule] }).rules.at(-1), rule);
  });

  it('accepts a key handle or an opcode as a number', () => {
    assert.deepEqual(
      read({ rules: [{ ...teamRule, where: { key: 7, opcode: [26] } }] }).rules.at(-1)?.where,
      { key: '7', opcode: ['26'] },
    );
  });

  it('drops a rule’s “raise” if “levels” sets its level', () => {
    const rule = read({
      rules: [{ ...teamRule, raise: { level: 'high', where: {} } }],
      levels: { own: 'medium' },
    }).rules.at(-1);
    assert.deepEqual([rule?.level, rule?.raise, rule?.isLevelSet], ['medium', undefined, true]);
  });

  it('keeps every member of a review, which covers the whole of its last day', () => {
    const more = {
      cluster: ['cluster-a'],
      by: 'Security',
      covers: { keys: 2, users: 0, hsms: 1, refusals: 3, missing: 4, retentionDays: 5 },
    };
    assert.deepEqual(
      read({
        reviews: [{ ...review, ...more, through: '2026-04-01', date: '2026-04-02T23:00-02:00' }],
      }).reviews,
      [{ ...review, ...more, through: usecs('2026-04-02'), date: '2026-04-03' }],
    );
  });

  it('ends an exception at exactly the time that it gives', () => {
    assert.deepEqual(
      read({ exceptions: [{ ...exception, until: '2026-12-31T18:00:00.5Z' }] }).exceptions,
      [{ ...exception, where: {}, until: usecs('2026-12-31T18:00:00.5Z') }],
    );
  });

  it('takes the columns of an exception from the table of its rule', () => {
    const where = { silence: { atLeast: '1d' } };
    assert.deepEqual(
      read({ exceptions: [{ ...exception, rule: 'dormant-user', where }] }).exceptions[0]?.where,
      where,
    );
  });

  it('replaces the built-in thresholds with those in the file, including a fractional factor', () => {
    const { burstKeys, burstFactor, burstWindow, occasionPause } = resolveThresholds(
      read({ thresholds: { burstKeys: 1, burstFactor: 1.5, burstWindow: '2h' } }),
    );
    assert.deepEqual(
      [burstKeys, burstFactor, burstWindow, occasionPause],
      [1, 1.5, 2 * hourUsecs, hourUsecs],
    );
  });

  it('accepts a duration of zero as a threshold', () => {
    assert.equal(read({ thresholds: { deliveryDelay: '0s' } }).thresholds?.deliveryDelay, 0);
  });

  it('gives a review no cluster, counts or author unless the file does', () => {
    const [{ cluster, covers, by } = assert.fail()] = read({ reviews: [review] }).reviews ?? [];
    assert.deepEqual([cluster, covers, by], [undefined, undefined, undefined]);
  });

  it('does not count sibling lists, or brackets in a string, as nesting', () => {
    assert.equal(
      read({ reviews: Array(40).fill({ ...review, cluster: ['[[['] }) }).reviews?.length,
      40,
    );
  });

  const withRule = (more: object) => ({ rules: [{ ...teamRule, ...more }] });
  const faults: readonly (readonly [what: string, file: object | string, message: string])[] = [
    ['no text', '', 'invalid JSON: value expected'],
    ['a missing comma', '{ "rules": [] "levels": {} }', 'invalid JSON: comma expected'],
    ['a repeated member', '{ "rules": [], "rules": [] }', '"rules" appears twice'],
    ['an object for a list', { rules: {} }, 'expected an array'],
    ['a number for a title', withRule({ title: 1 }), 'expected a string'],
    ...['id', 'level', 'title', 'table', 'where'].map(
      (name) =>
        [
          `a rule without “${name}”`,
          withRule({ [name]: undefined }),
          `"${name}" is missing`,
        ] as const,
    ),
    ...['own-', '-own', 'a--b'].map(
      (id) => [`the id ${id}`, withRule({ id }), 'single hyphens'] as const,
    ),
    ['a rule on observations', withRule({ table: 'observations' }), 'must be one of'],
    [
      'a raised level without conditions',
      withRule({ raise: { level: 'high' } }),
      '"where" is missing',
    ],
    [
      'an exact age',
      withRule({ table: 'currentKeys', where: { age: '90d' } }),
      'expected a comparison',
    ],
    [
      'a comparison of names',
      withRule({ where: { by: { atLeast: 'a' } } }),
      '"atLeast" is not allowed',
    ],
    [
      'an excluded duration',
      withRule({ where: { keyAge: { not: '1d' } } }),
      '"not" is not allowed',
    ],
    [
      'a time limit on a plain number',
      withRule({ where: { approvals: { within: '1h' } } }),
      '"within" is not allowed',
    ],
    [
      'a list in a comparison',
      withRule({ where: { approvals: { atLeast: [1] } } }),
      'expected a number',
    ],
    ['a duration in months', withRule({ where: { keyAge: '3 months' } }), 'expected a duration'],
    ['a fraction for a key', withRule({ where: { key: 1.5 } }), 'expected a string'],
    ['a fraction for a count', { thresholds: { burstKeys: 1.5 } }, 'expected a whole number'],
    ['a factor below one', { thresholds: { burstFactor: 0.5 } }, 'expected 1 or more'],
    [
      'a negative number of findings',
      { reviews: [{ ...review, findings: -1 }] },
      'expected a whole number',
    ],
    [
      'a review without an incident',
      { reviews: [{ ...review, incident: undefined }] },
      '"incident" is missing',
    ],
    [
      'a review with a blank reason',
      { reviews: [{ ...review, reason: ' ' }] },
      'a review needs a reason',
    ],
    [
      'an exception with a blank reason',
      { exceptions: [{ ...exception, reason: ' ' }] },
      'an exception needs a reason',
    ],
    [
      'an exception without an end',
      { exceptions: [{ ...exception, until: undefined }] },
      '"until" is missing',
    ],
    [
      'an exception to an unknown rule',
      { exceptions: [{ ...exception, rule: 'none' }] },
      '"none" must be one of',
    ],
    [
      'a time without its zone',
      { exceptions: [{ ...exception, until: '2026-12-31T18:00' }] },
      'not a valid time',
    ],
  ];
  for (const [what, file, message] of faults)
    it(`rejects ${what}`, () => {
      assert.throws(
        () => (typeof file === 'string' ? readRules(file) : read(file)),
        (error) => error instanceof RulesError && error.message.includes(message),
      );
    });
});

describe('editing a rules file', () => {
  it('keeps its indentation, and uses two spaces in a new file', () => {
    const indent = (text: string) =>
      /^(\s*)"reviews"/m.exec(withItem(text, 'reviews', review))?.[1];
    assert.deepEqual([' \n', '{\n    "rules": []\n}\n'].map(indent), ['  ', '    ']);
  });

  it('rejects an item that would make it invalid', () => {
    assert.throws(() => withItem('{}', 'reviews', { incident: 'a' }), RulesError);
  });

  it('keeps the review of another cluster’s incident with the same id', () => {
    const text = JSON.stringify({
      reviews: ['cluster-a', 'cluster-b'].map((id) => ({ ...review, cluster: [id] })),
    });
    assert.deepEqual(
      readRules(withoutReviews(text, ['a'], ['cluster-a'])).reviews?.map(({ cluster }) => cluster),
      [['cluster-b']],
    );
  });
});

describe('the cluster of a review', () => {
  it('counts as a different cluster only if its ids of the same kind all differ', () => {
    const named = [[], ['cluster-b'], ['hsm-b'], ['hsm-b', 'hsm-a']];
    assert.deepEqual(
      named.map((cluster) => isOfCluster({ ...review, cluster }, ['hsm-a'])),
      [true, true, false, true],
    );
  });
});
