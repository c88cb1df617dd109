import type { Restore, Hsm } from './hsms';
import type { EventRef } from '../recordLog';

/** An observation that a user or key is, or is not, on an HSM. */
export interface PresenceMark {
  readonly hsm: Hsm;
  /** Unix µs. */
  readonly time: number;
  readonly isThere: boolean;
}

/** Something that happened to a user or a key. */
export interface Change {
  /** Unix µs. */
  readonly time: number;
  readonly event: EventRef;
  /** The event itself is in a gap: `event` is its copy on another HSM. */
  readonly isCopy?: true;
}

/** The lifecycle shared by users and keys. */
export interface Lifetime {
  /** Undefined if the creation is not in the log. */
  readonly created: Change | undefined;
  /** Its first event, if the creation is missing and it cannot predate the log. */
  readonly appeared: Change | undefined;
  readonly ended: Change | undefined;
  /** In time order. */
  readonly marks: readonly PresenceMark[];
  /** The HSMs known to have missed the deletion. */
  readonly keptOn: readonly Hsm[];
  /** Whether backups include it. */
  readonly isBackedUp: boolean;
}

/** Whether an HSM holds a user or a key at a time, as far as the log shows. */
export function isOnHsm(lifetime: Lifetime, hsm: Hsm, time: number): boolean {
  const { ended, marks, keptOn } = lifetime;
  // Each turn goes back to the backup that the HSM was restored from.
  while (hsm.ended === undefined || hsm.ended > time) {
    const mark = lastMark(marks, hsm, time);
    const restore = lastRestore(hsm, time);
    const since = Math.max(mark?.time ?? -Infinity, restore?.at ?? -Infinity);
    // A deletion applies here too, unless the HSM was later restored from an older backup.
    if (ended !== undefined && ended.time <= time && ended.time >= since && !keptOn.includes(hsm))
      return false;
    if (mark?.time === since) return mark.isThere;
    if (restore === undefined || restore.backup === 'nothing' || !lifetime.isBackedUp) return false;
    // In a log with a wrong name or clock, the last backup may be later than the restore.
    if (restore.backup === 'cluster' || restore.backup.at >= restore.at)
      return isAlive(lifetime, restore.at);
    ({ hsm, at: time } = restore.backup);
    if (predatesLog(lifetime, time)) return true;
  }
  return false;
}

/** An HSM's last mark at or before a time. A plain loop, because this runs for every login. */
export function lastMark(
  marks: readonly PresenceMark[],
  hsm: Hsm,
  time: number,
): PresenceMark | undefined {
  for (let index = marks.length - 1; index >= 0; index--) {
    const mark = marks[index];
    if (mark?.hsm === hsm && mark.time <= time) return mark;
  }
  return undefined;
}

/** An HSM's last restore at or before a time. */
export function lastRestore({ restores }: Hsm, time: number): Restore | undefined {
  for (let index = restores.length - 1; index >= 0; index--) {
    const restore = restores[index];
    if (restore !== undefined && restore.at <= time) return restore;
  }
  return undefined;
}

/** Whether it predates the log and had not yet been seen on any HSM. */
function predatesLog(lifetime: Lifetime, time: number): boolean {
  const [first] = lifetime.marks;
  return beginOf(lifetime) === -Infinity && (first === undefined || time < first.time);
}

/** The earliest time it is known to exist, Unix µs. */
function beginOf({ created, appeared }: Lifetime): number {
  return (created ?? appeared)?.time ?? -Infinity;
}

function isAlive(lifetime: Lifetime, time: number): boolean {
  if (beginOf(lifetime) > time) return false;
  return lifetime.ended === undefined || lifetime.ended.time > time;
}

/** Returns `time`, or the last HSM's final moment if none is left by then. Its backup keeps the users and keys. */
export function lastMomentWithHsm(hsms: readonly Hsm[], time: number): number {
  let last = -Infinity;
  for (const { first, ended = Infinity } of hsms) if (first <= time) last = Math.max(last, ended);
  return last === -Infinity || last > time ? time : last - 1;
}

/** Whether a user or key exists at a time. Quicker than `findHoldingHsms`. */
export function existsAt(lifetime: Lifetime, hsms: readonly Hsm[], time: number): boolean {
  return isAlive(lifetime, time) || findHoldingHsms(lifetime, hsms, time) !== undefined;
}

/** The HSMs known to hold a user or key at a time; undefined if it does not exist then. */
export function findHoldingHsms(
  lifetime: Lifetime,
  hsms: readonly Hsm[],
  time: number,
): readonly Hsm[] | undefined {
  if (beginOf(lifetime) > time) return undefined;
  const { ended, keptOn } = lifetime;
  // Fast path: most keys are deleted, and only a restore can bring one back.
  if (ended !== undefined && ended.time <= time && keptOn.length === 0) {
    const isRestored = hsms.some(({ restores }) => restores.some(({ at }) => at > ended.time));
    if (!isRestored) return undefined;
  }
  const on = hsms.filter((hsm) => isOnHsm(lifetime, hsm, time));
  return on.length > 0 || isAlive(lifetime, time) ? on : undefined;
}
