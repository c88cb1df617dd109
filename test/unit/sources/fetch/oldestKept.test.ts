import assert from 'node:assert/strict';
import { dayMs } from '../../../../src/log/time/units';
import { findOldestKept } from '../../../../src/sources/fetch/oldestKept';
import { HumanError } from '../../../../src/sources/humanError';
import { MemorySource } from './memorySource';
import { stream } from './scratchCache';

const nowMs = Date.UTC(2026, 2, 12);
const oldestMs = nowMs - 9 * dayMs;

/** Asks one stream for each entry. An error is what that stream fails with. */
function findAmong(...failures: readonly (Error | undefined)[]): Promise<number> {
  const source = new MemorySource([{ timestamp: oldestMs, message: 'oldest' }], 10);
  source.beforePage = (count) => {
    const failure = failures[count - 1];
    if (failure !== undefined) throw failure;
  };
  const streams = failures.map(() => stream);
  return findOldestKept(source, streams, { nowMs, unreadFromMs: 0 }, undefined);
}

describe('the oldest event that a log group of unknown retention still has', () => {
  const denied = new HumanError('Denied.');

  it('is taken from the other streams if one cannot be read', async () => {
    assert.equal(await findAmong(denied, undefined), oldestMs);
    assert.equal(await findAmong(undefined, denied), oldestMs);
  });

  it('is at the start of time if no stream can be read, so that nothing counts as expired', async () => {
    assert.equal(await findAmong(denied, denied), 0);
  });

  it('is a day old, the shortest retention period, if there is no stream', async () => {
    assert.equal(await findAmong(), nowMs - dayMs);
  });

  it('is not guessed after an unexpected error', async () => {
    await assert.rejects(findAmong(undefined, new TypeError()), TypeError);
  });
});
