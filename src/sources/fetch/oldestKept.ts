import { HumanError } from '../humanError';
import type { KnownStream } from '../model/logGroup';
import { surelyKeptFromMs } from '../../log/retention/periods';
import type { LogSource } from '../model/logSource';
import { fetchEarlierMs } from '../model/oldestEvent';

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
