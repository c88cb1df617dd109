import type { EventPage, LogSource } from '../../src/sources/model/logSource';
import type { ListPage } from '../../src/sources/model/listPage';
import type { Cluster, LogStream } from '../../src/sources/model/logGroup';

/** An in-memory source that records its requests. */
export class FakeSource implements LogSource {
  /** `clusters 0`, `streams cluster-a 1`: the list and its page. */
  readonly requests: string[] = [];
  /** Thrown in place of the next page. */
  failure: Error | undefined;

  /**
   * @param clusterPages the names of the clusters, page by page
   * @param streamPages the streams of every cluster, page by page
   */
  constructor(
    private readonly clusterPages: readonly (readonly string[])[],
    private readonly streamPages: readonly (readonly Partial<LogStream>[])[] = [],
  ) {}

  async *clusters(): AsyncIterable<ListPage<Cluster>> {
    for (const [index, names] of this.clusterPages.entries()) {
      await this.recordRequest(`clusters ${index}`);
      const items = names.map((name) => ({
        logGroup: `/aws/cloudhsm/${name}`,
        name,
        arn: `arn:aws:logs:us-east-1:123456789012:log-group:/aws/cloudhsm/${name}`,
      }));
      yield { items, hasMore: index < this.clusterPages.length - 1 };
    }
  }

  async *streams(cluster: Cluster): AsyncIterable<ListPage<LogStream>> {
    for (const [index, streams] of this.streamPages.entries()) {
      await this.recordRequest(`streams ${cluster.name} ${index}`);
      const items = streams.map((stream) => ({
        cluster,
        name: 'hsm-a',
        kind: 'hsm' as const,
        arn: undefined,
        lastEventTime: undefined,
        ...stream,
      }));
      yield { items, hasMore: index < this.streamPages.length - 1 };
    }
  }

  // oxlint-disable-next-line require-yield, typescript/require-await -- the tree reads no events
  async *read(): AsyncIterable<EventPage> {
    throw new Error('The tree read events.');
  }

  private async recordRequest(what: string): Promise<void> {
    this.requests.push(what);
    await Promise.resolve();
    if (this.failure === undefined) return;
    const { failure } = this;
    this.failure = undefined;
    throw failure;
  }
}
