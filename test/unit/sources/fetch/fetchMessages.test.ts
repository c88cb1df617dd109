import assert from 'node:assert/strict';
import { formatFetchProgress } from '../../../../src/sources/fetch/fetchMessages';

describe('the progress message of a fetch', () => {
  it('gives the number of events, and no request rate', () => {
    assert.equal(formatFetchProgress(12_345), '12,345 events read');
  });

  it('says when AWS throttles the requests', () => {
    assert.equal(formatFetchProgress(12_345, true), '12,345 events read, throttled by AWS');
  });
});
