/** Calls `make` on first use and caches the result. After a failure, the next call retries. */
export function lazy<Value>(make: () => Promise<Value>): () => Promise<Value> {
  let pending: Promise<Value> | undefined;
  return () => {
    pending ??= make().catch((error: unknown) => {
      pending = undefined;
      throw error;
    });
    return pending;
  };
}

/**
 * Yields to VS Code. `import()` evaluates a bundle in the caller's turn, where it would count as
 * activation time. A single `setImmediate` would still run in the event loop pass in which VS Code
 * received the document.
 */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
}
