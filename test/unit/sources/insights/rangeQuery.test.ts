import assert from 'node:assert/strict';
import { RangeQuery } from '../../../../src/sources/insights/rangeQuery';

describe('a query for a range', () => {
  it('gets a filter that limits it to the exact milliseconds', () => {
    assert.equal(
      new RangeQuery('# x\nstats count(*)').textFor({ from: 1, to: 3 }),
      '# x\nfilter toMillis(@timestamp) >= 1 and toMillis(@timestamp) < 3 | stats count(*)',
    );
  });

  for (const text of ['SOURCE logGroups() | fields a', 'pattern @message | diff']) {
    it(`leaves this query unchanged: ${text}`, () => {
      assert.equal(new RangeQuery(text).textFor({ from: 1, to: 3 }), text);
    });
  }
});
