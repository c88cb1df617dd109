import * as vscode from 'vscode';
import type { ClusterTree } from './clusterTree';
import type { Node } from './nodes';

/** A proxy that loads the cluster tree when the sidebar first needs it. */
export class LazyTree implements vscode.TreeDataProvider<Node>, vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<Node | undefined>();
  readonly onDidChangeTreeData = this.changes.event;
  private subscription: vscode.Disposable | undefined;

  /** @param load must return the same tree every time */
  constructor(private readonly load: () => Promise<ClusterTree>) {}

  async getTreeItem(node: Node): Promise<vscode.TreeItem> {
    return (await this.tree()).getTreeItem(node);
  }

  async getChildren(node?: Node): Promise<Node[]> {
    return (await this.tree()).getChildren(node);
  }

  async expanded(node: Node, isExpanded: boolean): Promise<void> {
    await (await this.tree()).expanded(node, isExpanded);
  }

  async select(node: Node | undefined): Promise<void> {
    const tree = await this.tree();
    tree.selected = node;
    announceSelection(tree);
  }

  dispose(): void {
    this.subscription?.dispose();
    this.changes.dispose();
  }

  private async tree(): Promise<ClusterTree> {
    const tree = await this.load();
    this.subscription ??= tree.onDidChangeTreeData((node) => {
      this.changes.fire(node);
      // The selected row may have become a favourite.
      if (tree.selected !== undefined) announceSelection(tree);
    });
    return tree;
  }
}

/** Lets the Command Palette list a row's commands only while such a row is selected. */
function announceSelection(tree: ClusterTree): void {
  const kind = tree.selected && tree.getTreeItem(tree.selected).contextValue;
  void vscode.commands.executeCommand('setContext', 'cloudhsm.selectedRow', kind);
}
