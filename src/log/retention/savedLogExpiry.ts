/**
 * Which events of a saved log may have expired since. The present retention may have been shortened or raised, so the
 * one that the file records decides. The file's span of time is a lower bound, also for a file without a record.
 */
import { dayMs, hourMs } from '../time/units';
import { keptFromMs, maxLingerMs, surelyKeptFromMs } from './periods';

/** Allows for a clock that is behind CloudWatch's. */
const clockToleranceMs = hourMs;

/** The times of the oldest and the newest of some events, Unix ms. */
export interface EventSpan {
  readonly firstMs: number;
  readonly lastMs: number;
}

/** The events of one stream that a file has, and CloudWatch does not. */
interface StreamLoss {
  /** The time of the newest, Unix ms. */
  readonly lastMs: number;
  /** Whether the stream has been deleted since, even if a new one has its name. */
  readonly isDeleted: boolean;
}

/** A retention is Infinity if events never expire, and undefined if it is unknown. */
interface ExpiryFacts {
  readonly savedDays: number | undefined;
  readonly presentDays: number | undefined;
  readonly file: EventSpan;
  /** The time of the oldest event that CloudWatch has returned, Unix ms. */
  readonly oldestKeptMs: number;
  readonly nowMs: number;
}

/**
 * The retention that a new file records. It never falls: after a cut, events linger, and the shorter retention would
 * excuse their loss a night later.
 */
export function chooseRecordedDays(savedDays?: number, presentDays?: number): number | undefined {
  return savedDays === undefined ? presentDays : Math.max(savedDays, presentDays ?? 0);
}

/** Returns the losses that expiry does not explain. */
export function findUnexpiredLosses<Loss extends StreamLoss>(
  losses: readonly Loss[],
  facts: ExpiryFacts,
): readonly Loss[] {
  const { file, savedDays = 0, nowMs } = facts;
  const leastRetentionMs = Math.max(
    savedDays * dayMs - clockToleranceMs,
    file.lastMs - file.firstMs - maxLingerMs,
  );
  const dueFromMs = Math.min(nowMs - leastRetentionMs, surelyKeptFromMs(nowMs));
  const isTooYoung = ({ lastMs }: Loss): boolean => lastMs >= dueFromMs;
  const expired = losses.filter((loss) => !loss.isDeleted && !isTooYoung(loss));
  const expiredUntilMs = findExpiredUntilMs(expired, facts);
  // A deleted stream loses all its events, whatever their age.
  return losses.filter(
    (loss) => isTooYoung(loss) || (loss.isDeleted && loss.lastMs > expiredUntilMs),
  );
}

/**
 * How far expiry has come, Unix ms.
 * @param expired what has expired in the streams that still exist
 */
function findExpiredUntilMs(
  expired: readonly StreamLoss[],
  { savedDays, presentDays, oldestKeptMs, nowMs }: ExpiryFacts,
): number {
  if (presentDays === undefined) {
    // Only the oldest event shows it. Streams expire unevenly, but that excuses nothing without a sign of a retention.
    const hasRetention = savedDays !== undefined || expired.length > 0;
    return hasRetention ? oldestKeptMs + maxLingerMs : oldestKeptMs;
  }
  // Before a raise, streams have lost events that the present retention would keep.
  const keptMs = keptFromMs(nowMs, presentDays);
  return expired.reduce((untilMs, { lastMs }) => Math.max(untilMs, lastMs), keptMs);
}
