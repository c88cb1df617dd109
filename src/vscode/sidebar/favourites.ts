import * as vscode from 'vscode';
import type { ClusterNode, StreamNode } from './nodes';
import { nodeId } from './treeItems';

const stateKey = 'cloudhsm.favourites';

interface FavouritePlace {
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
    return this.ids().includes(nodeId(node));
  }

  async set(node: ClusterNode | StreamNode, isFavourite: boolean): Promise<void> {
    const id = nodeId(node);
    const others = this.ids().filter((one) => one !== id);
    await this.state.update(stateKey, isFavourite ? [...others, id] : others);
  }

  places(): readonly FavouritePlace[] {
    return this.ids().flatMap((id) => {
      const [connection, logGroup, stream] = JSON.parse(id) as readonly string[];
      return connection === undefined || logGroup === undefined
        ? []
        : { connection, logGroup, stream };
    });
  }

  /** Moves favourites to the front, otherwise keeping the order. */
  first<Item extends ClusterNode | StreamNode>(items: readonly Item[]): readonly Item[] {
    return items.toSorted((one, other) => Number(this.has(other)) - Number(this.has(one)));
  }

  mark(node: ClusterNode | StreamNode, item: vscode.TreeItem): vscode.TreeItem {
    if (!this.has(node)) return item;
    const { color } = item.iconPath instanceof vscode.ThemeIcon ? item.iconPath : {};
    item.iconPath = new vscode.ThemeIcon('star-full', color);
    item.contextValue = `${item.contextValue ?? ''}.favourite`;
    const words = vscode.l10n.t('Favourite: it comes first.');
    item.tooltip = typeof item.tooltip === 'string' ? `${item.tooltip}\n${words}` : words;
    const { label = '' } = item.accessibilityInformation ?? {};
    item.accessibilityInformation = { label: [label, vscode.l10n.t('favourite')].join(', ') };
    return item;
  }

  /** The names of the favourites directly under the node with this id. */
  under(id: string): readonly string[] {
    return this.ids().flatMap((one) => {
      const parts = JSON.parse(one) as readonly string[];
      return JSON.stringify(parts.slice(0, -1)) === id ? parts.slice(-1) : [];
    });
  }

  private ids(): readonly string[] {
    return this.state.get<readonly string[]>(stateKey, []);
  }
}
