import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { raceAbort } from '../../../src/sources/raceAbort';

describe('waiting for work that ignores its signal', () => {
  const endless = new Promise<never>(() => undefined);

  it('ends as the work does, and leaves no listener on the signal', async () => {
    const { signal } = new AbortController();
    assert.equal(await raceAbort(Promise.resolve(7), signal), 7);
    await assert.rejects(raceAbort(Promise.reject(new Error('denied')), signal), /denied/);
    await setImmediate();
    assert.deepEqual(getEventListeners(signal, 'abort'), []);
  });

  it('ends if the signal aborts, or has aborted before', async () => {
    const controller = new AbortController();
    const waiting = raceAbort(endless, controller.signal);
    controller.abort();
    await assert.rejects(waiting, { name: 'AbortError' });
    await assert.rejects(raceAbort(endless, controller.signal), { name: 'AbortError' });
  });
});
