import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { dayMs, hourMs } from '../../../../src/log/time/units';
import type { CacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { EventCache } from '../../../../src/sources/cache/eventCache';
import { RangeReader } from '../../../../src/sources/fetch/rangeReader';
import { allTime } from '../../../../src/sources/model/timeRange';
import { EagerClock } from '../../../fixtures/eagerClock';
import { memoryFiles } from './memoryFiles';
import { MemorySource } from './memorySource';
import { stream } from './scratchCache';

const startMs = 1_750_000_000_000;
const retentionMs = 5 * dayMs;
const firstVisitMs = startMs + retentionMs;
/** By then, the events of the first three days have expired. */
const secondVisitMs = firstVisitMs + 3 * dayMs;
const log = Array.from({ length: 16 }, (_, index) => ({
  timestamp: startMs + index * 12 * hourMs,
  message: `event ${index}`,
}));

/** A window at a time, with the two ways in which it writes to the cache. */
function openWindow(files: CacheFiles, nowMs: number) {
  const clock = new EagerClock(nowMs);
  const events = log.filter(
    ({ timestamp }) => timestamp >= nowMs - retentionMs && timestamp < nowMs,
  );
  const cache = new EventCache({
    folder: 'cache',
    files,
    clock,
    limit: () => 1e9,
    newId: randomUUID,
  });
  const reader = new RangeReader(cache, clock, () => 0.5);
  const whole = { source: new MemorySource(events, 100), stream, key: ['a'], range: allTime };
  return {
    refreshes: () => reader.read({ ...whole, isThorough: true }),
    'caches a page': () => reader.keep({ ...whole, events, readAtMs: nowMs }),
  };
}

/** Returns the same files, which wait for `pause` before each operation. */
function pauseBeforeEach(files: CacheFiles, pause: () => Promise<void>): CacheFiles {
  return new Proxy(files, {
    get:
      (_, name: keyof CacheFiles) =>
      async (...args: unknown[]): Promise<unknown> => {
        await pause();
        return Reflect.apply(files[name], files, args);
      },
  });
}

describe('two windows that share the cache of a stream', () => {
  for (const work of ['refreshes', 'caches a page'] as const) {
    for (const [order, lagMs] of [
      ['first', -1000],
      ['last', 1000],
    ] as const) {
      it(`keep its expired events, at whichever step the other interrupts one that ${work} ${order}`, async () => {
        let steps = 1;
        for (let interruptedStep = 0; interruptedStep < steps; interruptedStep++) {
          // A text that is still being written must look recent, or the other window removes it.
          const files = { ...memoryFiles(), touchedMs: () => Promise.resolve(secondVisitMs) };
          await openWindow(files, firstVisitMs).refreshes();
          let step = 0;
          const paused = pauseBeforeEach(files, async () => {
            if (step++ === interruptedStep) await openWindow(files, secondVisitMs).refreshes();
          });

          await openWindow(paused, secondVisitMs + lagMs)[work]();

          const { events } = await openWindow(files, secondVisitMs + hourMs).refreshes();
          assert.deepEqual(events, log, `interrupted at step ${interruptedStep}`);
          steps = step;
        }
        assert.ok(steps > 10, `${steps} steps`);
      });
    }
  }
});
