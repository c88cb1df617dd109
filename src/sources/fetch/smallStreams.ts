/** Reads many small or idle streams with a few requests to their log group. */
import { addTo } from '../../log/collections/maps';
import type { Clock } from '../clock';
import { eventsInRange, countCharacters, sortStoredEvents } from '../model/storedEvents';
import { HumanError } from '../humanError';
import type { StoredEvent } from '../model/logGroup';
import type { LogSource } from '../model/logSource';
import { enclosingRange } from '../model/timeRange';
import { planBatches, type WantedRange } from './fetchPlan';

/** A stream with more characters is read faster by itself. This also bounds a batch's memory. */
const maxCharacters = 200_000;
/** What a failure costs in requests, with the SDK's retries. */
const failedRequests = 4;

export interface SmallStreamsOptions {
  readonly source: LogSource;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** All events of a wanted range. */
export interface SmallStream<Wanted> {
  readonly wanted: Wanted;
  readonly events: readonly StoredEvent[];
  /** When the first request was sent, in Unix ms. */
  readonly askedAtMs: number;
}

/**
 * Yields the streams that could be read together, a batch at a time. The caller asks the others one by one: they are
 * large, or the log group could not be searched.
 * @param spareRequests how many requests may be wasted before giving up on batches
 */
export async function* readSmallStreams<Wanted extends WantedRange>(
  all: readonly Wanted[],
  options: SmallStreamsOptions,
  spareRequests = 8,
): AsyncGenerator<readonly SmallStream<Wanted>[]> {
  const budget = { requests: spareRequests };
  for (const batch of planBatches(all)) {
    const read = await readBatch(batch, options, budget);
    // Each of these streams would have taken a request of its own.
    budget.requests += read.length;
    yield read;
  }
}

/** Returns streams only once their search has ended, because emulators do not sort their pages. */
async function readBatch<Wanted extends WantedRange>(
  batch: readonly Wanted[],
  options: SmallStreamsOptions,
  budget: { requests: number },
): Promise<readonly SmallStream<Wanted>[]> {
  const { source, clock, signal } = options;
  const cluster = batch[0]?.stream.cluster;
  if (cluster === undefined || source.search === undefined) return [];
  if (source.searchDenial !== undefined || budget.requests <= 0) return [];
  const askedAtMs = clock.nowMs();
  const found = new Map<string, StoredEvent[]>();
  const foundIn = ({ stream }: Wanted): readonly StoredEvent[] => found.get(stream.name) ?? [];
  const pages = source.search(cluster, {
    pattern: '',
    range: enclosingRange(batch.map(({ range }) => range)),
    streams: batch.map(({ stream }) => stream.name),
    isOldestFirst: true,
    signal,
  });
  try {
    for await (const { items, next } of pages) {
      budget.requests--;
      for (const { stream, timestamp, message } of items)
        addTo(found, stream, { timestamp, message });
      if (next === undefined) break;
      const small = batch.filter((one) => countCharacters(foundIn(one)) <= maxCharacters);
      if (small.length < batch.length || budget.requests <= 0)
        return await readBatch(small, options, budget);
    }
  } catch (error) {
    // If the problem persists, the requests for the single streams report it.
    if (!(error instanceof HumanError)) throw error;
    budget.requests -= failedRequests;
    return [];
  }
  return batch.map((wanted) => {
    const events = sortStoredEvents(
      eventsInRange(foundIn(wanted), wanted.range.from, wanted.range.to),
    );
    return { wanted, events, askedAtMs };
  });
}
