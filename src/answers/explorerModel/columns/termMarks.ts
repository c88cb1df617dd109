import { inBatches } from '../../../log/collections/batches';
import { getOrAdd } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import type { EventColumns } from './eventColumns';
import type { EventSet } from './eventSet';
import type { TablePiece } from '../../../log/scan/tablePiece';
import type { Vocabulary } from '../../../log/scan/vocabulary';
import { findMatchesInSteps } from '../../../log/search/matchingRows';
import type { Search } from '../../../log/search/search';
import type { EventTable } from '../../../log/table/eventTable';
import { parseDecimal } from '../../../log/syntax/values';
import type { ExploredLog } from '../exploredLog';

/** The matches of a term. An event matches if its kind, its keys or its row is marked. */
export interface TermMarks {
  readonly kinds?: Uint8Array;
  readonly keys?: Uint8Array;
  /** By log. */
  readonly rows?: readonly (Uint8Array | undefined)[];
}

/** Unmarks the events that do not match, or with `isNot` those that do. */
export function* keepMatching(
  found: EventSet,
  { columns, kinds: { all }, keyHandles, length }: EventColumns,
  {
    kinds = new Uint8Array(all.length),
    keys = new Uint8Array(keyHandles.length),
    rows = [],
  }: TermMarks,
  isNot: boolean,
): Steps<void> {
  const flip = Number(isNot);
  const hasKeys = keys.includes(1);
  if (rows.some((marks) => marks !== undefined) || (hasKeys && kinds.includes(1))) {
    const marks = { kinds, keys, rows };
    yield* inBatches(0, length, (from, to) => keepByAll(found, columns, marks, flip, from, to));
    return;
  }
  // Nearly always one column decides.
  const [numbers, marks] = hasKeys ? [columns.keys, keys] : [columns.kinds, kinds];
  yield* found.keep(numbers, isNot ? marks.map((mark) => mark ^ 1) : marks);
}

function keepByAll(
  found: EventSet,
  { kinds: kindOf, keys: keyOf, logs: logOf, rows: rowOf }: EventColumns['columns'],
  marks: Required<TermMarks>,
  flip: number,
  from: number,
  to: number,
): void {
  const { kinds, keys, rows } = marks;
  for (let position = from; position < to; position++) {
    const kind = kindOf[position] ?? 0;
    const ofLog = rows[logOf[position] ?? 0];
    const matches =
      (kinds[kind] ?? 0) | (keys[keyOf[position] ?? 0] ?? 0) | (ofLog?.[rowOf[position] ?? 0] ?? 0);
    if (matches === flip) found.delete(position);
  }
}

/** By log, marks the rows that match any of the searches or have the user id; undefined if none does. */
export function* markMatchingRows(
  searches: readonly Search[],
  logs: readonly ExploredLog[],
  userId?: bigint,
): Steps<(Uint8Array | undefined)[]> {
  const ofLogs: (Uint8Array | undefined)[] = [];
  for (const { table } of logs) {
    let marks = userId === undefined ? undefined : yield* markUserIdRows(table, userId);
    for (const search of searches) {
      const rows = yield* findMatchesInSteps(search, { table, skipsNumberFields: true });
      if (rows.length > 0) markAll((marks ??= new Uint8Array(table.length)), rows);
    }
    ofLogs.push(marks);
  }
  return ofLogs;
}

function markAll(marks: Uint8Array, rows: Uint32Array): void {
  for (let at = rows.length - 1; at >= 0; at--) marks[rows[at] ?? 0] = 1;
}

function* markUserIdRows(table: EventTable, id: bigint): Steps<Uint8Array | undefined> {
  const numbersOfId = new Map<Vocabulary, readonly number[]>();
  let marks: Uint8Array | undefined;
  for (const { piece, rows, first } of [...table.parts()]) {
    const { vocabulary, extras } = piece;
    const numbers = getOrAdd(numbersOfId, vocabulary, () =>
      [...vocabulary.nameNumbers].filter(
        (number) => parseDecimal(vocabulary.name(number) ?? '') === id,
      ),
    );
    for (const number of numbers.filter((one) => extras.includes(one))) {
      marks ??= new Uint8Array(table.length);
      markUserId(marks.subarray(first, first + rows), piece, number);
      yield;
    }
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
