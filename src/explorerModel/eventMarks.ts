/** Work on arrays with a 0 or a 1 for each event, four events at a time. */
import { inParts } from '../audit/inParts';

/** The marks of four events in each number, the first in its lowest byte; the last few may be in none. */
function wordsOf(marks: Uint8Array): Int32Array {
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

/** The places of the marked events, ascending. Goes on in steps. */
export function* markedPlaces(marks: Uint8Array): Generator<undefined, Uint32Array, undefined> {
  const words = wordsOf(marks);
  const all = countMarked(marks, 0, marks.length);
  const places = new Uint32Array(all + 1);
  let count = 0;
  yield* inParts(0, words.length, (from, to) => {
    if (count < all) count = listMarked(words, from, to, places, count);
  });
  for (let place = words.length * 4; place < marks.length; place++) {
    if (marks[place] === 1) places[count++] = place;
  }
  return places.subarray(0, all);
}

/** Appends the places that the words [from, to) mark to a list. @returns its new length */
function listMarked(
  words: Int32Array,
  from: number,
  to: number,
  places: Uint32Array,
  length: number,
): number {
  let count = length;
  // Each place is written and only the marked ones are counted: a branch on that cannot be predicted.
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

/** Those of some places that are marked. */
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
