import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import type { Clock } from '../../../../src/sources/clock';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { EventCache, type EventCacheOptions } from '../../../../src/sources/cache/eventCache';
import { nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import type { StreamCache } from '../../../../src/sources/cache/streamCache';
import { allTime } from '../../../../src/sources/model/timeRange';
import type { MsRange } from '../../../../src/log/time/units';

export const stream = {
  cluster: { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined },
  name: 'hsm-a',
};

export interface ScratchCache {
  readonly folder: string;
  readonly cache: EventCache;
  /** Opens the same folder as another window would. */
  other(options?: Partial<EventCacheOptions>): EventCache;
  remove(): Promise<void>;
}

/** Creates a cache in a temporary folder. */
export async function scratchCache(
  clock: Clock,
  options: Partial<EventCacheOptions> = {},
): Promise<ScratchCache> {
  const folder = await mkdtemp(path.join(tmpdir(), 'cloudhsm-cache-'));
  let windows = 0;
  const open = (overrides: Partial<EventCacheOptions> = {}): EventCache => {
    const window = windows++;
    let count = 0;
    const newId = (): string => `w${window}-${count++}`;
    const base = { folder, files: nodeCacheFiles, clock, limit: () => 1e9, newId };
    return new EventCache({ ...base, ...options, ...overrides });
  };
  return {
    folder,
    cache: open(),
    other: open,
    remove: () => rm(folder, { recursive: true, force: true }),
  };
}

/** Returns all cached events of a range, in order. */
export async function cachedEvents(
  cache: StreamCache,
  range: MsRange = allTime,
): Promise<StoredEvent[]> {
  const events: StoredEvent[] = [];
  for await (const batch of cache.events(range)) events.push(...batch);
  return events;
}
