import assert from 'node:assert/strict';
import { SavedSearches } from '../../../../src/vscode/explorer/savedSearches';

describe('saved searches', () => {
  const suggestionsFor = (value: unknown, typed: string) =>
    new SavedSearches({ value, share: () => Promise.resolve() })
      .suggestions(typed)
      .map(({ insert }) => insert);

  it('are suggested by a part of their name', () => {
    const value = { 'Key exports': 'opcode:CN_WRAP_KEY', Failures: 'is:failed' };
    assert.deepEqual(suggestionsFor(value, ''), ['opcode:CN_WRAP_KEY', 'is:failed']);
    assert.deepEqual(suggestionsFor(value, 'key ex'), ['opcode:CN_WRAP_KEY']);
  });

  it('skip setting values that are not searches', () => {
    assert.deepEqual(suggestionsFor({ a: 1, b: null, c: 'failed' }, ''), ['failed']);
    for (const value of [null, 'failed', ['failed']])
      assert.deepEqual(suggestionsFor(value, ''), []);
  });

  it("keep the workspace's other entries, and do not copy the user's into it", async () => {
    let workspaceValue: unknown = { Failures: 'failed', mistyped: 1 };
    const share = (change: (before: unknown) => unknown) =>
      Promise.resolve(void (workspaceValue = change(workspaceValue)));
    await new SavedSearches({ value: { Mine: 'by:me' }, share }).save('Failures', 'is:failed');
    assert.deepEqual(workspaceValue, { Failures: 'is:failed', mistyped: 1 });
  });
});
