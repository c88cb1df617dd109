/** A tab's request to load events. */
export interface LoadRequest {
  /** Identifies the loader. Only one request runs on it at a time. */
  readonly loader: object;
  readonly isVisible: () => boolean;
  /** Does the loading. If the signal aborts, it is called again later and must resume. */
  readonly read: (interrupted: AbortSignal) => Promise<void>;
}

interface QueuedRequest extends LoadRequest {
  readonly done: (reading: Promise<void>) => void;
  running?: AbortController | undefined;
}

/**
 * Shares AWS's request quotas among a window's tabs. Hidden tabs wait for the visible ones, and
 * among those of one cluster the latest request goes first.
 */
export class LoadQueue {
  private readonly waiting = new Set<QueuedRequest>();

  /** Queues a request, and resolves when it has finished. */
  enqueue(request: LoadRequest): Promise<void> {
    return new Promise((done) => {
      this.waiting.add({ ...request, done });
      this.update();
    });
  }

  /** Call when a tab is shown or hidden. */
  update(): void {
    const all = [...this.waiting];
    const visible = all.filter(({ isVisible }) => isVisible());
    const due = new Map((visible.length > 0 ? visible : all).map((one) => [one.loader, one]));
    for (const one of all) {
      const isBusy = all.some(
        ({ loader, running }) => loader === one.loader && running !== undefined,
      );
      if (due.get(one.loader) !== one) one.running?.abort();
      else if (!isBusy) void this.run(one);
    }
  }

  private async run(one: QueuedRequest): Promise<void> {
    const { signal } = (one.running = new AbortController());
    // An error reaches the caller of `enqueue` through `done`.
    const reading = one.read(signal);
    await reading.catch(() => undefined);
    one.running = undefined;
    if (!signal.aborted) {
      this.waiting.delete(one);
      one.done(reading);
    }
    this.update();
  }
}
