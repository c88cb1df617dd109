/** Decides which events have expired. CloudWatch reports only the present retention, so each reading builds on the last. */
import { hourMs } from '../time/units';
import { keptFromMs, maxLingerMs, type Retention } from './periods';

/** A stream is created a moment before its first event. */
const maxCreationLeadMs = hourMs;

/** A log group's retention, and what has expired. Checkpoints store it. */
export interface Expiry {
  /** The retention period; Infinity if events never expire. */
  readonly days: number;
  /** Earlier events may have expired, under this period or an earlier one. Unix ms, or -Infinity. */
  readonly before: number;
}

/**
 * For a comparison with a checkpoint. Unlike `followExpiry`, it has the events at hand, so they limit what has expired.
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
  const before = Math.max(keptFromMs(readAtMs, days), sinceSaved, saved?.before ?? -Infinity);
  return { days, before };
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

/** What a cache or the window has seen expire, over all its readings. Times are Unix ms. */
export interface SeenExpiry {
  /** The period at the last reading. Undefined if it is unknown, or if events never expire. */
  readonly days?: number | undefined;
  readonly expiredBeforeMs: number;
  /** How much of that is certain, since an earlier retention may have ended just after a reading. */
  readonly provedBeforeMs: number;
}

/** Judges the time since the previous reading by the shorter of the two periods. A longer one brings no event back. */
export function followExpiry(
  previous: SeenExpiry | undefined,
  days: number | undefined,
  readAtMs: number,
): SeenExpiry {
  const startMs = (length: number | undefined): number => Math.floor(keptFromMs(readAtMs, length));
  const provedBeforeMs = Math.max(previous?.provedBeforeMs ?? 0, startMs(days));
  const earlierMs = Math.max(previous?.expiredBeforeMs ?? 0, startMs(previous?.days));
  return { days, expiredBeforeMs: Math.max(provedBeforeMs, earlierMs), provedBeforeMs };
}

/** CloudWatch's oldest event, and when its oldest stream was created. Unix ms. */
export interface LogStart {
  readonly oldestMs: number;
  readonly createdAtMs: number;
}

/** Takes back what a short retention would have let expire, if it was raised before CloudWatch deleted anything. */
export function revokeUnenforced(
  seen: SeenExpiry,
  readAtMs: number,
  { oldestMs, createdAtMs }: LogStart,
): SeenExpiry {
  if (!isUnenforced(seen.expiredBeforeMs, oldestMs)) return seen;
  // If the streams still have their beginning, nothing shows that an event has ever expired.
  const goneBeforeMs = oldestMs - createdAtMs > maxCreationLeadMs ? oldestMs : 0;
  const expiredBeforeMs = Math.max(goneBeforeMs, Math.floor(keptFromMs(readAtMs, seen.days)));
  return {
    ...seen,
    expiredBeforeMs,
    provedBeforeMs: Math.min(seen.provedBeforeMs, expiredBeforeMs),
  };
}

/** Whether CloudWatch still has an event that it would have deleted by now, had a time of expiry been enforced. */
export function isUnenforced(expiredBeforeMs: number, oldestMs: number): boolean {
  return oldestMs + maxLingerMs < expiredBeforeMs;
}
