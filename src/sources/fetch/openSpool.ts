import { systemClock } from '../clock';
import { QueryResultStore } from '../insights/queryResultStore';
import { SearchResultStore } from '../search/searchResultStore';
import { diskSpool } from '../spool/spool';
import { RangeReader } from './rangeReader';

/** The disk caches, which share one size limit. */
export interface OpenSpool {
  readonly ranges: RangeReader;
  readonly searches: SearchResultStore;
  readonly tables: QueryResultStore;
}

export function openSpool(folder: string, limit: () => number): OpenSpool {
  const spool = diskSpool(folder, limit);
  return {
    ranges: new RangeReader(spool, systemClock, () => Math.random()),
    searches: new SearchResultStore(spool),
    tables: new QueryResultStore(spool),
  };
}
