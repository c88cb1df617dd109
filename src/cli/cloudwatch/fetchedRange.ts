import { systemClock } from '../../sources/clock';
import { type StreamEvent, orderedFetch } from '../../sources/fetch/eventMerge';
import { RangeFetch, type FetchProgress, type Unread } from '../../sources/fetch/rangeFetch';
import type { LogSource, StreamName } from '../../sources/logSource';
import type { TimeRange } from '../../sources/timeRange';
import type { Io } from '../io';
import { scratchSpool } from './scratchSpool';
import { waitedOut } from './waitedOut';

export interface AskedRange {
  readonly source: LogSource;
  readonly streams: readonly StreamName[];
  readonly range: TimeRange;
  readonly signal: AbortSignal;
  readonly onProgress?: (progress: FetchProgress) => void;
}

/**
 * Fetches a time range of several streams, oldest first. Pages that arrive early are spooled to
 * disk.
 */
export class FetchedRange {
  private left: readonly Unread[] = [];

  constructor(
    private readonly asked: AskedRange,
    private readonly io: Io,
  ) {}

  /** What could not be read. Valid once `events` has finished. */
  get unread(): readonly Unread[] {
    return this.left;
  }

  async *events(): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    const { source, streams, range, signal, onProgress } = this.asked;
    if (streams.length === 0) return;
    const { spool, remove } = await scratchSpool(systemClock);
    try {
      const into = [];
      for (const stream of streams) into.push({ stream, spool: await spool.open([stream.name]) });
      const fetching = new RangeFetch({
        source,
        streams: into,
        range,
        spool,
        clock: systemClock,
        random: () => Math.random(),
        signal,
        onTrouble: waitedOut(this.io),
      });
      yield* orderedFetch(fetching, into, range, onProgress);
      this.left = fetching.unread;
    } finally {
      remove();
    }
  }
}
