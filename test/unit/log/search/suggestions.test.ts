import assert from 'node:assert/strict';
import { suggestCompletions, type KnownValue } from '../../../../src/log/search/suggestions';

const values: readonly KnownValue[] = [
  { field: 'user', value: 'payments_app', count: 83 },
  { field: 'user', value: 'pay \u202eroll', count: 2 },
  { field: 'user', value: 'admin', count: 1 },
  { field: 'what', value: 'key export', count: 100 },
  { field: 'by', value: 'auditor', count: 1 },
  { field: 'is', value: 'ok', count: 1 },
];
const completions = (text: string, caret = text.length) => {
  const { from, items } = suggestCompletions(text, caret, values);
  return items.map(({ insert }) => text.slice(0, from) + insert + text.slice(caret));
};

describe('the suggestions for a search', () => {
  it('are the fields if nothing is typed yet', () => {
    assert.ok(completions('').includes('user:'));
    assert.ok(completions('failed ').includes('failed since:'));
  });

  it('are the matching values, most frequent first, with invisible characters escaped', () => {
    assert.deepEqual(completions('failed pay'), [
      'failed user:payments_app ',
      'failed user:"pay \\u{202e}roll" ',
    ]);
    assert.deepEqual(completions('-user:ad x', 8), ['-user:admin x']);
    assert.deepEqual(completions('what:'), ['what:"key export" ']);
    assert.deepEqual(completions('since:2'), ['since:24h ']);
  });

  it('complete one value of a list or a group, and keep the others', () => {
    assert.deepEqual(completions('user:x,ad'), ['user:x,admin ']);
    assert.deepEqual(completions('user:x|ad'), ['user:x|admin ']);
    assert.deepEqual(completions('user:(x OR ad)', 13), ['user:(x OR admin)']);
    assert.deepEqual(completions('(failed OR !user:ad'), ['(failed OR !user:admin ']);
  });

  it('include an operator where one is allowed', () => {
    assert.equal(completions('failed O')[0], 'failed OR ');
    assert.ok(completions('(a b) ').includes('(a b) OR '));
    assert.ok(!completions('').includes('OR '));
    assert.ok(completions('').includes('NOT '));
  });

  it('have one name per field, accept filter headings and expand wildcards', () => {
    assert.deepEqual(
      completions('').filter((one) => /^(?:by|who|is|outcome):/.test(one)),
      ['by:', 'is:'],
    );
    assert.deepEqual(completions('wh'), ['by:', 'what:']);
    assert.deepEqual(completions('who:au'), ['who:auditor ']);
    assert.deepEqual(completions('outcome:succ'), ['outcome:ok ']);
    assert.deepEqual(completions('user:p*app'), ['user:payments_app ']);
  });
});
