import type { Backup, Restore, Hsm } from './hsms';
import type { EventRef } from '../recordLog';

/** An observation that a user or key is, or is not, on an HSM. */
export interface PresenceMark {
  readonly hsm: Hsm;
  readonly timeUsecs: number;
  readonly isThere: boolean;
}

/** Something that happened to a user or a key. */
export interface Change {
  readonly timeUsecs: number;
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
  /** Caches whether the backups of ended HSMs have it, if it is asked about often. */
  readonly inBackups?: Map<Backup, boolean>;
}

/** Whether an HSM holds a user or a key at a time, as far as the log shows. */
export function isOnHsm(lifetime: Lifetime, hsm: Hsm, timeUsecs: number): boolean {
  let answer = askHsm(lifetime, hsm, timeUsecs);
  if (typeof answer === 'boolean') return answer;
  const { inBackups } = lifetime;
  let settled: Backup | undefined;
  // Each turn goes back to the backup that an HSM was restored from. An old cluster has thousands in a row.
  while (typeof answer !== 'boolean') {
    const backup: Backup = answer;
    if (backup.hsm.endedUsecs !== undefined) settled ??= backup;
    answer =
      inBackups?.get(backup) ??
      (predatesLog(lifetime, backup.atUsecs) || askHsm(lifetime, backup.hsm, backup.atUsecs));
  }
  if (settled !== undefined) inBackups?.set(settled, answer);
  return answer;
}

/** Whether an HSM's own log shows that it holds a user or key, or else the backup that decides it. */
function askHsm(lifetime: Lifetime, hsm: Hsm, timeUsecs: number): boolean | Backup {
  if (hsm.endedUsecs !== undefined && !(hsm.endedUsecs > timeUsecs)) return false;
  const { ended, marks, keptOn } = lifetime;
  const mark = lastMark(marks, hsm, timeUsecs);
  const restore = lastRestore(hsm, timeUsecs);
  const since = Math.max(mark?.timeUsecs ?? -Infinity, restore?.atUsecs ?? -Infinity);
  // A deletion applies here too, unless the HSM was later restored from an older backup.
  if (
    ended !== undefined &&
    ended.timeUsecs <= timeUsecs &&
    ended.timeUsecs >= since &&
    !keptOn.includes(hsm)
  )
    return false;
  if (mark?.timeUsecs === since) return mark.isThere;
  if (restore === undefined || restore.backup === 'nothing' || !lifetime.isBackedUp) return false;
  // In a log with a wrong name or clock, the last backup may be later than the restore.
  if (restore.backup === 'cluster' || restore.backup.atUsecs >= restore.atUsecs)
    return isAlive(lifetime, restore.atUsecs);
  return restore.backup;
}

/** An HSM's last mark at or before a time. A plain loop, because this runs for every login. */
export function lastMark(
  marks: readonly PresenceMark[],
  hsm: Hsm,
  timeUsecs: number,
): PresenceMark | undefined {
  for (let index = marks.length - 1; index >= 0; index--) {
    const mark = marks[index];
    if (mark?.hsm === hsm && mark.timeUsecs <= timeUsecs) return mark;
  }
  return undefined;
}

/** An HSM's last restore at or before a time. */
export function lastRestore({ restores }: Hsm, timeUsecs: number): Restore | undefined {
  for (let index = restores.length - 1; index >= 0; index--) {
    const restore = restores[index];
    if (restore !== undefined && restore.atUsecs <= timeUsecs) return restore;
  }
  return undefined;
}

/** Whether it predates the log and had not yet been seen on any HSM. */
function predatesLog(lifetime: Lifetime, time: number): boolean {
  const [first] = lifetime.marks;
  return beginOf(lifetime) === -Infinity && (first === undefined || time < first.timeUsecs);
}

/** The earliest time it is known to exist, Unix µs. */
function beginOf({ created, appeared }: Lifetime): number {
  return (created ?? appeared)?.timeUsecs ?? -Infinity;
}

function isAlive(lifetime: Lifetime, time: number): boolean {
  if (beginOf(lifetime) > time) return false;
  return lifetime.ended === undefined || lifetime.ended.timeUsecs > time;
}

/** Returns `timeUsecs`, or the last HSM's final moment if none is left by then. Its backup keeps the users and keys. */
export function lastMomentWithHsmUsecs(hsms: readonly Hsm[], timeUsecs: number): number {
  let last = -Infinity;
  for (const { firstUsecs, endedUsecs = Infinity } of hsms)
    if (firstUsecs <= timeUsecs) last = Math.max(last, endedUsecs);
  return last === -Infinity || last > timeUsecs ? timeUsecs : last - 1;
}

/** Whether a user or key exists at a time. Quicker than `findHoldingHsms`. */
export function existsAt(lifetime: Lifetime, hsms: readonly Hsm[], timeUsecs: number): boolean {
  return isAlive(lifetime, timeUsecs) || findHoldingHsms(lifetime, hsms, timeUsecs) !== undefined;
}

/** The HSMs known to hold a user or key at a time; undefined if it does not exist then. */
export function findHoldingHsms(
  lifetime: Lifetime,
  hsms: readonly Hsm[],
  timeUsecs: number,
): readonly Hsm[] | undefined {
  if (beginOf(lifetime) > timeUsecs) return undefined;
  const { ended, keptOn } = lifetime;
  // Fast path: most keys are deleted, and only a restore can bring one back.
  if (ended !== undefined && ended.timeUsecs <= timeUsecs && keptOn.length === 0) {
    const isRestored = hsms.some(({ restores }) =>
      restores.some(({ atUsecs }) => atUsecs > ended.timeUsecs),
    );
    if (!isRestored) return undefined;
  }
  const on = hsms.filter((hsm) => isOnHsm(lifetime, hsm, timeUsecs));
  return on.length > 0 || isAlive(lifetime, timeUsecs) ? on : undefined;
}
