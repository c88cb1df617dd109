/** Decides which events have expired. CloudWatch reports only the present retention, so each reading builds on the last. */
import { keptFromMs, maxLingerMs, type Retention } from './periods';

/** A log group's retention, and what has expired. Checkpoints store it. */
export interface Expiry {
  /** The retention period; Infinity if events never expire. */
  readonly days: number;
  /** Earlier events may have expired, under this period or an earlier one. Unix ms, or -Infinity. */
  readonly before: number;
}

/**
 * @param present undefined if it is unknown
 * @param oldestMs the time of the oldest event that was read, Unix ms
 */
export function computeExpiry(
  saved: Expiry | undefined,
  present: Retention | undefined,
  oldestMs: number,
): Expiry | undefined {
  if (present === undefined) return saved;
  const { days, readAtMs } = present;
  // The saved period may have applied until just now, but it deleted nothing newer than the oldest event.
  const sinceSaved = Math.min(keptFromMs(readAtMs, saved?.days ?? days), oldestMs + maxLingerMs);
  return {
    days,
    before: Math.max(keptFromMs(readAtMs, days), sinceSaved, saved?.before ?? -Infinity),
  };
}

/**
 * For a new checkpoint: the time (Unix ms) before which events have expired under an earlier retention. Nobody knows when
 * that was raised, so the time ends at CloudWatch's oldest event. -Infinity if the present retention explains as much.
 * @param earlier what previous checkpoints and caches have recorded
 */
export async function findEarlierExpiryMs(
  earlier: readonly Expiry[],
  { days, readAtMs }: Retention,
  fetchOldestMs: () => Promise<number>,
): Promise<number> {
  const timeMs = Math.max(
    ...earlier.flatMap((one) => [one.before, keptFromMs(readAtMs, one.days)]),
  );
  if (timeMs <= Math.max(0, keptFromMs(readAtMs, days))) return -Infinity;
  return Math.min(timeMs, await fetchOldestMs());
}
