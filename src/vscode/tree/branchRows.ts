import { nextTurn } from '../platform/lazy';
import { asHumanError } from '../../sources/humanError';
import { unloggedClusters, noLogsReasons, hsmsWithoutStreams } from './resourceState';
import type { Favourites } from './favourites';
import { buildErrorRows, buildHealthRows } from './healthRows';
import type { NodeList } from './nodeList';
import {
  type ClusterNode,
  type ConnectionNode,
  type EndpointNode,
  type FilterNode,
  type HealthNode,
  type HsmNode,
  type TreeNode,
  type NoLogsNode,
  type StreamNode,
} from './nodes';
import { withRemedies } from './messageItems';
import type { NodeFactory } from './nodeFactory';

interface BranchRowsOptions {
  readonly nodes: NodeFactory;
  readonly favourites: Favourites;
  /** Called when a node or its children have changed. */
  readonly changed: (node: TreeNode) => void;
  readonly logError: (error: unknown) => void;
  readonly nowMs: () => number;
}

/** Builds the children of each node, including the rows for empty or failed lists. */
export class BranchRows {
  constructor(private readonly options: BranchRowsOptions) {}

  async childrenOf(node: TreeNode): Promise<TreeNode[]> {
    switch (node.kind) {
      case 'connection':
        return this.clusterNodes(node);
      case 'cluster':
        return this.streamNodes(node);
      case 'health':
        return this.healthNodes(node);
      case 'status':
        return buildErrorRows(node, node.errors);
      default:
        return [];
    }
  }

  private async clusterNodes(node: ConnectionNode): Promise<TreeNode[]> {
    const [endpoints, listed] = await Promise.all([
      this.endpointNodes(node),
      this.list(node, node.clusters),
    ]);
    if (node.clusters.isStopped) return [];
    if (node.clusters.error !== undefined) return [...endpoints, ...listed];
    this.readFacts(node);
    const unlogged = this.unloggedNodes(node);
    const { testError: error } = node;
    const failure = error ? withRemedies({ kind: 'message', parent: node, error, index: 0 }) : [];
    // Clusters without logs replace the empty-list message.
    const others = listed.filter(({ kind }) => kind !== 'message' && kind !== 'action');
    return unlogged.length === 0
      ? [...endpoints, ...failure, ...listed]
      : [...endpoints, ...failure, ...others, ...this.options.favourites.sortFirst(unlogged)];
  }

  private async endpointNodes(parent: ConnectionNode): Promise<readonly EndpointNode[]> {
    try {
      const endpoints = await parent.endpoints();
      return endpoints.map((endpoint) => ({ kind: 'endpoint', parent, endpoint }));
    } catch (error) {
      this.options.logError(error);
      return []; // listing the clusters fails too, and shows why
    }
  }

  private unloggedNodes(node: ConnectionNode): readonly ClusterNode[] {
    // A cluster's log group may be on a later page.
    if (node.clusters.hasMore) return [];
    return unloggedClusters(node)
      .filter(({ id, nameTag }) => node.clusters.accepts(id, nameTag))
      .map((facts) => this.options.nodes.unloggedCluster(node, facts));
  }

  /** Runs in the background: the tree neither waits for CloudHSM nor needs its permission. */
  private readFacts(node: ConnectionNode): void {
    void node.facts
      .read()
      .then(async (changed) => {
        if (!changed) return;
        for (const row of await this.rowsOfFacts(node)) this.options.changed(row);
      })
      .catch(this.options.logError);
  }

  /**
   * The nodes to refresh once CloudHSM has answered. Refreshing the connection makes VS Code drop
   * its children and their pending requests, so do that only if rows are added.
   */
  private async rowsOfFacts(node: ConnectionNode): Promise<readonly TreeNode[]> {
    const mayMatchTag =
      node.clusters.filter !== undefined &&
      node.facts.all?.some(({ nameTag }) => nameTag !== undefined);
    if (mayMatchTag || this.unloggedNodes(node).length > 0) return [node];
    return (await node.clusters.loadVisible()).items;
  }

  private async streamNodes(node: ClusterNode): Promise<TreeNode[]> {
    const listed = node.hasLogGroup ? await this.list(node, node.streams) : [];
    if (node.streams.isStopped) return listed;
    const reasons = noLogsReasons(node, this.options.nowMs()).map((reason): NoLogsNode => ({
      kind: 'noLogs',
      parent: node,
      reason,
    }));
    const health = node.health === undefined ? [] : [node.health];
    const accepted = hsmsWithoutStreams(node).filter(({ id }) => node.streams.accepts(id));
    const hsms = accepted.map((hsm): HsmNode => ({ kind: 'hsm', parent: node, hsm }));
    return [...health, ...listed, ...reasons, ...hsms];
  }

  private async list<Item extends ClusterNode | StreamNode>(
    parent: ConnectionNode | ClusterNode,
    list: NodeList<Item>,
  ): Promise<TreeNode[]> {
    const { items, hasMore, error: cause } = await list.loadVisible();
    if (list.isStopped) return [];
    const error = cause === undefined ? undefined : asHumanError(cause);
    const { filter: text } = list;
    const head: readonly FilterNode[] =
      text === undefined ? [] : [{ kind: 'filter', parent, text, count: items.length }];
    const rows = [...head, ...items];
    if (error !== undefined) {
      this.options.logError(cause);
      return [...rows, ...withRemedies({ kind: 'message', parent, error })];
    }
    if (hasMore) return [...rows, { kind: 'more', parent }];
    return rows.length > 0 ? rows : withRemedies({ kind: 'message', parent, error: undefined });
  }

  private async healthNodes(node: HealthNode): Promise<TreeNode[]> {
    const before = node.list.last;
    const health = await node.list.read();
    if (health === undefined) return [];
    // Update the "as of" time. Redraw once these rows are sent.
    if (health !== before) void nextTurn().then(() => this.options.changed(node));
    for (const cause of health.causes) this.options.logError(cause);
    return buildHealthRows(node, health);
  }
}
