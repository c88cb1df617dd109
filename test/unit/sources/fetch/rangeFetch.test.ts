import assert from 'node:assert/strict';
import fc from 'fast-check';
import { RangeFetch, type FetchOptions } from '../../../../src/sources/fetch/rangeFetch';
import type { FetchTarget } from '../../../../src/sources/fetch/lanePlan';
import { HumanError } from '../../../../src/sources/humanError';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import type { StreamCache } from '../../../../src/sources/cache/streamCache';
import { allTime } from '../../../../src/sources/model/timeRange';
import type { MsRange } from '../../../../src/log/time/units';
import { EagerClock } from '../../../fixtures/eagerClock';
import { caseCount } from '../../../host/caseCount';
import { memoryFiles } from './memoryFiles';
import { fullAfter } from './fullDisk';
import { MemorySource } from './memorySource';
import { all } from '../pages';
import { scratchCache, cachedEvents, stream, type ScratchCache } from './scratchCache';
import { until } from '../../../host/until';

const start = 1_600_000_000_000;
const now = 1_750_000_000_000;

/** One event per timestamp. Timestamps may repeat. */
function eventsAt(times: readonly number[]): StoredEvent[] {
  return times.map((timestamp, index) => ({ timestamp, message: `event ${index}\n` }));
}

function evenly(count: number, step = 1000): StoredEvent[] {
  return eventsAt(Array.from({ length: count }, (_, index) => start + index * step));
}

const byTime = (events: readonly StoredEvent[]): StoredEvent[] =>
  [...events].sort((one, other) => one.timestamp - other.timestamp);

const inside = (events: readonly StoredEvent[], { from, to }: MsRange): StoredEvent[] =>
  byTime(events.filter(({ timestamp }) => timestamp >= from && timestamp < to));

/** Simulates latency by yielding `count` times. */
const turns = (count: number) => async (): Promise<void> => {
  for (let turn = 0; turn < count; turn++) await new Promise((resolve) => setImmediate(resolve));
};

describe('fetching a time range', () => {
  let clock: EagerClock;
  let scratch: ScratchCache;
  let cache: StreamCache;

  beforeEach(async () => {
    clock = new EagerClock(now);
    scratch = await scratchCache(clock);
    cache = await scratch.cache.open(['stream']);
  });
  afterEach(() => scratch.remove());

  function fetchOf(source: MemorySource, options: Partial<FetchOptions> = {}): RangeFetch {
    return new RangeFetch({
      source,
      streams: [{ stream, cache }],
      range: allTime,
      cache: scratch.cache,
      clock,
      random: () => 0.5,
      ...options,
    });
  }

  async function toEnd(fetch: RangeFetch): Promise<RangeFetch> {
    await all(fetch.run());
    return fetch;
  }

  it('returns every event once and in order, whatever the times and page sizes @slow', async () => {
    const times = fc.array(
      fc.oneof(
        fc.integer({ min: 0, max: 40 }), // many per millisecond
        fc.integer({ min: 0, max: 100_000_000 }),
        fc.integer({ min: 50_000_000, max: 50_003_000 }), // a dense part
      ),
      { maxLength: 120 },
    );
    const edge = fc.integer({ min: -10, max: 100_000_010 });
    await fc.assert(
      fc.asyncProperty(
        times,
        fc.integer({ min: 1, max: 30 }),
        fc.integer({ min: 1, max: 9 }),
        fc.array(fc.tuple(edge, edge), { maxLength: 2 }),
        fc.integer(),
        async (offsets, pageSize, lanes, parts, seed) => {
          const events = eventsAt(offsets.map((offset) => start + offset));
          const source = new MemorySource(events, pageSize);
          // Responses arrive out of order.
          source.beforePage = async (asked) => {
            for (let turn = ((asked * 7 + seed) >>> 0) % 5; turn > 0; turn--) {
              await new Promise((resolve) => setImmediate(resolve));
            }
          };
          const window = scratch.other({ files: memoryFiles() });
          const own = await window.open(['stream']);
          const streams = [{ stream, cache: own }];
          const ranges = [
            ...parts.map(([one, other]) => ({
              from: start + Math.min(one, other),
              to: start + Math.max(one, other),
            })),
            allTime,
          ];
          for (const range of ranges) {
            const fetch = await toEnd(fetchOf(source, { streams, range, lanes, cache: window }));

            assert.deepEqual(fetch.unread, []);
            assert.deepEqual(await cachedEvents(own, range), inside(events, range));
          }
        },
      ),
      { numRuns: caseCount(150) },
    );
  });

  it('fetches the newest page first', async () => {
    const events = evenly(1000);
    const fetch = fetchOf(new MemorySource(events, 10), { lanes: 2 });

    for await (const { events: count } of fetch.run()) {
      if (count > 0) break;
    }

    assert.equal((await cachedEvents(cache)).at(-1)?.message, 'event 999\n');
  });

  it('makes at most 5% more requests than there are pages @slow', async () => {
    const source = new MemorySource(evenly(6000), 30);

    await toEnd(fetchOf(source));

    assert.equal((await cachedEvents(cache)).length, 6000);
    assert.ok(source.asked <= 210, `${source.asked} pages for 200`);
  });

  describe('under a rate limit', () => {
    /** Serves one page at a time and queues other requests. */
    function slowly(source: MemorySource): { most: number } {
      let asking = 0;
      let turn = Promise.resolve();
      const seen = { most: 0 };
      source.beforePage = async () => {
        seen.most = Math.max(seen.most, ++asking);
        turn = turn.then(turns(10));
        await turn;
        asking--;
      };
      const pace = { operation: 'GetLogEvents', region: 'eu-central-1' };
      Object.defineProperty(source, 'pace', {
        get: () => ({ ...pace, isThrottled: false, isAwaited: asking > 1 }),
      });
      return seen;
    }

    it('makes no more parallel requests than the rate allows, and wastes few @slow', async () => {
      const source = new MemorySource(evenly(6000), 30);
      const seen = slowly(source);
      const window = scratch.other({ files: memoryFiles() });
      const own = await window.open(['stream']);

      await toEnd(fetchOf(source, { cache: window, streams: [{ stream, cache: own }] }));

      assert.equal((await cachedEvents(own)).length, 6000);
      assert.equal(seen.most, 4);
      assert.ok(source.asked <= 203, `${source.asked} pages for 200`);
    });

    it('reads several streams completely', async () => {
      const names = ['hsm-a', 'hsm-b', 'hsm-c', 'hsm-d', 'hsm-e', 'hsm-f'];
      const source = new MemorySource(evenly(300), 20);
      slowly(source);
      const streams: FetchTarget[] = await Promise.all(
        names.map(async (name) => ({
          stream: { ...stream, name },
          cache: await scratch.cache.open([name]),
        })),
      );

      const fetch = await toEnd(fetchOf(source, { streams }));

      assert.deepEqual(fetch.unread, []);
      for (const one of streams) assert.deepEqual(await cachedEvents(one.cache), evenly(300));
    });
  });

  it('makes few extra requests when there are long silences between events @slow', async () => {
    const times = Array.from(
      { length: 5000 },
      (_, index) => start + index * 10 + Math.floor(index / 170) * 36_000_000,
    );
    const source = new MemorySource(eventsAt(times), 25);
    source.beforePage = turns(100); // makes the lanes overlap

    await toEnd(fetchOf(source));

    assert.equal((await cachedEvents(cache)).length, 5000);
    assert.ok(source.asked <= 215, `${source.asked} pages for 200`);
  });

  it('splits a range again if it turns out to be dense @slow', async () => {
    const lonely = [start, start + 1_000_000_000];
    const dense = Array.from({ length: 5000 }, (_, index) => start + 700_000_000 + index);
    const source = new MemorySource(eventsAt([...lonely, ...dense]), 50);
    let together = 0;
    let most = 0;
    const wait = turns(200);
    source.beforePage = async () => {
      most = Math.max(most, ++together);
      await wait();
      together--;
    };

    await toEnd(fetchOf(source, { lanes: 6 }));

    assert.equal(most, 6);
    assert.equal((await cachedEvents(cache)).length, 5002);
  });

  it('reads several streams at once, and reports what is missing from each', async () => {
    const other = { ...stream, name: 'hsm-b' };
    const otherCache = await scratch.cache.open(['other']);
    const source = new MemorySource(evenly(300), 20);
    const read = source.read.bind(source);
    source.read = (of, options) => {
      if ((of as { name: string }).name === 'hsm-b') throw new HumanError('The stream is gone.');
      return read(of, options);
    };
    const streams: FetchTarget[] = [
      { stream, cache },
      { stream: other, cache: otherCache },
    ];

    const fetch = await toEnd(fetchOf(source, { streams }));

    assert.equal((await cachedEvents(cache)).length, 300);
    assert.deepEqual(
      fetch.unread.map((unread) => [unread.stream.name, unread.range, unread.reason?.message]),
      [['hsm-b', allTime, 'The stream is gone.']],
    );
  });

  describe('a second time', () => {
    it('makes no request if everything is settled', async () => {
      const range = { from: start, to: start + 1_000_000 };
      const source = new MemorySource(evenly(500), 20);
      await toEnd(fetchOf(source, { range }));
      source.asked = 0;

      const fetch = await toEnd(fetchOf(source, { range }));

      assert.equal(source.asked, 0);
      assert.deepEqual(fetch.unread, []);
    });

    it('requests only new events, and finds late ones', async () => {
      const recent = now - 60_000;
      const source = new MemorySource([...evenly(500), { timestamp: recent, message: 'a' }], 20);
      await toEnd(fetchOf(source));
      source.asked = 0;
      source.add([
        { timestamp: recent - 5000, message: 'late' },
        { timestamp: recent + 1000, message: 'new' },
      ]);

      await toEnd(fetchOf(source));

      assert.ok(source.asked <= 4, `${source.asked} pages`);
      assert.deepEqual(
        (await cachedEvents(cache)).slice(-3).map(({ message }) => message),
        ['late', 'a', 'new'],
      );
      assert.equal((await cachedEvents(cache)).length, 503);
    });

    it('stops its requests at once when cancelled, and then reads only the missing parts', async () => {
      const events = evenly(2000);
      const source = new MemorySource(events, 20);
      const stopping = new AbortController();
      const fetch = fetchOf(source, { signal: stopping.signal });
      let asked = 0;
      for await (const { pages } of fetch.run()) {
        if (pages < 30 || stopping.signal.aborted) continue;
        stopping.abort();
        ({ asked } = source);
      }

      const kept = (await cachedEvents(cache)).length;
      assert.equal(source.asked, asked);
      assert.ok(kept > 400, `${kept} kept`);
      assert.ok(fetch.unread.length > 0);
      assert.ok(fetch.unread.every(({ reason }) => reason === undefined));

      source.asked = 0;
      await toEnd(fetchOf(source));
      assert.deepEqual(await cachedEvents(cache), events);
      assert.ok(source.asked <= (2000 - kept) / 20 + 20, `${source.asked} pages`);
    });

    it('reports new events as missing if they cannot be requested', async () => {
      await toEnd(fetchOf(new MemorySource(evenly(100), 20)));
      const readAt = clock.time;
      clock.time += 1000;
      const source = new MemorySource(evenly(100), 20);
      source.beforePage = () => {
        throw new HumanError('Not now.');
      };

      const fetch = await toEnd(fetchOf(source));

      assert.deepEqual(
        fetch.unread.map(({ range, reason }) => [range, reason?.message]),
        [[{ from: readAt, to: allTime.to }, 'Not now.']],
      );
    });

    it('reuses what a closed window had fetched', async () => {
      const events = evenly(400);
      await toEnd(fetchOf(new MemorySource(events, 20)));
      const source = new MemorySource(events, 20);
      const window = scratch.other();
      const reopened = await window.open(['stream']);

      await toEnd(
        fetchOf(source, {
          cache: window,
          streams: [{ stream, cache: reopened }],
          range: { from: 0, to: start + 1_000_000 },
        }),
      );

      assert.equal(source.asked, 0);
      assert.deepEqual(await cachedEvents(reopened), events);
    });
  });

  describe('that fails', () => {
    const passing = () => new HumanError('Busy.', 'retry', { nature: 'passing' });

    it('retries temporary failures with increasing pauses', async () => {
      const events = evenly(200);
      const source = new MemorySource(events, 20);
      source.beforePage = (asked) => {
        if (asked % 2 === 1) throw passing();
      };

      const fetch = await toEnd(fetchOf(source));

      assert.deepEqual(fetch.unread, []);
      assert.deepEqual(await cachedEvents(cache), events);
      assert.ok(clock.sleeps.every((pause) => pause >= 250));
    });

    it('gives up on a lasting failure, and reports the reason', async () => {
      const source = new MemorySource(evenly(200), 20);
      source.beforePage = () => {
        throw passing();
      };

      const fetch = await toEnd(fetchOf(source, { lanes: 1 }));

      assert.equal(source.asked, 10);
      assert.deepEqual(
        clock.sleeps.map((pause) => Math.round(pause)),
        [375, 750, 1500, 3000, 6000, 12_000, 22_500, 22_500, 22_500],
      );
      assert.deepEqual(
        fetch.unread.map(({ range, reason }) => [range, reason?.message]),
        [[allTime, 'Busy.']],
      );
    });

    it('resumes by time if the service has forgotten the page token', async () => {
      const events = byTime([...evenly(300), ...evenly(300, 2000)]);
      const source = new MemorySource(events, 20);
      source.beforePage = (asked) => {
        if (asked > 3 && asked % 4 === 0) {
          throw new HumanError('Too old.', 'retry', { nature: 'pageTokenLost' });
        }
      };

      const fetch = await toEnd(fetchOf(source));

      assert.deepEqual(fetch.unread, []);
      assert.deepEqual(await cachedEvents(cache), events);
    });

    it('tries new credentials once, and keeps the events fetched before', async () => {
      const events = evenly(400);
      const source = new MemorySource(events, 20);
      const expired = () => new HumanError('Sign in.', 'signIn', { nature: 'signIn' });
      source.beforePage = (asked) => {
        if (asked === 10) throw expired();
        if (asked > 16) throw expired();
      };

      const fetch = await toEnd(fetchOf(source, { lanes: 1 }));

      const kept = await cachedEvents(cache);
      assert.equal(source.asked, 18);
      assert.ok(kept.length >= 15 * 20 - 20);
      const missing = fetch.unread;
      assert.equal(missing[0]?.reason?.message, 'Sign in.');
      const told = events.filter((event) =>
        missing.some(({ range }) => event.timestamp >= range.from && event.timestamp < range.to),
      );
      assert.deepEqual(byTime([...kept, ...told]), events);
    });
  });

  describe('when the disk fills up', () => {
    it('stops with a message, keeps what was written and reports what is missing', async () => {
      const events = evenly(2000);
      const window = scratch.other({ files: fullAfter(6000) });
      const full = await window.open(['full']);
      const source = new MemorySource(events, 20);

      const fetch = await toEnd(
        fetchOf(source, { cache: window, streams: [{ stream, cache: full }] }),
      );

      const kept = await cachedEvents(full);
      assert.ok(kept.length > 100 && kept.length < 600, `${kept.length} kept`);
      assert.match(fetch.unread[0]?.reason?.message ?? '', /^The disk is full/);
      const told = events.filter((event) =>
        fetch.unread.some(
          ({ range }) => event.timestamp >= range.from && event.timestamp < range.to,
        ),
      );
      assert.deepEqual(byTime([...kept, ...told]), events);
      assert.ok(source.asked < 90, 'the requests stop');
    });

    it('evicts old streams first, whichever request finds the disk full', async () => {
      const files = fullAfter(6000);
      let looks = 0;
      const window = scratch.other({
        files: {
          ...files,
          list: async (folder) => {
            // The second lane finds that the first has already evicted everything.
            const isLate = folder === scratch.folder && files.isFull() && looks++ > 0;
            if (isLate) await until('there is room again', () => !files.isFull());
            return nodeCacheFiles.list(folder);
          },
          remove: async (path) => {
            await nodeCacheFiles.remove(path);
            files.makeRoom(1e6);
          },
        },
      });
      await toEnd(fetchOf(new MemorySource(evenly(10), 20)));
      scratch.cache.release(cache);
      clock.time += 3_600_000;
      const fresh = await window.open(['fresh']);

      const fetch = await toEnd(
        fetchOf(new MemorySource(evenly(2000), 20), {
          cache: window,
          streams: [{ stream, cache: fresh }],
        }),
      );

      assert.deepEqual(fetch.unread, []);
      assert.equal((await cachedEvents(fresh)).length, 2000);
      assert.deepEqual(await cachedEvents(await window.open(['stream'])), []);
    });
  });
});
