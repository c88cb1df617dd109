import { secondMs } from './units';

/** How far out of order threads may print their times. */
export const maxJitterMs = 1000;

/** Counts in which direction times move. */
export class TimeTrend {
  falls = 0;
  rises = 0;
  deepestFallMs = 0;
  /** The sum of all steps. */
  spanMs = 0;
  last = NaN;
  private isLastCoarse = false;

  get isFalling(): boolean {
    return this.falls > 0 && this.rises === 0;
  }

  get isRising(): boolean {
    return this.rises > 0 && this.falls === 0;
  }

  /**
   * @param mayJitter whether a small step says nothing
   * @param isExact false if a whole second may stand for any time within it
   */
  add(time: number, mayJitter: boolean, isExact: boolean): void {
    const wholeMs = Math.floor(time / secondMs) * secondMs;
    const isCoarse = !isExact && time === wholeMs;
    const isSameSecond = this.last >= wholeMs && this.last < wholeMs + secondMs;
    if (Number.isNaN(time) || (isSameSecond && isCoarse)) return;
    if (mayJitter && Math.abs(time - this.last) < maxJitterMs) return;
    const stepMs = isSameSecond && this.isLastCoarse ? 0 : time - this.last || 0;
    if (stepMs > 0) this.rises++;
    else if (stepMs < 0) this.falls++;
    this.deepestFallMs = Math.max(this.deepestFallMs, -stepMs);
    this.spanMs += stepMs;
    this.last = time;
    this.isLastCoarse = isCoarse;
  }
}
