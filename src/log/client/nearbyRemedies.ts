import { atOnce } from '../collections/slices';
import { givesCause, maxCauseLines } from './failureCauses';
import type { ClientPiece } from './indexing/clientPiece';
import { LogOrder } from './indexing/logOrder';
import { addRowsOfKinds } from './indexing/pieceColumns';
import { guessesCause, isReturnCodeLine, lineRoleOf } from './lineRoles';
import { memoizeByLine, type ClientLine } from './lines/clientLine';
import { remedyGivenCause } from './lines/describeClientLine';
import { isSameSource } from './lines/lineSource';

interface RecentFailure {
  readonly cause: ClientLine;
  result: ClientLine | undefined;
  /** The row of its last line in the current piece; negative if that is in an earlier one. */
  row: number;
  readonly timeMs: number;
  readonly thread: number;
}

/** Cached by cause, then by line, because formatting a remedy takes longer than printing a line. */
const remedies = memoizeByLine((cause) => memoizeByLine((line) => remedyGivenCause(line, cause)));

/** `findRemedyFromCause` for a log that is streamed, without decoding its lines. */
export class NearbyRemedies {
  /** The latest failures, oldest first. */
  private readonly recent: RecentFailure[] = [];
  /** The thread keys of the last rows before the current piece. */
  private threadsBefore: readonly number[] = [];
  private hasRisen = false;

  /**
   * The remedies of a log's next piece, by row. Most rows have none. Its lines are printed before the log ends, so until
   * a time rises, a piece that is newest first is reversed on its own.
   */
  next(piece: ClientPiece): ReadonlyMap<number, string> {
    if (this.hasRisen) return this.findRemedies(piece);
    const found = new Map<number, string>();
    const reversed = new NearbyRemedies();
    const order = new LogOrder((ordered, _, rows) => {
      for (const [row, remedy] of (rows ? reversed : this).findRemedies(ordered))
        found.set(rows?.[row] ?? row, remedy);
    });
    order.add(piece, undefined);
    atOnce(order.end());
    this.hasRisen = order.hasRisen;
    return found;
  }

  private findRemedies(piece: ClientPiece): ReadonlyMap<number, string> {
    const { recent } = this;
    const { kinds, threads, times } = piece.columns;
    const guesses = piece.samples.map(guessesCause);
    const isFailure = Uint8Array.from(piece.samples, (line) =>
      Number(lineRoleOf(line)?.is === 'failure'),
    );
    const rows: number[] = [];
    const from = guesses.includes(true) ? 0 : Math.max(0, piece.length - maxCauseLines.connection);
    addRowsOfKinds(rows, kinds, isFailure, from);
    const found = new Map<number, string>();
    for (const row of rows) {
      const line = piece.sample(row);
      const timeMs = times[row] ?? NaN;
      const thread = threads[row] ?? 0;
      while (row - (recent[0]?.row ?? row) > maxCauseLines.connection) recent.shift();
      const own = isReturnCodeLine(line) ? this.findErrorInThread(threads, row) : undefined;
      if (guesses[kinds[row] ?? 0] === true) {
        const gives = ({ cause, result, ...above }: RecentFailure): boolean =>
          isSameSource(thread, above.thread) &&
          givesCause({ cause, result, lines: row - above.row, ms: timeMs - above.timeMs }, line);
        const cause = (own ?? recent.findLast(gives))?.cause;
        const remedy = cause && remedies(cause)(line);
        if (remedy !== undefined) found.set(row, remedy);
      }
      if (own === undefined) recent.push({ cause: line, result: undefined, row, timeMs, thread });
      else [own.result, own.row] = [line, row];
    }
    for (const failed of recent) failed.row -= piece.length;
    const last = threads.subarray(-maxCauseLines.connection);
    this.threadsBefore = [...this.threadsBefore, ...last].slice(-maxCauseLines.connection);
    return found;
  }

  /** The previous line of a row's thread, if it is an error without a return code. */
  private findErrorInThread(threads: Float64Array, row: number): RecentFailure | undefined {
    for (let above = row - 1; above >= row - maxCauseLines.connection; above--) {
      if ((above < 0 ? this.threadsBefore.at(above) : threads[above]) !== threads[row]) continue;
      const failed = this.recent.findLast((one) => one.row === above);
      return failed && failed.result === undefined && !isReturnCodeLine(failed.cause)
        ? failed
        : undefined;
    }
    return undefined;
  }
}
