/** Work on arrays with a 0 or a 1 for each event, four events at a time. */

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

export function areSameMarks(one: Uint8Array, other: Uint8Array): boolean {
  if (one.length !== other.length) return false;
  const [words, otherWords] = [wordsOf(one), wordsOf(other)];
  for (let at = 0; at < words.length; at++) if (words[at] !== otherWords[at]) return false;
  const rest = words.length * 4;
  return one.subarray(rest).every((mark, at) => mark === other[rest + at]);
}
