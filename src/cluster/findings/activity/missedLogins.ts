import { firstAtLeast } from '../../../log/collections/binarySearch';
import { copyDelayUsecs } from '../../record/tables/copies';
import type { AuditContext } from './auditContext';

/** How many logins the cluster logged in a time; undefined if they are too few or too close together to show a silence. */
export function countMissedLogins(
  fromUsecs: number,
  toUsecs: number,
  { facts, thresholds, history: { loginTimes } }: AuditContext,
): number | undefined {
  const from = firstAtLeast(loginTimes, fromUsecs + copyDelayUsecs);
  const to = firstAtLeast(loginTimes, toUsecs - copyDelayUsecs);
  if (to - from < thresholds.silenceLogins) return undefined;
  // Running clients log in to an HSM that has just joined, and to no other.
  const missed = loginTimes.subarray(from, to).filter((login) => !facts.isJoinTime(login));
  const length = (missed.at(-1) ?? 0) - (missed[0] ?? 0);
  const isSilence = missed.length >= thresholds.silenceLogins && length > thresholds.silenceLength;
  return isSilence ? to - from : undefined;
}
