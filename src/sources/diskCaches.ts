import { systemClock } from './clock';
import { QueryResultStore } from './insights/queryResultStore';
import { SearchResultStore } from './search/searchResultStore';
import { openEventCache } from './cache/eventCache';
import { RangeReader } from './fetch/rangeReader';

/** The disk caches, which share one size limit. */
export interface DiskCaches {
  readonly ranges: RangeReader;
  readonly searches: SearchResultStore;
  readonly tables: QueryResultStore;
}

export function openDiskCaches(folder: string, limit: () => number): DiskCaches {
  const cache = openEventCache(folder, limit);
  return {
    ranges: new RangeReader(cache, systemClock, () => Math.random()),
    searches: new SearchResultStore(cache),
    tables: new QueryResultStore(cache),
  };
}
