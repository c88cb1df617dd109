import assert from 'node:assert/strict';
import { appendFile, chmod, readdir, stat, truncate, utimes, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { HumanError } from '../../../../src/sources/humanError';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { type EventCache, openEventCache } from '../../../../src/sources/cache/eventCache';
import { nodeCacheFiles, type CacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { settleMs, StreamCache } from '../../../../src/sources/cache/streamCache';
import { allTime } from '../../../../src/sources/model/timeRange';
import { EagerClock } from '../../../fixtures/eagerClock';
import { skipOnWindows } from '../../../host/skips';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { scratchCache, cachedEvents, type ScratchCache } from '../fetch/scratchCache';

const nowMs = 1_750_000_000_000;

function events(first: number, count: number, text = 'event'): StoredEvent[] {
  return Array.from({ length: count }, (_, index) => ({
    timestamp: first + index,
    message: `${text} ${first + index} é🔑`,
  }));
}

async function write(cache: StreamCache, from: number, to: number, text?: string, readAt = nowMs) {
  const writer = cache.createWriter(readAt);
  await writer.add(events(from, to - from, text), { from, to });
  await cache.commit(writer);
}

describe('the cache', () => {
  let clock: EagerClock;
  let scratch: ScratchCache;
  let cache: EventCache;

  beforeEach(async () => {
    clock = new EagerClock(nowMs);
    scratch = await scratchCache(clock, { limit: () => 2500 });
    ({ cache } = scratch);
  });
  afterEach(() => scratch.remove());

  const names = async (stream: StreamCache): Promise<string[]> =>
    readdir(stream.folder).catch(() => []);

  it('fetches a segment again if it fails its checksum', async () => {
    const stream = await cache.open(['a']);
    await write(stream, 0, 10);
    const text = (await names(stream)).find((name) => name.endsWith('.text'));
    await writeFile(path.join(stream.folder, text!), 'x', { flag: 'r+' });
    assert.deepEqual((await scratch.other().open(['a'])).rangesToFetch(allTime), [allTime]);
  });

  it('makes the window’s folder private, even if an earlier version created it', async function () {
    skipOnWindows(this, 'permissions');
    const root = await temporaryFolder('private');
    await chmod(root.path, 0o755);
    await write(await openEventCache(root.path, () => 1e6).open(['a']), 0, 10);
    assert.equal((await stat(root.path)).mode & 0o777, 0o700);
    await root.remove();
  });

  it('refuses a page that would leave a hole in its segment', async () => {
    const writer = (await cache.open(['a'])).createWriter(nowMs);
    await writer.add(events(0, 10), { from: 0, to: 10 });
    await assert.rejects(writer.add(events(20, 10), { from: 20, to: 30 }), /not adjacent/);
  });

  it('keeps texts unchanged, whichever direction the pages are written in', async () => {
    const stream = await cache.open(['a']);
    const writer = stream.createWriter(nowMs);
    await writer.add(events(30, 5), { from: 30, to: 40 });
    await writer.add(events(20, 10), { from: 20, to: 30 });
    await writer.add([], { from: 5, to: 20 });
    await writer.add(events(0, 3), { from: 0, to: 5 });
    await stream.commit(writer);

    assert.deepEqual(await cachedEvents(stream), [...events(0, 3), ...events(20, 15)]);
    assert.deepEqual(await cachedEvents(stream, { from: 2, to: 22 }), [
      ...events(2, 1),
      ...events(20, 2),
    ]);
    assert.deepEqual(stream.cachedRanges(allTime), [{ from: 0, to: 40 }]);
  });

  it('continues reading when another process replaces a segment', async () => {
    // Several batches, which end inside a millisecond.
    const all = events(0, 900, 'x'.repeat(1000)).map((event, at) => ({
      ...event,
      timestamp: Math.floor(at / 7),
    }));
    const range = { from: 0, to: 200 };
    const stream = await cache.open(['a']);
    await stream.add(all, range, nowMs);
    const other = new StreamCache(
      nodeCacheFiles,
      stream.folder,
      () => 'other',
      () => nowMs,
    );
    const read: StoredEvent[] = [];
    for await (const batch of stream.events(allTime)) {
      if (read.length === 0) {
        await other.refresh();
        await other.add(all, range, nowMs + 1);
        await other.sweep();
      }
      read.push(...batch);
    }
    assert.equal(
      (await names(stream)).filter((name) => name.endsWith('.text')).join(),
      'other.text',
    );
    assert.deepEqual(read, all);
  });

  it('does not join halves of a surrogate pair across two events', async () => {
    const stream = await cache.open(['a']);
    const halves = ['a\ud83d', '\udd11b'].map((message, index) => ({ timestamp: index, message }));
    const writer = stream.createWriter(nowMs);
    await writer.add(halves, { from: 0, to: 2 });
    await stream.commit(writer);
    const texts = (await cachedEvents(stream)).map(({ message }) => message);
    assert.deepEqual(texts, ['a\ufffd', '\ufffdb']);
  });

  it('returns no events of a segment before it is committed', async () => {
    const stream = await cache.open(['a']);
    const writer = stream.createWriter(nowMs);
    await writer.add(events(0, 5), { from: 0, to: 5 });

    assert.deepEqual(await cachedEvents(stream), []);
    assert.deepEqual(await cachedEvents(await scratch.other().open(['a'])), []);
  });

  it('prefers the latest read where two windows overlap, and duplicates no event', async () => {
    const here = await cache.open(['a']);
    const there = await scratch.other().open(['a']);
    await write(here, 0, 20, 'here', nowMs);
    await write(there, 10, 30, 'there', nowMs + 1);
    await write(here, 15, 17, 'again', nowMs + 2);

    await here.refresh();

    assert.deepEqual(await cachedEvents(here), [
      ...events(0, 10, 'here'),
      ...events(10, 5, 'there'),
      ...events(15, 2, 'again'),
      ...events(17, 13, 'there'),
    ]);
  });

  it('fetches a range again if it was read before it had settled', async () => {
    const stream = await cache.open(['a']);
    const writer = stream.createWriter(nowMs);
    await writer.add([], { from: 0, to: nowMs });
    await stream.commit(writer);

    assert.deepEqual(stream.rangesToFetch({ from: 0, to: nowMs }), [
      { from: nowMs - settleMs, to: nowMs },
    ]);
    assert.deepEqual(stream.cachedRanges({ from: 0, to: nowMs }), [{ from: 0, to: nowMs }]);
  });

  it('treats a truncated text file as missing', async () => {
    const stream = await cache.open(['a']);
    await write(stream, 0, 20);
    const text = (await names(stream)).find((name) => name.endsWith('.text'));
    await truncate(path.join(stream.folder, text!), 10);

    const other = await scratch.other().open(['a']);

    assert.deepEqual(other.cachedRanges(allTime), []);
  });

  it('deletes segments that newer ones have replaced', async () => {
    const stream = await cache.open(['a']);
    await write(stream, 5, 10, 'old', nowMs);
    await write(stream, 0, 20, 'new', nowMs + 1);

    await stream.sweep();

    assert.equal((await names(stream)).length, 3); // text, index and `used` marker
    assert.deepEqual(await cachedEvents(stream), events(0, 20, 'new'));
  });

  it('evicts the least recently used stream, but none that is in use', async () => {
    for (const name of ['old', 'older', 'open']) {
      clock.time = nowMs + { old: 2, older: 1, open: 0 }[name]!;
      const stream = await cache.open([name]);
      await write(stream, 0, 30);
      if (name !== 'open') cache.release(stream);
    }
    clock.time = nowMs + 3_600_000;

    await cache.makeRoom();

    const cachedCount = async (name: string) =>
      (await cachedEvents(await scratch.other().open([name]))).length;
    assert.deepEqual(
      [await cachedCount('old'), await cachedCount('older'), await cachedCount('open')],
      [30, 0, 30],
    );
  });

  it('evicts parts of an open stream only outside the range being read', async () => {
    const range = { from: 100, to: 130 };
    const stream = await cache.open(['a'], range);
    for (const [index, from] of [0, 30, 60, 100].entries()) {
      await write(stream, from, from + 30, 'event', nowMs + index);
    }

    await cache.makeRoom();

    assert.deepEqual(stream.cachedRanges(allTime), [{ from: 60, to: 90 }, range]);
    const other = await scratch.other().open(['a']);
    assert.deepEqual(await cachedEvents(other), [...events(60, 30), ...events(100, 30)]);
  });

  it('evicts a stream as soon as it has been released', async () => {
    for (const name of ['old', 'new']) {
      clock.time += 1000;
      const stream = await cache.open([name]);
      await write(stream, 0, 50);
      cache.release(stream);
    }
    await cache.makeRoom();
    const cachedCount = async (name: string) =>
      (await cachedEvents(await scratch.other().open([name]))).length;
    assert.deepEqual([await cachedCount('old'), await cachedCount('new')], [0, 50]);
  });

  it('does not evict a released stream that another window is writing to', async () => {
    const stream = await cache.open(['a']);
    await write(stream, 0, 100);
    const writer = (await scratch.other().open(['a'])).createWriter(nowMs);
    await writer.add(events(100, 5), { from: 100, to: 105 });
    cache.release(stream);
    await assert.rejects(cache.makeRoom(), HumanError);
    await writer.commit();
    const { length } = await cachedEvents(await scratch.other().open(['a']));
    assert.equal(length, 105);
  });

  it('keeps a segment that is committed during a refresh', async () => {
    let onListed = (): void => undefined;
    let goOn = (): void => undefined;
    const isListed = new Promise<void>((resolve) => (onListed = resolve));
    const mayGoOn = new Promise<void>((resolve) => (goOn = resolve));
    let isSlow = false;
    const files: CacheFiles = {
      ...nodeCacheFiles,
      list: async (folder) => {
        const names = await nodeCacheFiles.list(folder);
        if (isSlow) {
          onListed();
          await mayGoOn;
        }
        return names;
      },
    };
    const stream = await scratch.other({ files }).open(['a']);
    await write(stream, 0, 10);
    isSlow = true;
    const refreshing = stream.refresh();
    await isListed;
    await write(stream, 10, 20);
    goOn();
    await refreshing;
    assert.deepEqual(stream.cachedRanges(allTime), [{ from: 0, to: 20 }]);
  });

  it('does not evict a stream that another window has just used', async () => {
    const other = scratch.other();
    await write(await other.open(['a']), 0, 50);
    await write(await cache.open(['b']), 0, 50);

    await assert.rejects(cache.makeRoom(), (error) => {
      assert.ok(error instanceof HumanError);
      assert.match(error.message, /allows 0 MB/);
      return true;
    });
    assert.equal((await cachedEvents(await other.open(['a']))).length, 50);
  });

  it('deletes the leftover files of a killed window after a day', async () => {
    const stream = await cache.open(['a']);
    await write(stream, 0, 3);
    const leftovers = ['killed.text', '0_1_2_3_4_x.index.part'].map((name) =>
      path.join(stream.folder, name),
    );
    for (const file of leftovers) {
      await writeFile(file, '');
      await appendFile(file, 'half');
      await utimes(file, nowMs / 1000, nowMs / 1000);
    }

    await cache.makeRoom();
    assert.equal((await names(stream)).length, 5);
    clock.time += 2 * 86_400_000;
    await cache.makeRoom();

    assert.equal((await names(stream)).length, 3);
    assert.deepEqual(await cachedEvents(stream), events(0, 3));
  });
});
