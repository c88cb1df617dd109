import { HumanError } from '../humanError';
import { type KnownStream, surelyKeptFromMs } from '../model/logGroup';
import { type LogSource, readFirstPage } from '../model/logSource';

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
    const options = { direction: 'newer', range: { from: 0, to: oldest }, pageEvents: 1 } as const;
    try {
      oldest = (await readFirstPage(source, stream, signal, options))[0]?.timestamp ?? oldest;
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      failures++;
    }
  }
  return failures > 0 && failures === streams.length ? 0 : oldest;
}
