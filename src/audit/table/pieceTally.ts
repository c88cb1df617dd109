import { OutcomeCode } from '../event/outcome';
import type { Shape } from '../scan/shape';
import type { TablePiece } from '../scan/tablePiece';

/** Event and failure counts for one vocabulary number. */
export interface Tally {
  readonly number: number;
  readonly events: number;
  readonly failures: number;
}

/** The events of one shape. */
export interface ShapeTally {
  readonly shape: Shape;
  /** The first such row, relative to the piece. */
  readonly at: number;
  readonly events: number;
}

/**
 * Counts for the rows of a piece, in order of first appearance. Names and times are counted on
 * demand. The loops are separate functions because V8 optimises them better that way.
 */
export class PieceTally {
  private range: TimeRange | undefined;

  constructor(
    private readonly piece: TablePiece,
    private readonly rows: number,
    readonly kinds: readonly ShapeTally[],
  ) {}

  /** Counts by `Vocabulary.start` number. */
  get starts(): readonly Pick<Tally, 'number' | 'events'>[] {
    const { piece, rows } = this;
    const { reboots } = piece;
    counter.reserve(piece.vocabulary.numberLimit);
    for (let from = 0, to = 0; from < rows; from = to) {
      const start = reboots[from] ?? 0;
      while (to < rows && reboots[to] === start) to++;
      counter.add(start, to - from, 0);
    }
    return counter.take();
  }

  /** Counts by `Vocabulary.name` number, for users and target users. */
  get names(): readonly Tally[] {
    const { piece, rows } = this;
    for (const { shape, at } of this.kinds) {
      const place = 4 * (piece.shapes[at] ?? 0);
      byShape[place + 1] = shape.facts.ended === OutcomeCode.failure ? 1 : 0;
      byShape[place + 2] = shape.user;
      byShape[place + 3] = shape.target;
    }
    counter.reserve(piece.vocabulary.numberLimit);
    countNames(piece, rows, byShape);
    return counter.take();
  }

  /** The total text length of the events. */
  get length(): number {
    return lengthOf(this.piece, this.rows);
  }

  /** Unix µs; NaN if no event has a time. */
  get first(): number {
    return this.times.first;
  }

  get last(): number {
    return this.times.last;
  }

  get withoutTime(): number {
    return this.times.withoutTime;
  }

  private get times(): TimeRange {
    return (this.range ??= timesOf(this.piece.times, this.rows));
  }
}

type TimeRange = Pick<PieceTally, 'first' | 'last' | 'withoutTime'>;

/** Counts by small non-negative integers, in arrays that are reused between pieces. */
class Counter {
  private events = new Int32Array(0);
  private failures = new Int32Array(0);
  /** The numbers seen, in order of first appearance. */
  private numbers: number[] = [];

  /** Makes room for numbers below `room`. */
  reserve(room: number): void {
    if (room <= this.events.length) return;
    this.events = new Int32Array(2 * room);
    this.failures = new Int32Array(2 * room);
  }

  add(number: number, events: number, failed: number): void {
    const count = (this.events[number] ?? 0) + events;
    this.events[number] = count;
    this.failures[number] = (this.failures[number] ?? 0) + failed;
    if (count === events) this.numbers.push(number);
  }

  /** Returns the counts and resets them. */
  take(): readonly Tally[] {
    const { events, failures, numbers } = this;
    this.numbers = [];
    return numbers.map((number) => {
      const tally = { number, events: events[number] ?? 0, failures: failures[number] ?? 0 };
      events[number] = failures[number] = 0;
      return tally;
    });
  }
}

/**
 * Scratch space, four entries per shape: event count, failure flag, and the extras indexes of user
 * and target.
 */
let byShape = new Int32Array(0);
const counter = new Counter();
const known = new WeakMap<TablePiece, readonly ShapeTally[]>();

/** Tallies the first `rows` rows of a piece. */
export function tallyOf(piece: TablePiece, rows: number): PieceTally {
  const before = rows === piece.rows ? known.get(piece) : undefined;
  const kinds = before ?? kindsOf(piece, rows);
  if (rows === piece.rows) known.set(piece, kinds);
  return new PieceTally(piece, rows, kinds);
}

function kindsOf(piece: TablePiece, rows: number): readonly ShapeTally[] {
  const { shapes, vocabulary } = piece;
  if (byShape.length < 4 * vocabulary.numberLimit)
    byShape = new Int32Array(8 * vocabulary.numberLimit);
  return countShapes(piece, rows, byShape).map((at) => {
    const number = shapes[at] ?? 0;
    const events = byShape[4 * number] ?? 0;
    byShape[4 * number] = 0;
    return { shape: vocabulary.shape(number), at, events };
  });
}

/** @returns the first row of each shape */
function countShapes({ shapes }: TablePiece, rows: number, ofShapes: Int32Array): number[] {
  const firsts: number[] = [];
  for (let at = 0; at < rows; at++) {
    const place = 4 * (shapes[at] ?? 0);
    const count = ofShapes[place] ?? 0;
    if (count === 0) firsts.push(at);
    ofShapes[place] = count + 1;
  }
  return firsts;
}

function countNames(
  { shapes, extras, extrasAt }: TablePiece,
  rows: number,
  ofShapes: Int32Array,
): void {
  for (let at = 0; at < rows; at++) {
    const place = 4 * (shapes[at] ?? 0);
    const failed = ofShapes[place + 1] ?? 0;
    const user = ofShapes[place + 2] ?? -1;
    const target = ofShapes[place + 3] ?? -1;
    if (user < 0 && target < 0) continue;
    const extra = extrasAt[at] ?? 0;
    const name = user < 0 ? -1 : (extras[extra + user] ?? -1);
    const other = target < 0 ? -1 : (extras[extra + target] ?? -1);
    if (name >= 0) counter.add(name, 1, failed);
    if (other >= 0 && other !== name) counter.add(other, 1, failed);
  }
}

function lengthOf(
  { lengths, shapes, extras, extrasAt, vocabulary }: TablePiece,
  rows: number,
): number {
  let sum = 0;
  for (let at = 0; at < rows; at++) {
    const length = lengths[at] ?? 0;
    if (length < 0xffff) sum += length;
    else sum += extras[(extrasAt[at] ?? 0) + vocabulary.shape(shapes[at] ?? 0).length] ?? length;
  }
  return sum;
}

function timesOf(times: Float64Array, rows: number): TimeRange {
  let first = Infinity;
  let last = -Infinity;
  let withoutTime = 0;
  for (let at = 0; at < rows; at++) {
    const time = times[at] ?? NaN;
    if (time < first) first = time;
    if (time > last) last = time;
    if (Number.isNaN(time)) withoutTime++;
  }
  return withoutTime === rows
    ? { first: NaN, last: NaN, withoutTime }
    : { first, last, withoutTime };
}
