import type { TimeRange } from '../timeRange';
import { mergedEvents, type StreamEvent } from './eventMerge';
import type { FetchedInto } from './lanePlan';
import type { FetchProgress, RangeFetch } from './rangeFetch';

/** Pages between checks of the frontier. */
const pagesALook = 6;

/**
 * Runs a fetch and yields the merged events, oldest first, as soon as nothing can precede them.
 * Events after an unreadable part are yielded at the end; see `fetch.unread`.
 */
export async function* orderedFetch(
  fetch: RangeFetch,
  streams: readonly FetchedInto[],
  range: TimeRange,
  onProgress: (progress: FetchProgress) => void = () => undefined,
): AsyncGenerator<readonly StreamEvent[]> {
  let { from } = range;
  let looked = 0;
  for await (const progress of fetch.run()) {
    onProgress(progress);
    if (progress.pages < looked + pagesALook) continue;
    looked = progress.pages;
    const to = fetch.frontier;
    if (to <= from) continue;
    yield* mergedEvents(streams, { from, to });
    from = to;
  }
  if (from < range.to) yield* mergedEvents(streams, { from, to: range.to });
}
