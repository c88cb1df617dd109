/** Work on arrays with a 0 or a 1 for each event, four events at a time. */

/** The marks of four events in each number; the last few may be in none. */
export function wordsOf(marks: Uint8Array): Int32Array {
  return new Int32Array(marks.buffer, marks.byteOffset, marks.length >>> 2);
}

/** How many of the events [from, to) are marked. */
export function countMarked(marks: Uint8Array, from: number, to: number): number {
  const words = wordsOf(marks);
  let count = 0;
  let place = from;
  for (; place < to && place % 4 !== 0; place++) count += marks[place] ?? 0;
  // The product has the sum of the four bytes in its highest one.
  for (; place + 4 <= to; place += 4)
    count += Math.imul(words[place >>> 2] ?? 0, 0x01010101) >>> 24;
  for (; place < to; place++) count += marks[place] ?? 0;
  return count;
}

/**
 * Of the events [from, to) leaves those marked whose number is wanted.
 *
 * @param numbers a column
 * @param wanted 0 or 1 for each number
 */
export function keepMarked(
  marks: Uint8Array,
  numbers: Uint32Array,
  wanted: Uint8Array,
  from: number,
  to: number,
): void {
  const view = new DataView(marks.buffer, marks.byteOffset, marks.length);
  let place = from;
  for (; place + 4 <= to; place += 4) {
    const four =
      (wanted[numbers[place] ?? 0] ?? 0) |
      ((wanted[numbers[place + 1] ?? 0] ?? 0) << 8) |
      ((wanted[numbers[place + 2] ?? 0] ?? 0) << 16) |
      ((wanted[numbers[place + 3] ?? 0] ?? 0) << 24);
    view.setInt32(place, view.getInt32(place, true) & four, true);
  }
  for (; place < to; place++) if (wanted[numbers[place] ?? 0] === 0) marks[place] = 0;
}
