import { growArray } from '../collections/typedArrays';

/** Calls `add` for each value that a row has. */
type VisitValues<Value> = (row: number, add: (value: Value) => void) => void;

/** An inverted index from values to rows, built in one pass and stored in one array. */
export class Postings<Value> {
  /**
   * @param numbers each value's index into `starts`
   * @param starts each value's offset in `rows`, followed by the total length
   */
  private constructor(
    private readonly numbers: ReadonlyMap<Value, number>,
    private readonly starts: Uint32Array,
    private readonly rows: Uint32Array,
  ) {}

  /**
   * @param length the number of rows
   * @param visit reports a row's values; duplicates within a row are ignored
   */
  static of<Value>(length: number, visit: VisitValues<Value>): Postings<Value> {
    const numbers = new Map<Value, number>();
    // Pairs of row and value number, in row order.
    let entries = new Uint32Array(Math.max(64, 2 * length));
    let end = 0;
    const counts: number[] = [];
    const lastRows: number[] = [];
    let row = 0;
    // Consecutive rows often have the same value.
    let lastValue: Value | undefined;
    let lastNumber: number | undefined;
    const add = (value: Value): void => {
      let number = value === lastValue ? lastNumber : numbers.get(value);
      if (number === undefined) {
        number = numbers.size;
        numbers.set(value, number);
        counts.push(0);
      } else if (lastRows[number] === row) {
        return;
      }
      lastValue = value;
      lastNumber = number;
      lastRows[number] = row;
      counts[number] = (counts[number] ?? 0) + 1;
      if (end === entries.length) entries = growArray(entries, 2 * end);
      entries[end++] = row;
      entries[end++] = number;
    };
    for (; row < length; row++) visit(row, add);
    const starts = new Uint32Array(counts.length + 1);
    counts.forEach((count, number) => {
      starts[number + 1] = (starts[number] ?? 0) + count;
    });
    const rows = new Uint32Array(end / 2);
    const next = starts.slice();
    for (let at = 0; at < end; at += 2) {
      const number = entries[at + 1] ?? 0;
      const index = next[number] ?? 0;
      rows[index] = entries[at] ?? 0;
      next[number] = index + 1;
    }
    return new Postings(numbers, starts, rows);
  }

  /** The rows with a value, ascending. */
  of(value: Value): Uint32Array {
    const number = this.numbers.get(value);
    if (number === undefined) return this.rows.subarray(0, 0);
    return this.rows.subarray(this.starts[number], this.starts[number + 1]);
  }

  /** The values in order of first appearance. */
  values(): IterableIterator<Value> {
    return this.numbers.keys();
  }
}
