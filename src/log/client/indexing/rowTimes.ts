import { dayMs } from '../../time/units';
import { lineRoleOf } from '../lineRoles';
import { lineShape } from '../lines/errorForms';
import type { LogClock } from '../lines/lineTimes';
import { isJsonLine } from '../lines/wrappedRecords';
import type { ClientPiece } from './clientPiece';
import { RowLink } from './recordRows';

/** Completes the times that depend on other lines, piece by piece. */
export class RowTimes {
  /** The last time of any row. */
  private latest: number;
  /** The time of the last row, if the next one can belong to its record. */
  private inheritedTime = NaN;
  /** Whether that is the time of a JSON or CSV record, in a log whose records have their own. */
  private isOfWrapper = false;

  constructor(private readonly clock: LogClock) {
    this.latest = clock.firstMs;
  }

  /**
   * Adds the date to times that lack one. A line without any time, as in a stack trace, inherits it from the
   * application's line above. A record of the SDK is a single line, so its time is not inherited.
   */
  complete(piece: ClientPiece): void {
    const { times, kinds } = piece.columns;
    const { samples } = piece;
    const isRecord = (row: number): boolean => samples[kinds[row] ?? 0]?.kind === 'record';
    const follow = (row: number): void => {
      const time = times[row] ?? NaN;
      if (!Number.isNaN(time)) this.latest = time;
      this.inheritedTime = isRecord(row) ? NaN : time;
      if (piece.form.hasTimedRecords && piece.hasOwnTime(row))
        this.isOfWrapper = piece.isWrapped(row) || isJsonLine(piece.record(row).text);
    };
    for (let row = nextUndated(times, 0); row < times.length; row = nextUndated(times, row + 1)) {
      const time = times[row] ?? NaN;
      if (row > 0) follow(row - 1);
      if (isRecord(row)) continue;
      if (!Number.isNaN(time)) {
        times[row] = this.nearestDay(time);
        piece.addLink(row, RowLink.inheritsDate);
      } else if (
        !Number.isNaN(this.inheritedTime) &&
        (!this.isOfWrapper || continuesRecord(piece, row))
      ) {
        times[row] = this.inheritedTime;
        piece.addLink(row, RowLink.inheritsTime);
      }
    }
    if (times.length > 0) follow(times.length - 1);
  }

  /** Puts a time of day on the date of the last time, or on the next if it is much earlier. */
  private nearestDay(sinceMidnight: number): number {
    const { latest } = this;
    const time = latest - ((latest + this.clock.zoneMs) % dayMs) + sinceMidnight;
    return time < latest - dayMs / 24 ? time + dayMs : time;
  }
}

/** A record without a time gets none from another, unless it continues a stack trace. */
function continuesRecord(piece: ClientPiece, row: number): boolean {
  if (piece.hasLink(row, RowLink.sameRecord)) return true;
  return !piece.isWrapped(row) || isTraceRow(piece, row);
}

/** Whether a row is a line of a stack trace, without a header of its own. */
export function isTraceRow(piece: ClientPiece, row: number): boolean {
  const line = piece.sampleWithText(row);
  const shape = lineShape(line);
  if (shape !== 'text') return shape === 'frame' || shape === 'indented';
  const role = lineRoleOf(line);
  return role !== undefined && (role.isException || role.isCause || role.is === 'traceback');
}

/** The first row from `from` on that has no date, or the number of rows. */
function nextUndated(times: Float64Array, from: number): number {
  const least = dayMs;
  let row = from;
  while (row < times.length && (times[row] ?? NaN) >= least) row++;
  return row;
}
