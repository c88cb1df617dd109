/** The middle value, or the lower of the two; 0 if there is none. */
export function median(values: ArrayLike<number>): number {
  return Float64Array.from(values).sort()[(values.length - 1) >> 1] ?? 0;
}
