/** The order of events that have no sequence numbers. */
import { isUnnumberedRow } from '../../../log/ordering/distinctEvents';
import type { EventTable } from '../../../log/table/eventTable';
import {
  type EventRef,
  logOf,
  type RecordLog,
  rowOf,
  type TimedEvent,
  toEventRef,
} from '../recordLog';
import { RowRuns } from './rowRuns';

/** Orders events by time. Those of equal times are in the order of their file, and of their files' times. */
export function sortRowsByTime(rows: RowRuns, logs: readonly RecordLog[]): RowRuns {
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

/**
 * Takes out the events without numbers whose place among the numbered ones only their time can tell. Those between
 * two numbers of their own file stay there, unless they are out of order.
 */
export function splitOffLoose(
  all: RowRuns,
  logs: readonly RecordLog[],
): { readonly placed: RowRuns; readonly loose: RowRuns } {
  const placed = new RowRuns();
  const loose = new RowRuns();
  for (const { log, rows } of all.splitByLog()) {
    const table = logs[log]?.table;
    if (table === undefined) continue;
    for (let from = 0, to = 0; from < rows.length; from = to = Math.max(to, from + 1)) {
      while (to < rows.length && isUnnumberedRow(table, rows[to] ?? 0)) to++;
      const isLoose = to > from && !isEnclosed(table, rows, from, to);
      for (let at = from; at < Math.max(to, from + 1); at++)
        (isLoose ? loose : placed).add(log, rows[at] ?? 0, (rows[at] ?? 0) + 1);
    }
  }
  return { placed, loose };
}

/** Whether `rows` [from, to) lie between two rising numbers, and are either a single event or in the order of time. */
function isEnclosed(table: EventTable, rows: Uint32Array, from: number, to: number): boolean {
  const sequenceAt = (at: number): number => Number(table.exactSequence(rows[at] ?? -1));
  if (!(sequenceAt(from - 1) < sequenceAt(to))) return false;
  const times = Array.from(rows.subarray(from - 1, to + 1), (row) => table.timeUsecs(row));
  return to - from === 1 || times.every((time, at) => !(time < (times[at - 1] ?? time)));
}

/** Puts each loose event before the first placed one that is later. */
export function mergeByTime(
  placed: RowRuns,
  loose: readonly EventRef[],
  logs: readonly RecordLog[],
): RowRuns {
  function* merge(): Iterable<EventRef> {
    let next = 0;
    for (const ref of placed.toRefs()) {
      const timeUsecs = printedUsecsOf(ref, logs);
      for (
        let one = loose[next];
        one !== undefined && printedUsecsOf(one, logs) < timeUsecs;
        one = loose[++next]
      )
        yield one;
      yield ref;
    }
    yield* loose.slice(next);
  }
  return RowRuns.of(merge());
}

export function printedUsecsOf(ref: EventRef, logs: readonly RecordLog[]): number {
  return logs[logOf(ref)]?.table.timeUsecs(rowOf(ref)) ?? NaN;
}
