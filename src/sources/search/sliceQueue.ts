import type { TimeRange } from '../timeRange';

/** A search's work queue. Idle readers wait for others to split their slices. */
export class SliceQueue {
  private readonly idle: ((slice: TimeRange | undefined) => void)[] = [];
  private reading = 0;

  /** @param slices taken from the end */
  constructor(private readonly slices: TimeRange[]) {}

  /** The number of idle readers. */
  get waiting(): number {
    return this.idle.length;
  }

  /** Returns the next slice, or undefined when all are done. Call `done` after reading it. */
  take(): Promise<TimeRange | undefined> {
    const next = this.slices.pop();
    if (next !== undefined) this.reading++;
    if (next !== undefined || this.reading === 0) return Promise.resolve(next);
    return new Promise((resolve) => this.idle.push(resolve));
  }

  /** Adds slices and hands the last ones to idle readers. */
  add(slices: readonly TimeRange[]): void {
    this.slices.push(...slices);
    while (this.idle.length > 0 && this.slices.length > 0) {
      this.reading++;
      this.idle.shift()?.(this.slices.pop());
    }
  }

  done(): void {
    if (--this.reading > 0 || this.slices.length > 0) return;
    for (const resolve of this.idle.splice(0)) resolve(undefined);
  }
}
