/** Reading for one tab. */
export interface Turn {
  /** What is read. It takes one turn at a time. */
  readonly logs: object;
  readonly isShown: () => boolean;
  /** Called again later if the signal aborts, and must then continue. */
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

  /** Resolves when the turn has run to its end. */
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
    // What is thrown reaches the caller of `take`.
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
