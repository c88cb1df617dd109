import * as vscode from 'vscode';
import { waitForWindow } from '../platform/windowTurn';
import type { ClusterTree } from './clusterTree';
import type { TreeNode } from './nodes';

/** A request for a node's children whose answer the window may not have yet. */
interface ChildrenRequest {
  /** Answers with no rows, unless it has been answered. */
  readonly cancel: () => void;
  readonly delivered: Promise<void>;
}

/** A proxy that loads the cluster tree when the sidebar first needs it. */
export class LazyTree implements vscode.TreeDataProvider<TreeNode>, vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<TreeNode | undefined>();
  readonly onDidChangeTreeData = this.changes.event;
  private readonly requests = new Map<TreeNode, ChildrenRequest>();
  private subscription: vscode.Disposable | undefined;

  /** @param load must return the same tree every time */
  constructor(private readonly load: () => Promise<ClusterTree>) {}

  /**
   * To redraw a node, VS Code forgets its children, calls this, and then tells the window to ask for
   * them again. An earlier answer must arrive first, or the window keeps those forgotten rows, and
   * their menus run commands without a row. Delaying the change would not do: VS Code debounces it.
   */
  async getTreeItem(node: TreeNode): Promise<vscode.TreeItem> {
    const request = this.requests.get(node);
    request?.cancel();
    await request?.delivered;
    return (await this.tree()).getTreeItem(node);
  }

  getChildren(node?: TreeNode): Promise<TreeNode[]> {
    const rows = this.tree().then((tree) => tree.getChildren(node));
    if (node === undefined) return rows;
    let cancel!: () => void;
    const answer = new Promise<TreeNode[]>((resolve, reject) => {
      cancel = () => resolve([]);
      rows.then(resolve, reject);
    });
    const delivered = answer.then(waitForWindow, waitForWindow).then(() => {
      if (this.requests.get(node)?.delivered === delivered) this.requests.delete(node);
    });
    this.requests.set(node, { cancel, delivered });
    return answer;
  }

  async trackExpansion(node: TreeNode, isExpanded: boolean): Promise<void> {
    await (await this.tree()).trackExpansion(node, isExpanded);
  }

  async select(nodes: readonly TreeNode[]): Promise<void> {
    const tree = await this.tree();
    tree.selection = nodes;
  }

  dispose(): void {
    this.subscription?.dispose();
    this.changes.dispose();
  }

  private async tree(): Promise<ClusterTree> {
    const tree = await this.load();
    this.subscription ??= tree.onDidChangeTreeData((node) => this.changes.fire(node));
    return tree;
  }
}
