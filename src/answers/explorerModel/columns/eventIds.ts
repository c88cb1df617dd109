import { lastNotAbove } from '../../../log/collections/binarySearch';
import type { EventTable } from '../../../log/table/eventTable';
import type { EventColumns } from './eventColumns';
import type { ExploredLog } from '../exploredLog';

/** An event id that is stable across searches and reloads. It starts with the time. */
export function eventIdAt(
  logs: readonly ExploredLog[],
  events: EventColumns,
  position: number,
): string {
  const { log, row } = events.eventAt(position);
  return formatId(events.columns.times[position] ?? NaN, logs[log]?.table, row);
}

/** The event id of a log row. An event without a time inherits the previous one's. */
export function eventIdOfRow(table: EventTable, row: number): string {
  const timed = table.timedRow(row);
  return formatId(timed < 0 ? -Infinity : table.timeUsecs(timed), table, row);
}

function formatId(time: number, table: EventTable | undefined, row: number): string {
  return `${time} ${table?.sequence(row) ?? `row ${row}`} ${String(table?.exactSession(row) ?? '')}`;
}

/** The time in an event id, Unix µs; not finite if it has none. */
export function usecsOfEventId(id: string): number {
  return Number(id.split(' ', 1)[0]);
}

/** Looks up a log's row or, if that was left out as a duplicate, the event that it repeats. */
export function findRowPosition(
  log: number,
  row: number,
  logs: readonly ExploredLog[],
  events: EventColumns,
): number | undefined {
  const table = logs[log]?.table;
  if (table === undefined) return undefined;
  const { times, rows } = events.columns;
  const time = table.timeUsecs(row);
  for (
    let position = events.positionAt(time);
    position < events.length && times[position] === time;
    position++
  ) {
    if (rows[position] === row && events.eventAt(position).log === log) return position;
  }
  return findEventById(eventIdOfRow(table, row), logs, events);
}

/** Looks up an event by its id. */
export function findEventById(
  id: string,
  logs: readonly ExploredLog[],
  events: EventColumns,
): number | undefined {
  const { times } = events.columns;
  const time = usecsOfEventId(id);
  let position = lastNotAbove(events.length, (one) => times[one] ?? 0, time);
  for (; position >= 0 && times[position] === time; position--) {
    if (eventIdAt(logs, events, position) === id) return position;
  }
  return undefined;
}
