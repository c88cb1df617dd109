import assert from 'node:assert/strict';
import fc from 'fast-check';
import { parseSearch } from '../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { formatTerm } from '../../../../src/log/search/searchTerms';
import { userNames } from '../../../fixtures/auditLogs';
import { splitAtWildcards } from '../../../../src/log/search/valueMatching';
import { findTermState, withTerm } from '../../../../src/log/search/searchEdits';

const names = fc.oneof(userNames, fc.constant('a*'), fc.string({ unit: 'binary', maxLength: 20 }));

describe('a term of a search', () => {
  it('matches any value literally, and contains no invisible characters', () => {
    fc.assert(
      fc.property(names, names, (name, other) => {
        const search = `${formatTerm('user', name)} ${formatTerm('text', `x${other}`)}`;
        const { terms, faults } = parseSearch(search, clockOfNow(0));
        assert.deepEqual(faults, []);
        assert.deepEqual(
          terms.map(({ wanted }) =>
            wanted.kind === 'user' ? wanted.values.map(splitAtWildcards) : wanted,
          ),
          [[[name]], { kind: 'text', text: `x${other}` }],
        );
        assert.doesNotMatch(search, /[\p{Cc}\p{Cf}]/u);
      }),
    );
  });

  it('is added, negated and removed without changing the rest of the search', () => {
    const rest = 'wrong  "a b"';
    assert.equal(withTerm(rest, 'is:failed', 'only'), 'wrong  "a b" is:failed');
    assert.equal(withTerm('is:failed x', 'is:failed', 'not'), 'x -is:failed');
    assert.equal(withTerm('x -is:failed', 'is:failed', 'only'), 'x is:failed');
    assert.equal(withTerm('x NOT is:failed y', 'is:failed', 'none'), 'x y');
    fc.assert(
      fc.property(names, fc.constantFrom('only', 'not'), (name, state) => {
        const term = formatTerm('user', name);
        const added = withTerm('x key:1', term, state);
        assert.equal(findTermState(added, term), state);
        assert.equal(withTerm(added, term, 'none'), 'x key:1');
      }),
    );
  });

  it('replaces other terms of its field, and is removed from a list without the other values', () => {
    assert.equal(withTerm('user:a x', 'user:b', 'only'), 'user:b x');
    assert.equal(withTerm('user:a,b x', 'user:b', 'only'), 'user:b x');
    assert.equal(withTerm('user:a,"b c" x', 'user:"b c"', 'none'), 'user:a x');
    assert.equal(withTerm('user:a -user:c', 'user:b', 'not'), 'user:a -user:c -user:b');
    assert.equal(withTerm('since:2h x', 'since:24h', 'only'), 'since:24h x');
    assert.equal(findTermState('User:a,b', 'user:b'), 'only');
    assert.equal(findTermState('"a"', 'a'), 'none');
  });
});
