import { backgroundSlicing } from '../../log/collections/slices';
import type { Clock } from '../clock';
import type { StoredEvent, StreamName } from '../model/logGroup';
import { type LogSource, lookUpStream } from '../model/logSource';
import type { EventCache } from '../cache/eventCache';
import type { CoveredRange } from './gap';
import { type GroupRead, CachingFetcher, type GroupRequest } from './cachingFetcher';
import { type FolderOptions, StreamFolders } from './streamFolders';

interface OneStream {
  readonly source: LogSource;
  readonly stream: StreamName;
  /** The stream's `alias` in the cache. */
  readonly key: readonly string[];
}

export type RangeReadOptions = OneStream & Omit<GroupRequest, 'streams'>;

/** A page read elsewhere, with all events of its range. */
export interface KeptPage extends OneStream, CoveredRange {
  /** Request time by the service's clock, in Unix ms. */
  readonly readAtMs: number;
}

export interface RangeRead extends Omit<GroupRead, 'events'> {
  /** Oldest first. */
  readonly events: readonly StoredEvent[];
}

/** Reads time ranges through the window's event cache. */
export class RangeReader {
  /** @param random in [0, 1) */
  constructor(
    private readonly cache: EventCache,
    private readonly clock: Clock,
    private readonly random: () => number,
  ) {}

  async openGroup(options: FolderOptions): Promise<CachingFetcher> {
    const { cache, clock, random } = this;
    const folders = await StreamFolders.of(cache, options);
    return new CachingFetcher(folders, { source: options.source, cache, clock, random });
  }

  /** Caches a page that was read elsewhere, as `CachingFetcher.keep` does. Throws cache errors. */
  async keep(page: KeptPage): Promise<number | undefined> {
    // Whoever has read the page shows it first.
    await backgroundSlicing.pause();
    const stream = await lookUpStream(page.source, page.stream);
    // The stream was replaced after the page had been read.
    if (page.readAtMs < (stream.creationTime ?? 0)) return undefined;
    return (await this.openGroupOfStream(page)).keep(stream, page, page.readAtMs);
  }

  /** Throws only cache errors. Fetch errors are reported in `unread`. */
  async read(options: RangeReadOptions): Promise<RangeRead> {
    const stream = await lookUpStream(options.source, options.stream, options.signal);
    const read = await (
      await this.openGroupOfStream(options)
    ).read({ ...options, streams: [stream] });
    return { ...read, events: read.events.get(stream.name) ?? [] };
  }

  private openGroupOfStream({ source, stream, key }: OneStream): Promise<CachingFetcher> {
    return this.openGroup({ source, cluster: stream.cluster, alias: () => key });
  }
}
