/** Finds the line that says why another one failed. */
import type { ClientRows } from './clientRows';
import { guessesCause, isReturnCodeLine, lineRoleOf } from './lineRoles';
import type { ClientLine } from './lines/clientLine';
import { decodeClientLines } from './lines/decodeClientLine';
import {
  explanationOf,
  isErrorCode,
  isFailedRecord,
  remedyGivenCause,
} from './lines/describeClientLine';
import { isSameSource } from './lines/lineSource';

/** How many lines above a failure its cause can be. A lost connection takes many. */
export const maxCauseLines = { connection: 20, call: 3 };
const maxDelayMs = 5000;

/** A failure above a line, from the same source. */
interface EarlierFailure {
  readonly cause: ClientLine;
  /** The return code that the SDK logged for it. */
  readonly result: ClientLine | undefined;
  /** How far above it is; `ms` is NaN if that is unknown. */
  readonly lines: number;
  readonly ms: number;
}

/** Whether an earlier failure explains a line whose own advice only guesses at the cause. */
export function givesCause(
  { cause, result, lines, ms }: EarlierFailure,
  line: ClientLine,
): boolean {
  const { guessesAt: trouble, name } = explanationOf(line)?.fact ?? {};
  if (trouble === undefined || lines > maxCauseLines.connection || Math.abs(ms) > maxDelayMs)
    return false;
  if ((cause.process ?? line.process) !== (line.process ?? cause.process)) return false;
  // The SDK logs the cause of a failed call in that call's thread.
  if (trouble === 'call' && line.thread !== undefined) return false;
  if (result !== undefined && line.thread === undefined && result.codes[0]?.name === name)
    return true;
  if (lines > maxCauseLines[trouble]) return false;
  const explains = explanationOf(cause)?.fact.explains;
  if (explains !== undefined) return explains === trouble;
  if (trouble !== 'call' || result !== undefined || isReturnCodeLine(cause)) return false;
  const isOfCall = /::C_\w+$/.test(cause.module ?? '');
  return isOfCall || cause.codes.some((code) => code.set === 'hsm' && isErrorCode(code));
}

/**
 * The error that made a call fail: the previous line of the same process and thread, or else a nearby
 * one that `givesCause`.
 * @param above the preceding lines, nearest first
 */
export function findCauseLine(line: ClientLine, above: Iterable<string>): ClientLine | undefined {
  if (!guessesCause(line)) return findCauseInThread(line, above);
  const texts = [...above];
  const own = findCauseInThread(line, texts);
  if (own !== undefined) return own;
  for (const [at, text] of texts.slice(0, maxCauseLines.connection).entries()) {
    for (const other of decodeClientLines(text)) {
      if (lineRoleOf(other)?.is !== 'failure') continue;
      const first = findCauseInThread(other, texts.slice(at + 1));
      const [cause, result] = first === undefined ? [other] : [first, other];
      const ms = (line.timeMs ?? NaN) - (other.timeMs ?? NaN);
      if (givesCause({ cause, result, lines: at + 1, ms }, line)) return cause;
    }
  }
  return undefined;
}

/** For a line whose advice is a guess, the remedy of the earlier error that caused it, if any. */
export function findRemedyFromCause(
  line: ClientLine,
  log: ClientRows,
  row: number,
): string | undefined {
  const cause = guessesCause(line)
    ? findCauseLine(line, textsAbove(log, row, maxCauseLines.connection))
    : undefined;
  return cause && remedyGivenCause(line, cause);
}

/** The texts of up to `count` rows above a row, nearest first. Those of another source are empty. */
export function* textsAbove(log: ClientRows, row: number, count: number): Generator<string> {
  const source = log.source(row);
  for (let at = row - 1; at >= Math.max(0, row - count); at--)
    yield isSameSource(source, log.source(at)) ? log.text(at) : '';
}

function findCauseInThread(line: ClientLine, above: Iterable<string>): ClientLine | undefined {
  if (!isReturnCodeLine(line)) return undefined;
  for (const text of above) {
    if (!text.includes(`ThreadId(${line.thread})`)) continue;
    const cause = decodeClientLines(text).findLast(
      ({ process, thread }) => process === line.process && thread === line.thread,
    );
    if (cause === undefined) continue;
    return isFailedRecord(cause) && !isReturnCodeLine(cause) ? cause : undefined;
  }
  return undefined;
}
