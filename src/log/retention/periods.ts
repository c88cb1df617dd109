/** A log group's retention, and the time from which it keeps events. Source: CloudWatch Logs API Reference, PutRetentionPolicy. */
import { dayMs } from '../time/units';

/** Expired events linger this long before CloudWatch deletes them. A raise in that time saves them. */
export const maxLingerMs = 3 * dayMs;

/** No retention is shorter. */
export const shortestRetentionDays = 1;

/** A log group's retention, as AWS has reported it. */
export interface Retention {
  /** Infinity if events never expire. */
  readonly days: number;
  /** When it was read, Unix ms. */
  readonly readAtMs: number;
  /** The account policy that sets it, or null if none does. Undefined if that was not recorded. */
  readonly policy?: string | null | undefined;
  /** When the log group was created, Unix ms. A policy for new log groups applies if it is older. */
  readonly createdAtMs?: number | undefined;
}

/** Where a retention begins at a time, Unix ms. Earlier events have expired. -Infinity if events never expire. */
export function keptFromMs(nowMs: number, days = Infinity): number {
  return nowMs - days * dayMs;
}

/** The time from which events are kept under any retention. */
export function surelyKeptFromMs(nowMs: number): number {
  return keptFromMs(nowMs, shortestRetentionDays);
}
