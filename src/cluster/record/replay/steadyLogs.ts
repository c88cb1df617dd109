import type { Steps } from '../../../log/slices';
import { EventTable } from '../../../log/table/eventTable';
import { logOf, rowOf, type RecordLog } from '../recordLog';
import type { ClockJump } from '../tables/hsms';
import { hsmOf } from './startEvents';
import { StartReader } from './startReader';

/** From this sequence number on, the clock of a start is ahead by this many µs. */
type Correction = readonly [sequence: number, ahead: number];

/**
 * The same logs with the jumps taken out of their times, so that everything that compares times
 * finds the HSMs in step. A jump is located by its sequence number, because logs may overlap.
 */
export function* steadyLogs(
  logs: readonly RecordLog[],
  jumps: ReadonlyMap<string, readonly ClockJump[]>,
): Steps<readonly RecordLog[]> {
  const correctionsOf = (log: RecordLog, row: number): readonly Correction[] =>
    (jumps.get(hsmOf(log, row)) ?? []).flatMap(({ place, ahead }): Correction[] => {
      const table = logs[logOf(place)]?.table;
      const own = log.table.rebootCounter(row) ?? 0n;
      const its = table?.rebootCounter(rowOf(place)) ?? 0n;
      if (its > own) return [];
      return [[its < own ? -1 : Number(table?.exactSequence(rowOf(place))), ahead]];
    });
  const steady: RecordLog[] = [];
  for (const log of logs) {
    const reader = new StartReader(log, (row) => correctionsOf(log, row));
    const table = new EventTable();
    let sequence = 0;
    for (const { piece, rows } of log.table.parts()) {
      const first = table.length;
      const times = piece.times.subarray(0, rows).map((time, at) => {
        const { fields, start = [] } = reader.moveTo(first + at);
        if (!Number.isNaN(fields.sequence)) ({ sequence } = fields);
        return time - (start.findLast(([from]) => from <= sequence)?.[1] ?? 0);
      });
      table.add(piece.withTimes(times), rows);
      yield;
    }
    steady.push({ ...log, table });
  }
  return steady;
}
