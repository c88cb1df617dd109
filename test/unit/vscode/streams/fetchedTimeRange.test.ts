import assert from 'node:assert/strict';
import { readdir, rm } from 'node:fs/promises';
import * as path from 'node:path';
import { defaultColumns } from '../../../../src/log/export/decodedColumns';
import { buildDecodedView } from '../../../../src/answers/decoded/viewBuilder';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { FetchedTimeRange } from '../../../../src/vscode/streams/fetchedTimeRange';
import { RangeReader, type RangeRead } from '../../../../src/sources/fetch/rangeReader';
import { HumanError } from '../../../../src/sources/humanError';
import type { EventCache } from '../../../../src/sources/cache/eventCache';
import { EagerClock } from '../../../fixtures/eagerClock';
import { MemorySource } from '../../sources/fetch/memorySource';
import { scratchCache, stream, type ScratchCache } from '../../sources/fetch/scratchCache';
import { startMs, nowMs, address, events, login, text } from './storedEvents';
import { createStreamStore, FakeWorkspaceState } from './fakeStreamStore';

describe('a time range of a stream', () => {
  let clock: EagerClock;
  let scratch: ScratchCache;
  beforeEach(async () => {
    clock = new EagerClock(nowMs);
    scratch = await scratchCache(clock);
  });
  afterEach(() => scratch.remove());

  const range = { from: startMs + 10_000, to: startMs + 40_000 };
  const rangeOf = (
    source: MemorySource,
    cache = scratch.cache,
    name = stream.name,
    read: Partial<RangeRead> = {},
  ): FetchedTimeRange => {
    const reader = new RangeReader(cache, clock, () => 0.5);
    return new FetchedTimeRange(
      { ...address, stream: name, range },
      () => source,
      {
        ...createStreamStore(cache, new FakeWorkspaceState(), clock),
        read: async (connection, options) => ({
          ...(await reader.read({ ...options, key: [connection, options.stream.name] })),
          ...read,
        }),
      },
      () => nowMs,
    );
  };

  it('is read completely, and is not requested again by the next window', async () => {
    const source = new MemorySource(events(100), 7);
    const fetched = rangeOf(source);
    await fetched.load();
    assert.equal(fetched.text, text(events(30, 10)));
    assert.equal(fetched.missing, undefined);
    const { requestCount } = source;
    const again = rangeOf(source);
    await again.load();
    assert.equal(again.text, fetched.text);
    assert.equal(source.requestCount, requestCount);
  });

  it('is fetched again by the next window if its cache was deleted', async () => {
    const source = new MemorySource(events(100), 7);
    await rangeOf(source).load();
    await rm(scratch.folder, { recursive: true });
    const again = rangeOf(source, scratch.other());
    await again.load();
    assert.equal(again.text, text(events(30, 10)));
    assert.equal(again.missing, undefined);
  });

  it('gives the same merged view after the cache of one stream is deleted', async () => {
    const sources = [
      new MemorySource(login(100, 'hsm-a'), 7),
      new MemorySource(login(100, 'hsm-b'), 7),
    ];
    const mergeRanges = async (cache: EventCache): Promise<string> => {
      const ranges = sources.map((source, index) => rangeOf(source, cache, `hsm-${index}`));
      await Promise.all(ranges.map((one) => one.load()));
      assert.deepEqual(
        ranges.map(({ missing }) => missing),
        [undefined, undefined],
      );
      const logs = ranges.map(({ text: rangeText }, index) => ({
        log: AuditLog.of(rangeText),
        name: `hsm-${index}`,
      }));
      const request = { logs, filter: {}, columns: defaultColumns, maxCharacters: Infinity };
      return atOnce(buildDecodedView(request)).text;
    };
    const before = await mergeRanges(scratch.cache);
    assert.equal(before.match(/CN_LOGIN/g)?.length, 60);
    const [cleaned = ''] = await readdir(scratch.folder);
    await rm(path.join(scratch.folder, cleaned), { recursive: true });
    for (const source of sources) source.requestCount = 0;

    assert.equal(await mergeRanges(scratch.other()), before);
    assert.equal(
      sources.filter(({ requestCount }) => requestCount > 0).length,
      1,
      'only what is gone',
    );
  });

  it('is not mistaken for the start of its stream', async () => {
    const fetched = rangeOf(new MemorySource(events(100), 7));
    await fetched.load();
    assert.equal(fetched.hasOlder, true);
    assert.equal(await fetched.loadOlder(), 0);
  });

  it('says what is missing when it is cancelled, and fetches that later', async () => {
    const source = new MemorySource(events(100), 7);
    const abort = new AbortController();
    const fetched = rangeOf(source);
    source.beforePage = (page) => {
      if (page === 3) abort.abort();
    };
    await fetched.load(abort.signal);
    assert.ok(fetched.eventCount < 30);
    assert.match(fetched.missing ?? '', /was not fully read\. It was cancelled\. Missing: 2020-/);
    await fetched.loadNewer();
    assert.equal(fetched.text, text(events(30, 10)));
    assert.equal(fetched.missing, undefined);
  });

  it('keeps its events if a later fetch fails with fewer', async () => {
    const result: Partial<RangeRead> = {};
    const fetched = rangeOf(new MemorySource(events(100), 7), scratch.cache, stream.name, result);
    await fetched.load();
    Object.assign(result, { events: events(5, 10), failure: new HumanError('No network.') });
    await assert.rejects(fetched.loadNewer(), /No network/);
    assert.equal(fetched.text, text(events(30, 10)));
  });

  it('fetches a part again on request', async () => {
    const source = new MemorySource([...events(20), ...events(70, 30)], 7);
    const fetched = rangeOf(source);
    await fetched.load();
    source.add(events(10, 20));
    await fetched.loadNewer();
    assert.equal(fetched.eventCount, 20, 'it was settled');
    clock.time += 1000;
    source.requestCount = 0;
    assert.equal(await fetched.fetchAgain({ from: startMs + 19_000, to: startMs + 30_001 }), 10);
    assert.equal(fetched.text, text(events(30, 10)));
    assert.ok(source.requestCount <= 6, `${source.requestCount} pages`);
  });

  it('fails to fetch a part again if the result is too large to compare', async () => {
    const source = new MemorySource(events(40), 7);
    const fetched = rangeOf(source, scratch.cache, stream.name, { isTooLong: true });
    await fetched.load();
    const part = { from: startMs + 19_000, to: startMs + 30_001 };
    await assert.rejects(fetched.fetchAgain(part), /more than one document holds/);
  });

  it('fails with the reason if none of it can be read', async () => {
    const source = new MemorySource(events(100), 7);
    source.beforePage = () => {
      throw new HumanError('You may not read this.');
    };
    await assert.rejects(rangeOf(source).load(), /You may not read this/);
  });
});
