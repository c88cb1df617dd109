import { dayMs } from '../../time/units';
import type { ClientLine } from '../lines/clientLine';
import { sourceKeyOfThread } from '../lines/lineSource';
import type { MatchedLines } from './lineMatcher';
import type { PieceColumns } from './pieceColumns';
import type { ClientFileForm } from './rowTexts';

/** Completes the times that depend on other lines, piece by piece. */
export class RowTimes {
  /** In an indented document, the time of the current event. */
  private eventTime = NaN;
  /** The source key of that event's log stream. */
  private stream = 0;
  /** The last time of any row. */
  private latest: number;
  /** The time of the last row, if the next one can belong to its record. */
  private inheritedTime = NaN;

  constructor(private readonly form: ClientFileForm) {
    this.latest = form.clock.firstMs;
  }

  /** In an indented document, gives the lines the time and the log stream of their event. */
  addEventTimes({ columns: { times, kinds, threads }, patterns, unmatched }: MatchedLines): void {
    const { timeLine } = this.form;
    if (timeLine === undefined) return;
    // Matched records of the SDK already have their own time, which is not the event's. Decoded ones get it later.
    const isRecord = Uint8Array.from(patterns, ({ sample }) => Number(sample?.kind === 'record'));
    const isDecoded = new Uint8Array(times.length);
    for (const row of unmatched) isDecoded[row] = 1;
    const step = timeLine === 'before' ? 1 : -1;
    let event = step > 0 ? this.eventTime : NaN;
    for (let row = step > 0 ? 0 : times.length - 1; row >= 0 && row < times.length; row += step) {
      const time = times[row] ?? NaN;
      if (Number.isNaN(time)) times[row] = event;
      else if (isDecoded[row] === 1 || isRecord[kinds[row] ?? 0] === 0) event = time;
    }
    this.eventTime = event;
    let { stream } = this;
    for (let row = 0; row < threads.length; row++) {
      const key = threads[row] ?? 0;
      if (sourceKeyOfThread(key) === 0) threads[row] = key + stream;
      else stream = sourceKeyOfThread(key);
    }
    this.stream = stream;
  }

  /**
   * Adds the date to times that lack one. A line without any time, as in a stack trace, inherits it from the
   * application's line above. A record of the SDK is a single line, so its time is not inherited.
   */
  complete({ times, kinds }: PieceColumns, samples: readonly ClientLine[]): void {
    const isRecord = (row: number): boolean => samples[kinds[row] ?? 0]?.kind === 'record';
    const follow = (row: number): void => {
      const time = times[row] ?? NaN;
      if (!Number.isNaN(time)) this.latest = time;
      this.inheritedTime = isRecord(row) ? NaN : time;
    };
    for (let row = nextUndated(times, 0); row < times.length; row = nextUndated(times, row + 1)) {
      const time = times[row] ?? NaN;
      if (row > 0) follow(row - 1);
      if (!isRecord(row))
        times[row] = Number.isNaN(time) ? this.inheritedTime : this.nearestDay(time);
    }
    if (times.length > 0) follow(times.length - 1);
  }

  /** Puts a time of day on the date of the last time, or on the next if it is much earlier. */
  private nearestDay(sinceMidnight: number): number {
    const { latest } = this;
    const time = latest - ((latest + this.form.clock.zoneMs) % dayMs) + sinceMidnight;
    return time < latest - dayMs / 24 ? time + dayMs : time;
  }
}

/** The first row from `from` on that has no date, or the number of rows. */
function nextUndated(times: Float64Array, from: number): number {
  const least = dayMs;
  let row = from;
  while (row < times.length && (times[row] ?? NaN) >= least) row++;
  return row;
}
