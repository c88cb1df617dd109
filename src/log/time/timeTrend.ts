import { dayMs, halfYearMs, secondMs } from './units';

/** How far out of order threads may print their times. */
export const maxJitterMs = 1000;
/** Between dates without a year, a longer step could as well be one in the other direction. */
const maxYearlessStepMs = 90 * dayMs;
/** What a step of less than a second is worth. One that may be jitter needs another to confirm it. */
const smallStepWeights = { sure: 2, mayJitter: 1 } as const;

/** Counts in which direction times move. */
export class TimeTrend {
  falls = 0;
  rises = 0;
  deepestFallMs = 0;
  /** The sum of all steps. */
  spanMs = 0;
  last = NaN;
  private isLastCoarse = false;
  /** The last time with a fraction, even if it was not counted. */
  private lastExact = NaN;
  private smallStepBalance = 0;

  get isFalling(): boolean {
    return this.falls > 0 && this.rises === 0;
  }

  get isRising(): boolean {
    return this.rises > 0 && this.falls === 0;
  }

  /** Whether the steps of less than a second mostly rise. */
  get risesWithinSeconds(): boolean {
    return this.smallStepBalance >= smallStepWeights.sure;
  }

  /**
   * @param mayJitter whether a small step is no fall or rise
   * @param isExact false if a whole second may stand for any time within it
   */
  add(time: number, mayJitter: boolean, isExact: boolean): void {
    const wholeMs = Math.floor(time / secondMs) * secondMs;
    const isCoarse = !isExact && time === wholeMs;
    const isSameSecond = this.last >= wholeMs && this.last < wholeMs + secondMs;
    if (Number.isNaN(time) || (isSameSecond && isCoarse)) return;
    if (!isCoarse) this.weighSmallStep(time, mayJitter);
    if (mayJitter && Math.abs(time - this.last) < maxJitterMs) return;
    const stepMs = isSameSecond && this.isLastCoarse ? 0 : time - this.last || 0;
    if (stepMs > 0) this.rises++;
    else if (stepMs < 0) this.falls++;
    this.deepestFallMs = Math.max(this.deepestFallMs, -stepMs);
    this.spanMs += stepMs;
    this.last = time;
    this.isLastCoarse = isCoarse;
  }

  /**
   * A faster `add` for the usual step, between times with fractions. It leaves out `risesWithinSeconds`.
   * @returns false if the step is of another kind, and was not added
   */
  addIfRising(time: number): boolean {
    if (!(time >= this.last) || this.isLastCoarse || Number.isInteger(time / secondMs))
      return false;
    if (time > this.last) this.rises++;
    this.spanMs += time - this.last;
    this.last = time;
    return true;
  }

  /** Like `add`, in the year that is nearest to the last time, so that January follows December. */
  addWithoutYear(time: number, mayJitter: boolean): void {
    const date = new Date(time);
    const years = Math.round((this.last - time) / (2 * halfYearMs)) || 0;
    const nearest = date.setUTCFullYear(date.getUTCFullYear() + years);
    if (Math.abs(nearest - this.last) > maxYearlessStepMs) this.last = nearest;
    this.add(nearest, mayJitter, true);
  }

  private weighSmallStep(time: number, mayJitter: boolean): void {
    const stepMs = time - this.lastExact;
    const weight = mayJitter ? smallStepWeights.mayJitter : smallStepWeights.sure;
    if (Math.abs(stepMs) < maxJitterMs) this.smallStepBalance += Math.sign(stepMs) * weight;
    this.lastExact = time;
  }
}
