import assert from 'node:assert/strict';
import { RangeReader } from '../../../../src/sources/fetch/rangeReader';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { endOfTimeMs } from '../../../../src/sources/model/timeRange';
import { EagerClock } from '../../../fixtures/eagerClock';
import { MemorySource } from './memorySource';
import { scratchCache, stream, type ScratchCache } from './scratchCache';

const startMs = 1_750_000_000_000;
const hourMs = 3_600_000;
const key = ['a'];

function events(from: number, count: number, step = 60_000, text = ''): StoredEvent[] {
  return Array.from({ length: count }, (_, index) => ({
    timestamp: from + index * step,
    message: `event ${from + index * step}${text}`,
  }));
}

describe('the range reader', () => {
  let clock: EagerClock;
  let scratch: ScratchCache;
  beforeEach(async () => {
    clock = new EagerClock(startMs);
    scratch = await scratchCache(clock, { limit: () => 1e9 });
  });
  afterEach(() => scratch.remove());

  const reader = (): RangeReader => new RangeReader(scratch.cache, clock, () => 0.5);

  it('reports every unread part of a range that is too large for a document @slow', async () => {
    const stored = events(startMs, 120, 1000, 'x'.repeat(1_000_000));
    const source = new MemorySource(stored, 2);
    const range = { from: startMs, to: startMs + 120_000 };

    const {
      events: loaded,
      isTooLong,
      unread,
    } = await reader().read({ source, stream, key, range });

    assert.equal(isTooLong, true);
    assert.ok(loaded.length > 30 && loaded.length <= 48, `${loaded.length} events`);
    const times = new Set(loaded.map(({ timestamp }) => timestamp));
    for (const { timestamp } of stored) {
      const isNamed = unread.some(({ range: { from, to } }) => timestamp >= from && timestamp < to);
      assert.ok(times.has(timestamp) || isNamed, `${timestamp} is missing and not named`);
    }
    for (const { reason } of unread) assert.match(reason?.message ?? '', /48 MB/);
  });

  for (const [what, aheadMs] of [
    ['ahead of', 2 * hourMs],
    ['behind', -2 * hourMs],
  ] as const) {
    it(`finds new events when the local clock is hours ${what} the service’s`, async () => {
      const log = events(startMs - hourMs, 60);
      const source = Object.assign(new MemorySource(log, 100), { clockAhead: -aheadMs });
      const range = { from: startMs - hourMs, to: endOfTimeMs };
      const counts: number[] = [];
      let time = startMs; // service clock
      for (const later of [0, hourMs / 2, 12 * hourMs]) {
        if (later === hourMs / 2) source.add(events(startMs, 30));
        time += later;
        clock.time = time + aheadMs;
        const { events: loaded, unread } = await reader().read({ source, stream, key, range });
        counts.push(loaded.length);
        assert.deepEqual(unread, []);
      }
      assert.deepEqual(counts, [60, 90, 90]);
    });
  }

  it('keeps the cache bounded when a log is read repeatedly @slow', async () => {
    const range = { from: startMs - hourMs, to: endOfTimeMs };
    const source = new MemorySource(events(startMs - hourMs, 60, 60_000, 'x'.repeat(1000)), 100);
    let loaded: readonly StoredEvent[] = [];
    for (let look = 0; look < 100; look++) {
      ({ events: loaded } = await reader().read({ source, stream, key, range }));
      source.add(events(clock.time, 1, 1, 'x'.repeat(1000)));
      clock.time += 60_000;
    }
    assert.equal(new Set(loaded.map(({ timestamp }) => timestamp)).size, 159);
    assert.equal(loaded.length, 159);
    const cache = await scratch.cache.open(key);
    assert.ok(cache.bytes < 30 * 62_000, `${cache.bytes} bytes of a log of 62 kB an hour`);
  });

  it('returns its events even if cleaning up the cache fails', async () => {
    const source = new MemorySource(events(startMs - hourMs, 60), 100);
    scratch.cache.sweep = () => Promise.reject(new Error('no space'));
    const range = { from: startMs - hourMs, to: startMs };
    const { events: loaded, unread } = await reader().read({ source, stream, key, range });
    assert.deepEqual([loaded.length, unread], [60, []]);
  });

  it('blames another window, not a cancellation, for events that the window evicted', async () => {
    const range = { from: startMs - 1000 * hourMs, to: startMs - 900 * hourMs };
    const source = new MemorySource(events(range.from, 100, hourMs), 100);
    await reader().read({ source, stream, key, range });
    source.beforePage = async () => {
      const otherWindow = await scratch.other().open(key);
      for (const segment of otherWindow.segmentsOutside([])) await otherWindow.remove(segment);
    };
    const longer = { from: range.from, to: range.to + hourMs };
    const { unread } = await reader().read({ source, stream, key, range: longer });
    assert.ok(unread.length > 0);
    for (const { reason } of unread) assert.match(reason?.message ?? '', /^Another window/);
  });

  it('completes a long read while the same stream is opened repeatedly', async () => {
    const stored = events(startMs - 1000 * hourMs, 600, hourMs);
    const source = new MemorySource(stored, 7);
    const one = reader();
    const range = { from: startMs - 1000 * hourMs, to: startMs };
    const done = { is: false };
    const long = one.read({ source, stream, key, range }).finally(() => (done.is = true));
    while (!done.is) {
      const short = { from: range.from, to: range.from + hourMs };
      await one.read({ source, stream, key, range: short });
    }
    const { events: loaded, unread } = await long;
    assert.equal(loaded.length, 600);
    assert.deepEqual(unread, []);
  });
});
