import assert from 'node:assert/strict';
import { RangeFetch } from '../../../../src/sources/fetch/rangeFetch';
import { fetchInOrder, mergeCachedStreams } from '../../../../src/sources/fetch/streamMerge';
import { EagerClock } from '../../../fixtures/eagerClock';
import { memoryFiles } from './memoryFiles';
import { MemorySource } from './memorySource';
import { scratchCache, stream, type ScratchCache } from './scratchCache';

const startMs = Date.UTC(2026, 2, 1);

describe('the merged events of a fetch', () => {
  const clock = new EagerClock(Date.UTC(2026, 3, 1));
  let scratch: ScratchCache;

  beforeEach(async () => {
    scratch = await scratchCache(clock, { files: memoryFiles() });
  });
  afterEach(() => scratch.remove());

  /** A stream that has one event a second in the cache. */
  async function cacheEvents(count: number) {
    const events = Array.from({ length: count }, (_, at) => ({
      timestamp: startMs + at * 1000,
      message: `event ${at}`,
    }));
    const range = { from: startMs, to: startMs + count * 1000 };
    const streams = [{ stream, cache: await scratch.cache.open(['stream']) }];
    const source = new MemorySource(events, count);
    await Array.fromAsync(
      new RangeFetch({ source, streams, range, clock, random: () => 0.5 }).run(),
    );
    return { events, range, streams };
  }

  it('arrive as the fetch completes the time before them, and not only at its end', async () => {
    const { events, range, streams } = await cacheEvents(20);
    let pages = 0;
    const fetch = {
      unread: [],
      frontierMs: range.from,
      *run() {
        while (pages < events.length) {
          this.frontierMs = range.from + ++pages * 1000;
          yield { pages };
        }
      },
    };
    const arrivals: string[] = [];
    for await (const batch of fetchInOrder(fetch as unknown as RangeFetch, streams, range))
      arrivals.push(`page ${pages}: ${batch[0]!.event.message} to ${batch.at(-1)!.event.message}`);
    assert.deepEqual(arrivals, [
      'page 6: event 0 to event 5',
      'page 12: event 6 to event 11',
      'page 18: event 12 to event 17',
      'page 20: event 18 to event 19',
    ]);
  });

  it('come from the cache in batches, so that a large range need not fit into memory', async () => {
    const { range, streams } = await cacheEvents(4500);
    const batches = await Array.fromAsync(mergeCachedStreams(streams, range));
    assert.deepEqual(
      batches.map(({ length }) => length),
      [2000, 2000, 500],
    );
  });
});
