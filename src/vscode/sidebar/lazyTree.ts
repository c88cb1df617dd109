import * as vscode from 'vscode';
import { nextTurn } from '../lazy';
import type { ClusterTree } from './clusterTree';
import type { Node } from './nodes';

/** A request for a node's children whose answer the window may not have yet. */
interface ChildrenRequest {
  /** Answers with no rows, unless it has been answered. */
  readonly cancel: () => void;
  readonly delivered: Promise<void>;
}

/** A proxy that loads the cluster tree when the sidebar first needs it. */
export class LazyTree implements vscode.TreeDataProvider<Node>, vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<Node | undefined>();
  readonly onDidChangeTreeData = this.changes.event;
  private readonly requests = new Map<Node, ChildrenRequest>();
  private subscription: vscode.Disposable | undefined;

  /** @param load must return the same tree every time */
  constructor(private readonly load: () => Promise<ClusterTree>) {}

  /**
   * To redraw a node, VS Code forgets its children, calls this, and then tells the window to ask for
   * them again. An earlier answer must arrive first, or the window keeps those forgotten rows, and
   * their menus run commands without a row. Delaying the change would not do: VS Code debounces it.
   */
  async getTreeItem(node: Node): Promise<vscode.TreeItem> {
    const request = this.requests.get(node);
    request?.cancel();
    await request?.delivered;
    return (await this.tree()).getTreeItem(node);
  }

  getChildren(node?: Node): Promise<Node[]> {
    const rows = this.tree().then((tree) => tree.getChildren(node));
    if (node === undefined) return rows;
    let cancel!: () => void;
    const answer = new Promise<Node[]>((resolve, reject) => {
      cancel = () => resolve([]);
      rows.then(resolve, reject);
    });
    const delivered = answer.then(windowCaughtUp, windowCaughtUp).then(() => {
      if (this.requests.get(node)?.delivered === delivered) this.requests.delete(node);
    });
    this.requests.set(node, { cancel, delivered });
    return answer;
  }

  async expanded(node: Node, isExpanded: boolean): Promise<void> {
    await (await this.tree()).expanded(node, isExpanded);
  }

  async select(node: Node | undefined): Promise<void> {
    const tree = await this.tree();
    tree.selected = node;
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

/** Resolves once the window has handled what is sent in this turn. It takes messages in order. */
async function windowCaughtUp(): Promise<void> {
  await nextTurn();
  await vscode.commands.executeCommand('noop');
}
