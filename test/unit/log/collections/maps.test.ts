import assert from 'node:assert/strict';
import { memoize } from '../../../../src/log/collections/maps';

describe('a memoized function', () => {
  /** The keys for which it computes a result. */
  function computed(keys: string, most?: number): string {
    let seen = '';
    const isVowel = memoize((key: string) => {
      seen += key;
      return key === 'a';
    }, most);
    for (const key of keys) assert.equal(isVowel(key), key === 'a');
    return seen;
  }

  it('computes each result once, even if it is false', () => {
    assert.equal(computed('ababc'), 'abc');
  });

  it('clears its cache when the cache is full', () => {
    assert.equal(computed('ababcca', 2), 'abca');
  });
});
