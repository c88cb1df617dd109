import * as assert from 'node:assert/strict';
import { coloursFailures } from '../../../../../src/vscode/editor/colours/failureRules';

const ruleFor = (scope: unknown, settings: unknown = { foreground: '#00f' }) => ({
  textMateRules: [{ scope, settings }],
});
const failureRule = ruleFor('invalid.response');

describe('a user’s token colours', () => {
  for (const [what, setting, expected] of [
    ['a rule for the scope', failureRule, true],
    ['a rule for the whole “invalid” scope', ruleFor('invalid'), true],
    ['a list of scopes', ruleFor(['comment', 'string, invalid.response.text']), true],
    ['a rule within our language', ruleFor('source.cloudhsm-audit invalid'), true],
    ['a rule within another language', ruleFor('source.js invalid'), false],
    ['a rule for another kind of invalid text', ruleFor('invalid.deprecated'), false],
    ['a rule for part of a word', ruleFor('invalid.resp'), false],
    ['a font style alone', ruleFor('invalid', { fontStyle: 'italic' }), false],
    ['the semantic token', { rules: { cloudhsmFailure: '#00f' } }, true],
    ['a rule for this theme', { '[Monokai][One Dark Pro]': failureRule }, true],
    ['a rule for themes that match a wildcard', { '[*Dark*]': failureRule }, true],
    ['a rule for other themes', { '[One Dark]': failureRule, '[*Light]': failureRule }, false],
    ['values of the wrong type', { textMateRules: [null, 7], '[*]': null, rules: 1 }, false],
    ['a setting that is not an object', null, false],
  ] as const) {
    it(`${expected ? 'colour' : 'do not colour'} failures with ${what}`, () => {
      assert.equal(coloursFailures(setting, 'One Dark Pro'), expected);
    });
  }
});
