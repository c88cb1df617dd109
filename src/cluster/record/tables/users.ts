import { copyDelayUsecs } from './copies';
import type { Backup, Hsm, HsmEntry } from './hsms';
import { isOnHsm, lastMark, type Change, type Lifetime, type PresenceMark } from './presence';
import type { EventRef } from '../recordLog';

/** A user from creation to deletion. */
export interface UserEntry extends Lifetime {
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
  /** The HSMs that are only assumed to have created or deleted it, because their logs have a gap at that time. */
  readonly assumedOn: ReadonlySet<Hsm>;
}

class User implements UserEntry {
  appeared: Change | undefined;
  activated: Change | undefined;
  readonly passwords: Change[] = [];
  readonly denials: Change[] = [];
  ended: Change | undefined;
  readonly marks: PresenceMark[] = [];
  readonly keptOn: Hsm[] = [];
  readonly assumedOn = new Set<Hsm>();
  readonly isBackedUp = true;
  private cached:
    | { readonly factCount: number; readonly inBackups: Map<Backup, boolean> }
    | undefined;

  constructor(
    public name: string,
    public type: string | undefined,
    readonly created: Change | undefined,
    readonly isFirst: boolean,
  ) {}

  /** Emptied whenever more is learned about the user. */
  get inBackups(): Map<Backup, boolean> {
    const { marks, keptOn, appeared, ended } = this;
    const factCount =
      marks.length + keptOn.length + Number(appeared !== undefined) + Number(ended !== undefined);
    if (this.cached?.factCount !== factCount) this.cached = { factCount, inBackups: new Map() };
    return this.cached.inBackups;
  }

  markPresent(hsm: HsmEntry, timeUsecs: number): void {
    this.assumedOn.delete(hsm);
    if (!isOnHsm(this, hsm, timeUsecs)) this.marks.push({ hsm, timeUsecs, isThere: true });
  }

  markAbsent(hsm: HsmEntry, timeUsecs: number): void {
    this.assumedOn.delete(hsm);
    const last = lastMark(this.marks, hsm, Infinity);
    const restoredAt = hsm.restores.at(-1)?.atUsecs ?? -Infinity;
    if (last?.isThere === false && last.timeUsecs >= restoredAt) return;
    this.marks.push({ hsm, timeUsecs, isThere: false });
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
  readonly aheadUsecs: number;
}

/** Tracks a cluster's users during the replay. */
export class UserTracker {
  readonly all: UserEntry[] = [];
  /** By name, the latest user of each type, newest first. */
  private readonly latest = new Map<string, User[]>();
  /** Creations and deletions, for `check`. */
  private readonly commands: UserCommand[] = [];
  /** The cluster's initialisation, if it is in the log. */
  private initialised: Change | undefined;
  /** Whether the log starts at the cluster's initialisation, so that no user predates it. */
  isFromStart = false;

  private find(name: string, type: string | undefined): User | undefined {
    return this.latest.get(name)?.find((user) => isSameType(user.type, type));
  }

  private add(name: string, type: string | undefined, created: Change | undefined): User {
    const first = type === preOfficer ? this.initialised : undefined;
    const user = new User(name, type, first ?? created, first !== undefined);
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

  initialise(timeUsecs: number, event: EventRef): void {
    this.initialised ??= { timeUsecs, event };
  }

  /** @param isCopy whether another HSM already recorded this command */
  create(
    name: string,
    type: string | undefined,
    hsm: HsmEntry,
    { timeUsecs, event }: Change,
    isCopy: boolean,
  ): void {
    const known = this.find(name, type);
    // An HSM cannot create a user twice. Unless a gap hides the deletion, this HSM lacked the user
    // and is being repaired.
    const isSame =
      known !== undefined &&
      known.ended === undefined &&
      (!isOnHsm(known, hsm, timeUsecs) ||
        known.assumedOn.has(hsm) ||
        hsm.gapEndUsecs <= (known.created?.timeUsecs ?? hsm.firstUsecs));
    if (known !== undefined && (isCopy || isSame)) {
      known.markPresent(hsm, timeUsecs);
      return;
    }
    const user = this.add(name, type, { timeUsecs, event });
    user.markPresent(hsm, timeUsecs);
    this.commands.push({
      user,
      hsm,
      timeUsecs,
      event,
      isDeletion: false,
      aheadUsecs: hsm.aheadUsecs,
    });
  }

  delete(
    name: string,
    type: string | undefined,
    hsm: HsmEntry,
    { timeUsecs, event }: Change,
  ): void {
    let user = this.find(name, type);
    if (user === undefined) {
      user = this.add(name, type, undefined);
      if (this.isFromStart) user.appeared = { timeUsecs, event };
    }
    if (user.ended === undefined) {
      user.ended = { timeUsecs, event };
      this.commands.push({
        user,
        hsm,
        timeUsecs,
        event,
        isDeletion: true,
        aheadUsecs: hsm.aheadUsecs,
      });
    }
    user.markAbsent(hsm, timeUsecs);
  }

  /** @param type as printed; the precrypto officer's password change activates the cluster */
  changePassword(
    name: string,
    type: string | undefined,
    hsm: HsmEntry,
    change: Change,
    isCopy: boolean,
  ): void {
    const isActivation = type === preOfficer || this.find(name, type)?.type === preOfficer;
    const user = this.markSeen(name, type, hsm, change);
    if (isCopy) return;
    user.passwords.push(change);
    if (!isActivation) return;
    user.activated = change;
    user.type = officer;
  }

  /** Records that an HSM has a user. */
  markSeen(
    name: string,
    type: string | undefined,
    hsm: HsmEntry,
    { timeUsecs, event }: Change,
  ): User {
    let user = this.find(name, type);
    if (user?.ended !== undefined && !isOnHsm(user, hsm, timeUsecs)) {
      // Either this HSM missed the deletion, or the user was recreated without an event.
      if (isOnHsm(user, hsm, user.ended.timeUsecs - 1)) user.keptOn.push(hsm);
      else user = undefined;
    }
    if (user === undefined) {
      user = this.add(name, type, undefined);
      if (user.created !== undefined) user.markPresent(hsm, user.created.timeUsecs);
      else if (this.isFromStart) user.appeared = { timeUsecs, event };
    }
    if (type !== undefined && type !== preOfficer) user.type = type;
    user.markPresent(hsm, timeUsecs);
    return user;
  }

  /** Records that an HSM lacks a user. */
  markMissing(name: string, type: string | undefined, hsm: HsmEntry, denial: Change): void {
    const user = this.find(name, type);
    // An HSM gives the same answer for a known name under another role.
    if (user === undefined || (type !== undefined && type !== user.type)) return;
    if (!isOnHsm(user, hsm, denial.timeUsecs)) return;
    user.markAbsent(hsm, denial.timeUsecs);
    user.denials.push(denial);
  }

  /**
   * Checks whether an HSM applied the creations and deletions that others recorded. If its log has
   * a gap there, assumes that it did.
   */
  check(hsm: HsmEntry, { timeUsecs }: Pick<Change, 'timeUsecs'>): void {
    while (hsm.changesChecked < this.commands.length) {
      const command = this.commands[hsm.changesChecked];
      if (command === undefined) return;
      // By this HSM's clock.
      const sent = command.timeUsecs - command.aheadUsecs + hsm.aheadUsecs;
      if (sent + copyDelayUsecs > timeUsecs) return;
      hsm.changesChecked++;
      const { user, isDeletion } = command;
      if (command.hsm === hsm || !(hsm.firstUsecs <= sent)) continue;
      const hasGap = hsm.gapEndUsecs >= sent;
      const wasLogged =
        (lastMark(user.marks, hsm, Infinity)?.timeUsecs ?? -Infinity) >= sent - copyDelayUsecs;
      if (!isDeletion) {
        if (!hasGap || user.ended !== undefined) continue;
        user.markPresent(hsm, command.timeUsecs);
        if (!wasLogged) user.assumedOn.add(hsm);
      } else if (!wasLogged && isOnHsm(user, hsm, command.timeUsecs - 1)) {
        if (hasGap) user.assumedOn.add(hsm);
        else user.keptOn.push(hsm);
      }
    }
  }
}
