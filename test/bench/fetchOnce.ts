/**
 * Reads the stream once and prints the measurements as JSON. `parallel` and `serial` read all of
 * it, `first` decodes the newest page as a tab would, and `request` only fetches that page.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { AuditLog } from '../../src/log/table/auditLog';
import { FetchedStream } from '../../src/vscode/streams/fetchedStream';
import { type StreamStore, LoadedExtents } from '../../src/vscode/streams/streamStore';
import { CloudWatchSource } from '../../src/sources/cloudwatch/cloudWatchSource';
import { systemClock } from '../../src/sources/clock';
import { RangeFetch } from '../../src/sources/fetch/rangeFetch';
import { openDiskCaches } from '../../src/sources/diskCaches';
import { firstPageEvents } from '../../src/sources/model/logSource';
import { EventCache } from '../../src/sources/cache/eventCache';
import { nodeCacheFiles } from '../../src/sources/cache/cacheFiles';
import { allTime } from '../../src/sources/model/timeRange';
import { decodedText } from '../fixtures/decodedText';
import { type FetchRun, streamOfBench } from './fetchStream';

/** The work from clicking a stream to having its decoded text. */
async function first(source: CloudWatchSource): Promise<number> {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-cache-'));
  try {
    const { ranges } = openDiskCaches(folder, () => 1e10);
    const kept: Promise<unknown>[] = [];
    const store: StreamStore = {
      read: () => Promise.reject(new Error('Nothing was shown before.')),
      cachePage: (_connection, page) => {
        const caching = ranges.keep({ ...page, key: ['bench'] });
        kept.push(caching);
        return caching;
      },
      extents: new LoadedExtents({ get: () => undefined, update: () => Promise.resolve() }, fail),
    };
    const { cluster, name } = streamOfBench;
    const address = { connection: 'bench', logGroup: cluster.logGroup, stream: name };
    const start = process.hrtime.bigint();
    const stream = new FetchedStream(address, () => source, store, Date.now);
    await stream.load();
    const { lineCount } = decodedText(AuditLog.of(stream.text), name);
    tookMs = msSince(start);
    await Promise.all(kept);
    return lineCount - 1;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function request(source: CloudWatchSource): Promise<number> {
  const options = { direction: 'older', pageEvents: firstPageEvents } as const;
  for await (const { events } of source.read(streamOfBench, options)) {
    return events.length;
  }
  return 0;
}

async function parallel(source: CloudWatchSource): Promise<number> {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-cache-'));
  try {
    let count = 0;
    const newId = (): string => `s${count++}`;
    const cache = new EventCache({
      folder,
      files: nodeCacheFiles,
      clock: systemClock,
      limit: () => 1e10,
      newId,
    });
    const into = await cache.open(['bench']);
    const fetch = new RangeFetch({
      source,
      streams: [{ stream: streamOfBench, cache: into }],
      range: allTime,
      cache,
      clock: systemClock,
      random: () => Math.random(),
    });
    const steps = fetch.run();
    while ((await steps.next()).done !== true) peak = Math.max(peak, process.memoryUsage().rss);
    const [missing] = fetch.unread;
    if (missing !== undefined) throw new Error(missing.reason?.message ?? 'Not all was read.');
    return fetch.progress.events;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function serial(source: CloudWatchSource): Promise<number> {
  let count = 0;
  for await (const { events } of source.read(streamOfBench, {
    direction: 'newer',
    range: allTime,
  })) {
    count += events.length;
    peak = Math.max(peak, process.memoryUsage().rss);
  }
  return count;
}

let peak = 0;
/** In ms, if the reader times itself. */
let tookMs: number | undefined;

const readers: Readonly<Record<string, (source: CloudWatchSource) => Promise<number>>> = {
  first,
  request,
  parallel,
  serial,
};

function msSince(start: bigint): number {
  return Number(process.hrtime.bigint() - start) / 1e6;
}

function fail(error: unknown): never {
  throw error as Error;
}

async function run(kind: string, endpoint: string): Promise<FetchRun> {
  const connection = { name: 'bench', region: 'us-east-1', endpoint };
  const source = new CloudWatchSource(connection);
  // Preload the SDK, which costs both readers the same.
  await source.clusters()[Symbol.asyncIterator]().next();
  // Loaded on demand, or the explorer's code would count as the memory of a fetch.
  const groups = kind in readers ? undefined : await import('./fetchGroups.js');
  const ofGroup = await groups?.groupReaders[kind]?.(source, endpoint);
  if (ofGroup !== undefined) return { ...ofGroup, peak };
  const start = process.hrtime.bigint();
  const events = (await readers[kind]?.(source)) ?? 0;
  return { ms: tookMs ?? msSince(start), events, peak };
}

run(process.argv[2] ?? '', process.argv[3] ?? '').then(
  (result) => {
    console.log(JSON.stringify(result));
    process.exit();
  },
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
