import assert from 'node:assert/strict';
import { formatFetchProgress, unreadMessages } from '../../../../src/sources/fetch/fetchMessages';
import { stream } from './scratchCache';

describe('the progress message of a fetch', () => {
  it('gives the number of events, and no request rate', () => {
    assert.equal(formatFetchProgress(12_345), '12,345 events read');
  });

  it('says when AWS throttles the requests', () => {
    assert.equal(formatFetchProgress(12_345, true), '12,345 events read, throttled by AWS');
  });
});

describe('the message about a stream that was not fully read', () => {
  function listedParts(count: number): readonly string[] {
    const unread = Array.from({ length: count }, (_, day) => {
      const range = { from: Date.UTC(2026, 2, day + 1), to: Date.UTC(2026, 2, day + 1, 12) };
      return { stream, range, reason: undefined };
    });
    const [message = ''] = unreadMessages(unread);
    return /^hsm-a was not fully read\. .* Missing: (.*)\.$/.exec(message)![1]!.split('; ');
  }

  it('names up to five missing parts', () => {
    assert.deepEqual(
      listedParts(5).map((part) => part.slice(0, 10)),
      ['2026-03-01', '2026-03-02', '2026-03-03', '2026-03-04', '2026-03-05'],
    );
  });

  it('counts the further parts', () => {
    assert.deepEqual(listedParts(8), [...listedParts(5), '3 more parts']);
    assert.deepEqual(listedParts(6), [...listedParts(5), '1 more part']);
  });
});
