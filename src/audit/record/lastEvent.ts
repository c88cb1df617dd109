import { tallyOf } from '../table/pieceTally';
import type { RecordLog } from './recordLog';
import { hsmOf } from './startEvents';

/**
 * The time of an HSM's last event at or before `time`, Unix µs, or -Infinity. Skips pieces by their
 * time range.
 */
export function lastEventTime(logs: readonly RecordLog[], hsm: string, time: number): number {
  const pieces: { log: RecordLog; from: number; to: number; latest: number }[] = [];
  for (const log of logs) {
    let from = 0;
    for (const { piece, rows } of log.table.parts()) {
      const { first, last } = tallyOf(piece, rows);
      if (first <= time) pieces.push({ log, from, to: from + rows, latest: last });
      from += rows;
    }
  }
  pieces.sort((one, other) => other.latest - one.latest);
  let found = -Infinity;
  for (const { log, from, to, latest } of pieces) {
    if (latest <= found) break;
    for (let row = to - 1; row >= from; row--) {
      const own = log.table.time(row);
      if (own > found && own <= time && hsmOf(log, row) === hsm) found = own;
    }
  }
  return found;
}
