import { copyDelay } from './copies';
import type { Hsm, HsmLife } from './hsms';
import { isOn, lastMark, type Change, type Life, type Mark } from './presence';
import type { Place } from '../recordLog';

/** A user from creation to deletion. */
export interface UserLife extends Life {
  readonly name: string;
  /** As last printed: `CN_CRYPTO_USER`. Undefined if the user only appears as a target, in newer firmware. */
  readonly type: string | undefined;
  /** Whether initialisation created it. If so, `created` is that event. */
  readonly isFirst: boolean;
  /** When its first password made it a crypto officer. */
  readonly activated: Change | undefined;
  readonly passwords: readonly Change[];
  /** When an HSM that was thought to have the user answered that it does not exist. */
  readonly denials: readonly Change[];
}

class User implements UserLife {
  appeared: Change | undefined;
  activated: Change | undefined;
  readonly passwords: Change[] = [];
  readonly denials: Change[] = [];
  ended: Change | undefined;
  readonly marks: Mark[] = [];
  readonly keptOn: Hsm[] = [];
  readonly isBackedUp = true;

  constructor(
    public name: string,
    public type: string | undefined,
    readonly made: Change | undefined,
    readonly isFirst: boolean,
  ) {}

  isOn(hsm: HsmLife, time: number): void {
    if (!isOn(this, hsm, time)) this.marks.push({ hsm, time, isThere: true });
  }

  isNotOn(hsm: HsmLife, time: number): void {
    const last = lastMark(this.marks, hsm, Infinity);
    const filled = hsm.restores.at(-1)?.at ?? -Infinity;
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

interface UserCommand extends Change {
  readonly user: User;
  readonly hsm: Hsm;
  readonly isDeletion: boolean;
  /** How far that HSM's clock was ahead, in µs. */
  readonly ahead: number;
}

/** Tracks a cluster's users during the replay. */
export class Users {
  readonly all: UserLife[] = [];
  /** By name, the latest user of each type, newest first. */
  private readonly latest = new Map<string, User[]>();
  /** Creations and deletions, for `check`. */
  private readonly told: UserCommand[] = [];
  /** The cluster's initialisation, if it is in the log. */
  private initialised: Change | undefined;
  /** Whether the log starts at the cluster's initialisation, so that no user predates it. */
  isFromStart = false;

  private find(name: string, type: string | undefined): User | undefined {
    return this.latest.get(name)?.find((user) => isSameType(user.type, type));
  }

  private add(name: string, type: string | undefined, made: Change | undefined): User {
    const first = type === preOfficer ? this.initialised : undefined;
    const user = new User(name, type, first ?? made, first !== undefined);
    this.all.push(user);
    const others = this.latest.get(name)?.filter((one) => !isSameType(one.type, type));
    this.latest.set(name, others === undefined ? [user] : [user, ...others]);
    return user;
  }

  /** Changes the spelling of a name that only refused logins have shown so far. */
  rename(before: string, name: string): void {
    const users = this.latest.get(before);
    if (users === undefined) return;
    this.latest.delete(before);
    this.latest.set(name, users);
    for (const user of users) user.name = name;
  }

  initialise(time: number, event: Place): void {
    this.initialised ??= { time, event };
  }

  /** @param isCopy whether another HSM already recorded this command */
  create(
    name: string,
    type: string | undefined,
    hsm: HsmLife,
    { time, event }: Change,
    isCopy: boolean,
  ): void {
    const known = this.find(name, type);
    // An HSM cannot create a user twice. Unless a gap hides the deletion, this HSM lacked the user
    // and is being repaired.
    const isSame =
      known !== undefined &&
      known.ended === undefined &&
      (!isOn(known, hsm, time) || hsm.gapEnd <= (known.made?.time ?? hsm.first));
    if (known !== undefined && (isCopy || isSame)) {
      known.isOn(hsm, time);
      return;
    }
    const user = this.add(name, type, { time, event });
    user.isOn(hsm, time);
    this.told.push({ user, hsm, time, event, isDeletion: false, ahead: hsm.ahead });
  }

  delete(name: string, type: string | undefined, hsm: HsmLife, { time, event }: Change): void {
    let user = this.find(name, type);
    if (user === undefined) {
      user = this.add(name, type, undefined);
      if (this.isFromStart) user.appeared = { time, event };
    }
    if (user.ended === undefined) {
      user.ended = { time, event };
      this.told.push({ user, hsm, time, event, isDeletion: true, ahead: hsm.ahead });
    }
    user.isNotOn(hsm, time);
  }

  /** @param type as printed; the precrypto officer's password change activates the cluster */
  changePassword(
    name: string,
    type: string | undefined,
    hsm: HsmLife,
    change: Change,
    isCopy: boolean,
  ): void {
    const isActivation = type === preOfficer || this.find(name, type)?.type === preOfficer;
    const user = this.seen(name, type, hsm, change);
    if (isCopy) return;
    user.passwords.push(change);
    if (!isActivation) return;
    user.activated = change;
    user.type = officer;
  }

  /** Records that an HSM has a user. */
  seen(name: string, type: string | undefined, hsm: HsmLife, { time, event }: Change): User {
    let user = this.find(name, type);
    if (user?.ended !== undefined && !isOn(user, hsm, time)) {
      // Either this HSM missed the deletion, or the user was recreated without an event.
      if (isOn(user, hsm, user.ended.time - 1)) user.keptOn.push(hsm);
      else user = undefined;
    }
    if (user === undefined) {
      user = this.add(name, type, undefined);
      if (user.made !== undefined) user.isOn(hsm, user.made.time);
      else if (this.isFromStart) user.appeared = { time, event };
    }
    if (type !== undefined && type !== preOfficer) user.type = type;
    user.isOn(hsm, time);
    return user;
  }

  /** Records that an HSM lacks a user. */
  missing(name: string, type: string | undefined, hsm: HsmLife, denial: Change): void {
    const user = this.find(name, type);
    // An HSM gives the same answer for a known name under another role.
    if (user === undefined || (type !== undefined && type !== user.type)) return;
    if (!isOn(user, hsm, denial.time)) return;
    user.isNotOn(hsm, denial.time);
    user.denials.push(denial);
  }

  /**
   * Checks whether an HSM applied the creations and deletions that others recorded. If its log has
   * a gap there, assumes that it did.
   */
  check(hsm: HsmLife, { time }: Pick<Change, 'time'>): void {
    while (hsm.changesChecked < this.told.length) {
      const told = this.told[hsm.changesChecked];
      if (told === undefined) return;
      // By this HSM's clock.
      const sent = told.time - told.ahead + hsm.ahead;
      if (sent + copyDelay > time) return;
      hsm.changesChecked++;
      const { user, isDeletion } = told;
      if (told.hsm === hsm || !(hsm.first <= sent)) continue;
      const hasGap = hsm.gapEnd >= sent;
      if (!isDeletion) {
        if (hasGap && user.ended === undefined) user.isOn(hsm, told.time);
      } else if (!hasGap && isOn(user, hsm, told.time - 1)) {
        const did = (lastMark(user.marks, hsm, Infinity)?.time ?? -Infinity) >= sent - copyDelay;
        if (!did) user.keptOn.push(hsm);
      }
    }
  }
}
