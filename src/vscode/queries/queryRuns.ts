/**
 * Tracks running queries in order to stop them when the window closes. AWS charges for a scan even
 * if nobody waits for the result.
 */
export class QueryRuns {
  private readonly runs = new Map<AbortController, Promise<unknown>>();

  /**
   * @param query must end promptly on abort and leave nothing running in AWS
   * @throws an `AbortError` if `stop` ended the query
   */
  async run<Result>(
    signal: AbortSignal,
    query: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const abort = new AbortController();
    const running = query(AbortSignal.any([signal, abort.signal]));
    this.runs.set(abort, running);
    try {
      const result = await running;
      abort.signal.throwIfAborted();
      return result;
    } finally {
      this.runs.delete(abort);
    }
  }

  /** Stops all queries. Resolves once the service has been notified. */
  async stop(): Promise<void> {
    for (const abort of this.runs.keys()) abort.abort();
    await Promise.allSettled(this.runs.values()); // their callers see the errors
  }
}
