import { findSplitPoint } from '../../log/scan/splitPoints';
import type { LogBytes } from '../../log/scan/logBytes';

/** A byte range of a file that is indexed independently. */
export interface FilePart {
  readonly from: number;
  readonly to: number;
}

/** How to split a byte range. This is all that the threads have to agree on. */
export interface PartPlan {
  readonly from: number;
  readonly to: number;
  /** Approximate size of the first part, in bytes. */
  readonly firstSize: number;
  /** Approximate size of the others. */
  readonly size: number;
}

/** The first offset in [from, to) at which a part may start, if there is one nearby. */
export type PartStartFinder = (log: LogBytes, from: number, to: number) => number | undefined;

/**
 * Splits a file at `partStart` lines, so that the parts give the same rows as a single pass. Any
 * thread can compute a part from its number alone, with no scan up front. If there is no such line
 * near a boundary, the part before it grows and the next is empty.
 */
export class FileParts {
  /** Includes empty parts. */
  readonly count: number;

  constructor(
    private readonly log: LogBytes,
    private readonly plan: PartPlan,
    private readonly partStart: PartStartFinder = findSplitPoint,
  ) {
    const { from, to, firstSize, size } = plan;
    this.count = 1 + Math.max(0, Math.ceil((to - from - firstSize) / size));
  }

  /** @param number below `count` */
  part(number: number): FilePart {
    const { plan } = this;
    const from = this.start(number);
    if (from === undefined) return { from: this.edge(number), to: this.edge(number) };
    for (let next = number + 1; next < this.count; next++) {
      const to = this.start(next);
      if (to !== undefined) return { from, to };
    }
    return { from, to: plan.to };
  }

  /** A part's nominal start, before aligning it to an event. */
  private edge(number: number): number {
    const { from, to, firstSize, size } = this.plan;
    return number === 0 ? from : Math.min(to, from + firstSize + (number - 1) * size);
  }

  /** A part's actual start; undefined if it is empty. */
  private start(number: number): number | undefined {
    if (number === 0) return this.plan.from;
    const start = this.partStart(this.log, this.edge(number), this.plan.to);
    return start === undefined || start >= this.edge(number + 1) ? undefined : start;
  }
}
