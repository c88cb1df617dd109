import type { EventColumns } from './eventColumns';
import { countMarked, wordsOf } from './eventMarks';
import { inParts } from '../audit/inParts';

/**
 * The places of the events that are found, in the order of time, but those of one action beside each other. Goes on in
 * steps.
 *
 * @param found as `foundEvents` gives it
 */
export function* shownEvents(
  { columns, length }: EventColumns,
  found: Uint8Array,
): Generator<undefined, Uint32Array, undefined> {
  const { behind } = columns;
  const shown = new Uint32Array(countMarked(found, 0, length) + 1);
  let count = 0;
  yield* inParts(0, length, (from, to) => {
    count = addShown(found, behind, from, to, shown, count);
  });
  return shown.subarray(0, count);
}

/** @returns how many are shown then */
function addShown(
  found: Uint8Array,
  behind: Uint16Array,
  from: number,
  to: number,
  shown: Uint32Array,
  before: number,
): number {
  const words = wordsOf(found);
  let count = before;
  for (let place = from; place < to; place++) {
    if ((place & 3) === 0 && place + 4 <= to && words[place >>> 2] === 0) {
      place += 3;
      continue;
    }
    const isFound = found[place] ?? 0;
    const distance = behind[place] ?? 0;
    // Written also where it is not found: a branch on that cannot be predicted.
    if (distance === 0) shown[count] = place;
    else if (isFound === 1) {
      const at = endOfAction(shown, behind, count, place - distance);
      if (at < count) shown.copyWithin(at + 1, at, count);
      shown[at] = place;
    }
    count += isFound;
  }
  return count;
}

/** Where the last event of an action ends among those that are shown; behind all where none of it is. */
function endOfAction(
  shown: Uint32Array,
  behind: Uint16Array,
  count: number,
  first: number,
): number {
  for (let at = count; at > 0; at--) {
    const place = shown[at - 1] ?? 0;
    if (place - (behind[place] ?? 0) === first) return at;
    if (place < first) break;
  }
  return count;
}
