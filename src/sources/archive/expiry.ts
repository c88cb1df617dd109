/** Follows a log group's retention from reading to reading, to know which events have expired. */
import * as path from 'node:path';
import { type CacheFiles, ifMissing, readWholeText } from '../cache/cacheFiles';
import { HumanError } from '../humanError';
import { type KnownStream, surelyKeptFromMs } from '../model/logGroup';
import { type LogSource, readFirstPage } from '../model/logSource';
import { endOfTimeMs } from '../model/timeRange';

/** What the latest reading of a log group knew. Times are Unix ms. */
export interface Expiry {
  /** Where the retention period began at the first reading. Earlier events were never there to be cached. */
  readonly firstKept: number;
  /** It never goes back, because a longer retention period brings no event back. */
  readonly expiredBefore: number;
  /** `endOfTimeMs` if events never expire, and undefined if the setting could not be read. */
  readonly retentionMs?: number | undefined;
  /** That setting, as of the latest reading that could read it. */
  readonly lastKnownMs?: number | undefined;
}

interface Reading extends Pick<Expiry, 'retentionMs'> {
  readonly nowMs: number;
  /** Finds when the log group was first read, for a cache that has not stored its expiry. */
  readonly findFirstReading: () => Promise<number>;
}

/** Judges the time since the previous reading by the shorter of the two retention periods, and stores the result. */
export async function renewExpiry(
  files: CacheFiles,
  file: string,
  { nowMs, retentionMs, findFirstReading }: Reading,
): Promise<Expiry> {
  const previous = parseExpiry(await readWholeText(files, file).catch(ifMissing('')));
  const shorterMs = Math.min(retentionMs ?? Infinity, previous?.retentionMs ?? Infinity);
  const firstKept =
    previous?.firstKept ?? Math.min(nowMs, await findFirstReading()) - (retentionMs ?? 0);
  const expiredBefore = Math.max(previous?.expiredBefore ?? 0, Math.floor(nowMs - shorterMs));
  const lastKnownMs = retentionMs ?? previous?.lastKnownMs;
  const expiry = {
    firstKept: Math.max(0, Math.floor(firstKept)),
    expiredBefore,
    retentionMs,
    lastKnownMs,
  };
  await files.makeFolder(path.dirname(file));
  await files.write(file, Buffer.from(JSON.stringify(expiry)));
  return expiry;
}

/** A damaged file counts as missing, which can only make fewer events count as expired. */
function parseExpiry(text: string): Expiry | undefined {
  try {
    const expiry = JSON.parse(text) as Expiry;
    const {
      firstKept,
      expiredBefore,
      retentionMs = endOfTimeMs,
      lastKnownMs = endOfTimeMs,
    } = expiry;
    return [firstKept, expiredBefore, retentionMs, lastKnownMs].every(Number.isSafeInteger)
      ? expiry
      : undefined;
  } catch {
    return undefined;
  }
}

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
