import assert from 'node:assert/strict';
import { memoize } from '../../../../src/log/collections/maps';

describe('a memoized function', () => {
  /** The keys for which it computes a result. */
  function computedKeys(keys: string, capacity?: number): string {
    let seen = '';
    const isVowel = memoize((key: string) => {
      seen += key;
      return key === 'a';
    }, capacity);
    for (const key of keys) assert.equal(isVowel(key), key === 'a');
    return seen;
  }

  it('computes each result once, even if it is false', () => {
    assert.equal(computedKeys('ababc'), 'abc');
  });

  it('clears its cache when the cache is full', () => {
    assert.equal(computedKeys('ababcca', 2), 'abca');
  });
});
