import { compareEvents } from '../eventOrder';
import type { StoredEvent, StreamName } from '../logSource';
import type { TimeRange } from '../timeRange';
import type { FetchTarget } from './lanePlan';
import type { FetchProgress, RangeFetch } from './rangeFetch';

export interface StreamEvent {
  readonly stream: StreamName;
  readonly event: StoredEvent;
}

const batchSize = 2000;

interface Cursor {
  readonly stream: StreamName;
  readonly batches: AsyncGenerator<readonly StoredEvent[]>;
  batch: readonly StoredEvent[];
  row: number;
}

/** Merges the spooled events of several streams in time order. Ties go to the earlier stream. */
export async function* mergedEvents(
  streams: readonly FetchTarget[],
  range: TimeRange,
): AsyncGenerator<readonly StreamEvent[]> {
  let cursors: Cursor[] = streams.map(({ stream, spool }) => ({
    stream,
    batches: spool.events(range),
    batch: [],
    row: 0,
  }));
  cursors = await open(cursors);
  let merged: StreamEvent[] = [];
  while (cursors.length > 0) {
    const first = cursors.reduce((one, other) => (isBefore(other, one) ? other : one));
    const event = first.batch[first.row++];
    if (event !== undefined) merged.push({ stream: first.stream, event });
    if (first.row === first.batch.length) cursors = await open(cursors);
    if (merged.length < batchSize) continue;
    yield merged;
    merged = [];
  }
  if (merged.length > 0) yield merged;
}

/** Refills empty cursors and drops exhausted ones. */
async function open(cursors: readonly Cursor[]): Promise<Cursor[]> {
  const left: Cursor[] = [];
  for (const cursor of cursors) {
    while (cursor.row === cursor.batch.length) {
      const next = await cursor.batches.next();
      if (next.done === true) break;
      cursor.batch = next.value;
      cursor.row = 0;
    }
    if (cursor.row < cursor.batch.length) left.push(cursor);
  }
  return left;
}

function isBefore(one: Cursor, other: Cursor): boolean {
  const [left, right] = [one.batch[one.row], other.batch[other.row]];
  if (left === undefined || right === undefined) return false;
  return compareEvents(left, right) < 0;
}

/** Pages between checks of the frontier. */
const pagesPerCheck = 6;

/**
 * Runs a fetch and yields the merged events, oldest first, as soon as nothing can precede them.
 * Events after an unreadable part are yielded at the end; see `fetch.unread`.
 */
export async function* orderedFetch(
  fetch: RangeFetch,
  streams: readonly FetchTarget[],
  range: TimeRange,
  onProgress: (progress: FetchProgress) => void = () => undefined,
): AsyncGenerator<readonly StreamEvent[]> {
  let { from } = range;
  let looked = 0;
  for await (const progress of fetch.run()) {
    onProgress(progress);
    if (progress.pages < looked + pagesPerCheck) continue;
    looked = progress.pages;
    const to = fetch.frontier;
    if (to <= from) continue;
    yield* mergedEvents(streams, { from, to });
    from = to;
  }
  if (from < range.to) yield* mergedEvents(streams, { from, to: range.to });
}
