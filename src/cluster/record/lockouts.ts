/** Infers lockouts from wrong passwords. The log prints the same failure before and after one. */
import { OutcomeCode } from '../../log/event/outcome';
import { userKey } from '../../log/event/who';
import { getOrAdd } from '../../log/maps';
import type { ShapeFacts } from '../../log/scan/shape';
import type { Command } from '../../log/reference/opcode';

/** The response to a wrong password. */
export const wrongPassword = 163;

/** This many wrong passwords in a row lock a user, unless the cluster predates February 2018. */
export const lockoutThreshold = 5;

interface Attempts {
  /** By HSM, the wrong passwords in a row. */
  readonly inRow: Map<string, number>;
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
  afterGap(hsm: string): void {
    for (const { inRow } of this.users.values()) inRow.delete(hsm);
  }

  next(place: number, command: Command, { facts, hsm, user, target }: UserEvent): void {
    const name = command === 'login' ? user : (target ?? user);
    if (name === undefined) return;
    if (facts.ended === OutcomeCode.success) {
      if (this.users.size > 0) this.succeeded(command, userKey(name), hsm);
    } else if (command === 'login' && facts.responseCode === wrongPassword) {
      this.refused(place, userKey(name), hsm);
    }
  }

  private succeeded(command: Command, user: string, hsm: string): void {
    const attempts = this.users.get(user);
    if (attempts === undefined) return;
    if (command !== 'login' && command !== 'change-password' && command !== 'delete-user') return;
    // Only a new password unlocks a user, so a login without one shows that there was no lockout.
    if (command === 'login') for (const place of attempts.locks) this.locked.delete(place);
    attempts.locks = [];
    attempts.inRow.delete(hsm);
    if (attempts.inRow.size === 0) this.users.delete(user);
  }

  refused(place: number, user: string, hsm: string): void {
    const attempts = getOrAdd(this.users, user, () => ({ inRow: new Map(), locks: [] }));
    const count = (attempts.inRow.get(hsm) ?? 0) + 1;
    attempts.inRow.set(hsm, count);
    if (count !== lockoutThreshold) return;
    attempts.locks.push(place);
    this.locked.add(place);
  }
}
