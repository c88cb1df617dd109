import assert from 'node:assert/strict';
import { mayBeTrail } from '../../../../src/log/listings/trailListing';

describe('an empty page', () => {
  it('may be from CloudTrail only if “Events” has a capital E', () => {
    assert.deepEqual(['{"Events": []}', '{"events": []}'].map(mayBeTrail), [true, false]);
  });
});
