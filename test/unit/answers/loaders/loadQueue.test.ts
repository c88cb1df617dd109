import assert from 'node:assert/strict';
import { setImmediate as settled } from 'node:timers/promises';
import { LoadQueue } from '../../../../src/answers/loaders/loadQueue';

describe('the queue of loading tabs', () => {
  let queue: LoadQueue;
  let visibleTabs: readonly string[];
  /** The tabs that are reading, each with a function that finishes it. */
  let reading: Map<string, () => void>;
  beforeEach(() => {
    queue = new LoadQueue();
    reading = new Map();
  });

  function open(tab: string, loader: object): Promise<void> {
    const read = async (interrupted: AbortSignal): Promise<void> => {
      await new Promise<void>((end) => {
        reading.set(tab, end);
        interrupted.addEventListener('abort', () => end());
      });
      reading.delete(tab);
    };
    return queue.enqueue({ loader, read, isVisible: () => visibleTabs.includes(tab) });
  }

  async function readingWith(...visible: readonly string[]): Promise<string[]> {
    visibleTabs = visible;
    queue.update();
    await settled();
    return [...reading.keys()];
  }

  for (const isShared of [true, false]) {
    it(`serves the visible tab first, among tabs of ${isShared ? 'one cluster' : 'several clusters'}`, async () => {
      const logs = {};
      visibleTabs = ['a'];
      const both = Promise.all([open('a', logs), open('b', isShared ? logs : {})]);
      assert.deepEqual(await readingWith('a'), ['a']);
      assert.deepEqual(await readingWith('b'), ['b']);
      assert.deepEqual(await readingWith('a', 'b'), isShared ? ['b'] : ['b', 'a']);
      reading.get('b')!();
      assert.deepEqual(await readingWith('b'), ['a']);
      reading.get('a')!();
      await both;
    });
  }
});
