import { Ended } from '../audit/event/ended';
import type { Command } from '../audit/record/commands';
import type { EventKind } from './eventKinds';

/** This many wrong passwords in a row lock a user. */
const most = 5;
const wrongPassword = 163;

/**
 * Counts wrong passwords per user and HSM to infer lockouts. The log prints the same failure before
 * and after one.
 */
export class WrongPasswords {
  /** The places of the events that most likely locked a user. */
  readonly locked = new Set<number>();
  /** By user and HSM. */
  private readonly inRow = new Map<string, Map<string, number>>();

  /** Resets the counts, since a login may have succeeded in the gap. */
  afterGap(hsm: string): void {
    for (const counts of this.inRow.values()) counts.delete(hsm);
  }

  next(place: number, command: Command, { facts, hsm, user, target }: EventKind): void {
    const name = command === 'change-password' ? (target ?? user) : user;
    if (name === undefined || (command !== 'login' && command !== 'change-password')) return;
    if (facts.ended === Ended.success) this.inRow.get(name)?.delete(hsm);
    if (command !== 'login' || facts.responseCode !== wrongPassword) return;
    const counts = this.inRow.get(name) ?? new Map<string, number>();
    const count = (counts.get(hsm) ?? 0) + 1;
    this.inRow.set(name, counts.set(hsm, count));
    if (count === most) this.locked.add(place);
  }
}
