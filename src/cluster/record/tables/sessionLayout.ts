import type { Command } from '../../../log/reference/opcode';
import type { Connection } from './connections';
import { Occasions } from './occasions';

/**
 * Tests whether a session handle names its connection as the replay assumes. AWS does not document that, and every
 * inferred sender rests on it. If the test fails, no sender is inferred: a wrong name is worse than none.
 */
export class SessionLayout {
  /** Logouts and commands on keys, which need a login on their connection. */
  readonly commands = new Occasions(0.9);
  /** Logouts, which must name the user who logged in on their connection. Otherwise inferred senders are wrong. */
  readonly logouts = new Occasions(0.9995);

  /** Whether either test fails, and how often that has changed. Each change affects earlier events. */
  isOther = false;
  changes = 0;

  /** Call before the event changes the connection. @param user the name that the event prints */
  read(command: Command, user: string | undefined, connection: Connection, time: number): void {
    const { start } = connection;
    // A gap may hide the login.
    const isKnown = connection.changed >= start.gapEnd;
    switch (command) {
      case 'generate-key':
      case 'import-key':
      case 'derive-key':
      case 'use-key':
        if (isKnown) this.add(this.commands, connection.user !== undefined, time);
        return;
      case 'logout':
      case 'finalize':
        // A connection may close after its logout, or without any login.
        if (isKnown && command === 'logout')
          this.add(this.commands, connection.user !== undefined, time);
        if (isKnown && user !== undefined && connection.user !== undefined)
          this.add(this.logouts, connection.user === user, time);
        connection.changed = start.sequence;
        return;
      case 'login':
        // What follows a login without a readable name says nothing about session handles.
        connection.changed = user === undefined ? -Infinity : start.sequence;
        return;
      default:
    }
  }

  private add(occasions: Occasions, isHeld: boolean, time: number): void {
    occasions.add(isHeld, time);
    if (isHeld && !this.isOther) return;
    const isOther = this.commands.result === 'fails' || this.logouts.result === 'fails';
    if (isOther !== this.isOther) this.changes++;
    this.isOther = isOther;
  }
}
