import type { TablePiece } from '../audit/scan/tablePiece';
import type { Vocabulary } from '../audit/scan/vocabulary';
import { matchingRowsInSteps } from '../audit/search/matchingRows';
import type { Search } from '../audit/search/search';
import type { EventTable } from '../audit/table/eventTable';
import type { ExploredLog } from './exploredLog';

/**
 * By log, marks the rows that match any of the searches or have the user id; undefined if none
 * does.
 */
export function* rowMarks(
  searches: readonly Search[],
  logs: readonly ExploredLog[],
  userId?: string,
): Generator<undefined, (Uint8Array | undefined)[], undefined> {
  const ofLogs: (Uint8Array | undefined)[] = [];
  for (const { table } of logs) {
    let marks = userId === undefined ? undefined : yield* userIdMarks(table, userId);
    for (const search of searches) {
      const rows = yield* matchingRowsInSteps(search, { table, skipsNumberFields: true });
      if (rows.length > 0) markAll((marks ??= new Uint8Array(table.length)), rows);
    }
    ofLogs.push(marks);
  }
  return ofLogs;
}

function markAll(marks: Uint8Array, rows: Uint32Array): void {
  for (let at = rows.length - 1; at >= 0; at--) marks[rows[at] ?? 0] = 1;
}

function* userIdMarks(
  table: EventTable,
  id: string,
): Generator<undefined, Uint8Array | undefined, undefined> {
  const numbersOfId = new Map<Vocabulary, readonly number[]>();
  let marks: Uint8Array | undefined;
  let first = 0;
  for (const { piece, rows } of [...table.parts()]) {
    const { vocabulary, extras } = piece;
    const numbers =
      numbersOfId.get(vocabulary) ??
      [...vocabulary.nameNumbers].filter((number) => vocabulary.name(number) === id);
    numbersOfId.set(vocabulary, numbers);
    for (const number of numbers.filter((one) => extras.includes(one))) {
      marks ??= new Uint8Array(table.length);
      markUserId(marks.subarray(first, first + rows), piece, number);
      yield;
    }
    first += rows;
  }
  return marks;
}

/** @param number the id's number in the piece's vocabulary */
function markUserId(marks: Uint8Array, piece: TablePiece, number: number): void {
  const { vocabulary, shapes, extras, extrasAt } = piece;
  for (let at = 0; at < marks.length; at++) {
    const { userId } = vocabulary.shape(shapes[at] ?? 0);
    if (userId >= 0 && extras[(extrasAt[at] ?? 0) + userId] === number) marks[at] = 1;
  }
}
