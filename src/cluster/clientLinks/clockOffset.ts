import { lastNotAbove } from '../../log/collections/binarySearch';
import { hourMs } from '../../log/time/units';

/** How far a client's clock is ahead of the HSMs'; negative if it is behind. */
export interface ClockOffset {
  readonly ms: number;
  /** The number of logins that agree on it. */
  readonly logins: number;
}

/** The maximum delay between a login's client and audit entries when the clocks agree. */
export const loginToleranceMs = 2000;
/** That delay varies by at most this many ms. */
const jitterMs = 300;
/** A clock set to local time as if it were UTC is off by up to 14 hours. */
const maxOffsetMs = 15 * hourMs;
/** The number of logins compared at each end of the log. */
const loginsPerEnd = 32;

/**
 * Finds the one shift that aligns every failed client login with a login that an HSM refused.
 * @param failedMs the client's times, Unix ms, ascending
 * @param refusedMs the audit log's times, Unix ms, ascending
 * @returns undefined if the clocks agree, or if the logins are too few or too regular to decide
 */
export function estimateClockOffset(
  failedMs: readonly number[],
  refusedMs: readonly number[],
): ClockOffset | undefined {
  const isRefused = (time: number, toleranceMs: number): boolean =>
    findNearestTime(refusedMs, time, toleranceMs) !== undefined;
  // A burst fits wherever one of its logins does, so it counts once.
  let last = -Infinity;
  const apart = failedMs.filter((time) => {
    if (time - last <= 2 * jitterMs) return false;
    last = time;
    return true;
  });
  const logins = apart.filter((_, at) => at < loginsPerEnd || at >= apart.length - loginsPerEnd);
  const pauses = apart.slice(1).map((time, at) => time - (apart[at] ?? NaN));
  // Evenly spaced retries fit any other run of the same application, and so do fewer than three logins.
  if (pauses.every((pause) => Math.abs(pause - (pauses[0] ?? NaN)) <= jitterMs)) return undefined;
  // The audit log may begin later or end earlier than the client's.
  const covered = logins.filter(
    (time) =>
      time >= (refusedMs[0] ?? NaN) - loginToleranceMs &&
      time <= (refusedMs.at(-1) ?? NaN) + loginToleranceMs,
  );
  if (covered.length > 1 && covered.every((time) => isRefused(time, loginToleranceMs)))
    return undefined;
  const shifts = refusedMs
    .map((time) => (logins[0] ?? NaN) - time)
    .filter(
      (shift) =>
        Math.abs(shift) <= maxOffsetMs && logins.every((time) => isRefused(time - shift, jitterMs)),
    );
  const [ms] = shifts;
  if (ms === undefined || Math.abs(ms) <= loginToleranceMs) return undefined;
  return shifts.every((shift) => ms - shift <= 2 * jitterMs)
    ? { ms, logins: logins.length }
    : undefined;
}

/** The index of the nearest time in a sorted list, if it is within the tolerance. */
export function findNearestTime(
  timesMs: readonly number[],
  timeMs: number,
  toleranceMs: number,
): number | undefined {
  const before = lastNotAbove(timesMs.length, (at) => timesMs[at] ?? NaN, timeMs);
  const distance = (at: number): number => Math.abs((timesMs[at] ?? Infinity) - timeMs);
  const at = distance(before) <= distance(before + 1) ? before : before + 1;
  return distance(at) <= toleranceMs ? at : undefined;
}
