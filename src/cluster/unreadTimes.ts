/**
 * Only the time that was read supports a total, a rate, a beginning, an end or an absence. Elsewhere the logs
 * have at most the results of a search, which say nothing about the time around them.
 */
import * as l10n from '@vscode/l10n';
import type { UsecsRange } from '../log/time/units';

/** The times that were not read of a cluster's logs. All times are Unix µs. */
export class UnreadTimes {
  /** Oldest first, without overlaps. */
  readonly ranges: readonly UsecsRange[];

  /** @param mayBeLoaded whether a view has only loaded a part, rather than all that is left */
  constructor(
    ranges: readonly UsecsRange[] = [],
    private readonly mayBeLoaded = true,
  ) {
    const merged: UsecsRange[] = [];
    for (const { from, to } of ranges.toSorted((one, other) => one.from - other.from)) {
      const joined = from <= (merged.at(-1)?.to ?? NaN) ? merged.pop() : undefined;
      merged.push({ from: joined?.from ?? from, to: Math.max(to, joined?.to ?? to) });
    }
    this.ranges = merged;
  }

  get isEmpty(): boolean {
    return this.ranges.length === 0;
  }

  /** Whether a part of an inclusive range was not read. */
  overlaps(fromUsecs: number, toUsecs: number): boolean {
    return this.ranges.some(({ from, to }) => from <= toUsecs && to > fromUsecs);
  }

  /** Whether a moment was not read, so that an event then is the result of a search. */
  has(timeUsecs: number): boolean {
    return this.overlaps(timeUsecs, timeUsecs);
  }

  /** Since when everything up to a time was read. For an unread time, that is later than the time itself. */
  readSinceUsecs(timeUsecs: number): number {
    return this.ranges.findLast(({ from }) => from <= timeUsecs)?.to ?? -Infinity;
  }

  /** The parts of a range that were read, oldest first. */
  readParts(fromUsecs: number, toUsecs: number): readonly UsecsRange[] {
    const starts = [fromUsecs, ...this.ranges.map(({ to }) => Math.max(to, fromUsecs))];
    return starts
      .map((from, at) => ({ from, to: Math.min(this.ranges[at]?.from ?? Infinity, toUsecs) }))
      .filter(({ from, to }) => from < to);
  }

  /** How much of a range was read, in µs. */
  readLength(fromUsecs: number, toUsecs: number): number {
    if (this.isEmpty) return toUsecs - fromUsecs;
    return this.readParts(fromUsecs, toUsecs).reduce((sum, { from, to }) => sum + to - from, 0);
  }

  /** The longest part of a range that was read without a break, in µs. */
  longestReadPart(fromUsecs: number, toUsecs: number): number {
    if (this.isEmpty) return Math.max(0, toUsecs - fromUsecs);
    const parts = this.readParts(fromUsecs, toUsecs);
    return parts.reduce((longest, { from, to }) => Math.max(longest, to - from), 0);
  }

  /** The longest pause between ascending times that was read in full, in µs. */
  longestReadPause(times: Float64Array): number {
    return times.reduce((longest, time, at) => {
      const before = times[at - 1] ?? time;
      return time - before > longest && !this.overlaps(before, time) ? time - before : longest;
    }, 0);
  }

  /** Keeps the times that were read, and moves the earlier ones across the unread ranges, to measure a rate. */
  closeHoles(times: Float64Array): Float64Array {
    if (this.isEmpty) return times;
    const read = times.filter((time) => !this.has(time));
    const holes = this.ranges.filter(({ to }) => to <= (read.at(-1) ?? -Infinity));
    return read.map((time) =>
      holes.reduce((moved, { from, to }) => (from > time ? moved + to - from : moved), time),
    );
  }

  /** Puts “at least” before an amount, unless all of its inclusive range was read. */
  atLeast(amount: string, fromUsecs = -Infinity, toUsecs = Infinity): string {
    return this.overlaps(fromUsecs, toUsecs) ? l10n.t('at least {0}', amount) : amount;
  }

  /** Limits a phrase to the loaded events, unless all of its inclusive range was read. */
  limit(phrase: string, fromUsecs = -Infinity, toUsecs = Infinity): string {
    if (!this.overlaps(fromUsecs, toUsecs)) return phrase;
    return l10n.t(
      this.mayBeLoaded ? '{0} in the loaded part' : '{0} in the time that was read',
      phrase,
    );
  }

  /** What to call the events in the middle of a sentence about what they lack. */
  get logName(): string {
    return this.isEmpty || !this.mayBeLoaded ? l10n.t('the log') : l10n.t('the loaded part');
  }
}
