/** The first index for which `isLow` is false, or `length`. */
export function partitionPoint(length: number, isLow: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isLow(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** In ascending values, the last index at or below the limit, or -1. */
export function lastNotAbove(
  length: number,
  valueAt: (index: number) => number,
  most: number,
): number {
  return partitionPoint(length, (index) => valueAt(index) <= most) - 1;
}

/** In ascending values, the first index at or above the limit, or their length. */
export function firstAtLeast<Value extends number | string>(
  values: ArrayLike<Value>,
  least: Value,
): number {
  return partitionPoint(values.length, (index) => (values[index] ?? least) < least);
}

/** The part that holds a position, given where each part starts; 0 for a position before them all. */
export function lastAtOrBefore(starts: ArrayLike<number>, position: number): number {
  // Called for each event, where the callback of `partitionPoint` would cost more than the search.
  let low = 0;
  let high = starts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if ((starts[middle] ?? 0) <= position) low = middle;
    else high = middle - 1;
  }
  return low;
}
