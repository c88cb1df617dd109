import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { withException, withoutReviews } from '../../../../../src/cluster/findings/rules/editRules';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { bundledRules, levels } from '../../../../../src/cluster/findings/rules/rule';
import { RulesError } from '../../../../../src/cluster/findings/rules/ruleReader';
import { tableSchemas } from '../../../../../src/cluster/findings/rules/tableSchemas';
import {
  escapeWildcards,
  compileCondition,
} from '../../../../../src/cluster/findings/rules/values';
import { formatReview } from '../../../../../src/cluster/findings/wording/incidentFooter';
import { projectRoot } from '../../../../host/projectPaths';
import { schemaFaults } from '../../../../fixtures/reportSchema';

const teamRule = {
  id: 'night-export',
  level: 'critical',
  title: 'The archive exported a key',
  table: 'actions',
  where: { opcode: 'CN_WRAP_KEY', by: ['archive_*', 'backup'], keyAge: { atLeast: '24h' } },
};

function ruleFile(rule: object, more: object = {}): string {
  return JSON.stringify({ rules: [{ ...teamRule, ...rule }], ...more }, undefined, 2);
}

describe('a rules file', () => {
  it('adds rules, replaces some, and turns others off @slow', () => {
    const text = ruleFile({}, { levels: { 'key-deleted': 'high', 'dormant-user': 'off' } });
    const { rules } = readRules(`\ufeff// of the security team\n${text}`);
    assert.deepEqual(schemaFaults('rules', text), []);
    assert.equal(rules.length, bundledRules.length);
    assert.deepEqual(rules.at(-1), {
      ...teamRule,
      description: '',
      falsepositives: [],
      references: [],
    });
    assert.equal(rules.find(({ id }) => id === 'key-deleted')?.level, 'high');
    assert.ok(!rules.some(({ id }) => id === 'dormant-user'));
    const replaced = readRules(ruleFile({ id: 'key-exported' })).rules;
    assert.equal(replaced.find(({ id }) => id === 'key-exported')?.title, teamRule.title);
  });

  it('has a schema that knows the tables, their columns and the levels', () => {
    const { definitions } = JSON.parse(
      readFileSync(path.join(projectRoot, 'schemas/rules-1.schema.json'), 'utf8'),
    ) as { definitions: Record<string, { properties: Record<string, unknown>; enum: unknown }> };
    for (const [name, { columns }] of Object.entries(tableSchemas)) {
      assert.deepEqual(Object.keys(definitions[name]?.properties ?? {}), Object.keys(columns));
    }
    assert.deepEqual(definitions.level?.enum, levels);
  });

  it('accepts a time in any zone', () => {
    const reviews = ['2026-04-16T23:44:45Z', '2026-04-17 05:14:45+05:30'].map((through) => ({
      incident: 'x',
      reason: 'y',
      through,
    }));
    const [utc, india] = readRules(JSON.stringify({ reviews })).reviews ?? [];
    assert.deepEqual(
      [utc?.through, india?.through],
      Array(2).fill(Date.parse('2026-04-16T23:44:46Z') * 1000),
    );
  });

  const faults: readonly (readonly [text: string, place: string, sentence: RegExp])[] = [
    ['{\n  "rules": [\n', '3:1', /invalid JSON/],
    [
      '{\n<<<<<<< HEAD\n"rules": []\n=======\n>>>>>>> other\n}',
      '2:1',
      /Git merge conflict.*take one side/,
    ],
    ['{\r\n"rules": []\r\n>>>>>>> other\r\n}', '3:1', /Git merge conflict/],
    ['{ "rules": "<<<<<<< HEAD"', '1:26', /invalid JSON/],
    ['[]', '1:1', /object/],
    ['{ "rule": [] }', '1:3', /"rule" is not allowed here; expected one of: .*rules/],
    [ruleFile({ level: 'severe' }), '5:16', /"severe" must be one of: informational, low/],
    [ruleFile({ table: 'events' }), '7:16', /one of: logins, actions, users, keys, cluster/],
    [ruleFile({ where: { who: 'x' } }), '9:9', /"who" is not allowed here; .*opcode/],
    [ruleFile({ where: { keyAge: { atLeast: 'long' } } }), '10:22', /a duration/],
    [ruleFile({ where: { takenIn: 'no' } }), '9:20', /true or false/],
    [ruleFile({ where: { approvals: '2' } }), '9:22', /a number/],
    [ruleFile({ where: { opcode: [] } }), '9:19', /at least one value/],
    [ruleFile({ id: 'Night Export' }), '4:13', /lowercase letters/],
    [
      JSON.stringify({ rules: [teamRule, teamRule] }),
      /:/.source,
      /two rules have the id "night-export"/,
    ],
    ['{ "levels": { "no-rule": "low" } }', '1:15', /"no-rule" is not allowed here/],
    [
      '{ "exceptions": [{ "rule": "key-deleted", "until": "2026-12-31" }] }',
      '1:18',
      /"reason" is missing/,
    ],
    [
      '{ "exceptions": [{ "rule": "key-deleted", "reason": "x", "until": "soon" }] }',
      '1:67',
      /"soon" is not a valid time/,
    ],
    [
      '{ "exceptions": [{ "rule": "key-deleted", "reason": "x", "until": "2026-02-30" }] }',
      '1:67',
      /"2026-02-30" is not a valid time/,
    ],
    [`{ "rules": ${'['.repeat(100_000)}`, '1:43', /nested more than 32 levels/],
    ['{ "reviews": [{ "incident": "x", "reason": "y" }] }', '1:15', /a review needs "findings"/],
    ['{ "thresholds": { "burstKeys": 0 } }', '1:32', /expected 1 or more/],
    ['{ "thresholds": { "burstWindow": 5 } }', '1:34', /expected a duration such as/],
  ];
  for (const [text, place, sentence] of faults) {
    it(`is rejected with the position of its error: ${sentence.source}`, () => {
      assert.throws(
        () => readRules(text),
        (error) => {
          assert.ok(error instanceof RulesError);
          assert.match(error.message, sentence);
          assert.match(`${error.line}:${error.column}`, new RegExp(place));
          return true;
        },
      );
    });
  }
});

describe('a condition', () => {
  it('never matches an unknown value', () => {
    for (const condition of ['x', 0, false, { not: 'x' }, { lessThan: 5 }, { atLeast: '0s' }]) {
      assert.equal(compileCondition(condition)(undefined), false);
    }
  });

  it('treats * as a wildcard', () => {
    assert.equal(compileCondition('archive_*')('archive_app_2'), true);
    assert.equal(compileCondition('*app*2')('archive_app_2'), true);
    assert.equal(compileCondition('ab*b')('ab'), false);
    assert.equal(compileCondition({ not: ['arc*', 'x'] })('archive'), false);
    assert.equal(compileCondition('.')('.*'), false);
  });

  it('counts only the earlier events within a given time', () => {
    const minutes = (within = Infinity): number =>
      [50, 9, 3, 1].filter((one) => one * 60e6 <= within).length;
    assert.equal(compileCondition({ atLeast: 3, within: '10m' })(minutes), true);
    assert.equal(compileCondition({ atLeast: 4, within: '10m' })(minutes), false);
    assert.equal(compileCondition({ atLeast: 4 })(minutes), true);
  });
});

describe('an exception that is added to a rules file', () => {
  const exception = {
    rule: 'shared-account',
    where: { role: escapeWildcards('a*') },
    reason: 'A "drill"',
    since: '2026-03-02',
    until: '2026-03-02',
  };

  it('leaves comments and other exceptions unchanged, even if its rule is off', () => {
    const text = '{\n\t// ours\n\t"levels": { "shared-account": "off" },\n}\n';
    const twice = withException(withException(text, exception), { ...exception, reason: 'Again' });
    assert.match(twice, /^\t\/\/ ours\n[^]*^\t"exceptions"/m);
    assert.deepEqual(
      readRules(twice).exceptions.map(({ reason }) => reason),
      ['A "drill"', 'Again'],
    );
  });

  it('escapes an asterisk in a name, so that it covers no other user', () => {
    const condition = readRules(withException('', exception)).exceptions[0]?.where.role ?? '';
    assert.deepEqual(
      [compileCondition(condition)('a*'), compileCondition(condition)('admin')],
      [true, false],
    );
  });

  it('covers the whole of its first and last day', () => {
    const { since, until } = readRules(withException('', exception)).exceptions[0] ?? assert.fail();
    assert.deepEqual(
      [since, until],
      [Date.parse('2026-03-02T00:00Z') * 1000, Date.parse('2026-03-03T00:00Z') * 1000],
    );
  });

  it('is rejected if the file has an error', () => {
    assert.throws(() => withException('{ "exceptions": 1 }', exception), RulesError);
  });
});

describe('a review', () => {
  const review = (incident: string) => ({ incident, findings: 1, reason: 'Drill' });

  it('is shown with its author and date, and is rejected if the date is invalid', () => {
    const text = JSON.stringify({
      reviews: [{ ...review('a'), by: 'Security', date: '2026-04-02' }],
    });
    assert.deepEqual(schemaFaults('rules', text), []);
    assert.deepEqual(readRules(text).reviews?.map(formatReview), ['Drill (Security, 2026-04-02)']);
    assert.throws(() => readRules(text.replace('2026-04-02', 'soon')), RulesError);
  });

  it('is removed with all other reviews of its incident, including those under a former id', () => {
    for (const ids of [['a', 'b', 'a', 'former'], ['a', 'b'], ['b', 'a'], ['a']]) {
      for (const indent of [0, 2]) {
        const text = `// ours\n${JSON.stringify({ reviews: ids.map(review) }, undefined, indent)}`;
        const rest = withoutReviews(text, ['a', 'former'], []);
        assert.match(rest, /^\/\/ ours\n/);
        assert.deepEqual(
          readRules(rest).reviews?.map(({ incident }) => incident),
          ids.filter((id) => id === 'b'),
        );
      }
    }
  });
});
