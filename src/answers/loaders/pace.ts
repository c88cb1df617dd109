import { secondMs } from '../../log/time/units';

/** How long some work rests: a multiple of the time that it last took, up to a limit. */
export interface RestRule {
  readonly times: number;
  readonly maxMs: number;
}

/** Counting and folding the rows, and everything that the views derive from them. */
export const rowsRest: RestRule = { times: 10, maxMs: 5 * secondMs };
/** Checking the rules. */
export const rulesRest: RestRule = { times: 20, maxMs: 60 * secondMs };

/** Spaces out the rounds of work that goes over all events, so that a tab in Live takes a small share of a core. */
export class Pace {
  private begunAtMs = -Infinity;
  private tookMs = 0;

  constructor(
    private readonly rule: RestRule,
    private readonly nowMs: () => number,
  ) {}

  /** The time until the next round may begin. */
  get remainingMs(): number {
    const { begunAtMs, tookMs, rule } = this;
    const restMs = Math.min(rule.times * tookMs, rule.maxMs);
    // The clock may have been put back.
    return Math.max(0, Math.min(restMs, begunAtMs + tookMs + restMs - this.nowMs()));
  }

  beginRound(): void {
    this.begunAtMs = this.nowMs();
    this.tookMs = 0;
  }

  /** Runs work as a part of the current round. */
  async measure(work: () => Promise<unknown>): Promise<void> {
    const startMs = this.nowMs();
    try {
      await work();
    } finally {
      this.tookMs += this.nowMs() - startMs;
    }
  }

  /** Lets the next round begin at once. */
  endRest(): void {
    this.begunAtMs = -Infinity;
  }
}
