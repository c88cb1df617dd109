import * as vscode from 'vscode';

/**
 * Extends Try Again to everything else that has failed on the same connection. That waits until a request
 * has succeeded, so that only the user's own attempt can ask for a sign-in.
 */
export class ConnectionRetries implements vscode.Disposable {
  private readonly requested = new Set<string>();
  private readonly retries = new vscode.EventEmitter<string>();
  /** Fires with the name of a connection. Listeners must not repeat a tab's query, export, metrics or Live Tail. */
  readonly onRetry = this.retries.event;

  /** Call it when the user tries again. */
  request(connection: string): void {
    this.requested.add(connection);
  }

  /** Call it when a request begins, and its result when that succeeds. */
  watchRequest(connection: string): (() => void) | undefined {
    if (!this.requested.has(connection)) return undefined;
    return () => {
      if (this.requested.delete(connection)) this.retries.fire(connection);
    };
  }

  dispose(): void {
    this.retries.dispose();
  }
}
