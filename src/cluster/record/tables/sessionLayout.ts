import type { ReplayCommand } from '../../../log/reference/opcode';
import type { Connection } from './connections';
import { AssumptionTally } from './assumptionTally';

/**
 * Tests whether a session handle names its connection as the replay assumes. AWS does not document that, and every
 * inferred sender rests on it. If the test fails, no sender is inferred: a wrong name is worse than none.
 */
export class SessionLayout {
  private readonly numbered = new AssumptionTally(0.9);
  private readonly unnumbered = new AssumptionTally(0.9);
  /** Logouts, which must name the user who logged in on their connection. Otherwise inferred senders are wrong. */
  readonly logouts = new AssumptionTally(0.9995);

  /** Whether either test fails, and how often that has changed. Each change affects earlier events. */
  isRefuted = false;
  changes = 0;

  /**
   * Logouts and commands on keys, which need a login on their connection. Those without sequence numbers count only if
   * there are no others: a query's result leaves out the logins, and must not discredit the log beside it.
   */
  get commands(): AssumptionTally {
    return this.numbered.count > 0 ? this.numbered : this.unnumbered;
  }

  /** Call before the event changes the connection. @param user the name that the event prints */
  read(
    command: ReplayCommand,
    user: string | undefined,
    connection: Connection,
    timeUsecs: number,
    isNumbered: boolean,
  ): void {
    const { boot } = connection;
    const commands = isNumbered ? this.numbered : this.unnumbered;
    // A gap may hide the login.
    const isKnown = connection.lastChangeSequence >= boot.gapEnd;
    switch (command) {
      case 'generate-key':
      case 'import-key':
      case 'derive-key':
      case 'use-key':
        if (isKnown) this.add(commands, connection.user !== undefined, timeUsecs);
        return;
      case 'logout':
      case 'finalize':
        // A connection may close after its logout, or without any login.
        if (isKnown && command === 'logout')
          this.add(commands, connection.user !== undefined, timeUsecs);
        if (isKnown && user !== undefined && connection.user !== undefined)
          this.add(this.logouts, connection.user === user, timeUsecs);
        connection.lastChangeSequence = boot.sequence;
        return;
      case 'login':
        // What follows a login without a readable name says nothing about session handles.
        connection.lastChangeSequence = user === undefined ? -Infinity : boot.sequence;
        return;
      default:
    }
  }

  private add(tally: AssumptionTally, isHeld: boolean, time: number): void {
    tally.add(isHeld, time);
    if (isHeld && !this.isRefuted) return;
    const isRefuted = this.commands.result === 'fails' || this.logouts.result === 'fails';
    if (isRefuted !== this.isRefuted) this.changes++;
    this.isRefuted = isRefuted;
  }
}
