import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import {
  CloudWatchLogsClient,
  paginateFilterLogEvents,
  paginateGetLogEvents,
} from '@aws-sdk/client-cloudwatch-logs';
import { RequestRates } from '../../../../src/sources/cloudwatch/calls/requestRates';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { RangeFetch, type FetchOptions } from '../../../../src/sources/fetch/rangeFetch';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { parseIndexFileName } from '../../../../src/sources/cache/segment';
import type { StreamCache } from '../../../../src/sources/cache/streamCache';
import { allTime } from '../../../../src/sources/model/timeRange';
import type { Fault, FaultScope } from '../../../endpoint/faults';
import { startEndpoint, type Endpoint, type EndpointOptions } from '../../../endpoint/server';
import { EagerClock } from '../../../fixtures/eagerClock';
import { timeAndMessage, seededEvents } from '../../../endpoint/seededEvents';
import { makeAwsFiles, type AwsFiles } from '../cloudwatch/awsFiles';
import { diskFullAfter } from './fullDisk';
import { scratchCache, cachedEvents, stream, type ScratchCache } from './scratchCache';

const startMs = 1_600_000_000_000;
const { logGroup } = stream.cluster;
const keys = `[auditor]
aws_access_key_id = AKIAEXAMPLE
aws_secret_access_key = secret
`;

describe('a fetch from an endpoint', () => {
  let clock: EagerClock;
  let files: AwsFiles;
  let scratch: ScratchCache;
  let cache: StreamCache;
  let endpoint: Endpoint;
  const { random } = Math;

  beforeEach(async () => {
    // The SDK's backoff has no injectable clock. Zero jitter removes the delay.
    Math.random = () => 0;
    files = await makeAwsFiles();
    await files.writeCredentials(keys);
    // Late enough for all events to have settled.
    clock = new EagerClock(1_750_000_000_000);
    scratch = await scratchCache(clock);
    cache = await scratch.cache.open(['stream']);
  });
  afterEach(async () => {
    Math.random = random;
    await endpoint.stop();
    await scratch.remove();
    await files.remove();
  });

  async function serve(count: number, options: EndpointOptions = {}): Promise<void> {
    endpoint = await startEndpoint({
      region: 'eu-central-1',
      pageLimits: { events: 50 },
      ...options,
    });
    endpoint.store.seed(logGroup, stream.name, seededEvents(count, startMs));
  }

  function endpointEvents(): StoredEvent[] {
    const { store } = endpoint;
    const { events } = store.stream(store.group(logGroup), stream.name);
    return Array.from({ length: events.length }, (_, index) => {
      const { timestamp, message } = events.at(index)!;
      return { timestamp, message };
    });
  }

  function fetchOf(options: Partial<FetchOptions> = {}): RangeFetch {
    const connection = {
      name: 'local',
      region: 'eu-central-1',
      profile: 'auditor',
      endpoint: endpoint.url,
    };
    return new RangeFetch({
      source: new CloudWatchSource(connection, { rates: new RequestRates(clock) }),
      streams: [{ stream, cache }],
      range: allTime,
      cache: scratch.cache,
      clock,
      random: () => 0.5,
      ...options,
    });
  }

  async function runToEnd(fetch: RangeFetch): Promise<RangeFetch> {
    await Array.fromAsync(fetch.run());
    return fetch;
  }

  /** Asserts that every event was either fetched or reported as missing. */
  async function assertAccounted(fetch: RangeFetch, all: readonly StoredEvent[]): Promise<void> {
    const kept = await cachedEvents(cache);
    const reportedMissing = all.filter(({ timestamp }) =>
      fetch.unread.some(({ range }) => timestamp >= range.from && timestamp < range.to),
    );
    assert.equal(kept.length + reportedMissing.length, all.length);
    const rest = all.filter((event) => !reportedMissing.includes(event));
    assert.deepEqual(kept, rest);
  }

  it('returns the same events as the SDK’s paginators @slow', async () => {
    await serve(1500, { pageLimits: { events: 40 } });
    const client = new CloudWatchLogsClient({
      endpoint: endpoint.url,
      region: 'eu-central-1',
      credentials: { accessKeyId: 'AKIAEXAMPLE', secretAccessKey: 'secret' },
    });
    const place = { logGroupName: logGroup, logStreamName: stream.name, startFromHead: true };
    const got = [];
    const config = { client, stopOnSameToken: true };
    for await (const page of paginateGetLogEvents(config, place)) got.push(...(page.events ?? []));
    const filtered = [];
    for await (const page of paginateFilterLogEvents({ client }, { logGroupName: logGroup })) {
      filtered.push(...(page.events ?? []));
    }
    client.destroy();

    await runToEnd(fetchOf());

    assert.deepEqual(await cachedEvents(cache), got.map(timeAndMessage));
    assert.deepEqual(await cachedEvents(cache), filtered.map(timeAndMessage));
  });

  describe('neither loses nor duplicates events', () => {
    const faults: readonly [what: string, fault: Fault, scope: FaultScope][] = [
      ['when half of the requests are throttled', { kind: 'throttling' }, { probability: 0.5 }],
      ['when some end in an internal failure', { kind: 'internalFailure' }, { probability: 0.2 }],
      [
        'when the service is sometimes unavailable',
        { kind: 'serviceUnavailable' },
        { probability: 0.2 },
      ],
      ['when connections break in mid-page', { kind: 'dropInBody' }, { probability: 0.2 }],
      [
        'when connections break before an answer',
        { kind: 'dropBeforeAnswer' },
        { probability: 0.2 },
      ],
      ['when pages are slow', { kind: 'slowBody', milliseconds: 40 }, { probability: 0.3 }],
      [
        'when responses arrive out of order',
        { kind: 'latency', milliseconds: 30 },
        { probability: 0.5 },
      ],
      ['when pages are empty in mid-stream', { kind: 'emptyPage' }, { probability: 0.4 }],
      ['when page tokens expire', { kind: 'expiredPlace' }, { probability: 0.2 }],
      ['when the clocks differ', { kind: 'clockSkew', milliseconds: 3_600_000 }, {}],
      ['when credentials expire for a moment', { kind: 'expiredToken' }, { after: 6, next: 1 }],
    ];
    for (const [what, fault, scope] of faults) {
      it(what, async () => {
        await serve(600);
        endpoint.faults.add(fault, scope);

        const fetch = await runToEnd(fetchOf());

        assert.ok(endpoint.faults.happened > 0, 'there was a fault');
        assert.deepEqual(fetch.unread, []);
        await assertAccounted(fetch, endpointEvents());
      });
    }

    it('when all these faults occur together @slow', async () => {
      await serve(600);
      for (const [, fault, scope] of faults) {
        if (scope.probability === undefined) continue;
        endpoint.faults.add(fault, { probability: 0.08 });
      }

      const fetch = await runToEnd(fetchOf());

      assert.deepEqual(fetch.unread, []);
      await assertAccounted(fetch, endpointEvents());
    });
  });

  it('serves two windows that read one stream at once, and a third from their cache @slow', async () => {
    await serve(600);
    endpoint.faults.add({ kind: 'throttling' }, { probability: 0.2 });
    const windows = [scratch.other(), scratch.other()];
    const reads = await Promise.all(
      windows.map(async (window) => {
        const streamCache = await window.open(['stream']);
        const fetch = fetchOf({ cache: window, streams: [{ stream, cache: streamCache }] });
        await runToEnd(fetch);
        return { unread: fetch.unread, events: await cachedEvents(streamCache) };
      }),
    );
    for (const { events, unread } of reads) {
      assert.deepEqual(unread, []);
      assert.deepEqual(events, endpointEvents());
    }

    endpoint.requests.length = 0;
    const range = { from: startMs, to: startMs + 600_000_000 };
    const third = scratch.other();
    const streamCache = await third.open(['stream']);
    await runToEnd(fetchOf({ cache: third, streams: [{ stream, cache: streamCache }], range }));
    assert.deepEqual(await cachedEvents(streamCache, range), endpointEvents());
    assert.deepEqual(endpoint.requests, []);
  });

  describe('reports the unread ranges', () => {
    for (const [what, kind, sentence] of [
      ['when credentials expire', 'expiredToken', /expired/],
      ['when credentials are revoked', 'unrecognizedClient', /does not accept the access key/],
      ['when a permission is taken away', 'accessDenied', /do not allow logs:GetLogEvents/],
    ] as const) {
      it(`${what}, and fetches only the rest once the fault is gone @slow`, async () => {
        await serve(600);
        const removeFault = endpoint.faults.add({ kind }, { after: 7 });

        const fetch = await runToEnd(fetchOf());

        assert.match(fetch.unread[0]?.reason?.message ?? '', sentence);
        assert.ok((await cachedEvents(cache)).length >= 200);
        await assertAccounted(fetch, endpointEvents());

        removeFault();
        endpoint.requests.length = 0;
        const again = await runToEnd(fetchOf());
        assert.deepEqual(again.unread, []);
        await assertAccounted(again, endpointEvents());
        assert.ok(endpoint.requests.length < 20, `${endpoint.requests.length} requests`);
      });
    }

    it('when the cache’s disk is full, and fetches only the rest once there is room', async () => {
      await serve(600);
      const bytes = endpointEvents().reduce(
        (sum, { message }) => sum + Buffer.byteLength(message),
        0,
      );
      const disk = diskFullAfter(bytes / 2);
      const window = scratch.other({ files: disk });
      cache = await window.open(['full']);
      const streams = [{ stream, cache }];

      const fetch = await runToEnd(fetchOf({ cache: window, streams }));

      assert.match(fetch.unread[0]?.reason?.message ?? '', /^The disk is full/);
      const kept = await cachedEvents(cache);
      assert.ok(kept.length >= 100 && kept.length < 500, `${kept.length} kept`);
      await assertAccounted(fetch, endpointEvents());

      disk.makeRoom(1e6);
      endpoint.requests.length = 0;
      const again = await runToEnd(fetchOf({ cache: window, streams }));
      assert.deepEqual(again.unread, []);
      await assertAccounted(again, endpointEvents());
      assert.ok(endpoint.requests.length < 20, `${endpoint.requests.length} requests`);
    });

    it('when the streams in use exceed the cache’s limit, and names the setting', async () => {
      await serve(1200);
      let limit = 20_000;
      const window = scratch.other({ limit: () => limit });
      cache = await window.open(['limited']);
      const streams = [{ stream, cache }];
      const writer = cache.createWriter(clock.nowMs());
      await writer.add([{ timestamp: 1, message: 'x'.repeat(1_500_000) }], { from: 0, to: 2 });
      await cache.commit(writer);

      const fetch = await runToEnd(fetchOf({ cache: window, streams }));

      assert.equal(
        fetch.unread[0]?.reason?.message,
        'The logs in use take 2 MB on disk, and the setting cloudhsm.storage.limit allows 0 MB. Events fetched so far are kept. Raise it (to 4, for example) or close other logs, then fetch again to get the rest.',
      );
      assert.equal((await cachedEvents(cache)).length, 1);

      limit = 4e6;
      const again = await runToEnd(fetchOf({ cache: window, streams }));
      assert.deepEqual(again.unread, []);
      assert.equal((await cachedEvents(cache)).length, 1 + endpointEvents().length);
    });

    it('when the stream is deleted in mid-fetch', async () => {
      let requestCount = 0;
      await serve(1200, {
        onRequest: () => {
          if (++requestCount === 9) endpoint.store.deleteStream(logGroup, stream.name);
        },
      });
      const all = endpointEvents();

      const fetch = await runToEnd(fetchOf());

      assert.match(fetch.unread[0]?.reason?.message ?? '', /^Log stream hsm-a does not exist/);
      assert.ok((await cachedEvents(cache)).length > 0);
      await assertAccounted(fetch, all);
    });
  });

  it('keeps late events that arrive before their range is read, and finds the rest in the next fetch @slow', async () => {
    let requestCount = 0;
    let arriving = true;
    /** When each late event arrived, by its text. Unix ms. */
    const arrivals = new Map<string, number>();
    await serve(1200, {
      onRequest: () => {
        if (!arriving) return;
        requestCount++;
        clock.time += 10;
        const late = [1, 400, 1100].map((second) => ({
          timestamp: startMs + second * 1000,
          message: `late ${requestCount} ${second}`,
        }));
        for (const { message } of late) arrivals.set(message, clock.time);
        endpoint.store.seed(logGroup, stream.name, late);
      },
    });
    // The events are recent, so late ones are still expected.
    clock.time = startMs + 3_000_000;
    const old = endpointEvents();

    await runToEnd(fetchOf());

    arriving = false;
    const kept = await cachedEvents(cache);
    const all = endpointEvents();
    const texts = kept.map(({ message }) => message);
    assert.equal(new Set(texts).size, texts.length, 'nothing is double');
    assert.deepEqual(
      kept.filter(({ message }) => !message.startsWith('late')),
      old,
    );
    assert.ok(texts.every((text) => all.some(({ message }) => message === text)));
    const segments = (await readdir(cache.folder)).flatMap(
      (name) => parseIndexFileName(name) ?? [],
    );
    for (const { message, timestamp } of all) {
      const arrived = arrivals.get(message);
      if (arrived === undefined || texts.includes(message)) continue;
      const covering = segments.filter(({ from, to }) => timestamp >= from && timestamp < to);
      assert.ok(
        covering.some(({ readAtMs }) => readAtMs <= arrived),
        `${message} was there when its time was asked for`,
      );
    }
    assert.ok(
      texts.some((text) => text.startsWith('late')),
      'some came in time',
    );

    await runToEnd(fetchOf());
    assert.deepEqual(await cachedEvents(cache), all);
  });
});
