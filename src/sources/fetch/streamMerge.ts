import { MergeHeap } from '../../log/collections/mergeHeap';
import { compareEvents } from '../model/storedEvents';
import type { StoredEvent, StreamName } from '../model/logGroup';
import type { MsRange } from '../../log/time/units';
import type { FetchTarget } from './lanePlan';
import type { FetchProgress, RangeFetch, UnreadRange } from './rangeFetch';

export interface StreamEvent {
  readonly stream: StreamName;
  readonly event: StoredEvent;
  /** Marks an event of `--cache` where it matters that the service did not return it. */
  readonly isCached?: true;
  /** Marks such an event that has not expired. It is audited, but never counts as verified. */
  readonly isLost?: true;
}

const batchSize = 2000;

/** The merge's position in one stream. */
class Cursor {
  isDone = false;
  row = 0;
  private batch: readonly StoredEvent[] = [];

  constructor(
    readonly stream: StreamName,
    private readonly index: number,
    private readonly batches: AsyncGenerator<readonly StoredEvent[]>,
  ) {}

  /** Undefined if `fill` is due. */
  get event(): StoredEvent | undefined {
    return this.batch[this.row];
  }

  isBefore({ event, index }: Cursor): boolean {
    const order = this.event && event ? compareEvents(this.event, event) : 0;
    return (order || this.index - index) < 0;
  }

  async fill(): Promise<void> {
    while (this.event === undefined && !this.isDone) {
      const next = await this.batches.next();
      if (next.done === true) this.isDone = true;
      else [this.batch, this.row] = [next.value, 0];
    }
  }
}

/** Merges the cached events of several streams in time order. Ties go to the earlier stream. */
export async function* mergeCachedStreams(
  streams: readonly FetchTarget[],
  range: MsRange,
): AsyncGenerator<readonly StreamEvent[]> {
  const cursors = streams.map(
    ({ stream, cache }, index) => new Cursor(stream, index, cache.events(range)),
  );
  for (const cursor of cursors) await cursor.fill();
  const heap = new MergeHeap(cursors);
  let merged: StreamEvent[] = [];
  for (let cursor = heap.least; cursor !== undefined; cursor = heap.least) {
    const { stream, event } = cursor;
    if (event !== undefined) merged.push({ stream, event });
    cursor.row++;
    if (cursor.event === undefined) await cursor.fill();
    heap.settle();
    if (merged.length < batchSize) continue;
    yield merged;
    merged = [];
  }
  if (merged.length > 0) yield merged;
}

/** Pages between checks of the frontier. */
const pagesPerCheck = 6;

/**
 * Runs a fetch and yields the merged events, oldest first, as soon as nothing can precede them.
 * Events after an unreadable part are yielded at the end, after `onUnread` has named it.
 */
export async function* fetchInOrder(
  fetch: RangeFetch,
  streams: readonly FetchTarget[],
  range: MsRange,
  onProgress: (progress: FetchProgress) => void = () => undefined,
  onUnread?: (unread: readonly UnreadRange[]) => void,
): AsyncGenerator<readonly StreamEvent[]> {
  let { from } = range;
  let checkedPages = 0;
  for await (const progress of fetch.run()) {
    onProgress(progress);
    if (progress.pages < checkedPages + pagesPerCheck) continue;
    checkedPages = progress.pages;
    const to = fetch.frontierMs;
    if (to <= from) continue;
    yield* mergeCachedStreams(streams, { from, to });
    from = to;
  }
  const { frontierMs, unread } = fetch;
  if (from < frontierMs) yield* mergeCachedStreams(streams, { from, to: frontierMs });
  if (unread.length === 0) return;
  onUnread?.(unread);
  yield* mergeCachedStreams(streams, { from: Math.max(from, frontierMs), to: range.to });
}
