import type { TablePiece } from '../scan/tablePiece';
import type { Vocabulary } from '../scan/vocabulary';
import { atOnce, type Steps } from '../collections/slices';
import { inBatches } from '../collections/batches';
import { usesField, type Search, type Term } from './search';
import {
  compileTerms,
  type RowTest,
  type SearchedLog,
  type TermTest,
  bootTest,
} from './termPredicates';
import { growArray } from '../collections/typedArrays';
import { getOrAdd } from '../collections/maps';

/** Which events of a shape match. `some` needs a test per row. */
const Plan = { unknown: 0, none: 1, all: 2, some: 3 } as const;

/** The batch size when event text has to be read, possibly from disk. */
export const textsPerStep = 512;

/** The matching rows, ascending. Typically 10 ms for three million. */
export function findMatchingRows(search: Search, log: SearchedLog): Uint32Array {
  return atOnce(findMatchesInSteps(search, log));
}

export function* findMatchesInSteps(search: Search, log: SearchedLog): Steps<Uint32Array> {
  const size = usesField(search, 'text') ? textsPerStep : undefined;
  const { terms } = search;
  const found = new FoundRows(search.time, neededSession(terms));
  /** Each indexing thread has its own vocabulary. */
  const plansOf = new Map<Vocabulary, ShapePlans>();
  // The table may grow between two steps.
  for (const { piece, rows, first } of [...log.table.parts()]) {
    const { vocabulary } = piece;
    const plans = getOrAdd(
      plansOf,
      vocabulary,
      () => new ShapePlans(vocabulary, compileTerms(terms, log, vocabulary)),
    );
    if (terms.every((term) => mayFindInPiece(term, piece)))
      yield* inBatches(0, rows, (from, to) => found.add(plans, piece, first, from, to), size);
  }
  return found.rows.slice(0, found.count);
}

class FoundRows {
  rows = new Uint32Array(0);
  count = 0;

  constructor(
    private readonly time: Search['time'],
    private readonly session: number | undefined,
  ) {}

  private makeRoom(more: number): void {
    const { rows, count } = this;
    if (count + more > rows.length) this.rows = growArray(rows, rows.length * 2 + more);
  }

  /** Tests a piece's rows [start, end). `first` is the piece's first row in its table. */
  add(plans: ShapePlans, piece: TablePiece, first: number, start: number, end: number): void {
    const begin = plans.firstCandidate(piece, start, end);
    this.makeRoom(end - begin);
    const { from, to } = this.time;
    const isTimed = from !== -Infinity || to !== Infinity;
    const { shapes, times, sessions } = piece;
    const { session } = this;
    const { kinds, rowTests } = plans;
    for (let at = begin; at < end; at++) {
      if (session !== undefined && sessions[at] !== session) continue;
      const shape = shapes[at] ?? 0;
      let kind = kinds[shape] ?? Plan.unknown;
      if (kind === Plan.unknown) kind = plans.planShape(shape);
      if (kind === Plan.none) continue;
      if (isTimed) {
        const time = times[at] ?? NaN;
        if (!(time >= from && time < to)) continue;
      }
      if (kind === Plan.all || rowTests[shape]?.(piece, at, first + at) === true)
        this.rows[this.count++] = first + at;
    }
  }
}

/** Caches the plan and the remaining row test for each shape. */
class ShapePlans {
  readonly kinds: Uint8Array;
  readonly rowTests: RowTest[] = [];

  constructor(
    private readonly vocabulary: Vocabulary,
    private readonly test: TermTest,
  ) {
    this.kinds = new Uint8Array(vocabulary.numberLimit);
  }

  /** Skips the rows at the start of [start, end) whose shapes are known not to match. */
  firstCandidate({ shapes }: TablePiece, start: number, end: number): number {
    const { kinds } = this;
    let at = start;
    while (at < end && kinds[shapes[at] ?? 0] === Plan.none) at++;
    return at;
  }

  planShape(number: number): number {
    const result = this.test(this.vocabulary.shape(number));
    if (typeof result === 'boolean') return (this.kinds[number] = result ? Plan.all : Plan.none);
    this.rowTests[number] = result;
    return (this.kinds[number] = Plan.some);
  }
}

/** The largest number that fits in a column. */
const maxColumnValue = 0xffffffffn;

/**
 * False if a piece cannot match a numeric term. Scanning a column is much faster than testing its
 * rows.
 */
function mayFindInPiece({ isNot, wanted }: Term, piece: TablePiece): boolean {
  if (isNot || (wanted.kind === 'key' && wanted.labels !== undefined)) return true;
  if (wanted.kind === 'start') return bootTest(piece.vocabulary, wanted.numbers) !== false;
  if (wanted.kind !== 'key' && wanted.kind !== 'session' && wanted.kind !== 'seq') return true;
  const column = { key: piece.extras, session: piece.sessions, seq: piece.sequences }[wanted.kind];
  return wanted.numbers.some(
    (number) => number > maxColumnValue || column.includes(Number(number)),
  );
}

/**
 * The session handle that all rows must have, if any. HSMs reuse handles, so few pieces can be
 * skipped.
 */
function neededSession(terms: readonly Term[]): number | undefined {
  for (const { isNot, wanted } of terms) {
    if (isNot || wanted.kind !== 'session') continue;
    const [handle, other] = wanted.numbers;
    if (handle !== undefined && other === undefined && handle <= maxColumnValue)
      return Number(handle);
  }
  return undefined;
}
