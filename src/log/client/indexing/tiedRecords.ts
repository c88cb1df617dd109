/** In a log that is newest first, finds out whether a sort has left the SDK's records of one time as they were. */
import { secondMs } from '../../time/units';
import { isReturnCodeLine, lineRoleOf } from '../lineRoles';
import type { ClientLine } from '../lines/clientLine';
import type { ClientPiece } from './clientPiece';
import { RowLink } from './recordRows';

interface SortedRecord {
  /** A call that fails logs its cause, and then its return code. */
  readonly part: 'cause' | 'code' | undefined;
  readonly printedMs: number;
  readonly sortedMs: number;
}

/** The first and the last in the file of a thread's records that were sorted by one time. They may be the same. */
interface Tie {
  readonly top: SortedRecord;
  bottom: SortedRecord;
}

/** The tie of a thread that is being read, and the one above it, which is later in time. */
interface ThreadTies {
  readonly tie: Tie;
  readonly later?: Tie | undefined;
}

const maxPromptMs = 100;
const maxSlowMs = 30 * secondMs;
/** What a cause with its return code is worth. The number of calls counts, and their promptness only breaks a draw. */
const callWeights = { prompt: 1000, slow: 999 } as const;

/**
 * The printed times decide. Where they are equal too, ties are forward only if one has a cause above a return code,
 * and that order pairs more calls.
 */
export function areTiesForward(pieces: readonly ClientPiece[]): boolean {
  const threads = new Map<number, ThreadTies>();
  let byTimes = 0;
  let byCalls = 0;
  let hasForwardCall = false;
  for (const piece of pieces) {
    const parts = piece.samples.map(callPartOf);
    for (let row = 0; row < piece.length; row++) {
      if (piece.sample(row).kind !== 'record') continue;
      const record = {
        part: parts[piece.kinds[row] ?? 0],
        printedMs: piece.timeMs(row) ?? NaN,
        sortedMs: piece.wrapperTimeMs(row),
      };
      // No sort moves the lines within one wrapper.
      const isWithin = piece.hasLink(row, RowLink.sameRecord);
      const above = isWithin ? undefined : threads.get(piece.source(row));
      if (above?.tie.bottom.sortedMs === record.sortedMs) {
        const { bottom } = above.tie;
        byTimes += Math.sign(record.printedMs - bottom.printedMs) || 0;
        byCalls += weighCall(bottom, record) - weighCall(record, bottom);
        hasForwardCall ||= weighCall(bottom, record) > 0;
        above.tie.bottom = record;
        continue;
      }
      if (above !== undefined) byCalls += weighBorder(above);
      threads.set(piece.source(row), { tie: { top: record, bottom: record }, later: above?.tie });
    }
  }
  for (const thread of threads.values()) byCalls += weighBorder(thread);
  return byTimes === 0 ? hasForwardCall && byCalls > 0 : byTimes > 0;
}

function callPartOf(line: ClientLine): SortedRecord['part'] {
  if (lineRoleOf(line)?.is !== 'failure') return undefined;
  return isReturnCodeLine(line) ? 'code' : 'cause';
}

/** How much better a tie leads into the later one forward than reversed. */
function weighBorder({ tie, later }: ThreadTies): number {
  if (later === undefined) return 0;
  return weighCall(tie.bottom, later.top) - weighCall(tie.top, later.bottom);
}

function weighCall(first: SortedRecord, next: SortedRecord): number {
  if (first.part !== 'cause' || next.part !== 'code') return 0;
  const tookMs = next.printedMs - first.printedMs;
  if (tookMs > maxSlowMs) return 0;
  return tookMs > maxPromptMs ? callWeights.slow : callWeights.prompt;
}
