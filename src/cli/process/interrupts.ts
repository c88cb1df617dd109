import { constants } from 'node:os';
import { removeTemporaryPaths, watchTemporaryPaths } from '../../sources/files/temporaryPath';

/** SIGHUP is sent when the terminal closes. */
export const interruptSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The first process of a container gets only the signals that it listens for, even from itself. */
const isFirstProcess = process.pid === 1;

/**
 * Catches signals while commands are loading, a command has a handler, or there are temporary files to remove.
 * At other times a signal ends the process at once, even during synchronous work.
 */
export class Interrupts {
  private readonly handlers = new Set<() => void>();
  /** A signal that arrived during loading, and is held for the command. */
  private waiting: NodeJS.Signals | undefined;
  private isLoading = true;
  private hasTemporaryPaths = false;
  private isListening = false;
  private wasInterrupted = false;

  constructor() {
    this.updateListeners();
    watchTemporaryPaths((hasAny) => {
      this.hasTemporaryPaths = hasAny;
      this.updateListeners();
    });
  }

  /**
   * Handles the first interrupt, at once if it has already come. A second one ends the process.
   * @returns a function that removes the handler
   */
  onInterrupt(interrupted: () => void): () => void {
    if (this.wasInterrupted) interrupted();
    else this.handlers.add(interrupted);
    if (this.waiting !== undefined) this.onSignal(this.waiting);
    this.updateListeners();
    return () => {
      this.handlers.delete(interrupted);
      this.updateListeners();
    };
  }

  /** Call once the command has started. */
  finishLoading(): void {
    this.isLoading = false;
    if (this.waiting !== undefined) this.onSignal(this.waiting);
    this.listen(this.mustListen);
  }

  private readonly onSignal = (signal: NodeJS.Signals): void => {
    const handlers = [...this.handlers];
    this.handlers.clear();
    this.waiting = undefined;
    if (handlers.length > 0) {
      this.wasInterrupted = true;
      this.listen(this.mustListen);
      for (const handler of handlers) handler();
    } else if (this.isLoading) {
      this.waiting = signal;
    } else {
      removeTemporaryPaths();
      if (isFirstProcess) process.exit(128 + constants.signals[signal]);
      this.listen(false);
      process.kill(process.pid, signal);
    }
  };

  private get mustListen(): boolean {
    return isFirstProcess || this.isLoading || this.handlers.size > 0 || this.hasTemporaryPaths;
  }

  private updateListeners(): void {
    if (this.mustListen) this.listen(true);
    // Keep listening for a full turn of the event loop, or a signal that was already caught would be lost.
    else setImmediate(() => setImmediate(() => this.listen(this.mustListen)));
  }

  private listen(isOn: boolean): void {
    if (isOn === this.isListening) return;
    this.isListening = isOn;
    for (const signal of interruptSignals) {
      if (isOn) process.on(signal, this.onSignal);
      else process.off(signal, this.onSignal);
    }
  }
}
