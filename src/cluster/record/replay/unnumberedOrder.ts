/** The order of events that have no sequence numbers. */
import type { EventTable } from '../../../log/table/eventTable';
import { type RecordLog, type TimedEvent, toEventRef } from '../recordLog';
import { RowRuns } from './rowRuns';

/** Orders events by time. Those of equal times are in the order of their file, and of their files' times. */
export function orderByTime(rows: RowRuns, logs: readonly RecordLog[]): RowRuns {
  const timeAt = (events: readonly TimedEvent[], at: number): number =>
    events.at(at)?.timeUsecs ?? 0;
  const events = rows
    .splitByLog()
    .map(({ log, rows: own }) => listOldestFirst(log, logs[log]?.table, own))
    .sort((one, other) => timeAt(one, 0) - timeAt(other, 0) || timeAt(one, -1) - timeAt(other, -1))
    .flat()
    .sort((one, other) => one.timeUsecs - other.timeUsecs);
  return RowRuns.of(events.map(({ ref }) => ref));
}

/** Some rows of a file, reversed if it is newest first, as from Logs Insights. One without a time takes its neighbour's. */
function listOldestFirst(
  log: number,
  table: EventTable | undefined,
  rows: Uint32Array,
): readonly TimedEvent[] {
  if (table === undefined) return [];
  const printed = Array.from(rows, (row) => table.timeUsecs(row));
  let timeUsecs = printed.find(Number.isFinite) ?? 0;
  let rises = 0;
  const events = printed.map((own, at) => {
    if (!Number.isNaN(own)) {
      rises += Math.sign(own - timeUsecs);
      timeUsecs = own;
    }
    return { ref: toEventRef(log, rows[at] ?? 0), timeUsecs };
  });
  // If these rows do not show the direction, those of the file's other HSMs may.
  const direction = rises || table.timeUsecs(table.timedRow(table.length - 1)) - table.timeUsecs(0);
  return direction < 0 ? events.reverse() : events;
}
