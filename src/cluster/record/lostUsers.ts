import type { ClusterRecord } from './clusterRecord';
import type { Hsm } from './tables/hsms';
import {
  isOnHsm,
  lastMark,
  lastMomentWithHsmUsecs,
  lastRestore,
  type Change,
} from './tables/presence';
import type { UserEntry } from './tables/users';

/**
 * A user is lost if the log shows no deletion and yet every HSM lacks it, as after a restore from an older backup.
 * @returns the event since which no HSM has had it; undefined unless it is lost at that time
 */
export function findUserLoss(
  { hsms }: ClusterRecord,
  user: UserEntry,
  atUsecs: number,
): Change | undefined {
  if (
    (user.ended?.timeUsecs ?? Infinity) <= atUsecs ||
    (user.created?.timeUsecs ?? -Infinity) > atUsecs
  )
    return undefined;
  const lastHsmTime = lastMomentWithHsmUsecs(hsms, atUsecs);
  const isHeldAt = (time: number): boolean => hsms.some((hsm) => isOnHsm(user, hsm, time));
  if (isHeldAt(lastHsmTime)) return undefined;
  const members = hsms.filter(
    ({ firstUsecs, endedUsecs = Infinity }) =>
      firstUsecs <= lastHsmTime && lastHsmTime < endedUsecs,
  );
  if (!members.every((hsm) => wouldShow(hsm, user, lastHsmTime))) return undefined;
  const ends = hsms.flatMap(({ transitions }) =>
    transitions.map(({ timeUsecs, ref }) => ({ timeUsecs, event: ref })),
  );
  const restores = hsms.flatMap((hsm) =>
    hsm.restores.map((one) => ({ ...one, timeUsecs: one.atUsecs })),
  );
  const changes = [...user.denials, ...ends, ...restores].filter(
    ({ timeUsecs }) => timeUsecs <= lastHsmTime,
  );
  return changes
    .sort((one, other) => other.timeUsecs - one.timeUsecs)
    .find(({ timeUsecs }) => isHeldAt(timeUsecs - 1));
}

/** Whether an HSM's log would show the user if the HSM had it. */
export function wouldShow(hsm: Hsm, { marks, created }: UserEntry, time: number): boolean {
  if (hsm.isMixed) return false;
  if (lastMark(marks, hsm, time) !== undefined) return true;
  return (
    created !== undefined &&
    (hsm.firstUsecs <= created.timeUsecs || lastRestore(hsm, time) !== undefined)
  );
}
