import type { Cluster, KnownStream } from './logGroup';
import { surelyKeptFromMs } from '../../log/retention/periods';
import { listAllStreams, type LogSource, readFirstPage } from './logSource';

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
export async function fetchEarlierMs(
  source: LogSource,
  stream: KnownStream,
  limitMs: number,
  signal: AbortSignal | undefined,
): Promise<number> {
  const options = { direction: 'newer', range: { from: 0, to: limitMs }, pageEvents: 1 } as const;
  return (await readFirstPage(source, stream, signal, options))[0]?.timestamp ?? limitMs;
}
