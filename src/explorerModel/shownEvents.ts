import type { EventColumns } from './eventColumns';
import { markedPlaces } from './eventMarks';
import { inParts } from '../audit/inParts';

/**
 * The places of the matching events, sorted by time but with each action's events adjacent.
 * @param found from `foundEvents`
 */
export function* shownEvents(
  { columns, hasJoined }: EventColumns,
  found: Uint8Array,
): Generator<undefined, Uint32Array, undefined> {
  const shown = yield* markedPlaces(found);
  if (!hasJoined) return shown;
  yield* inParts(0, shown.length, (from, to) => gatherActions(shown, columns.behind, from, to));
  return shown;
}

/** Moves each event in [from, to) next to the earlier events of its action. */
function gatherActions(shown: Uint32Array, behind: Uint16Array, from: number, to: number): void {
  for (let index = from; index < to; index++) {
    const place = shown[index] ?? 0;
    const distance = behind[place] ?? 0;
    if (distance === 0) continue;
    const end = endOfAction(shown, behind, index, place - distance);
    for (let at = index; at > end; at--) shown[at] = shown[at - 1] ?? 0;
    shown[end] = place;
  }
}

/**
 * The index after an action's last event among the first `count`, or `count` if it has none there.
 */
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
