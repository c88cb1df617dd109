import assert from 'node:assert/strict';
import { formatFetchProgress } from '../../../../src/sources/fetch/fetchMessages';

describe('the progress message of a fetch', () => {
  const read = { events: 12_345, pages: 46 };
  const pace = {
    operation: 'GetLogEvents',
    region: 'eu-central-1',
    isAwaited: false,
  };

  it('names the operation, the region, the rate and any throttling', () => {
    assert.equal(
      formatFetchProgress(read, 2, { ...pace, isThrottled: false }),
      '12,345 events, GetLogEvents in eu-central-1: 23.0 requests/s',
    );
    assert.equal(
      formatFetchProgress(read, 2, { ...pace, isThrottled: true }),
      '12,345 events, GetLogEvents in eu-central-1: 23.0 requests/s, throttled',
    );
  });

  it('gives only the event count if there is no request rate', () => {
    assert.equal(formatFetchProgress(read, 2, undefined), '12,345 events');
  });
});
