import { OutcomeCode } from '../event/outcome';
import type { Shape, ShapeFacts } from '../scan/shape';
import type { TablePiece } from '../scan/tablePiece';
import { compileWasm, instantiateWasm } from '../wasm';
import { tallyModule } from './tallyModule';
import type { EventTable } from './eventTable';

/** The events with one vocabulary number. */
interface Tally {
  readonly number: number;
  /** The first such row, relative to the piece. Not set for names. */
  readonly at: number;
  readonly events: number;
  /** Only counted for names. */
  readonly failures: number;
}

interface ShapeTally extends Pick<Tally, 'at' | 'events'> {
  readonly shape: Shape;
}

type Address = 'numbers' | 'times' | 'lengths' | 'extrasAt' | 'extras' | 'kinds' | 'counts';

/** The exports of assembly/tally.ts. */
interface TallyExports extends Record<Address | 'first' | 'last', { readonly value: number }> {
  readonly memory: { readonly buffer: ArrayBuffer };
  countNumbers(rows: number): number;
  countNames(rows: number): number;
  sumLengths(rows: number): number;
  findTimeRange(rows: number): number;
}

class TallyMemory {
  readonly exports = instantiateWasm(compileWasm(tallyModule)) as TallyExports;
  private readonly buffer = this.exports.memory.buffer;
  readonly numbers = new Uint32Array(this.buffer, this.exports.numbers.value);
  readonly times = new Float64Array(this.buffer, this.exports.times.value);
  readonly lengths = new Uint16Array(this.buffer, this.exports.lengths.value);
  readonly extrasAt = new Uint16Array(this.buffer, this.exports.extrasAt.value);
  readonly extras = new Uint32Array(this.buffer, this.exports.extras.value);
  readonly kinds = new Int32Array(this.buffer, this.exports.kinds.value);
  private readonly counts = new Int32Array(this.buffer, this.exports.counts.value);

  tallies(length: number): readonly Tally[] {
    const { counts } = this;
    const all: Tally[] = [];
    for (let word = 0; word < 4 * length; word += 4) {
      all.push({
        number: counts[word] ?? 0,
        at: counts[word + 1] ?? 0,
        events: counts[word + 2] ?? 0,
        failures: counts[word + 3] ?? 0,
      });
    }
    return all;
  }
}

let shared: TallyMemory | undefined;
const knownKinds = new WeakMap<TablePiece, readonly ShapeTally[]>();

/** Counts for the first `rows` rows of a piece, each computed on demand and in order of first appearance. */
class PieceTally {
  private readonly memory = (shared ??= new TallyMemory());

  constructor(
    private readonly piece: TablePiece,
    private readonly rows: number,
  ) {}

  get kinds(): readonly ShapeTally[] {
    const { piece } = this;
    const isWhole = this.rows === piece.rows;
    const kinds =
      (isWhole ? knownKinds.get(piece) : undefined) ??
      this.countColumn(piece.shapes).map(({ number, at, events }) => {
        return { shape: piece.vocabulary.shape(number), at, events };
      });
    if (isWhole) knownKinds.set(piece, kinds);
    return kinds;
  }

  /** Counts by boot number. */
  get boots(): readonly Tally[] {
    return this.countColumn(this.piece.reboots);
  }

  /** The stream of each boot; undefined where the events name none. */
  get streams(): readonly (string | undefined)[] {
    const { vocabulary } = this.piece;
    if (!vocabulary.hasStreams) return [undefined];
    return this.boots.map(({ number }) => vocabulary.boot(number)?.stream);
  }

  /** Counts by `Vocabulary.name` number, for users and target users. */
  get names(): readonly Tally[] {
    return this.countNames(({ ended }) => ended === OutcomeCode.failure);
  }

  /** The users and target users of the events that pass a test. */
  listNames(test: (facts: ShapeFacts) => boolean): readonly string[] {
    if (!this.kinds.some(({ shape }) => test(shape.facts))) return [];
    const found = this.countNames(test).filter(({ failures }) => failures > 0);
    return found.flatMap(({ number }) => this.piece.vocabulary.name(number) ?? []);
  }

  /** @param countsAsFailure selects the events that `Tally.failures` counts */
  private countNames(countsAsFailure: (facts: ShapeFacts) => boolean): readonly Tally[] {
    const { piece, memory } = this;
    this.kinds.forEach(({ shape }, index) => {
      memory.kinds[4 * index] = shape.user;
      memory.kinds[4 * index + 1] = shape.target;
      memory.kinds[4 * index + 2] = countsAsFailure(shape.facts) ? 1 : 0;
    });
    memory.numbers.set(piece.shapes);
    memory.extrasAt.set(piece.extrasAt);
    memory.extras.set(piece.extras);
    return memory.tallies(memory.exports.countNames(this.rows));
  }

  /** The total text length of the events. */
  get length(): number {
    const { lengths, shapes, extras, extrasAt, vocabulary } = this.piece;
    const hasLong = this.kinds.some(({ shape }) => shape.length >= 0);
    this.memory.lengths.set(lengths);
    let sum = this.memory.exports.sumLengths(this.rows);
    for (let at = 0; hasLong && at < this.rows; at++) {
      const slot = vocabulary.shape(shapes[at] ?? 0).length;
      if (slot >= 0) sum += (extras[(extrasAt[at] ?? 0) + slot] ?? 0) - (lengths[at] ?? 0);
    }
    return sum;
  }

  /** `first` and `last` are Unix µs, or NaN if no event has a time. */
  get times(): { readonly first: number; readonly last: number; readonly withoutTime: number } {
    const { exports, times } = this.memory;
    times.set(this.piece.times);
    const withoutTime = exports.findTimeRange(this.rows);
    return { first: exports.first.value, last: exports.last.value, withoutTime };
  }

  private countColumn(column: Uint16Array | Uint32Array): readonly Tally[] {
    const { memory } = this;
    memory.numbers.set(column);
    return memory.tallies(memory.exports.countNumbers(this.rows));
  }
}

export function tallyOf(piece: TablePiece, rows: number): PieceTally {
  return new PieceTally(piece, rows);
}

/** The streams that a table's events name, and undefined if some name none. */
export function streamsOf(table: EventTable): ReadonlySet<string | undefined> {
  const streams = new Set<string | undefined>();
  for (const { piece, rows } of table.parts()) {
    for (const stream of tallyOf(piece, rows).streams) streams.add(stream);
  }
  return streams;
}
