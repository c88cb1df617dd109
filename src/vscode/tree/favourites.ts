import * as vscode from 'vscode';
import type { ClusterNode, ConnectionNode, StreamNode } from './nodes';
import { nodeId } from './treeItems';
import { logGroupNameOf } from '../../sources/model/arn';

const stateKey = 'cloudhsm.favourites';

interface FavouriteAddress {
  /** The connection's name. */
  readonly connection: string;
  readonly logGroup: string;
  /** Undefined for a cluster. */
  readonly stream: string | undefined;
}

/** The clusters and streams to list first. Stored by name and shared by all windows. */
export class Favourites {
  /** @param state the global state */
  constructor(private readonly state: vscode.Memento) {}

  has(node: ClusterNode | StreamNode): boolean {
    return idsOf(node).some((id) => this.ids().includes(id));
  }

  async set(node: ClusterNode | StreamNode, isFavourite: boolean): Promise<void> {
    const others = this.ids().filter((one) => !idsOf(node).includes(one));
    await this.state.update(stateKey, isFavourite ? [...others, nodeId(node)] : others);
  }

  addresses(): readonly FavouriteAddress[] {
    return this.ids().flatMap((id) => {
      const [connection, logGroup, stream] = JSON.parse(id) as readonly string[];
      return connection === undefined || logGroup === undefined
        ? []
        : { connection, logGroup, stream };
    });
  }

  /** Moves favourites to the front, otherwise keeping the order. */
  sortFirst<Item extends ClusterNode | StreamNode>(items: readonly Item[]): readonly Item[] {
    return items.toSorted((one, other) => Number(this.has(other)) - Number(this.has(one)));
  }

  mark(node: ClusterNode | StreamNode, item: vscode.TreeItem): vscode.TreeItem {
    if (!this.has(node)) return item;
    const { color } = item.iconPath instanceof vscode.ThemeIcon ? item.iconPath : {};
    item.iconPath = new vscode.ThemeIcon('star-full', color);
    item.contextValue = `${item.contextValue ?? ''}.favourite`;
    const note = vscode.l10n.t('Favourite: it comes first.');
    item.tooltip = typeof item.tooltip === 'string' ? `${item.tooltip}\n${note}` : note;
    const { label = '' } = item.accessibilityInformation ?? {};
    item.accessibilityInformation = { label: [label, vscode.l10n.t('favourite')].join(', ') };
    return item;
  }

  /** The names of the favourites directly under a node, as its list has them. */
  namesUnder(node: ConnectionNode | ClusterNode): readonly string[] {
    const parents = node.kind === 'cluster' ? idsOf(node) : [nodeId(node)];
    const stored = this.ids().flatMap((one) => {
      const parts = JSON.parse(one) as readonly string[];
      return parents.includes(JSON.stringify(parts.slice(0, -1))) ? parts.slice(-1) : [];
    });
    if (node.kind === 'cluster') return stored;
    const loaded = node.clusters.loaded.filter((one) => this.has(one));
    return [...stored, ...loaded.map(({ cluster }) => cluster.logGroup)];
  }

  private ids(): readonly string[] {
    return this.state.get<readonly string[]>(stateKey, []);
  }
}

/** Both ids that a favourite may be stored under. A log group is addressed by its ARN while accounts share its name. */
function idsOf(node: ClusterNode | StreamNode): readonly string[] {
  const { connection, cluster } = node.kind === 'cluster' ? node : node.parent;
  const stream = node.kind === 'stream' ? [node.stream.name] : [];
  return [logGroupNameOf(cluster.logGroup), cluster.arn ?? cluster.logGroup].map((logGroup) =>
    JSON.stringify([connection.name, logGroup, ...stream]),
  );
}
