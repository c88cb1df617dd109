import { dayMs, halfYearMs } from '../../time/units';
import { lastBefore, type LogClock, readGuessMs } from '../lines/lineTimes';
import type { PieceColumns } from './pieceColumns';

/**
 * Gives a date without a year, as syslog prints it, the year of the lines around it. The guess from the log's first
 * date is only ever moved to a later year, and never into the future. Times are Unix ms.
 */
export class RowYears {
  /** The last time that followed from those before it. */
  private anchorMs: number;
  /** The last full date, if it is over half a year from the anchor: the log paused, or that date is wrong. */
  private jumpedMs = NaN;
  private isAtStart = true;

  constructor(private readonly clock: LogClock) {
    this.anchorMs = clock.firstMs;
  }

  /** Replaces the guesses of `toRowTimeMs`, piece by piece. */
  complete({ times, lines }: PieceColumns, firstLine: number): void {
    for (let row = 0, next = 0; row < times.length; row++) {
      const time = times[row] ?? NaN;
      const guess = readGuessMs(time);
      if (guess === undefined) {
        if (this.isTrusted(time)) this.follow(time);
      } else if (firstLine + (lines[row] ?? 0) < this.clock.firstLine) times[row] = guess;
      else {
        while (next < times.length && (next < row || !this.isTrusted(times[next] ?? NaN))) next++;
        const endMs = times[next] ?? this.clock.journalEndMs;
        if (this.isAtStart) this.skipToJournalEnd(times.subarray(row, next), endMs);
        times[row] = this.anchorMs = this.chooseYear(guess, endMs);
        this.jumpedMs = NaN;
        this.isAtStart = false;
      }
    }
  }

  private follow(time: number): void {
    const isNear = Math.abs(time - this.anchorMs) <= halfYearMs;
    if (isNear) this.anchorMs = time;
    this.jumpedMs = isNear ? NaN : time;
    this.isAtStart = false;
  }

  /** Whether a time is a full date that says something about its neighbours. */
  private isTrusted(time: number): boolean {
    if (!(time >= dayMs && time <= this.clock.futureMs)) return false;
    const pauseMs = time - Math.max(this.anchorMs || 0, this.jumpedMs || 0);
    if (pauseMs < 364 * dayMs || pauseMs > 3 * halfYearMs) return true;
    // Java's YYYY prints the next year from 26 December on.
    const date = new Date(time + this.clock.zoneMs);
    return date.getUTCMonth() < 11 || date.getUTCDate() < 26;
  }

  /**
   * A journal's header spans all of it, which can be years. The lines are from the end that they are nearer to. If they
   * also fit its first months, they must reach its last week.
   */
  private skipToJournalEnd(rowTimes: Float64Array, endMs: number): void {
    if (Number.isNaN(this.clock.journalEndMs)) return;
    const guesses = Array.from(rowTimes).flatMap((time) => readGuessMs(time) ?? []);
    const [first = NaN] = guesses;
    const times = guesses.map((guess) => this.lastUpTo(guess, endMs));
    const earliest = times.reduce((one, other) => Math.min(one, other));
    const latest = times.reduce((one, other) => Math.max(one, other));
    const fitsBeginning = first >= this.anchorMs - dayMs;
    if (fitsBeginning && endMs - latest > 7 * dayMs) return;
    const fromBeginning = this.chooseYear(first, endMs) - this.anchorMs;
    if (endMs - earliest < Math.abs(fromBeginning)) this.anchorMs = times[0] ?? NaN;
  }

  /** @param endMs a time that the log reaches further down, or NaN */
  private chooseYear(guess: number, endMs: number): number {
    const { anchorMs, jumpedMs } = this;
    const hasJumped = !Number.isNaN(jumpedMs);
    if (!hasJumped && Math.abs(guess - anchorMs) < dayMs) return guess;
    const near = this.lastUpTo(guess, anchorMs + halfYearMs - dayMs);
    const far = hasJumped ? this.lastUpTo(guess, jumpedMs + halfYearMs - dayMs) : NaN;
    const [time, previous] =
      Math.abs(far - jumpedMs) < Math.abs(near - anchorMs) ? [far, jumpedMs] : [near, anchorMs];
    const beforeEnd = time > endMs + dayMs ? this.lastUpTo(guess, endMs) : NaN;
    if (beforeEnd <= endMs + dayMs && beforeEnd >= this.clock.firstMs - dayMs) return beforeEnd;
    // A step back is a long pause instead, if the log is known to go on that far. Logs that list the newest first step back too.
    const isPause =
      time < previous - dayMs && !(time === guess && time >= this.clock.firstMs - dayMs);
    const later = isPause ? this.lastUpTo(guess, time + 2 * halfYearMs) : NaN;
    return later <= endMs + dayMs ? later : time;
  }

  /** The last occurrence of a date up to a day after `limitMs`, or else the guess itself. */
  private lastUpTo(guess: number, limitMs: number): number {
    const { zoneMs, futureMs } = this.clock;
    const inYear = (year: number): number => {
      const date = new Date(guess + zoneMs);
      const month = date.getUTCMonth();
      date.setUTCFullYear(year);
      return date.getUTCMonth() === month ? date.getTime() : NaN;
    };
    const time = lastBefore(Math.min(limitMs + dayMs, futureMs) + zoneMs, inYear) - zoneMs;
    return time > guess ? time : guess;
  }
}
