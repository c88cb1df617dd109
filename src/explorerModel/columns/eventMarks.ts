/** Marks are arrays with a 0 or 1 for each event. These functions process four at a time. */
import { inBatches } from '../../audit/batches';

/** A view with four marks per word, the first in the lowest byte. Omits up to three at the end. */
function wordsOf(marks: Uint8Array): Int32Array {
  return new Int32Array(marks.buffer, marks.byteOffset, marks.length >>> 2);
}

/** Counts the marks in [from, to). */
export function countMarked(marks: Uint8Array, from: number, to: number): number {
  const words = wordsOf(marks);
  let count = 0;
  let place = from;
  for (; place < to && place % 4 !== 0; place++) count += marks[place] ?? 0;
  // The product's top byte is the sum of the four bytes.
  for (; place + 4 <= to; place += 4)
    count += Math.imul(words[place >>> 2] ?? 0, 0x01010101) >>> 24;
  for (; place < to; place++) count += marks[place] ?? 0;
  return count;
}

/** The places of the marked events, ascending. */
export function* markedPlaces(marks: Uint8Array): Generator<undefined, Uint32Array, undefined> {
  const words = wordsOf(marks);
  const all = countMarked(marks, 0, marks.length);
  const places = new Uint32Array(all + 1);
  let count = 0;
  yield* inBatches(0, words.length, (from, to) => {
    if (count < all) count = listMarked(words, from, to, places, count);
  });
  for (let place = words.length * 4; place < marks.length; place++) {
    if (marks[place] === 1) places[count++] = place;
  }
  return places.subarray(0, all);
}

/**
 * Appends the places marked in the words [from, to) to `places`.
 * @returns its new length
 */
function listMarked(
  words: Int32Array,
  from: number,
  to: number,
  places: Uint32Array,
  length: number,
): number {
  let count = length;
  // Writes every place but advances only on a mark, to avoid an unpredictable branch.
  for (let word = from; word < to; word++) {
    const four = words[word] ?? 0;
    const place = word << 2;
    places[count] = place;
    places[(count += four & 1)] = place + 1;
    places[(count += (four >> 8) & 1)] = place + 2;
    places[(count += (four >> 16) & 1)] = place + 3;
    count += four >> 24;
  }
  return count;
}

export function markedAmong(marks: Uint8Array, places: Uint32Array): Uint32Array {
  const marked = new Uint32Array(places.length);
  let count = 0;
  for (let at = 0; at < marked.length; at++) {
    const place = places[at] ?? 0;
    marked[count] = place;
    count += marks[place] ?? 0;
  }
  return marked.subarray(0, count);
}

/**
 * Unmarks the events in [from, to) whose value in the column `numbers` is not wanted.
 * @param wanted 0 or 1 for each value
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
