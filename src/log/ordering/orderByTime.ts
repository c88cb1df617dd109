import { inBatches } from '../collections/batches';
import type { EventTable } from '../table/eventTable';

/**
 * The indexes of `times` in ascending order, by a stable merge sort in steps. Logs are nearly in order, so it moves
 * only the rows where two runs overlap.
 * @param times without NaN
 * @param breakTie compares two indexes of the same time
 */
export function* orderByTime(
  times: Float64Array,
  breakTie: (one: number, other: number) => number = () => 0,
): Generator<undefined, Uint32Array, undefined> {
  const rows = new Uint32Array(times.length);
  const aside = new Uint32Array(rows.length);
  const isBefore = (one = 0, other = 0): boolean =>
    times[one] === times[other]
      ? breakTie(one, other) < 0
      : (times[one] ?? 0) < (times[other] ?? 0);
  const merge = (start: number, middle: number, end: number): void => {
    let count = 0;
    let at = middle;
    while (at > start && isBefore(rows[middle], rows[at - 1])) aside[count++] = rows[--at] ?? 0;
    for (let right = middle; count > 0; at++) {
      const isRightFirst = right < end && isBefore(rows[right], aside[count - 1]);
      rows[at] = (isRightFirst ? rows[right++] : aside[--count]) ?? 0;
    }
  };
  yield* inBatches(0, rows.length, (from, to) => {
    for (let row = from; row < to; row++) rows[row] = row;
  });
  for (let width = 1; width < rows.length; width *= 2) {
    const mergeRuns = (from: number, to: number): void => {
      for (let start = from; start + width < to; start += 2 * width)
        merge(start, start + width, Math.min(start + 2 * width, to));
    };
    yield* inBatches(0, rows.length, mergeRuns, Math.max(2 * width, 1 << 17));
  }
  return rows;
}

/** What orders events of the same microsecond. */
export interface TieKey {
  /** Empty if it is unknown. */
  readonly stream: string;
  /** -1 if the event has none. */
  readonly sequence: bigint;
}

/** Every merge orders events of the same time by stream, then by sequence number. */
export function compareTies(one: TieKey, other: TieKey): number {
  if (one.stream !== other.stream) return one.stream < other.stream ? -1 : 1;
  return one.sequence < other.sequence ? -1 : one.sequence > other.sequence ? 1 : 0;
}

/**
 * An event without a time has the key of its predecessor, so that it stays behind it.
 * @param stream that of events that name none
 */
export function tieKeyOf(table: EventTable, row: number, stream = ''): TieKey {
  const timed = table.timedRow(row);
  if (timed < 0) return { stream: '', sequence: -1n };
  return { stream: table.stream(timed) ?? stream, sequence: table.sequence(timed) ?? -1n };
}
