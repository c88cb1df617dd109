/** Notifies a single waiter of changes. */
export class Changes {
  private changed = false;
  private wake: (() => void) | undefined;

  tell(): void {
    this.changed = true;
    this.wake?.();
  }

  /** Resolves immediately if something changed since the last call. */
  async next(): Promise<void> {
    if (!this.changed) await new Promise<void>((resolve) => (this.wake = resolve));
    this.changed = false;
    this.wake = undefined;
  }
}
