import type { MovedEvents } from './gatheredLines';

/** A fold of failures reaches across at most this many other lines, so that every screen of an outage shows one. */
export const maxLinesCrossed = 10;

/** Decides whether a failure may still join an earlier line. Events are named by their index in the table's order. */
export class FailureReach {
  /** The latest run [from, to) of nothing but failures. */
  private runFrom = 0;
  private runTo = 0;
  /** The last join of each recently joined line, oldest first. Any more lines would be out of reach anyway. */
  private readonly joins: MovedEvents[] = [];

  noteFailure(from: number, to: number): void {
    if (from !== this.runTo) this.runFrom = from;
    this.runTo = to;
  }

  noteJoin(moved: MovedEvents): void {
    const { joins } = this;
    const known = joins.findIndex(({ line }) => line === moved.line);
    if (known >= 0) joins.splice(known, 1);
    else if (joins.length > maxLinesCrossed + 1) joins.shift();
    joins.push(moved);
  }

  /**
   * Whether the latest failure reaches a line. Among consecutive failures it always does.
   * @param first the line's first event
   * @param lines the number of lines so far
   */
  reaches(line: number, first: number, lines: number): boolean {
    if (first >= this.runFrom) return true;
    let crossed = lines - 1 - line;
    // With the newest first, an older fold is listed at its last events, which may lie in between.
    for (const join of this.joins) if (join.line < line && join.from > first) crossed++;
    return crossed <= maxLinesCrossed;
  }
}
