import assert from 'node:assert/strict';
import { isPortablePath, withRelativePaths } from '../host/windowsPaths';

describe('the paths in a test', () => {
  it('are refused on every system if Windows forbids them', () => {
    const forbidden = ['a/b?.log', 'a:b', 'a|b/c', 'a\n', 'a./b', 'a ', 'a/NUL.log'];
    assert.deepEqual(forbidden.filter(isPortablePath), []);
    assert.ok(['../a/.keep', 'a#b%2F c.log', 'console.log'].every(isPortablePath));
  });

  it('are made relative in the same way with either separator', () => {
    assert.equal(withRelativePaths('in c:\\my work\\a\\b.log', 'c:\\my work'), 'in a/b.log');
    assert.equal(withRelativePaths('in /my work/a/b.log', '/my work'), 'in a/b.log');
  });
});
