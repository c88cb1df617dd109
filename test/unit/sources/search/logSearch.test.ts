import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import {
  searchableRange,
  searchLogs,
  type LogSearchRequest,
  type SearchResult,
} from '../../../../src/sources/search/logSearch';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { systemClock } from '../../../../src/sources/clock';
import { HumanError } from '../../../../src/sources/humanError';
import type { LogSource } from '../../../../src/sources/model/logSource';
import type { Cluster, StoredEvent } from '../../../../src/sources/model/logGroup';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { filterByQuery, type SearchQuery } from '../../../../src/log/cloudwatchSearch/searchQuery';
import { endOfTimeMs } from '../../../../src/sources/model/timeRange';
import { fillWithSample } from '../../../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../../../endpoint/server';
import { eagerRates } from '../../../fixtures/eagerRates';
import { listedItems } from '../../../fixtures/listedItems';
import { filterToSearch } from '../../../fixtures/filters';
import { useShortBackoff } from '../../../fixtures/shortBackoff';

const connection = { name: 'local', region: 'us-east-1' };

describe('searching a cluster', () => {
  useShortBackoff();
  const sample = new SampleSource();
  let endpoint: Endpoint;
  let source: LogSource;
  let cluster: Cluster;
  let stored: (StoredEvent & { readonly stream: string })[];
  let range: LogSearchRequest['range'];

  before(async () => {
    endpoint = await startEndpoint({ pageLimits: { events: 40 } });
    await fillWithSample(endpoint, sample);
    process.env.AWS_ACCESS_KEY_ID ??= 'test';
    process.env.AWS_SECRET_ACCESS_KEY ??= 'test';
    source = new CloudWatchSource(
      { ...connection, endpoint: endpoint.url },
      { rates: eagerRates() },
    );
    [cluster] = (await listedItems(sample.clusters())) as [Cluster];
    stored = [];
    for (const stream of await listedItems(sample.streams(cluster))) {
      for await (const { events } of sample.read(stream, { direction: 'newer' })) {
        stored.push(...events.map((event) => ({ ...event, stream: stream.name })));
      }
    }
    const times = stored.map(({ timestamp }) => timestamp);
    range = { from: Math.min(...times), to: Math.max(...times) + 1 };
  });
  afterEach(() => endpoint.faults.clear());
  after(() => endpoint.stop());

  const search = (
    query: SearchQuery,
    options: Partial<LogSearchRequest> & { signal?: AbortSignal; from?: LogSource } = {},
  ): Promise<SearchResult> =>
    searchLogs(
      options.from ?? source,
      { cluster, range, query, ...options },
      {
        clock: systemClock,
        random: () => 0,
        signal: options.signal ?? new AbortController().signal,
      },
    );
  const texts = (events: readonly (StoredEvent & { readonly stream: string })[]): string[] =>
    events.map(({ stream, timestamp, message }) => `${stream} ${timestamp} ${message}`).sort();
  const expectedTexts = (query: SearchQuery): string[] =>
    texts(filterByQuery(query, stored, ({ message }) => message));

  const queries: readonly SearchQuery[] = [
    {},
    { filter: filterToSearch({ outcomes: ['failure'] }) },
    { filter: filterToSearch({ outcomes: ['failure'], opcodes: ['CN_LOGIN'] }) },
    { filter: filterToSearch({ opcodes: ['CN_CREATE_USER', 'CN_DELETE_USER'] }) },
    { filter: filterToSearch({ categories: ['key export'] }) },
    { text: 'Public Key Handle' },
  ];
  for (const query of queries) {
    it(`finds exactly the stored events that match ${JSON.stringify(query)} @slow`, async () => {
      const { events, unread, failure } = await search(query);
      assert.deepEqual(texts(events), expectedTexts(query));
      assert.ok(events.length > 0, 'the sample has no such event');
      assert.deepEqual([unread, failure], [[], undefined]);
    });
  }

  it('returns events in time order @slow', async () => {
    const { events } = await search({});
    const times = events.map(({ timestamp }) => timestamp);
    assert.deepEqual(
      times,
      [...times].sort((one, other) => one - other),
    );
  });

  it('filters at the service with FilterLogEvents, in few requests', async () => {
    endpoint.requests.length = 0;
    await search({ filter: filterToSearch({ opcodes: ['CN_CREATE_USER'] }) });
    const operations = endpoint.requests.map(({ operation }) => operation);
    assert.ok(operations.every((operation) => operation === 'FilterLogEvents'));
    assert.ok(operations.length <= 9, `${operations.length} requests`);
  });

  it('makes one search for a short range with few events', async () => {
    const noon = Date.UTC(2026, 3, 17, 12);
    const hourRange = { from: noon, to: noon + 3_600_000 };
    endpoint.requests.length = 0;
    const { events } = await search(
      { filter: filterToSearch({ opcodes: ['CN_LOGIN'] }) },
      { range: hourRange },
    );
    const firstPageRequests = endpoint.requests.filter(
      ({ input }) => !('nextToken' in (input as object)),
    );
    assert.equal(firstPageRequests.length, 1);
    const inside = stored.filter(
      ({ timestamp }) => timestamp >= hourRange.from && timestamp < hourRange.to,
    );
    const query = { filter: filterToSearch({ opcodes: ['CN_LOGIN'] }) };
    assert.deepEqual(texts(events), texts(filterByQuery(query, inside, ({ message }) => message)));
  });

  it('splits a dense slice among its readers, and requests no part twice @slow', async () => {
    // All events lie at the end of 40 years, in one of the slices.
    const long = { from: range.from - 40 * 365 * 86_400_000, to: range.to };
    endpoint.requests.length = 0;
    const { events, unread } = await search({}, { range: long });
    assert.deepEqual(texts(events), texts(stored));
    assert.deepEqual(unread, []);
    const parts = endpoint.requests
      .map(({ input }) => input as { startTime: number; endTime: number; nextToken?: string })
      .filter(({ nextToken }) => nextToken === undefined);
    assert.ok(parts.length > 2 * 8, `${parts.length} parts`);
    const starts = new Set(parts.map(({ startTime, endTime }) => `${startTime} ${endTime}`));
    assert.equal(starts.size, parts.length);
    assert.ok(endpoint.requests.length < 8 + 3 * (stored.length / 40));
  });

  it('reports progress that never decreases and ends at 100% @slow', async () => {
    const parts: number[] = [];
    await searchLogs(
      source,
      { cluster, range, query: {} },
      {
        clock: systemClock,
        random: () => 0,
        signal: new AbortController().signal,
        onProgress: ({ part }) => parts.push(part),
      },
    );
    assert.deepEqual(
      parts,
      [...parts].sort((one, other) => one - other),
    );
    assert.ok(Math.abs((parts.at(-1) ?? 0) - 1) < 1e-9);
  });

  it('returns only the events of the requested stream', async () => {
    const stream = stored[0]?.stream ?? '';
    const { events } = await search({}, { streams: [stream] });
    assert.deepEqual(texts(events), texts(stored.filter((event) => event.stream === stream)));
  });

  it('includes the start of a range and excludes its end', async () => {
    const times = stored.map(({ timestamp }) => timestamp).sort((one, other) => one - other);
    const from = times[20] ?? 0;
    const to = times[60] ?? 0;
    const { events } = await search({}, { range: { from, to } });
    const inside = stored.filter(({ timestamp }) => timestamp >= from && timestamp < to);
    assert.deepEqual(texts(events), texts(inside));
  });

  it('finds events later than the local clock if the range has no end @slow', async () => {
    const newest = Math.max(...stored.map(({ timestamp }) => timestamp));
    const parts: number[] = [];
    const { events, unread } = await searchLogs(
      source,
      {
        cluster,
        range: searchableRange({ from: newest - 7_200_000, to: endOfTimeMs }),
        query: {},
      },
      {
        clock: { ...systemClock, nowMs: () => newest - 5 * 3_600_000 },
        random: () => 0,
        signal: new AbortController().signal,
        onProgress: ({ part }) => parts.push(part),
      },
    );
    const inside = stored.filter(({ timestamp }) => timestamp >= newest - 7_200_000);
    assert.deepEqual(texts(events), texts(inside));
    assert.deepEqual(unread, []);
    assert.ok(parts.every((part) => part >= 0 && part <= 1));
  });

  it('finds the latest failure with one request', async () => {
    const failed = { filter: filterToSearch({ outcomes: ['failure'] }) } as const;
    const [newest = assert.fail()] = filterByQuery(
      failed,
      stored,
      ({ message }) => message,
    ).toSorted((one, other) => other.timestamp - one.timestamp);
    endpoint.requests.length = 0;
    const abort = new AbortController();
    const { events } = await searchLogs(
      source,
      { cluster, range, query: failed },
      {
        clock: systemClock,
        random: () => 0,
        signal: abort.signal,
        onProgress: () => abort.abort(),
      },
    );
    assert.equal(endpoint.requests.length, 1);
    assert.equal(events.at(-1)?.message, newest.message);
  });

  it('finds events from before 2024, which CloudWatch cannot return newest first', async () => {
    const old = { logGroup: '/aws/cloudhsm/cluster-old', name: 'cluster-old', arn: undefined };
    const first = Date.UTC(2023, 11, 31);
    const last = Date.UTC(2024, 0, 2);
    const times = Array.from({ length: 200 }, (_, index) => first + index * 864_000);
    const events = times.map((timestamp, index) => ({ timestamp, message: `event ${index}` }));
    endpoint.store.seed(old.logGroup, 'hsm-a', events);
    const options = { cluster: old, range: { from: first, to: last } };
    const { events: found, unread, failure } = await search({}, options);
    assert.deepEqual([found.length, unread, failure], [200, [], undefined]);
  });

  it('finds the same events however the pages interleave the streams @slow', async () => {
    const other = await startEndpoint({
      pageLimits: { events: 40 },
      dialect: { streamsInTurn: true },
    });
    try {
      await fillWithSample(other, sample);
      const from = new CloudWatchSource(
        { ...connection, endpoint: other.url },
        { rates: eagerRates() },
      );
      for (const query of queries) {
        const { events, unread } = await search(query, { from });
        assert.deepEqual(texts(events), expectedTexts(query));
        assert.deepEqual(unread, []);
      }
    } finally {
      await other.stop();
    }
  });

  it('searches more streams than one request may name @slow', async () => {
    const names = [...new Set(stored.map(({ stream }) => stream))].slice(0, 2);
    const streams = [...names, ...Array.from({ length: 99 }, (_, index) => `hsm-${index}`)];
    const { events } = await search({}, { streams });
    assert.deepEqual(texts(events), texts(stored.filter(({ stream }) => names.includes(stream))));
  });

  it('passes a filter pattern on unchanged', async () => {
    const query = { pattern: 'CN_LOGIN -"HSM Error"' };
    const { events } = await search(query);
    assert.ok(events.length > 0);
    assert.deepEqual(
      texts(events),
      texts(
        stored.filter(
          ({ message }) => message.includes('CN_LOGIN') && !message.includes('HSM Error'),
        ),
      ),
    );
  });

  it('finds the same events despite throttling, empty pages and service failures @slow', async () => {
    endpoint.faults.add({ kind: 'emptyPage' }, { operation: 'FilterLogEvents', next: 5 });
    endpoint.faults.add({ kind: 'internalFailure' }, { operation: 'FilterLogEvents', next: 3 });
    endpoint.faults.add({ kind: 'throttling' }, { operation: 'FilterLogEvents', next: 3 });
    const { events, unread } = await search({});
    assert.deepEqual(texts(events), texts(stored));
    assert.deepEqual(unread, []);
  });

  it('requests only the given parts of a range', async () => {
    const middle = Math.floor((range.from + range.to) / 2);
    const parts = [{ from: middle, to: middle + 60_000 }];
    endpoint.requests.length = 0;
    await search({}, { parts });
    assert.equal(endpoint.requests.length, 1);
    const none = await search({}, { parts: [] });
    assert.deepEqual([none.events, none.unread], [[], []]);
    assert.equal(endpoint.requests.length, 1);
  });

  it('stops at 100,000 events', async () => {
    const items = Array.from({ length: 100_000 }, (_, at) => ({
      stream: 'hsm-a',
      id: String(at),
      timestamp: range.from + at,
      message: '',
    }));
    const from = Object.assign(new SampleSource(), {
      search: () => Readable.from([{ items, next: undefined }]),
    });
    const { isCapped } = await search({}, { from });
    assert.ok(isCapped);
  });

  it('keeps its results when cancelled, and reports what is missing', async () => {
    const abort = new AbortController();
    const { events, unread } = await searchLogs(
      source,
      { cluster, range, query: {} },
      {
        clock: systemClock,
        random: () => 0,
        signal: abort.signal,
        onProgress: ({ found }) => {
          if (found > 0) abort.abort();
        },
      },
    );
    assert.ok(events.length > 0 && events.length < stored.length);
    const known = new Set(texts(events));
    const missing = stored.filter((event) => !known.has(texts([event])[0] ?? ''));
    for (const { timestamp } of missing) {
      assert.ok(
        unread.some(({ from, to }) => timestamp >= from && timestamp < to),
        `${timestamp} is missing and not said to be`,
      );
    }
  });

  it('reports a denied search, and marks the whole range as unread', async () => {
    endpoint.faults.add({ kind: 'accessDenied' });
    const { events, unread, failure } = await search({});
    assert.match(failure?.message ?? '', /do not allow logs:FilterLogEvents/);
    assert.deepEqual([events, unread], [[], [range]]);
  });

  it('reports a pattern that the service rejects', async () => {
    const { failure } = await search({ pattern: '"open' });
    assert.match(failure?.message ?? '', /pattern/);
  });

  it('filters the sample’s events locally, and rejects a pattern for it', async () => {
    const query: SearchQuery = { filter: filterToSearch({ opcodes: ['CN_CREATE_USER'] }) };
    const { events } = await search(query, { from: sample });
    assert.deepEqual(texts(events), expectedTexts(query));
    await assert.rejects(search({ pattern: 'x' }, { from: sample }), HumanError);
  });
});
