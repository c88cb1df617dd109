import type { NamedListing } from '../../log/listings/listing';
import type { HealthSource } from './healthSource';
import type { EventPage, LogSource, StreamReadOptions } from './logSource';
import type { ListPage } from './listPage';
import type { Cluster, LogStream } from './logGroup';

/** A source whose code is loaded on first use. */
export class LazySource implements LogSource {
  /** @param load must return the same source each time */
  constructor(
    private readonly load: () => Promise<LogSource & Required<Pick<LogSource, 'health'>>>,
  ) {}

  async health(): Promise<HealthSource> {
    return (await this.load()).health();
  }

  async listings(): Promise<readonly NamedListing[]> {
    return (await this.load()).listings?.() ?? [];
  }

  async *clusters(signal?: AbortSignal, start?: string): AsyncIterable<ListPage<Cluster>> {
    yield* (await this.load()).clusters(signal, start);
  }

  async *streams(
    cluster: Cluster,
    signal?: AbortSignal,
    start?: string,
  ): AsyncIterable<ListPage<LogStream>> {
    yield* (await this.load()).streams(cluster, signal, start);
  }

  async *read(
    stream: Pick<LogStream, 'cluster' | 'name'>,
    options: StreamReadOptions,
  ): AsyncIterable<EventPage> {
    yield* (await this.load()).read(stream, options);
  }
}
