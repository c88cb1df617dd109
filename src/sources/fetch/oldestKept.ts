import { HumanError } from '../humanError';
import { type Cluster, type KnownStream, surelyKeptFromMs } from '../model/logGroup';
import { listAllStreams, type LogSource, readFirstPage } from '../model/logSource';

/**
 * Stands in for a retention period that cannot be read: what is older than every event that the service still returns
 * counts as expired. Returns 0 if no stream can be read.
 * @param unreadFromMs the search ends at an event before this time, since then nothing has lapsed
 */
export async function findOldestKept(
  source: LogSource,
  streams: readonly KnownStream[],
  { nowMs, unreadFromMs }: { readonly nowMs: number; readonly unreadFromMs: number },
  signal: AbortSignal | undefined,
): Promise<number> {
  let oldest = Math.floor(surelyKeptFromMs(nowMs));
  let failures = 0;
  for (const stream of streams) {
    if (oldest <= unreadFromMs) break;
    try {
      oldest = await fetchEarlierMs(source, stream, oldest, signal);
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      failures++;
    }
  }
  return failures > 0 && failures === streams.length ? 0 : oldest;
}

/**
 * The time of a log group's oldest event, Unix ms, but no later than a day ago.
 * @throws HumanError if a stream cannot be read, since it may have that event
 */
export async function fetchOldestMs(
  source: LogSource,
  cluster: Cluster,
  signal?: AbortSignal,
): Promise<number> {
  let oldest = Math.floor(surelyKeptFromMs(Date.now() + (source.clockAhead ?? 0)));
  for (const stream of await listAllStreams(source, cluster, signal))
    oldest = await fetchEarlierMs(source, stream, oldest, signal);
  return oldest;
}

/** The time of a stream's first event, or `limitMs` if that is earlier. */
async function fetchEarlierMs(
  source: LogSource,
  stream: KnownStream,
  limitMs: number,
  signal: AbortSignal | undefined,
): Promise<number> {
  const options = { direction: 'newer', range: { from: 0, to: limitMs }, pageEvents: 1 } as const;
  return (await readFirstPage(source, stream, signal, options))[0]?.timestamp ?? limitMs;
}
