import { getOrAdd } from '../../../log/collections/maps';
import { lastAtOrBefore, lastNotAbove } from '../../../log/collections/binarySearch';

/** Events that belong to an earlier line. They extend to the next line or the next moved events. */
export interface MovedEvents {
  readonly line: number;
  readonly from: number;
}

/** A contiguous part of a line. */
interface Stretch extends MovedEvents {
  readonly to: number;
}

/** Events reordered so that each line is contiguous. */
export interface GatheredLines {
  readonly positions: Uint32Array;
  /** The start of each line in `positions`. */
  readonly firsts: Uint32Array;
  /** For each line that was scattered, the offset of the event that it is sorted by. */
  readonly anchors: ReadonlyMap<number, number>;
}

/**
 * Makes each line contiguous, changing `positions` and `firsts` in place.
 * @param order whether a line is positioned at its last or its first events
 */
export function gatherLines(
  positions: Uint32Array,
  firsts: Uint32Array,
  moved: readonly MovedEvents[],
  order: 'newest' | 'oldest',
): GatheredLines {
  if (moved.length === 0) return { positions, firsts, anchors: new Map() };
  const partsOf = new Map<number, Stretch[]>();
  /** The parts to move. */
  const apart: Stretch[] = [];
  const stretch = (line: number, from: number): Stretch => {
    const nextLine = lastAtOrBefore(firsts, from) + 1;
    const nextMoved = lastNotAbove(moved.length, (one) => moved[one]?.from ?? 0, from) + 1;
    const to = Math.min(
      firsts[nextLine] ?? positions.length,
      moved[nextMoved]?.from ?? positions.length,
    );
    const part = { line, from, to };
    apart.push(part);
    return part;
  };
  for (const { line, from } of moved) {
    const parts = getOrAdd(partsOf, line, () => [stretch(line, firsts[line] ?? 0)]);
    parts.push(stretch(line, from));
  }
  apart.sort((one, other) => one.from - other.from);
  const offset = apart[0]?.from ?? 0;
  const before = positions.slice(offset, apart.at(-1)?.to);
  const anchors = new Map<number, number>();
  // Lines before the first part and after the last one do not move.
  const firstLine = apart[0]?.line ?? 0;
  let lines = firstLine;
  let end = offset;
  let nextLine = firstLine;
  let nextEvent = offset;
  const copy = (from: number, to: number): void => {
    if (from !== end) positions.set(before.subarray(from - offset, to - offset), end);
    end += to - from;
  };
  /** Copies the unaffected lines up to an event. */
  const keepUpTo = (event: number): void => {
    for (; nextLine < firsts.length && (firsts[nextLine] ?? 0) < event; nextLine++) {
      firsts[lines++] = end + (firsts[nextLine] ?? 0) - nextEvent;
    }
    copy(nextEvent, event);
  };
  for (const part of apart) {
    keepUpTo(part.from);
    if (firsts[nextLine] === part.from) nextLine++;
    nextEvent = part.to;
    const parts = partsOf.get(part.line) ?? [];
    if (parts.at(order === 'newest' ? -1 : 0) !== part) continue;
    const start = end;
    for (const one of parts) {
      if (one === part) anchors.set(lines, end - start);
      copy(one.from, one.to);
    }
    firsts[lines++] = start;
  }
  return { positions, firsts, anchors };
}
