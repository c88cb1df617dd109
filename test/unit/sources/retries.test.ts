import assert from 'node:assert/strict';
import { Retries } from '../../../src/sources/retries';
import { HumanError } from '../../../src/sources/humanError';
import { EagerClock } from '../../fixtures/eagerClock';

describe('a reader whose requests fail', () => {
  const busy = new HumanError('Busy.', 'retry', { nature: 'passing' });
  const { signal } = new AbortController();
  let reported: string[];
  let retries: Retries;

  beforeEach(() => {
    reported = [];
    retries = new Retries(
      new EagerClock(0),
      () => 0,
      ({ message }) => reported.push(message),
    );
  });

  async function fail(times: number, error: unknown = busy): Promise<void> {
    for (let time = 0; time < times; time++) await retries.backOff(error, signal);
  }

  it('ignores a brief failure and reports a lasting one once', async () => {
    await fail(2);
    assert.deepEqual(reported, []);
    await fail(4);
    assert.deepEqual(reported, ['Busy.']);
    retries.succeeded();
    await fail(3);
    assert.deepEqual(reported, ['Busy.', 'Busy.']);
  });

  it('keeps retrying for at least a minute, however short the random pauses are', async () => {
    const clock = new EagerClock(0);
    await assert.rejects(
      new Retries(clock, () => 0).run(() => Promise.reject(busy)),
      busy,
    );
    assert.ok(clock.nowMs() >= 60_000);
  });

  it('gives up after 100 expired page tokens, even if pages succeed between them', async () => {
    const expired = new HumanError('Expired.', undefined, { nature: 'pageTokenLost' });
    for (let restarts = 0; restarts < 100; restarts++) {
      await fail(1, expired);
      retries.succeeded();
    }
    await assert.rejects(fail(1, expired), expired);
  });

  it('gives up on a temporary error after nine retries, and on any other at once', async () => {
    await fail(9);
    await assert.rejects(fail(1), busy);
    retries.succeeded();
    const denied = new HumanError('Denied.');
    await assert.rejects(fail(1, denied), denied);
    await assert.rejects(fail(1, new TypeError('ours')), TypeError);
  });
});
