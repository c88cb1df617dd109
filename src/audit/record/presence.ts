import type { Filling, Hsm } from './hsms';
import type { Place } from './recordLog';

/** What an event says of where a user or a key is. */
export interface Mark {
  readonly hsm: Hsm;
  /** Unix µs. */
  readonly time: number;
  readonly isThere: boolean;
}

/** Something that happened to a user or a key. */
export interface Change {
  /** Unix µs. */
  readonly time: number;
  readonly event: Place;
  /** The event itself is in a gap: `event` is its copy on another HSM. */
  readonly isCopy?: true;
}

/** What a user and a key have in common: it is made, it is on some HSMs, it is deleted. */
export interface Life {
  /** Undefined where the log does not show it. */
  readonly made: Change | undefined;
  /** The first event on one whose making is missing, unless it may be older than the log. */
  readonly appeared: Change | undefined;
  readonly ended: Change | undefined;
  /** In the order of time. */
  readonly marks: readonly Mark[];
  /** The HSMs that surely did not take part in the deletion. */
  readonly keptOn: readonly Hsm[];
  /** Whether backups hold it. */
  readonly isKept: boolean;
}

/** Whether an HSM holds a user or a key at a time, as far as the log shows. */
export function isOn(life: Life, hsm: Hsm, time: number): boolean {
  if (hsm.ended !== undefined && hsm.ended <= time) return false;
  const { ended } = life;
  const mark = lastMark(life.marks, hsm, time);
  const filling = lastFilling(hsm, time);
  const since = Math.max(mark?.time ?? -Infinity, filling?.at ?? -Infinity);
  // What was deleted everywhere is gone here too, but for an HSM that was filled with an older backup later.
  if (
    ended !== undefined &&
    ended.time <= time &&
    ended.time >= since &&
    !life.keptOn.includes(hsm)
  ) {
    return false;
  }
  if (mark !== undefined && (filling === undefined || mark.time >= filling.at)) return mark.isThere;
  if (filling === undefined || filling.backup === 'nothing' || !life.isKept) return false;
  if (filling.backup === 'cluster') return isAlive(life, filling.at);
  return isOn(life, filling.backup.hsm, filling.backup.at) || isOld(life, filling.backup.at);
}

/** The last that was said of an HSM up to a time. A plain loop: the replay asks at every login. */
export function lastMark(marks: readonly Mark[], hsm: Hsm, time: number): Mark | undefined {
  for (let index = marks.length - 1; index >= 0; index--) {
    const mark = marks[index];
    if (mark?.hsm === hsm && mark.time <= time) return mark;
  }
  return undefined;
}

/** What an HSM was last filled with up to a time. */
export function lastFilling({ fillings }: Hsm, time: number): Filling | undefined {
  for (let index = fillings.length - 1; index >= 0; index--) {
    const filling = fillings[index];
    if (filling !== undefined && filling.at <= time) return filling;
  }
  return undefined;
}

/** Whether it is older than all that the log says of it, so that no HSM was seen to have it yet. */
function isOld(life: Life, time: number): boolean {
  const [first] = life.marks;
  return beginOf(life) === -Infinity && (first === undefined || time < first.time);
}

/** From when on it is known to exist, Unix µs. */
function beginOf({ made, appeared }: Life): number {
  return (made ?? appeared)?.time ?? -Infinity;
}

function isAlive(life: Life, time: number): boolean {
  if (beginOf(life) > time) return false;
  return life.ended === undefined || life.ended.time > time;
}

/** The HSMs that are known to hold it at a time; undefined where it does not exist then. */
export function placesAt(
  life: Life,
  hsms: readonly Hsm[],
  time: number,
): readonly Hsm[] | undefined {
  if (beginOf(life) > time) return undefined;
  const { ended, keptOn } = life;
  // Most that there ever was is gone for good: only a backup brings it back.
  if (ended !== undefined && ended.time <= time && keptOn.length === 0) {
    const isFilled = hsms.some(({ fillings }) => fillings.some(({ at }) => at > ended.time));
    if (!isFilled) return undefined;
  }
  const on = hsms.filter((hsm) => isOn(life, hsm, time));
  return on.length > 0 || isAlive(life, time) ? on : undefined;
}
