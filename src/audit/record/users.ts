import type { Hsm, HsmLife } from './hsms';
import { isOn, lastMark, type Change, type Life, type Mark } from './presence';
import type { Place } from './recordLog';

/** A user of the cluster from its making to its end. */
export interface UserLife extends Life {
  readonly name: string;
  /** As printed last: `CN_CRYPTO_USER`; undefined where only newer firmware's lines on a target name the user. */
  readonly type: string | undefined;
  /** It came with the initialisation, which `made` is then: no user made it. */
  readonly isFirst: boolean;
  /** When its first password made it a crypto officer. */
  readonly activated: Change | undefined;
  readonly passwords: readonly Change[];
}

class User implements UserLife {
  type: string | undefined;
  appeared: Change | undefined;
  activated: Change | undefined;
  readonly passwords: Change[] = [];
  ended: Change | undefined;
  readonly marks: Mark[] = [];
  readonly keptOn: Hsm[] = [];
  readonly isKept = true;

  constructor(
    readonly name: string,
    type: string | undefined,
    readonly made: Change | undefined,
    readonly isFirst: boolean,
  ) {
    this.type = type;
  }

  isOn(hsm: HsmLife, time: number): void {
    if (!isOn(this, hsm, time)) this.marks.push({ hsm, time, isThere: true });
  }

  isNotOn(hsm: HsmLife, time: number): void {
    const last = lastMark(this.marks, hsm, Infinity);
    const filled = hsm.fillings.at(-1)?.at ?? -Infinity;
    if (last?.isThere === false && last.time >= filled) return;
    this.marks.push({ hsm, time, isThere: false });
  }
}

const preOfficer = 'CN_CRYPTO_PRE_OFFICER';
const officer = 'CN_CRYPTO_OFFICER';

function isSameType(one: string | undefined, other: string | undefined): boolean {
  if (one === other || one === undefined || other === undefined) return true;
  return (one === preOfficer && other === officer) || (one === officer && other === preOfficer);
}

/** So much later, in µs, the other HSMs have done what they were told. */
const settled = 1_000_000;

interface Told extends Change {
  readonly user: User;
  readonly hsm: Hsm;
  readonly isDeletion: boolean;
}

/** All users of a cluster, as its events tell them one behind the other. */
export class Users {
  readonly all: UserLife[] = [];
  /** The latest one of each name and type, the newest first. */
  private readonly latest = new Map<string, User[]>();
  /** What was done to users, for a look whether the other HSMs did it too. */
  private readonly told: Told[] = [];
  /** The beginning of the cluster, where the log has it. */
  private initialised: Change | undefined;
  /** Whether the log begins with the cluster, so that no user is older. */
  isFromStart = false;

  private find(name: string, type: string | undefined): User | undefined {
    return this.latest.get(name)?.find((user) => isSameType(user.type, type));
  }

  private add(
    name: string,
    type: string | undefined,
    made: Change | undefined,
    isFirst = false,
  ): User {
    const user = new User(name, type, made, isFirst);
    this.all.push(user);
    const others = this.latest.get(name)?.filter((one) => !isSameType(one.type, type));
    this.latest.set(name, others === undefined ? [user] : [user, ...others]);
    return user;
  }

  initialise(time: number, event: Place): void {
    this.initialised ??= { time, event };
  }

  /** @param isCopy whether another HSM has recorded the same command before */
  create(
    name: string,
    type: string | undefined,
    hsm: HsmLife,
    { time, event }: Change,
    isCopy: boolean,
  ): void {
    const known = this.find(name, type);
    // An HSM creates no user that it has. One that others have was missing on this one.
    const isSame = known !== undefined && known.ended === undefined && !isOn(known, hsm, time);
    if (known !== undefined && (isCopy || isSame)) {
      known.isOn(hsm, time);
      return;
    }
    const user = this.add(name, type, { time, event });
    user.isOn(hsm, time);
    this.told.push({ user, hsm, time, event, isDeletion: false });
  }

  delete(name: string, type: string | undefined, hsm: HsmLife, { time, event }: Change): void {
    let user = this.find(name, type);
    if (user === undefined) {
      user = this.add(name, type, undefined);
      if (this.isFromStart) user.appeared = { time, event };
    }
    if (user.ended === undefined) {
      user.ended = { time, event };
      this.told.push({ user, hsm, time, event, isDeletion: true });
    }
    user.isNotOn(hsm, time);
  }

  /** @param type the printed one: with that of the first user it activates the cluster */
  changePassword(
    name: string,
    type: string | undefined,
    hsm: HsmLife,
    change: Change,
    isCopy: boolean,
  ): void {
    const user = this.seen(name, type, hsm, change);
    if (isCopy) return;
    user.passwords.push(change);
    if (type !== preOfficer) return;
    user.activated = change;
    user.type = officer;
  }

  /** An event shows that the HSM has a user. */
  seen(name: string, type: string | undefined, hsm: HsmLife, { time, event }: Change): User {
    let user = this.find(name, type);
    if (user?.ended !== undefined && !isOn(user, hsm, time)) {
      // It was left on this one, or was made again unseen.
      if (isOn(user, hsm, user.ended.time - 1)) user.keptOn.push(hsm);
      else user = undefined;
    }
    if (user === undefined) {
      const isFirst = type === preOfficer && this.initialised !== undefined;
      user = this.add(name, type, isFirst ? this.initialised : undefined, isFirst);
      if (user.made !== undefined) user.isOn(hsm, user.made.time);
      else if (this.isFromStart) user.appeared = { time, event };
    }
    if (type !== undefined && type !== preOfficer) user.type = type;
    user.isOn(hsm, time);
    return user;
  }

  /** An event shows that the HSM lacks a user. */
  missing(name: string, type: string | undefined, hsm: HsmLife, time: number): void {
    const user = this.find(name, type);
    if (user !== undefined && isOn(user, hsm, time)) user.isNotOn(hsm, time);
  }

  /**
   * Looks whether an HSM did what others were told before. Its next events show it, unless its log lacks some: then it
   * is taken to have done the same.
   */
  check(hsm: HsmLife, { time }: Pick<Change, 'time'>): void {
    while (hsm.changesChecked < this.told.length) {
      const told = this.told[hsm.changesChecked];
      if (told === undefined || told.time + settled > time) return;
      hsm.changesChecked++;
      const { user, isDeletion } = told;
      if (told.hsm === hsm || !(hsm.first <= told.time)) continue;
      const hasGap = hsm.gapEnd >= told.time;
      if (!isDeletion) {
        if (hasGap && user.ended === undefined) user.isOn(hsm, told.time);
      } else if (!hasGap && isOn(user, hsm, told.time - 1)) {
        const did = (lastMark(user.marks, hsm, Infinity)?.time ?? -Infinity) >= told.time;
        if (!did) user.keptOn.push(hsm);
      }
    }
  }
}
