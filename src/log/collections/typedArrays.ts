type Numbers = Uint8Array | Int32Array | Uint32Array | Float64Array;

/** A longer copy, filled up with zeros. */
export function growArray<List extends Numbers>(list: List, length: number): List {
  const wider = new (list.constructor as new (length: number) => List)(length);
  wider.set(list);
  return wider;
}

/** A new list of the given type with the values of all parts. */
export function concatArrays<List extends Numbers>(
  type: new (length: number) => List,
  parts: readonly ArrayLike<number>[],
): List {
  const all = new type(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** The highest value; 0 if there is none. */
export function highest(values: Uint16Array | Uint32Array): number {
  let most = 0;
  for (const value of values) most = Math.max(most, value);
  return most;
}

/** A plain `Float64Array` whose elements the compiler knows to be a branded number. */
export interface Float64ArrayOf<Value extends number> extends Float64Array {
  [index: number]: Value;
  [Symbol.iterator](): ArrayIterator<Value>;
  at(index: number): Value | undefined;
  entries(): ArrayIterator<[number, Value]>;
  forEach(visit: (value: Value, index: number, all: this) => void): void;
  map(convert: (value: Value, index: number, all: this) => number): Float64Array<ArrayBuffer>;
  slice(from?: number, to?: number): Float64ArrayOf<Value> & Float64Array<ArrayBuffer>;
  some(test: (value: Value, index: number, all: this) => unknown): boolean;
  subarray(from?: number, to?: number): Float64ArrayOf<Value>;
}
