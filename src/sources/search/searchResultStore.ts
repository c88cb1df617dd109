import type { StoredEvent } from '../model/logGroup';
import type { EventCache } from '../cache/eventCache';
import type { MsRange } from '../../log/time/units';

/** Search results for one stream. */
export interface StoredSearch {
  /** Oldest first. */
  readonly events: readonly StoredEvent[];
  readonly missing: string | undefined;
}

/** Stored as an event one millisecond before the range. */
interface Head {
  readonly count: number;
  readonly missing?: string;
}

/** Reads the search results that version 0.1.0 kept in the cache, a folder for each stream of each search. */
export class SearchResultStore {
  constructor(private readonly cache: EventCache) {}

  /**
   * @param key identifies the account and search
   * @returns undefined if the result is missing or incomplete
   */
  async load(
    key: readonly string[],
    stream: string,
    { from, to }: MsRange,
  ): Promise<StoredSearch | undefined> {
    return this.cache.use(['search', ...key, stream], async (cache) => {
      const [first, ...events] = await cache.collect({ from: from - 1, to });
      if (first?.timestamp !== from - 1) return undefined;
      const { count, missing } = JSON.parse(first.message) as Head;
      return count === events.length ? { events, missing } : undefined;
    });
  }
}
