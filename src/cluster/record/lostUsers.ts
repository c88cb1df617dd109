import type { ClusterRecord } from './clusterRecord';
import type { Hsm } from './tables/hsms';
import { isOn, lastMark, lastMomentWithHsm, lastRestore, type Change } from './tables/presence';
import type { UserLife } from './tables/users';

/**
 * A user is lost if the log shows no deletion and yet every HSM lacks it, as after a restore from an older backup.
 * @param at Unix µs
 * @returns the event since which no HSM has had it; undefined unless it is lost at that time
 */
export function lossOf({ hsms }: ClusterRecord, user: UserLife, at: number): Change | undefined {
  if ((user.ended?.time ?? Infinity) <= at || (user.made?.time ?? -Infinity) > at) return undefined;
  const held = lastMomentWithHsm(hsms, at);
  const isHeldAt = (time: number): boolean => hsms.some((hsm) => isOn(user, hsm, time));
  if (isHeldAt(held)) return undefined;
  const members = hsms.filter(({ first, ended = Infinity }) => first <= held && held < ended);
  if (!members.every((hsm) => wouldShow(hsm, user, held))) return undefined;
  const ends = hsms.flatMap(({ turns }) =>
    turns.map(({ time, place }) => ({ time, event: place })),
  );
  const restores = hsms.flatMap((hsm) => hsm.restores.map((one) => ({ ...one, time: one.at })));
  const changes = [...user.denials, ...ends, ...restores].filter(({ time }) => time <= held);
  return changes.sort((one, other) => other.time - one.time).find(({ time }) => isHeldAt(time - 1));
}

/** Whether an HSM's log would show the user if the HSM had it. */
function wouldShow(hsm: Hsm, { marks, made }: UserLife, time: number): boolean {
  if (hsm.isMixed) return false;
  if (lastMark(marks, hsm, time) !== undefined) return true;
  return made !== undefined && (hsm.first <= made.time || lastRestore(hsm, time) !== undefined);
}
