import assert from 'node:assert/strict';
import { mayBeTrail } from '../../../../src/log/listings/trailListing';

describe('an empty page', () => {
  it('is CloudTrail only as CloudTrail spells it', () => {
    assert.deepEqual(['{"Events": []}', '{"events": []}'].map(mayBeTrail), [true, false]);
  });
});
