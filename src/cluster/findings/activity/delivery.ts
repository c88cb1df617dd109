/** How far the streams of a log group have been delivered. Files are assumed to be complete. */
import { partitionPoint } from '../../../log/collections/binarySearch';
import type { ClusterRecord } from '../../record/clusterRecord';
import { copyDelayUsecs } from '../../record/tables/copies';
import type { Hsm } from '../../record/tables/hsms';

/** For each HSM that may still deliver events, the time up to which all have arrived, Unix µs. */
export type Delivery = ReadonlyMap<Hsm, number>;

/**
 * An idle HSM looks like a late one until `delay` has passed. One that has missed logins for longer
 * than that is neither: it is silent, and is left out.
 */
export function estimateDelivery(
  { hsms, logins, names }: ClusterRecord,
  readAtUsecs: number,
  delay: number,
  unreadFromUsecs = Infinity,
): Delivery {
  const loginAt = (at: number): number => logins.at(at).knownUsecs;
  const count = partitionPoint(logins.length, (at) => loginAt(at) <= unreadFromUsecs);
  const isSilent = ({ lastUsecs }: Hsm): boolean => {
    const missed = partitionPoint(logins.length, (at) => loginAt(at) <= lastUsecs + copyDelayUsecs);
    return missed < count && loginAt(count - 1) - loginAt(missed) > delay;
  };
  const isGone = (hsm: Hsm): boolean =>
    hsm.endedUsecs !== undefined || names.calls?.findCall(hsm, 'DeleteHsm') !== undefined;
  const expected = hsms.filter((hsm) => hsm.lastUsecs > 0 && !isGone(hsm) && !isSilent(hsm));
  const deliveredUntil = ({ lastUsecs }: Hsm): number =>
    Math.min(Math.max(lastUsecs, readAtUsecs - delay), unreadFromUsecs);
  return new Map(expected.map((hsm) => [hsm, deliveredUntil(hsm)]));
}
