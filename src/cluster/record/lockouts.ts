/** Infers lockouts from wrong passwords. The log prints the same failure before and after one. */
import { OutcomeCode } from '../../log/event/outcome';
import { userKey } from '../../log/table/sender';
import { getOrAdd } from '../../log/collections/maps';
import type { ShapeFacts } from '../../log/scan/shape';
import type { ReplayCommand } from '../../log/reference/opcode';

/** The response to a wrong password. */
export const wrongPasswordCode = 163;

/** This many wrong passwords in a row lock a user, unless the cluster predates February 2018. */
export const lockoutThreshold = 5;

interface Attempts {
  /** By HSM, the wrong passwords in a row. */
  readonly streaks: Map<string, number>;
  /** The failed logins that may have locked the user, and that no later event has confirmed or refuted. */
  locks: number[];
}

interface UserEvent {
  readonly facts: Pick<ShapeFacts, 'ended' | 'responseCode'>;
  readonly hsm: string;
  readonly user?: string | undefined;
  readonly target?: string | undefined;
}

/** Counts wrong passwords per user and HSM, in events that come in time order. */
export class Lockouts {
  /** The events that most likely locked a user. */
  readonly locked = new Set<number>();
  /** By `userKey`. */
  private readonly users = new Map<string, Attempts>();

  /** Resets the counts, since a login may have succeeded in the gap. */
  resetAfterGap(hsm: string): void {
    for (const { streaks } of this.users.values()) streaks.delete(hsm);
  }

  add(ref: number, command: ReplayCommand, { facts, hsm, user, target }: UserEvent): void {
    const name = command === 'login' ? user : (target ?? user);
    if (name === undefined) return;
    if (facts.ended === OutcomeCode.success) {
      if (this.users.size > 0) this.addSuccess(command, userKey(name), hsm);
    } else if (command === 'login' && facts.responseCode === wrongPasswordCode) {
      this.addWrongPassword(ref, userKey(name), hsm);
    }
  }

  private addSuccess(command: ReplayCommand, user: string, hsm: string): void {
    const attempts = this.users.get(user);
    if (attempts === undefined) return;
    if (command !== 'login' && command !== 'change-password' && command !== 'delete-user') return;
    // Only a new password unlocks a user, so a login without one shows that there was no lockout.
    if (command === 'login') for (const ref of attempts.locks) this.locked.delete(ref);
    attempts.locks = [];
    attempts.streaks.delete(hsm);
    if (attempts.streaks.size === 0) this.users.delete(user);
  }

  addWrongPassword(ref: number, user: string, hsm: string): void {
    const attempts = getOrAdd(this.users, user, () => ({ streaks: new Map(), locks: [] }));
    const count = (attempts.streaks.get(hsm) ?? 0) + 1;
    attempts.streaks.set(hsm, count);
    if (count !== lockoutThreshold) return;
    attempts.locks.push(ref);
    this.locked.add(ref);
  }
}
