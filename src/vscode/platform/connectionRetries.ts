/**
 * Extends Try Again to everything else that has failed on the same connection. That waits until a request
 * has succeeded, so that only the user's own attempt can ask for a sign-in.
 */
export class ConnectionRetries {
  private readonly requested = new Set<string>();
  private readonly listeners = new Set<(connection: string) => void>();

  /** Fires with the name of a connection. Listeners must not repeat a tab's query, export, metrics or Live Tail. */
  onRetry(listener: (connection: string) => void): { dispose(): void } {
    this.listeners.add(listener);
    return { dispose: () => this.listeners.delete(listener) };
  }

  /** Call it when the user tries again. */
  request(connection: string): void {
    this.requested.add(connection);
  }

  /** Call it when a request begins, and its result when that succeeds. */
  watchRequest(connection: string): (() => void) | undefined {
    if (!this.requested.has(connection)) return undefined;
    return () => {
      if (!this.requested.delete(connection)) return;
      for (const listener of this.listeners) listener(connection);
    };
  }

  dispose(): void {
    this.listeners.clear();
  }
}
