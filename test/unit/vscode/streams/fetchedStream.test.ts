import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { FetchedStream } from '../../../../src/vscode/streams/fetchedStream';
import { maxLateMs } from '../../../../src/sources/fetch/refetchPlan';
import { HumanError } from '../../../../src/sources/humanError';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { settleMs } from '../../../../src/sources/cache/streamCache';
import { EagerClock } from '../../../fixtures/eagerClock';
import { MemorySource } from '../../sources/fetch/memorySource';
import { scratchCache, type ScratchCache } from '../../sources/fetch/scratchCache';
import { createStreamStore, FakeWorkspaceState } from './fakeStreamStore';
import { startMs, nowMs, address, events, emptyListings, text } from './storedEvents';

describe('a stream that is open', () => {
  let clock: EagerClock;
  let scratch: ScratchCache;
  let state: FakeWorkspaceState;
  let store: ReturnType<typeof createStreamStore>;
  beforeEach(async () => {
    clock = new EagerClock(nowMs);
    scratch = await scratchCache(clock);
    state = new FakeWorkspaceState();
    store = createStreamStore(scratch.cache, state, clock);
  });
  afterEach(async () => {
    await store.waitForWrites().catch(() => undefined); // tests that depend on it have awaited it
    await scratch.remove();
  });

  const open = (source: LogSource): FetchedStream =>
    new FetchedStream(
      address,
      () => source,
      store,
      () => clock.nowMs(),
    );
  /** Closes the window and reopens it after a delay. */
  const reopen = async (laterMs = 0): Promise<void> => {
    await store.waitForWrites();
    clock.time += laterMs;
    store = createStreamStore(scratch.other(), state, clock);
  };

  it('requests a small first page, and full pages after that', async () => {
    const stored = events(3500);
    const fetched = open(new MemorySource(stored, 2000));
    await fetched.load();
    assert.equal(fetched.text, text(stored.slice(-250)));
    assert.equal(await fetched.loadOlder(), 2000);
    assert.equal(await fetched.loadOlder(), 1250);
    assert.equal(fetched.text, text(stored));
  });

  describe('whose first page is not full', () => {
    it('is whole only once a second request has said so, and after a reload too', async () => {
      const source = new MemorySource(events(20), 2000);
      const fetched = open(source);
      await fetched.load();
      assert.deepEqual([fetched.hasOlder, source.requestCount], [true, 1]);
      assert.equal(await fetched.checkStart(), true);
      assert.deepEqual([fetched.hasOlder, source.requestCount], [false, 2]);
      await reopen();
      const restored = open(source);
      await restored.load();
      assert.deepEqual([restored.hasOlder, restored.text], [false, text(events(20))]);
    });

    it('stays a part if there are older events, asks once, and loses none of them', async () => {
      const source = new MemorySource(events(20), 7);
      const fetched = open(source);
      await fetched.load();
      for (let time = 0; time < 2; time++) assert.equal(await fetched.checkStart(), false);
      assert.deepEqual([fetched.hasOlder, fetched.eventCount, source.requestCount], [true, 7, 2]);
      while ((await fetched.loadOlder()) > 0);
      assert.equal(fetched.text, text(events(20)));
    });

    it('stays a part after an empty page that is not the last', async () => {
      const source = new MemorySource(events(20), 7);
      const fetched = open({
        ...emptyListings,
        async *read(stream, options) {
          if (options.from !== undefined) yield { events: [], next: options.from };
          yield* source.read(stream, options);
        },
      });
      await fetched.load();
      assert.deepEqual([await fetched.checkStart(), fetched.hasOlder], [false, true]);
    });

    it('stays a part if that request fails, and can ask again after a reload', async () => {
      const source = new MemorySource(events(20), 2000);
      const fetched = open(source);
      await fetched.load();
      source.beforePage = () => Promise.reject(new HumanError('Not now.'));
      await assert.rejects(fetched.checkStart(), /Not now/);
      assert.deepEqual([fetched.hasOlder, fetched.notice], [true, undefined]);
      source.beforePage = () => undefined;
      await reopen();
      const restored = open({
        ...emptyListings,
        // As `StreamPager` does, this passes on a single empty page only if it is the last.
        async *read(stream, options) {
          for await (const page of source.read(stream, options))
            if (page.events.length > 0 || page.next === undefined) yield page;
        },
      });
      await restored.load();
      assert.equal(await restored.checkStart(), true);
      assert.equal(restored.text, text(events(20)));
    });

    it('fetches newer events while that request waits, which ends with the tab', async () => {
      const source = new MemorySource(events(20), 2000);
      const fetched = open(source);
      await fetched.load();
      let answer = (): void => undefined;
      const held = new Promise<void>((resolve) => (answer = resolve));
      source.beforePage = (page) => (page === 2 ? held : undefined);
      const checked = fetched.checkStart();
      source.add(events(1, 20));
      assert.equal(await fetched.loadNewer(), 1);
      fetched.stopFetching();
      answer();
      await assert.rejects(checked, { name: 'AbortError' });
      assert.equal(await fetched.checkStart(), true);
      assert.equal(fetched.text, text(events(21)));
    });

    it('ignores the answer once that request alone was stopped, and can ask again', async () => {
      const source = new MemorySource(events(20), 2000);
      const fetched = open(source);
      await fetched.load();
      source.add(events(1, 20));
      const checked = fetched.checkStart();
      const added = fetched.loadNewer();
      fetched.stopStartCheck();
      await assert.rejects(checked, { name: 'AbortError' });
      assert.deepEqual([await added, fetched.hasOlder], [1, true]);
      assert.equal(await fetched.checkStart(), true);
    });
  });

  describe('that has older pages', () => {
    it('asks once after each of them whether it is whole', async () => {
      const source = new MemorySource(events(1000), 500);
      const fetched = open(source);
      await fetched.load();
      await fetched.loadOlder();
      for (let time = 0; time < 2; time++) assert.equal(await fetched.checkStart(), false);
      assert.deepEqual([fetched.hasOlder, source.requestCount], [true, 3]);
      await fetched.loadOlder();
      assert.equal(await fetched.checkStart(), true);
      assert.deepEqual([fetched.hasOlder, fetched.text], [false, text(events(1000))]);
    });

    it('asks after a reload if it had no answer yet', async () => {
      const source = new MemorySource(events(400), 500);
      const fetched = open(source);
      await fetched.load();
      await fetched.loadOlder();
      await reopen();
      const restored = open({
        ...emptyListings,
        async *read(stream, options) {
          for await (const page of source.read(stream, options))
            if (page.events.length > 0 || page.next === undefined) yield page;
        },
      });
      await restored.load();
      assert.equal(await restored.checkStart(), true);
      assert.equal(restored.text, text(events(400)));
    });
  });

  it('does not look for its start after a full first page', async () => {
    const source = new MemorySource(events(250), 2000);
    const fetched = open(source);
    await fetched.load();
    assert.deepEqual([await fetched.checkStart(), source.requestCount], [false, 1]);
  });

  it('adds newer events without duplicates or omissions', async () => {
    const stored = events(50);
    // Two identical events, and others in the same millisecond.
    const last = stored[49]!;
    stored.push({ ...last }, { ...last, message: 'beside it' });
    const source = new MemorySource(stored, 7);
    const fetched = open(source);
    await fetched.load();
    const before = fetched.eventCount;
    assert.equal(await fetched.loadNewer(), 0);
    const changedBefore = fetched.changedMs;

    const later = [{ ...last, message: 'late beside it' }, ...events(20, 50)];
    source.add(later);
    assert.equal(await fetched.loadNewer(), later.length);
    assert.equal(fetched.eventCount, before + later.length);
    assert.ok(fetched.text.endsWith(text(later)));
    assert.ok(fetched.changedMs > changedBefore);
    assert.equal(await fetched.loadNewer(), 0);

    while ((await fetched.loadOlder()) > 0);
    assert.equal(fetched.text, text([...stored, ...later]));
  });

  it('keeps the pages fetched before a failure, and resumes from there', async () => {
    const source = new MemorySource(events(7), 7);
    const fetched = open(source);
    await fetched.load();
    source.add(events(300, 7));
    const lastGoodPage = source.requestCount + 5;
    source.beforePage = (page) => {
      if (page > lastGoodPage) throw new HumanError('Not now.');
    };
    await assert.rejects(fetched.loadNewer(), /Not now/);
    assert.ok(fetched.eventCount > 7 && fetched.eventCount < 307);
    source.beforePage = () => undefined;
    await fetched.loadNewer();
    assert.equal(fetched.text, text(events(307)));
  });

  it('finishes catching up even if new events keep arriving', async () => {
    const source = new MemorySource(events(1), 7);
    const fetched = open(source);
    await fetched.load();
    source.add(events(50, 1));
    source.requestCount = 0;
    source.beforePage = (page) => {
      if (page > 100) throw new HumanError('It goes on and on.');
      clock.time += 100;
      if (page > 8) source.add([{ timestamp: startMs + 50_000 + page * 100, message: `${page}` }]);
    };
    assert.ok((await fetched.loadNewer()) > 50);
    source.beforePage = () => undefined;
    await fetched.loadNewer();
    const [first, ...others] = fetched.text.split('\n\n').slice(0, -1);
    assert.equal(first, 'event 0');
    assert.equal(new Set(others).size, others.length);
    assert.ok(others.length > 50);
  });

  it('adds its first events after being opened empty', async () => {
    const source = new MemorySource([], 7);
    const fetched = open(source);
    await fetched.load();
    assert.equal(fetched.text, '');
    source.add(events(3));
    assert.equal(await fetched.loadNewer(), 3);
    assert.equal(fetched.text, text(events(3)));
  });

  it('finds older events by time when the page token has expired', async () => {
    const twins = { timestamp: startMs + 40_000, message: 'twin' };
    const stored = [...events(40), twins, twins, twins, ...events(60, 40)];
    const source = new MemorySource(stored, 7);
    const fetched = open({
      ...emptyListings,
      read: (stream, options) => {
        if (options.from === undefined) return source.read(stream, options);
        throw new HumanError('The page is not known any more.', 'retry', {
          nature: 'pageTokenLost',
        });
      },
    });
    await fetched.load();
    while ((await fetched.loadOlder()) > 0);
    assert.equal(fetched.text, text(stored));
    await reopen();
    const again = open(source);
    await again.load();
    assert.equal(again.text, text(stored));
  });

  describe('after a reload of its window', () => {
    // Events over 14 days and an hour old are cached for good. Only the last of these are newer.
    beforeEach(() => {
      clock.time = startMs + 97_500 + settleMs + maxLateMs;
    });

    it('shows the same events as before, and requests only new ones', async () => {
      const source = new MemorySource(events(100), 7);
      const before = open(source);
      await before.load();
      await before.loadOlder();
      await before.loadOlder();
      await reopen(10_000);
      source.add(events(3, 100));
      source.requestCount = 0;

      const after = open(source);
      await after.load();

      assert.equal(after.text, text(events(24, 79)));
      assert.ok(source.requestCount <= 6, `${source.requestCount} pages`);
      assert.equal(after.missing, undefined);
      assert.equal(after.hasOlder, true);
      while ((await after.loadOlder()) > 0);
      assert.equal(after.text, text(events(103)));
    });

    it('shows the whole stream if it was fully loaded before', async () => {
      const source = new MemorySource(events(30), 7);
      const before = open(source);
      await before.load();
      while ((await before.loadOlder()) > 0);
      await reopen();
      const after = open(source);
      await after.load();
      assert.equal(after.text, text(events(30)));
      assert.equal(after.hasOlder, false);
    });

    it('has the events that came in while it was open', async () => {
      const source = new MemorySource(events(60), 7);
      const before = open(source);
      await before.load();
      source.add(events(40, 60));
      await before.loadNewer();
      await reopen();
      source.requestCount = 0;
      const after = open(source);
      await after.load();
      assert.equal(after.text, before.text);
      assert.ok(source.requestCount <= 6, `${source.requestCount} pages`);
    });

    it('shows cached events when offline, says what is missing, and fetches it later', async () => {
      const source = new MemorySource(events(100), 7);
      const before = open(source);
      await before.load();
      await before.loadOlder();
      await reopen();
      source.add(events(3, 100));
      source.beforePage = () => {
        throw new HumanError('There is no network.');
      };
      const after = open(source);
      await after.load();
      assert.equal(after.text, text(events(14, 86).slice(1)));
      assert.match(after.missing ?? '', /not fully read\. There is no network\. Missing: /);

      source.beforePage = () => undefined;
      await after.loadNewer();
      assert.equal(after.text, text(events(17, 86)));
      assert.equal(after.missing, undefined);
    });

    it('fetches the same events again if its cache was deleted', async () => {
      const source = new MemorySource(events(100), 10);
      const before = open(source);
      await before.load();
      await before.loadOlder();
      await store.waitForWrites();
      await rm(scratch.folder, { recursive: true });
      await reopen();
      const after = open(source);
      await after.load();
      assert.equal(after.text, before.text);
      assert.equal(after.missing, undefined);
    });

    it('begins at its newest page if its tab was closed', async () => {
      const source = new MemorySource(events(100), 7);
      const before = open(source);
      await before.load();
      await before.loadOlder();
      store.extents.forget(address);
      await reopen();
      const after = open(source);
      await after.load();
      assert.equal(after.text, text(events(7, 93)));
    });

    it('begins at its newest page if its tab was closed during a fetch', async () => {
      const source = new MemorySource(events(60), 20);
      const fetched = open(source);
      await fetched.load();
      const older = fetched.loadOlder();
      fetched.close();
      await older;
      await reopen();

      const again = open(source);
      await again.load();

      assert.equal(again.eventCount, 20);
    });

    it('begins at its newest page if nothing is cached and the earlier view is too large to fetch @slow', async () => {
      const big = 'x'.repeat(1_000_000);
      const stored = events(60).map((event) => ({ ...event, message: event.message + big }));
      const source = new MemorySource(stored, 2);
      store.extents.remember(address, 0);
      const fetched = open(source);
      await fetched.load();
      assert.equal(fetched.text, text(stored.slice(-2)));
    });
  });

  it('finds very late events when a range is fetched again', async () => {
    const stored = [...events(40), ...events(55, 45)];
    const source = new MemorySource(stored, 7);
    const fetched = open(source);
    await fetched.load();
    while ((await fetched.loadOlder()) > 0);
    await store.waitForWrites();
    source.add(events(5, 40));
    clock.time += 1000;
    const part = { from: startMs + 39_000, to: startMs + 45_001 };
    source.requestCount = 0;
    assert.equal(await fetched.fetchAgain(part), 5);
    assert.ok(source.requestCount <= 8, `${source.requestCount} pages`);
    assert.equal(fetched.text, text(events(100)));
    assert.equal(await fetched.fetchAgain(part), 0);

    source.beforePage = () => {
      throw new HumanError('Not now.');
    };
    await assert.rejects(fetched.fetchAgain(part), /Not now/);
    assert.equal(fetched.text, text(events(100)));
  });

  it('fails to fetch a range again if the result is too large to compare', async () => {
    const fetched = open(new MemorySource(events(20), 20));
    await fetched.load();
    await store.waitForWrites();
    const { read } = store;
    Object.assign(store, {
      read: async (...args: Parameters<typeof read>) => ({
        ...(await read(...args)),
        isTooLong: true,
      }),
    });
    const part = { from: startMs, to: startMs + 1 };
    await assert.rejects(fetched.fetchAgain(part), /more than one document holds/);
    assert.equal(fetched.text, text(events(20)));
  });

  it('is read even if its pages cannot be cached', async () => {
    const files = {
      ...nodeCacheFiles,
      append: () => Promise.reject(Object.assign(new Error('no space'), { code: 'ENOSPC' })),
    };
    store = createStreamStore(scratch.other({ files }), state, clock);
    const fetched = open(new MemorySource(events(100), 7));
    await fetched.load();
    while ((await fetched.loadOlder()) > 0);
    assert.equal(fetched.text, text(events(100)));
    await assert.rejects(store.waitForWrites(), /no space/);
  });
});
