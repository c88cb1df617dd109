import { randomUUID } from 'node:crypto';
import { systemClock } from '../clock';
import { QueryResultStore } from '../insights/queryResultStore';
import { SearchResultStore } from '../search/searchResultStore';
import { Spool } from '../spool/spool';
import { nodeSpoolFiles } from '../spool/spoolFiles';
import { RangeReader } from './rangeReader';

/** The disk caches, which share one size limit. */
export interface OpenSpool {
  readonly ranges: RangeReader;
  readonly searches: SearchResultStore;
  readonly tables: QueryResultStore;
}

/**
 * @param folder an absolute path, created on first write
 * @param limit returns the current size limit in bytes
 */
export function openSpool(folder: string, limit: () => number): OpenSpool {
  const spool = new Spool({
    folder,
    files: nodeSpoolFiles,
    clock: systemClock,
    limit,
    newId: () => randomUUID(),
  });
  return {
    ranges: new RangeReader(spool, systemClock, () => Math.random()),
    searches: new SearchResultStore(spool),
    tables: new QueryResultStore(spool),
  };
}
