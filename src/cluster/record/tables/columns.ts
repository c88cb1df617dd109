import { lastNotAbove } from '../../../log/collections/binarySearch';
import { type Float64ArrayOf, growArray } from '../../../log/collections/typedArrays';

/** The index that means "no row". */
export const none = -1;

/** A growable `Float64Array`. */
export class NumberList<Value extends number = number> {
  private buffer = new Float64Array(8);
  length = 0;

  add(value: Value): void {
    if (this.length === this.buffer.length) this.reserve(2 * this.length);
    this.buffer[this.length++] = value;
  }

  reserve(length: number): void {
    if (length > this.buffer.length) this.buffer = growArray(this.buffer, length);
  }

  /** The index must already exist. */
  set(index: number, value: Value): void {
    this.buffer[index] = value;
  }

  /** NaN outside the list. A read outside the buffer would make V8 box every later result. */
  at(index: number): Value {
    return (index >= 0 && index < this.length ? (this.buffer[index] ?? NaN) : NaN) as Value;
  }

  /** A view that is valid until the next `add`. */
  values(): Float64ArrayOf<Value> {
    return this.buffer.subarray(0, this.length) as Float64ArrayOf<Value>;
  }
}

/** A growable `Int32Array`, mostly for row indexes. Unset entries read as `none`. */
export class IntegerList {
  /** Stored inverted, so that new memory reads as `none`. */
  private buffer = new Int32Array(16);
  length = 0;

  add(value: number): void {
    this.set(this.length, value);
  }

  /** @param index may be past the end */
  set(index: number, value: number): void {
    if (index >= this.buffer.length) this.reserve(2 * index);
    if (index >= this.length) this.length = index + 1;
    this.buffer[index] = ~value;
  }

  reserve(length: number): void {
    if (length > this.buffer.length) this.buffer = growArray(this.buffer, length);
  }

  at(index: number): number {
    return index >= 0 && index < this.length ? ~(this.buffer[index] ?? 0) : none;
  }
}

/** Reserves capacity in every list that is a property of `table`. */
export function reserveRows(table: object, rows: number): void {
  for (const column of Object.values(table)) {
    if (column instanceof NumberList || column instanceof IntegerList) column.reserve(rows);
  }
}

/** Values that each apply from a time or sequence number onward. Sequential lookups avoid the binary search. */
export class StepFunction<Value> {
  private beginnings: number[] = [];
  values: Value[] = [];
  private latest = -Infinity;
  private found = 0;

  /** A beginning that is out of order is clamped to the latest one. */
  add(beginning: number, value: Value): void {
    if (beginning > this.latest) this.latest = beginning;
    if (this.values.length > 0) {
      this.beginnings.push(this.latest);
      this.values.push(value);
      return;
    }
    // Many instances hold one value only, and a push would reserve room for 17.
    this.beginnings = [this.latest];
    this.values = [value];
  }

  /** The index of the value that applies at a point; `none` before the first. */
  indexAt(point: number): number {
    const { beginnings, found } = this;
    if (point >= this.latest) return beginnings.length - 1;
    if ((beginnings[found] ?? Infinity) <= point) {
      if (point < (beginnings[found + 1] ?? Infinity)) return found;
      if (point < (beginnings[found + 2] ?? Infinity)) return ++this.found;
    }
    return this.search(point);
  }

  private search(point: number): number {
    const { beginnings } = this;
    const index = lastNotAbove(beginnings.length, (at) => beginnings[at] ?? 0, point);
    this.found = Math.max(0, index);
    return index;
  }
}

/** For a column that stores a missing value as NaN. */
export function unlessNaN<Value extends number>(value: Value): Value | undefined {
  return Number.isNaN(value) ? undefined : value;
}

/** An array-like view of a columnar table. Row objects are created on access and not cached. */
export class RowViews<Row> implements Iterable<Row> {
  constructor(
    readonly length: number,
    readonly at: (index: number) => Row,
  ) {}

  // Several times faster than a generator.
  [Symbol.iterator](): Iterator<Row, undefined> {
    let index = 0;
    return {
      next: () =>
        index < this.length
          ? { done: false, value: this.at(index++) }
          : { done: true, value: undefined },
    };
  }

  filter(test: (row: Row) => boolean): Row[] {
    return this.flatMap((row) => (test(row) ? [row] : []));
  }

  flatMap<Result>(resultsOf: (row: Row) => readonly Result[]): Result[] {
    const all: Result[] = [];
    for (let index = 0; index < this.length; index++) {
      for (const result of resultsOf(this.at(index))) all.push(result);
    }
    return all;
  }
}
