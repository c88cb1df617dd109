import type { TablePiece } from '../scan/tablePiece';
import type { Term } from './search';
import { startTest } from './termTests';

/** The largest number that fits in a column. */
const widest = 0xffffffffn;

/**
 * False if a piece cannot match a numeric term. Scanning a column is much faster than testing its
 * rows.
 */
export function mayFindInPiece({ isNot, wanted }: Term, piece: TablePiece): boolean {
  if (isNot) return true;
  if (wanted.kind === 'start') return startTest(piece.vocabulary, wanted.numbers) !== false;
  if (wanted.kind !== 'key' && wanted.kind !== 'session' && wanted.kind !== 'seq') return true;
  const column = { key: piece.extras, session: piece.sessions, seq: piece.sequences }[wanted.kind];
  return wanted.numbers.some((number) => number > widest || column.includes(Number(number)));
}

/**
 * The session handle that all rows must have, if any. HSMs reuse handles, so few pieces can be
 * skipped.
 */
export function neededSession(terms: readonly Term[]): number | undefined {
  for (const { isNot, wanted } of terms) {
    if (isNot || wanted.kind !== 'session') continue;
    const [handle, other] = wanted.numbers;
    if (handle !== undefined && other === undefined && handle <= widest) return Number(handle);
  }
  return undefined;
}
