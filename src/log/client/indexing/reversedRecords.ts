/** Turns the pieces of a log that is newest first into those of the same log, oldest first. */
import { dayMs } from '../../time/units';
import { lineRoleOf } from '../lineRoles';
import { ContextTracker } from '../lines/lineContext';
import type { ClientPiece } from './clientPiece';
import { RowLink } from './recordRows';
import { isTraceRow, RowTimes } from './rowTimes';
import { areTiesForward } from './tiedRecords';

/** Some rows of a piece, in their new order. */
interface PieceRun {
  /** Which of the pieces they are from. */
  readonly index: number;
  readonly rows: readonly number[];
}

/**
 * A stack trace whose lines were shipped one by one is reversed with them. But a sort may leave the records of one
 * time as they were: `forward` if those of the SDK show that, `traces` if only stack traces do.
 */
type TieOrder = 'reversed' | 'forward' | 'traces' | 'unknown';

/** Reverses the records, but not the lines within one. What depends on the line above is worked out again. */
export function* reverseRecords(
  pieces: readonly ClientPiece[],
): Generator<PieceRun & { readonly piece: ClientPiece }> {
  const contexts = new ContextTracker();
  let times: RowTimes | undefined;
  const ties = areTiesForward(pieces) ? 'forward' : findTraceOrder(pieces);
  for (const { index, rows } of listRuns(pieces, ties)) {
    const source = pieces[index];
    if (source === undefined || rows.length === 0) continue;
    const piece = source.select(rows, { ...source.form, isNewestFirst: false });
    for (let row = 0; row < piece.length; row++) {
      const time = piece.timeMs(row) ?? NaN;
      if (piece.hasLink(row, RowLink.inheritsTime)) piece.columns.times[row] = NaN;
      else if (piece.hasLink(row, RowLink.inheritsDate))
        piece.columns.times[row] = (time + piece.form.clock.zoneMs) % dayMs;
      if (piece.pattern(row) === undefined || contexts.isAwaiting)
        piece.setContext(row, contexts.next(piece.record(row).text));
    }
    times ??= new RowTimes({ ...piece.form.clock, firstMs: findLastDateMs(pieces) });
    times.complete(piece);
    yield { index, rows, piece };
  }
}

/** The last time in the file that has a date of its own; NaN for none. */
function findLastDateMs(pieces: readonly ClientPiece[]): number {
  for (const piece of pieces.toReversed()) {
    const time = piece.columns.times.findLast(
      (_, row) => piece.hasOwnTime(row) && !piece.hasLink(row, RowLink.inheritsDate),
    );
    if (time !== undefined) return time;
  }
  return NaN;
}

/** A record may go on in later pieces. The lines above the first record stay first. */
function listRuns(pieces: readonly ClientPiece[], ties: TieOrder): readonly PieceRun[] {
  const runs: PieceRun[] = [];
  let continued: PieceRun[] = [];
  for (const [index, piece] of [...pieces.entries()].reverse()) {
    let rows: number[] = [];
    let end = piece.length;
    for (let start = end - 1; start >= 0; start--) {
      if (!beginsRecord(piece, start, ties, start > 0 ? piece : pieces[index - 1])) continue;
      for (let row = start; row < end; row++) rows.push(row);
      end = start;
      if (continued.length === 0) continue;
      runs.push({ index, rows }, ...continued.reverse());
      rows = [];
      continued = [];
    }
    runs.push({ index, rows });
    if (end > 0) continued.push({ index, rows: Array.from({ length: end }, (_, row) => row) });
  }
  return [...continued.reverse(), ...runs];
}

/** @param above the piece of the row above */
function beginsRecord(
  piece: ClientPiece,
  row: number,
  ties: TieOrder,
  above: ClientPiece | undefined,
): boolean {
  const aboveRow = (row || (above?.length ?? 0)) - 1;
  if (piece.hasLink(row, RowLink.sameRecord)) return false;
  if (ties === 'forward' && piece.wrapperTimeMs(row) === above?.wrapperTimeMs(aboveRow))
    return false;
  if (ties === 'reversed' || piece.sample(row).kind === 'record') return true;
  if (!piece.hasOwnTime(row) && !piece.isWrapped(row)) return false;
  const isTied = Object.is(piece.columns.times[row], above?.columns.times[aboveRow]);
  return !(ties === 'traces' && isTied && isTraceRow(piece, row));
}

/** Looks on which side of an exception, or of Python's heading, the frames are. */
function findTraceOrder(pieces: readonly ClientPiece[]): TieOrder {
  let balance = 0;
  for (const [index, piece] of pieces.entries()) {
    const frames = piece.samples.map(lineRoleOf).map((role) => {
      if (role?.is === 'traceback') return /\sFile "/;
      return role?.isException === true ? /\sat \S+[\s(]/ : undefined;
    });
    for (let row = 0; row < piece.length; row++) {
      const frame = frames[piece.kinds[row] ?? 0];
      if (frame === undefined || piece.hasLink(row, RowLink.sameRecord)) continue;
      const isFrameAt = (other: ClientPiece | undefined, at: number): boolean =>
        other !== undefined && frame.test(other.text(at)) && isTraceRow(other, at);
      const above = row > 0 ? piece : pieces[index - 1];
      const below = row + 1 < piece.length ? piece : pieces[index + 1];
      if (isFrameAt(below, below === piece ? row + 1 : 0)) balance++;
      if (isTraceRow(piece, row) && isFrameAt(above, (row || (above?.length ?? 0)) - 1)) balance--;
    }
  }
  if (balance === 0) return 'unknown';
  return balance > 0 ? 'traces' : 'reversed';
}
