/** A tab's request to load events. */
export interface Turn {
  /** Identifies the loader. Only one request runs on it at a time. */
  readonly logs: object;
  readonly isShown: () => boolean;
  /** Does the loading. If the signal aborts, it is called again later and must resume. */
  readonly read: (interrupted: AbortSignal) => Promise<void>;
}

interface Waiting extends Turn {
  readonly done: (reading: Promise<void>) => void;
  running?: AbortController | undefined;
}

/**
 * Shares AWS's request quotas among a window's tabs. Hidden tabs wait for the visible ones, and
 * among those of one cluster the latest request goes first.
 */
export class ReadingTurns {
  private readonly waiting = new Set<Waiting>();

  /** Queues a request, and resolves when it has finished. */
  take(turn: Turn): Promise<void> {
    return new Promise((done) => {
      this.waiting.add({ ...turn, done });
      this.update();
    });
  }

  /** Call when a tab is shown or hidden. */
  update(): void {
    const all = [...this.waiting];
    const shown = all.filter(({ isShown }) => isShown());
    const due = new Map((shown.length > 0 ? shown : all).map((one) => [one.logs, one]));
    for (const one of all) {
      const isBusy = all.some(({ logs, running }) => logs === one.logs && running !== undefined);
      if (due.get(one.logs) !== one) one.running?.abort();
      else if (!isBusy) void this.run(one);
    }
  }

  private async run(one: Waiting): Promise<void> {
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
