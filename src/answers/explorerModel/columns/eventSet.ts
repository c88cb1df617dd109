import type { Steps } from '../../../log/collections/slices';
import { inBatches } from '../../../log/collections/batches';

/** 32-bit words per batch: few enough that the batch's positions stay in the processor's cache. */
const wordsPerStep = 1024;

/** A set of events, with a bit for each position. */
export class EventSet {
  private readonly words: Int32Array;

  /** Marks the events in [first, end): all, or those that are marked in `source`. */
  constructor(first: number, end: number, source?: EventSet) {
    const words = (this.words = new Int32Array((end + 31) >> 5));
    if (first >= end) return;
    const start = first >> 5;
    if (source === undefined) words.fill(-1, start);
    else words.set(source.words.subarray(start, words.length), start);
    for (const word of [start, words.length - 1])
      words[word] = (words[word] ?? 0) & bitsWithin(word, first, end);
  }

  has(position: number): boolean {
    return ((this.words[position >> 5] ?? 0) & (1 << (position & 31))) !== 0;
  }

  delete(position: number): void {
    this.words[position >> 5] = (this.words[position >> 5] ?? 0) & ~(1 << (position & 31));
  }

  copy(): EventSet {
    return new EventSet(0, this.words.length << 5, this);
  }

  /** Unmarks all but these events, or with `isNot` only these. */
  keepPositions(positions: readonly number[], isNot: boolean): void {
    const listed = new EventSet(this.words.length << 5, this.words.length << 5);
    const own = listed.words;
    for (const position of positions)
      own[position >> 5] = (own[position >> 5] ?? 0) | (1 << (position & 31));
    this.keepSet(listed, isNot);
  }

  /** Unmarks the events that another set lacks, or with `isNot` those that it has. */
  keepSet({ words: own }: EventSet, isNot: boolean): void {
    const { words } = this;
    const flip = isNot ? -1 : 0;
    for (let word = 0; word < words.length; word++)
      words[word] = (words[word] ?? 0) & ((own[word] ?? 0) ^ flip);
  }

  /** The events before `end` that are not marked. */
  complement(end: number): EventSet {
    const others = new EventSet(0, end);
    const [own, { words }] = [this.words, others];
    for (let word = 0; word < own.length; word++)
      words[word] = (words[word] ?? 0) & ~(own[word] ?? 0);
    return others;
  }

  /** Counts the marks in [from, to). */
  count(from = 0, to = this.words.length << 5): number {
    const { words } = this;
    const end = Math.min((to + 31) >> 5, words.length);
    let count = 0;
    for (let word = from >> 5; word < end; word++) {
      const bits = words[word] ?? 0;
      if (bits !== 0) count += bitCount(bits & bitsWithin(word, from, to));
    }
    return count;
  }

  /** The first and the last marked position; none if nothing is marked. */
  ends(): readonly number[] {
    const { words } = this;
    const [first, last] = [words.findIndex(Boolean), words.findLastIndex(Boolean)];
    if (first < 0) return [];
    const [low, high] = [words[first] ?? 0, words[last] ?? 0];
    return [(first << 5) + 31 - Math.clz32(low & -low), (last << 5) + 31 - Math.clz32(high)];
  }

  /** A position with about `count` marks before it. */
  positionAfter(count: number): number {
    const { words } = this;
    let word = 0;
    for (let left = count | 0; left > 0 && word < words.length; word++)
      left -= bitCount(words[word] ?? 0);
    return word << 5;
  }

  /** Passes the marked positions in ascending batches. They share one small buffer. */
  visit(visitor: (positions: Uint32Array) => void): Steps<void> {
    const buffer = new Uint32Array(Math.min(this.words.length, wordsPerStep) << 5);
    return this.inSteps((from, to) =>
      visitor(buffer.subarray(0, listPositions(this.words, from, to, buffer, 0))),
    );
  }

  /** The positions of the marked events, ascending. */
  *positions(): Steps<Uint32Array> {
    const positions = new Uint32Array(this.count());
    let count = 0;
    yield* this.inSteps(
      (from, to) => (count = listPositions(this.words, from, to, positions, count)),
    );
    return positions;
  }

  /** Filters positions down to the marked ones. */
  filter(positions: Uint32Array): Uint32Array {
    const marked = new Uint32Array(positions.length);
    let count = 0;
    for (let at = 0; at < marked.length; at++) {
      const position = positions[at] ?? 0;
      if (this.has(position)) marked[count++] = position;
    }
    return marked.subarray(0, count);
  }

  /**
   * Unmarks the events whose value in a column is not wanted.
   * @param wanted 0 or 1 for each value
   */
  *keep(column: Uint32Array, wanted: Uint8Array): Steps<void> {
    if (!wanted.includes(1)) this.words.fill(0);
    else if (wanted.includes(0))
      yield* this.inSteps((from, to) => keepWanted(this.words, from, to, column, wanted));
  }

  private inSteps(work: (from: number, to: number) => void): Steps<void> {
    return inBatches(0, this.words.length, work, wordsPerStep);
  }
}

/** The bits of a word for the positions in [from, to). The word must not lie outside that range. */
function bitsWithin(word: number, from: number, to: number): number {
  const start = word << 5;
  return (
    (from > start ? -1 << (from - start) : -1) & (to < start + 32 ? ~(-1 << (to - start)) : -1)
  );
}

function bitCount(bits: number): number {
  const pairs = (bits - ((bits >>> 1) & 0x55555555)) | 0;
  const fours = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((fours + (fours >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

/**
 * Appends the positions marked in the words [from, to) to `positions`.
 * @returns its new length
 */
function listPositions(
  words: Int32Array,
  from: number,
  to: number,
  positions: Uint32Array,
  length: number,
): number {
  let count = length | 0;
  for (let word = from | 0; word < to; word++) {
    const last = (word << 5) | 31;
    for (let bits = words[word] ?? 0; bits !== 0; bits &= bits - 1)
      positions[count++] = last - Math.clz32(bits & ~(bits - 1));
  }
  return count;
}

function keepWanted(
  words: Int32Array,
  from: number,
  to: number,
  column: Uint32Array,
  wanted: Uint8Array,
): void {
  for (let word = from | 0; word < to; word++) {
    const marked = words[word] ?? 0;
    if (marked === 0) continue;
    const first = word << 5;
    let bits = 0;
    for (let position = Math.min(first + 32, column.length) - 1; position >= first; position--)
      bits = (bits << 1) | (wanted[column[position] ?? 0] ?? 0);
    words[word] = marked & bits;
  }
}
