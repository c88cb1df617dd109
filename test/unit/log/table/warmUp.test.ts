import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { warmUpExplorer } from '../../../../src/answers/explorerModel/warmUpExplorer';
import type { Steps } from '../../../../src/log/collections/slices';
import { warmUpWhile } from '../../../../src/log/table/warmUp';

describe('warming up during a request', () => {
  it('runs the explorer on well-formed events, and returns the answer', async () => {
    const { promise, resolve } = Promise.withResolvers<number[]>();
    const unparsed = await warmUpWhile(promise, function* (log) {
      yield* warmUpExplorer(log);
      resolve([...log.events()].map((one) => (one.kind === 'audit' ? one.unparsed.length : -1)));
    });
    assert.deepEqual(unparsed, [0, 0, 0]);
  });

  it('does not begin if the answer is there at once', async () => {
    assert.equal(await warmUpWhile(Promise.resolve('page'), () => assert.fail('begun')), 'page');
  });

  it('takes no further step once the request has failed', async () => {
    const { promise, reject } = Promise.withResolvers();
    let steps = 0;
    function* count(): Steps<void> {
      for (; steps < 100; yield) if (++steps === 2) reject(new Error('refused'));
    }
    await assert.rejects(warmUpWhile(promise, count), /refused/);
    for (let turn = 0; turn < 3; turn++) await setImmediate();
    assert.equal(steps, 2);
  });
});
