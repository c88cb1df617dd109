import { getOrAdd } from '../../log/collections/maps';
import type { AwsConnection } from '../../sources/model/connection';
import type { ClusterFacts } from '../../sources/model/healthSource';
import type { LogSource } from '../../sources/model/logSource';
import type { ListPage } from '../../sources/model/listPage';
import type { Cluster, LogStream } from '../../sources/model/logGroup';
import { ClusterFactsList } from './clusterFactsList';
import { unloggedCluster } from './resourceState';
import type { Favourites } from './favourites';
import { HealthList } from './healthList';
import { type ListChoices, NodeList } from './nodeList';
import type { ClusterNode, ConnectionNode, HealthNode, StreamNode } from './nodes';
import { connectionId } from './treeItems';

interface NodeFactoryOptions {
  /** The source of a connection or of the sample; throws `HumanError`. */
  readonly source: (connection: string) => LogSource;
  readonly favourites: Favourites;
  readonly logError: (error: unknown) => void;
}

/** Creates the nodes that own lists, and keeps their name filters and numbers of pages across refreshes. */
export class NodeFactory {
  private readonly choices = new Map<string, ListChoices>();
  private readonly unlogged = new WeakMap<ClusterFacts, ClusterNode>();

  constructor(private readonly options: NodeFactoryOptions) {}

  /** @param aws undefined for the sample */
  createConnection(name: string, aws: AwsConnection | undefined): ConnectionNode {
    const { source, favourites, logError } = this.options;
    const node: ConnectionNode = {
      kind: 'connection',
      name,
      aws,
      clusters: new NodeList({
        fetch: (signal, start) =>
          mapPages(
            () => source(name).clusters(signal, start),
            (cluster) => this.createCluster(node, cluster, true),
          ),
        nameOf: ({ cluster }) => cluster.name,
        tagOf: ({ cluster }) => node.facts.of(cluster)?.nameTag,
        keyOf: ({ cluster }) => cluster.logGroup,
        favourites: () => favourites.namesUnder(node),
        choices: getOrAdd(this.choices, connectionId(name), () => ({})),
        logError,
      }),
      facts: new ClusterFactsList(() => source(name).health?.(), logError),
      endpoints: async () => (await source(name).endpoints?.()) ?? [],
    };
    return node;
  }

  createCluster(connection: ConnectionNode, cluster: Cluster, hasLogGroup: boolean): ClusterNode {
    const { source, favourites, logError } = this.options;
    const id = JSON.stringify([connection.name, cluster.logGroup]);
    const node: ClusterNode & { health: HealthNode | undefined } = {
      kind: 'cluster',
      connection,
      cluster,
      hasLogGroup,
      streams: new NodeList({
        fetch: (signal, start) =>
          mapPages(
            () => source(connection.name).streams(cluster, signal, start),
            (stream: LogStream): StreamNode => ({ kind: 'stream', parent: node, stream }),
          ),
        nameOf: ({ stream }) => stream.name,
        keyOf: ({ stream }) => stream.name,
        favourites: () => favourites.namesUnder(node),
        choices: getOrAdd(this.choices, id, () => ({})),
        logError,
      }),
      health: undefined,
    };
    const own = source(connection.name);
    const open = own.health?.bind(own);
    node.health = open && { kind: 'health', parent: node, list: new HealthList(open, cluster) };
    return node;
  }

  /** The node for a cluster without a log group, cached until the facts are reloaded. */
  unloggedCluster(connection: ConnectionNode, facts: ClusterFacts): ClusterNode {
    return getOrAdd(this.unlogged, facts, () =>
      this.createCluster(connection, unloggedCluster(facts), false),
    );
  }
}

/** Calls `pages` inside the generator, so that a removed connection becomes a list error. */
async function* mapPages<From, To>(
  pages: () => AsyncIterable<ListPage<From>>,
  map: (item: From) => To,
): AsyncGenerator<ListPage<To>, void, undefined> {
  for await (const { items, hasMore } of pages()) yield { items: items.map(map), hasMore };
}
