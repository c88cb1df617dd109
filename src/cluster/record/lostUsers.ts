import type { ClusterRecord } from './clusterRecord';
import type { Hsm } from './tables/hsms';
import { isOnHsm, lastMark, lastMomentWithHsm, lastRestore, type Change } from './tables/presence';
import type { UserEntry } from './tables/users';

/**
 * A user is lost if the log shows no deletion and yet every HSM lacks it, as after a restore from an older backup.
 * @param at Unix µs
 * @returns the event since which no HSM has had it; undefined unless it is lost at that time
 */
export function findUserLoss(
  { hsms }: ClusterRecord,
  user: UserEntry,
  at: number,
): Change | undefined {
  if ((user.ended?.time ?? Infinity) <= at || (user.created?.time ?? -Infinity) > at)
    return undefined;
  const lastHsmTime = lastMomentWithHsm(hsms, at);
  const isHeldAt = (time: number): boolean => hsms.some((hsm) => isOnHsm(user, hsm, time));
  if (isHeldAt(lastHsmTime)) return undefined;
  const members = hsms.filter(
    ({ first, ended = Infinity }) => first <= lastHsmTime && lastHsmTime < ended,
  );
  if (!members.every((hsm) => wouldShow(hsm, user, lastHsmTime))) return undefined;
  const ends = hsms.flatMap(({ transitions }) =>
    transitions.map(({ time, ref }) => ({ time, event: ref })),
  );
  const restores = hsms.flatMap((hsm) => hsm.restores.map((one) => ({ ...one, time: one.at })));
  const changes = [...user.denials, ...ends, ...restores].filter(({ time }) => time <= lastHsmTime);
  return changes.sort((one, other) => other.time - one.time).find(({ time }) => isHeldAt(time - 1));
}

/** Whether an HSM's log would show the user if the HSM had it. */
function wouldShow(hsm: Hsm, { marks, created }: UserEntry, time: number): boolean {
  if (hsm.isMixed) return false;
  if (lastMark(marks, hsm, time) !== undefined) return true;
  return (
    created !== undefined && (hsm.first <= created.time || lastRestore(hsm, time) !== undefined)
  );
}
