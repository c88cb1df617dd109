import type { Clock } from './clock';

/** Stops the endpoint after an idle timeout. */
export class IdleStop {
  private waiting: AbortController | undefined;

  constructor(
    private readonly idleMs: number,
    private readonly clock: Clock,
    private readonly stop: () => Promise<void>,
  ) {}

  /** Restarts the timer. */
  touch(): void {
    this.cancel();
    const waiting = new AbortController();
    this.waiting = waiting;
    this.clock.sleep(this.idleMs, waiting.signal).then(this.stop, (reason: unknown) => {
      // An abort just means another request or a shutdown.
      if (!waiting.signal.aborted) throw reason;
    });
  }

  cancel(): void {
    this.waiting?.abort();
  }
}
