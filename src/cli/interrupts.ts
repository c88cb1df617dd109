/** SIGHUP is sent when the terminal closes. */
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Handles signals from start-up on. One that arrives while commands are loading is held for the
 * command.
 */
export class Interrupts {
  private handler: (() => void) | undefined;
  private waiting: NodeJS.Signals | undefined;
  private hasBegun = false;

  constructor() {
    for (const signal of signals) process.on(signal, this.interrupted);
  }

  /**
   * Handles the pending or next interrupt. A second one ends the process.
   * @returns a function that removes the handler
   */
  take(interrupted: () => void): () => void {
    this.handler = interrupted;
    if (this.waiting !== undefined) this.interrupted(this.waiting);
    return () => {
      if (this.handler === interrupted) this.handler = undefined;
    };
  }

  /**
   * Call once the command has started. If it set no handler, signals end the process, even during
   * synchronous work.
   */
  begun(): void {
    this.hasBegun = true;
    if (this.waiting !== undefined) this.interrupted(this.waiting);
    else if (this.handler === undefined) this.leave();
  }

  private readonly interrupted = (signal: NodeJS.Signals): void => {
    const { handler } = this;
    this.handler = undefined;
    if (handler === undefined && !this.hasBegun) {
      this.waiting = signal;
      return;
    }
    this.waiting = undefined;
    this.leave();
    if (handler === undefined) process.kill(process.pid, signal);
    else handler();
  };

  private leave(): void {
    for (const signal of signals) process.off(signal, this.interrupted);
  }
}
