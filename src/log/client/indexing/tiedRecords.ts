/** In a log that is newest first, finds out whether a sort has left the SDK's records of one time as they were. */
import { secondMs } from '../../time/units';
import { isReturnCodeLine, lineRoleOf } from '../lineRoles';
import type { ClientLine } from '../lines/clientLine';
import type { ClientPiece } from './clientPiece';
import { RowLink } from './recordRows';

/** A call that fails logs its cause, and then its return code. */
type CallPart = 'cause' | 'code' | undefined;

interface SortedRecord {
  readonly part: CallPart;
  readonly printedMs: number;
  readonly sortedMs: number;
}

/** A return code that is further from a cause says nothing about the order. */
const maxCallMs = 30 * secondMs;

/** Each tie within a thread has one vote. */
export function areTiesForward(pieces: readonly ClientPiece[]): boolean {
  const threads = new Map<number, ThreadTies>();
  let balance = 0;
  for (const piece of pieces) {
    const parts = piece.samples.map(callPartOf);
    for (let row = 0; row < piece.length; row++) {
      if (piece.sample(row).kind !== 'record') continue;
      const record = {
        part: parts[piece.kinds[row] ?? 0],
        printedMs: piece.timeMs(row) ?? NaN,
        sortedMs: piece.wrapperTimeMs(row),
      };
      const thread = threads.get(piece.source(row));
      // No sort moves the lines within one wrapper.
      if (thread === undefined || piece.hasLink(row, RowLink.sameRecord))
        threads.set(piece.source(row), new ThreadTies(record));
      else balance += thread.vote(record);
    }
  }
  return balance > 0;
}

function callPartOf(line: ClientLine): CallPart {
  if (lineRoleOf(line)?.is !== 'failure') return undefined;
  return isReturnCodeLine(line) ? 'code' : 'cause';
}

/** Follows the records of one thread from the top of the file. */
class ThreadTies {
  /** Whether the record above is of the same call as the one above it. */
  private isPaired = false;
  /** Whether the last tie had a cause above a return code, although that cause has another code. */
  private mayBeRetry = false;

  constructor(private above: SortedRecord) {}

  /** @returns 1 for forward, -1 for reversed, 0 if the record shows neither */
  vote(record: SortedRecord): number {
    const { above, isPaired, mayBeRetry } = this;
    const laterMs = record.printedMs - above.printedMs;
    const isTied = record.sortedMs === above.sortedMs;
    const isForwardCall = isTied && above.part === 'cause' && record.part === 'code';
    const isReversedCall = above.part === 'code' && record.part === 'cause' && -laterMs < maxCallMs;
    this.above = record;
    this.isPaired = !isPaired && (isForwardCall || isReversedCall);
    this.mayBeRetry = isPaired && isForwardCall && laterMs === 0;
    if (isTied) return Math.sign(laterMs) || Number(isForwardCall) - Number(isReversedCall);
    // Both records of the last tie belong to other calls, so its vote is taken back.
    return mayBeRetry && isReversedCall ? -1 : 0;
  }
}
