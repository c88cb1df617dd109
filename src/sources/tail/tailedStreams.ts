import { HumanError } from '../humanError';
import { mayHaveEventsSince, streamsSince } from '../streamsSince';
import type { TailOptions } from './tail';
import { TailedStream } from './tailedStream';

/** How often to look for new streams, in ms. */
const listEvery = 60_000;

/**
 * A tail's streams: the named ones, or all that may have events since its start, including new
 * ones.
 */
export class TailedStreams {
  private readonly streams = new Map<string, TailedStream>();
  private listedAt = -Infinity;
  /** Unix ms, by this machine's clock. */
  private readonly begun: number;

  constructor(private readonly options: TailOptions) {
    this.begun = options.clock.now();
  }

  get all(): readonly TailedStream[] {
    return [...this.streams.values()];
  }

  /** Refreshes the list. After a transient failure, continues with the known streams. */
  async list(): Promise<void> {
    const { cluster, clock, signal, source, streams } = this.options;
    if (clock.now() - this.listedAt < listEvery) return;
    try {
      const names =
        streams ??
        // Filter afterwards: `begin` depends on the clock skew from this response.
        (await streamsSince(source, cluster, 0, signal))
          .filter((stream) => mayHaveEventsSince(stream, this.begin))
          .map(({ name }) => name);
      for (const name of names) this.named(name);
      this.listedAt = clock.now();
    } catch (error) {
      const passes = error instanceof HumanError && error.nature === 'passing';
      if (!passes || this.streams.size === 0) throw error;
    }
  }

  /** Gets or creates a stream. */
  named(name: string): TailedStream {
    const { cluster, clock } = this.options;
    let stream = this.streams.get(name);
    if (stream === undefined) {
      stream = new TailedStream({ cluster, name }, () => this.begin, clock);
      this.streams.set(name, stream);
    }
    return stream;
  }

  /** Unix ms. Capped at the service's current time, as a future start would show nothing. */
  private get begin(): number {
    const { since, source } = this.options;
    const now = this.begun + (source.clockAhead ?? 0);
    return Math.min(since(now), now);
  }
}
