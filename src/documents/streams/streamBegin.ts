import type { FetchedLog } from './fetchedLog';

/** For a longer stream, only its first day is opened. */
const maxPages = 10;

/**
 * Loads a stream back to its first event or, if it is long, opens its first day. That day may have
 * expired.
 * @param firstDay opens that day; undefined if it is unknown
 * @param grown called if events were added, even when a later page fails
 * @returns which of the two has the first event, or `gone`
 */
export async function readToStart(
  stream: Pick<FetchedLog, 'loadOlder'>,
  firstDay: (() => Promise<Pick<FetchedLog, 'eventCount' | 'missing'>>) | undefined,
  grown: () => void,
  signal?: AbortSignal,
): Promise<'stream' | 'firstDay' | 'gone'> {
  let pages = 0;
  try {
    while (pages < maxPages && (await stream.loadOlder(signal)) > 0) pages += 1;
  } finally {
    if (pages > 0) grown();
  }
  if (pages < maxPages) return 'stream';
  if (firstDay === undefined) return 'gone';
  const { eventCount, missing } = await firstDay();
  // A day that could not be read shows its own error.
  return eventCount > 0 || missing !== undefined ? 'firstDay' : 'gone';
}
