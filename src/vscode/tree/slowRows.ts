import type { Clock } from '../../sources/clock';
import { connectionNodeOf, parentNodeOf, type TreeNode } from './nodes';

const noticeDelayMs = 10_000;

/** Tracks the rows that have waited long for AWS. Without a network, a request takes a minute or more to fail. */
export class SlowRows {
  private readonly latestFetches = new WeakMap<TreeNode, Promise<unknown>>();
  private readonly waiting = new WeakSet<TreeNode>();
  private readonly lastChildren = new WeakMap<TreeNode, TreeNode[]>();

  /** @param changed called when a row begins or ceases to wait */
  constructor(
    private readonly clock: Clock,
    private readonly changed: (node: TreeNode) => void,
  ) {}

  isWaiting(node: TreeNode): boolean {
    return this.waiting.has(node);
  }

  /** Marks a row as waiting if a fetch is slow. Only its latest fetch ends that, because a replaced one may never end. */
  async watch<Result>(
    node: TreeNode,
    fetch: Promise<Result>,
    onSlow?: () => void,
  ): Promise<Result> {
    if (connectionNodeOf(node)?.aws === undefined) return fetch;
    const timer = new AbortController();
    const markSlow = (): void => {
      if (!this.latestFetches.has(node)) return;
      onSlow?.();
      if (this.isWaiting(node)) return;
      this.waiting.add(node);
      this.changed(node);
    };
    this.latestFetches.set(node, fetch);
    try {
      await Promise.race([fetch, this.clock.sleep(noticeDelayMs, timer.signal).then(markSlow)]);
      return await fetch;
    } finally {
      timer.abort();
      if (this.latestFetches.get(node) === fetch) {
        this.latestFetches.delete(node);
        if (this.waiting.delete(node)) this.changed(node);
      }
    }
  }

  /** VS Code redraws nothing while it waits for children. So a waiting row, and those below it, get the children that they last had. */
  async childrenOf(node: TreeNode, fetch: () => Promise<TreeNode[]>): Promise<TreeNode[]> {
    const last = this.lastChildren.get(node);
    if (this.isWaiting(node)) return last ?? [];
    if (last !== undefined && this.isBelowWaiting(node)) return last;
    const children = await new Promise<TreeNode[]>((resolve, reject) => {
      this.watch(node, fetch(), () => resolve(last ?? [])).then(resolve, reject);
    });
    this.lastChildren.set(node, children);
    return children;
  }

  private isBelowWaiting(node: TreeNode): boolean {
    const parent = parentNodeOf(node);
    return parent !== undefined && (this.isWaiting(parent) || this.isBelowWaiting(parent));
  }
}
