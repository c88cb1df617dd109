import { isDeepStrictEqual } from 'node:util';
import * as vscode from 'vscode';
import { systemClock } from '../../sources/clock';
import { sampleConnectionName } from '../../sources/model/connection';
import type { Connections } from '../../sources/connections/connections';
import { HumanError } from '../../sources/humanError';
import type { LogSource } from '../../sources/model/logSource';
import { type Cluster, clusterFromLogGroup } from '../../sources/model/logGroup';
import { BranchRows } from './branchRows';
import type { Favourites } from './favourites';
import {
  type ClusterNode,
  type ConnectionNode,
  type TreeNode,
  type StreamNode,
  connectionNodeOf,
  listOf,
  listOwner,
  parentNodeOf,
} from './nodes';
import type { TreeTimeFormat } from './itemText';
import { connectionId, markWaiting, nodeId, renderTreeItem } from './treeItems';
import { withRemedies } from './messageItems';
import { NodeFactory } from './nodeFactory';
import { SlowRows } from './slowRows';

/** The connections that the tree shows. */
export type TreeConnections = Pick<Connections, 'all' | 'problems' | 'source'>;

/** The tree of connections, clusters and streams. Each list is fetched when it is opened. */
export class ClusterTree implements vscode.TreeDataProvider<TreeNode>, vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<TreeNode | undefined>();
  readonly onDidChangeTreeData = this.changes.event;
  /** The rows on which commands from the Command Palette act. */
  selection: readonly TreeNode[] = [];
  private readonly nodes: NodeFactory;
  private readonly rows: BranchRows;
  private readonly slowRows: SlowRows;
  private roots: readonly ConnectionNode[] | undefined;
  /** Has the sample's clock, from when its rows are first listed. */
  private sampleTime: TreeTimeFormat | undefined;
  /** The ids of the nodes that are expanded. */
  private readonly expandedIds = new Set<string>();
  /** How often `setExpanded` has changed each connection, by id. */
  private readonly toggles = new Map<string, number>();

  /** @param openLog the click command for clusters and streams, which reads the selection */
  constructor(
    private readonly connections: TreeConnections,
    private readonly showSample: { readonly value: boolean },
    private readonly openLog: vscode.Command,
    logError: (error: unknown) => void,
    private readonly time: TreeTimeFormat,
    private readonly favourites: Favourites,
  ) {
    const source = (name: string): LogSource => connections.source(name);
    this.nodes = new NodeFactory({ source, favourites, logError });
    this.rows = new BranchRows({
      nodes: this.nodes,
      favourites,
      changed: (node) => this.changes.fire(node),
      logError,
      nowMs: time.nowMs,
    });
    this.slowRows = new SlowRows(systemClock, (node) => this.changes.fire(node));
    this.setExpanded(sampleConnectionName, connections.all().length === 0);
  }

  getTreeItem(node: TreeNode): vscode.TreeItem {
    const isSample = connectionNodeOf(node)?.name === sampleConnectionName;
    const time = isSample ? (this.sampleTime ?? this.time) : this.time;
    const item = renderTreeItem(node, this.openLog, time);
    if (this.slowRows.isWaiting(node)) markWaiting(item);
    if (node.kind === 'connection' && this.expandedIds.has(nodeId(node)))
      item.collapsibleState = vscode.TreeItemCollapsibleState.Expanded;
    // VS Code applies `collapsibleState` only to a row with a new id.
    const toggles = this.toggles.get(nodeId(node));
    if (toggles !== undefined) item.id = `${nodeId(node)} ${toggles}`;
    return node.kind === 'cluster' || node.kind === 'stream'
      ? this.favourites.mark(node, item)
      : item;
  }

  async getChildren(node?: TreeNode): Promise<TreeNode[]> {
    if (node === undefined) return this.topRows();
    this.expandedIds.add(nodeId(node));
    if (node.kind === 'connection' && node.aws === undefined) {
      const sample = await this.connections.source(node.name).health?.();
      this.sampleTime ??= sample && this.time.withClock(() => sample.nowMs());
    }
    return this.slowRows.childrenOf(node, () => this.rows.childrenOf(node));
  }

  /** The connections, followed by the sample if it is shown. */
  connectionNodes(): readonly ConnectionNode[] {
    return (this.roots ??= this.createRoots());
  }

  /** The node for a cluster picked outside the tree. Reuses a loaded node if there is one. */
  clusterNode(connection: string, cluster: Cluster): ClusterNode {
    const aws = this.connections.all().find(({ name }) => name === connection);
    const root =
      this.connectionNodes().find(({ name }) => name === connection) ??
      this.nodes.createConnection(connection, aws);
    const row = root.clusters.loaded.find((one) => one.cluster.logGroup === cluster.logGroup);
    return row ?? this.nodes.createCluster(root, cluster, true);
  }

  /** All connections and their loaded clusters. */
  listOwners(): readonly (ConnectionNode | ClusterNode)[] {
    return this.connectionNodes().flatMap((root) => [root, ...root.clusters.loaded]);
  }

  /** The favourites of the connections that are shown. */
  favouriteNodes(): readonly (ClusterNode | StreamNode)[] {
    const names = new Set(this.connectionNodes().map(({ name }) => name));
    return this.favourites
      .addresses()
      .flatMap(({ connection, logGroup, stream: name }): (ClusterNode | StreamNode)[] => {
        if (!names.has(connection)) return [];
        const cluster = clusterFromLogGroup(logGroup);
        const parent = this.clusterNode(connection, cluster);
        if (name === undefined) return [parent];
        const stream = {
          cluster,
          name,
          kind: 'other',
          arn: undefined,
          lastEventTime: undefined,
        } as const;
        return [{ kind: 'stream', parent, stream }];
      });
  }

  /** Fetches the next page of a list. */
  async loadMore(parent: ConnectionNode | ClusterNode): Promise<void> {
    await this.slowRows.watch(parent, listOf(parent).loadMore());
    this.changes.fire(parent);
  }

  /** Filters a list by name. Empty or undefined `text` clears the filter. */
  async filter(parent: ConnectionNode | ClusterNode, text: string | undefined): Promise<void> {
    listOf(parent).setFilter(text);
    await this.redraw(parent);
  }

  async setFavourites(
    nodes: readonly (ClusterNode | StreamNode)[],
    isFavourite: boolean,
  ): Promise<void> {
    for (const node of nodes) await this.favourites.set(node, isFavourite);
    const parents = new Set(nodes.flatMap((node) => parentNodeOf(node) ?? []));
    await Promise.all([...parents].map((parent) => this.redraw(parent)));
  }

  /** Expands a connection or the sample. */
  expand(connection: string): void {
    if (this.setExpanded(connection, true)) this.changes.fire(undefined);
  }

  /** Shows under a connection why its test failed. */
  async showTestError(root: ConnectionNode, error: HumanError): Promise<void> {
    root.testError = error;
    await this.redraw(root);
  }

  /**
   * Call it when a request begins, and its result when that succeeds. That removes the row of an earlier failed test,
   * unless the row is about another permission of CloudWatch Logs, which may still be missing.
   * @param action the request's IAM action
   */
  watchRequest(connection: string, action: string): (() => void) | undefined {
    const root = this.roots?.find(({ name }) => name === connection);
    const error = root?.testError;
    if (root === undefined || error === undefined) return undefined;
    const missing = error.summary?.missingAction;
    if (missing?.startsWith('logs:') === true && missing !== action) return undefined;
    return () => {
      if (root.testError !== error) return;
      root.testError = undefined;
      this.changes.fire(root);
    };
  }

  /** Reloads the failed lists and health rows whose errors may have been resolved. */
  async retryFailed(
    mayBeResolved: (error: HumanError, connection: ConnectionNode) => boolean,
  ): Promise<void> {
    const retry = async (node: ConnectionNode | ClusterNode): Promise<void> => {
      const list = listOf(node);
      const { error } = list;
      if (!(error instanceof HumanError && mayBeResolved(error, connectionNodeOf(node)))) return;
      if (list.loaded.length > 0) return this.refresh(node);
      list.reset();
      await this.slowRows.watch(node, this.fetchRows(node));
      // Redrawing the same error would lose a click on its remedy.
      if (String(list.error) !== String(error)) this.changes.fire(node);
    };
    const retryHealth = async ({ health, connection }: ClusterNode): Promise<void> => {
      const { errors = [], metrics } = health?.list.last ?? {};
      // Metrics cost money, so those that were read are kept.
      if (health === undefined || metrics !== undefined) return;
      if (!errors.some((error) => mayBeResolved(error, connection))) return;
      health.list.reset();
      if (this.expandedIds.has(nodeId(health))) await health.list.read();
      if (String(health.list.last?.errors) !== String(errors)) this.changes.fire(health);
    };
    const lists = this.listOwners();
    const clusters = lists.filter((node) => node.kind === 'cluster');
    await Promise.all([...lists.map(retry), ...clusters.map(retryHealth)]);
  }

  /** Tracks which nodes are expanded, so that stale health and failed lists are read again. */
  async trackExpansion(node: TreeNode, isExpanded = true): Promise<void> {
    if (isExpanded) this.expandedIds.add(nodeId(node));
    else this.expandedIds.delete(nodeId(node));
    if (isExpanded && node.kind === 'health' && (await node.list.expire())) this.changes.fire(node);
    const hasList = node.kind === 'connection' || node.kind === 'cluster';
    if (!isExpanded && hasList && listOf(node).error !== undefined) await this.refresh(node);
  }

  /** Rebuilds the top rows from the settings. A connection that has not changed keeps its rows. */
  connectionsChanged(): void {
    const before = this.roots ?? [];
    this.roots = this.createRoots().map(
      (fresh) => before.find(({ aws }) => isDeepStrictEqual(aws, fresh.aws)) ?? fresh,
    );
    for (const root of before) if (!this.roots.includes(root)) this.stop(root);
    const kept = new Set(this.roots.map(nodeId));
    for (const id of before.map(nodeId)) if (!kept.has(id)) this.expandedIds.delete(id);
    const isConnected = this.roots.some(({ aws }) => aws !== undefined);
    const wasConnected = before.some(({ aws }) => aws !== undefined);
    if (!isConnected || !wasConnected) this.setExpanded(sampleConnectionName, !isConnected);
    this.changes.fire(undefined);
  }

  /** Reloads a node's list, or the whole tree. */
  async refresh(node?: TreeNode): Promise<void> {
    const owner = listOwner(node);
    switch (owner?.kind) {
      case undefined:
        await Promise.all(this.connectionNodes().map((root) => this.refresh(root)));
        return;
      case 'connection':
      case 'cluster':
        this.stop(owner);
        listOf(owner).reset();
        break;
      case 'health':
        owner.list.reset();
    }
    await this.redraw(owner);
  }

  /**
   * Fetches a node's rows before it tells VS Code, which forgets the old rows at once but shows them
   * until it has the new ones. In between, their menus run commands without a row.
   */
  private async redraw(node: TreeNode): Promise<void> {
    await this.slowRows.watch(node, this.fetchRows(node));
    this.changes.fire(node);
  }

  private async fetchRows(node: TreeNode): Promise<void> {
    const hasList = node.kind === 'connection' || (node.kind === 'cluster' && node.hasLogGroup);
    if (!hasList || !this.expandedIds.has(nodeId(node))) return;
    const { items } = await listOf(node).loadVisible();
    await Promise.all(items.map((item) => this.fetchRows(item)));
  }

  dispose(): void {
    this.changes.dispose();
  }

  /** @returns whether that is a change */
  private setExpanded(connection: string, isExpanded: boolean): boolean {
    const id = connectionId(connection);
    if (this.expandedIds.has(id) === isExpanded) return false;
    if (isExpanded) this.expandedIds.add(id);
    else this.expandedIds.delete(id);
    this.toggles.set(id, (this.toggles.get(id) ?? 0) + 1);
    return true;
  }

  /** Aborts the fetches of a node and clears its error message. */
  private stop(node: ConnectionNode | ClusterNode): void {
    if (node.kind === 'connection') {
      for (const cluster of node.clusters.loaded) this.stop(cluster);
      node.clusters.stop();
      node.facts.reset();
      node.testError = undefined;
    } else {
      node.streams.stop();
      node.health?.list.reset();
    }
  }

  private createRoots(): readonly ConnectionNode[] {
    const sample = this.showSample.value
      ? [this.nodes.createConnection(sampleConnectionName, undefined)]
      : [];
    return [
      ...this.connections.all().map((aws) => this.nodes.createConnection(aws.name, aws)),
      ...sample,
    ];
  }

  private topRows(): TreeNode[] {
    const roots = this.connectionNodes();
    const inAws = roots.filter(({ aws }) => aws !== undefined);
    const sample = roots.filter(({ aws }) => aws === undefined);
    const problems = this.connections.problems().flatMap((problem, index) => {
      const error = new HumanError(problem, 'editConnection');
      return withRemedies({ kind: 'message', parent: undefined, error, index });
    });
    const rows = [...inAws, ...problems, ...sample];
    // An empty tree shows the welcome view, which has its own button.
    if (inAws.length > 0 || rows.length === 0) return rows;
    return [{ kind: 'action', parent: undefined, command: 'addConnection' }, ...rows];
  }
}
