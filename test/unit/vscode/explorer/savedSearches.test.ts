import assert from 'node:assert/strict';
import { SavedSearches } from '../../../../src/vscode/explorer/savedSearches';

describe('saved searches', () => {
  const offered = (value: unknown, typed: string) =>
    new SavedSearches({ value, share: () => Promise.resolve() })
      .suggestions(typed)
      .map(({ insert }) => insert);

  it('are suggested by a part of their name', () => {
    const value = { 'Key exports': 'opcode:CN_WRAP_KEY', Failures: 'is:failed' };
    assert.deepEqual(offered(value, ''), ['opcode:CN_WRAP_KEY', 'is:failed']);
    assert.deepEqual(offered(value, 'key ex'), ['opcode:CN_WRAP_KEY']);
  });

  it('skip setting values that are not searches', () => {
    assert.deepEqual(offered({ a: 1, b: null, c: 'failed' }, ''), ['failed']);
    for (const value of [null, 'failed', ['failed']]) assert.deepEqual(offered(value, ''), []);
  });

  it("keep the workspace's other entries, and do not copy the user's into it", async () => {
    let own: unknown = { Failures: 'failed', mistyped: 1 };
    const share = (change: (before: unknown) => unknown) =>
      Promise.resolve(void (own = change(own)));
    await new SavedSearches({ value: { Mine: 'by:me' }, share }).save('Failures', 'is:failed');
    assert.deepEqual(own, { Failures: 'is:failed', mistyped: 1 });
  });
});
