import * as vscode from 'vscode';

/** Shows the newest error above the tree, where text wraps. A row would truncate it. */
export class TreeMessage implements vscode.Disposable {
  /** By list id, newest last. */
  private readonly failures = new Map<string, string>();
  private readonly changes = new vscode.EventEmitter<string | undefined>();
  /** Fires with the message, or undefined to hide it. */
  readonly onDidChange = this.changes.event;

  /** Sets or clears the failure of the list with this id. */
  set(list: string, failure: string | undefined): void {
    if (this.failures.get(list) === failure) return;
    this.failures.delete(list);
    if (failure !== undefined) this.failures.set(list, failure);
    this.changes.fire([...this.failures.values()].pop());
  }

  dispose(): void {
    this.changes.dispose();
  }
}
