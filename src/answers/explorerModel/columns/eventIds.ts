import { lastNotAbove } from '../../../log/ordering/binarySearch';
import type { EventTable } from '../../../log/table/eventTable';
import type { EventColumns } from './eventColumns';
import type { ExploredLog } from '../exploredLog';

/** An event id that is stable across searches and reloads. It starts with the time. */
export function idOf(logs: readonly ExploredLog[], events: EventColumns, place: number): string {
  const { log, row } = events.eventAt(place);
  return idAt(events.columns.times[place] ?? NaN, logs[log]?.table, row);
}

/** The event id of a log row. An event without a time inherits the previous one's. */
export function idOfRow(table: EventTable, row: number): string {
  const timed = table.timedRow(row);
  return idAt(timed < 0 ? -Infinity : table.time(timed), table, row);
}

function idAt(time: number, table: EventTable | undefined, row: number): string {
  return `${time} ${table?.sequence(row) ?? `row ${row}`} ${String(table?.exactSession(row) ?? '')}`;
}

/** The time in an event id, Unix µs; not finite if it has none. */
export function timeOfId(id: string): number {
  return Number(id.split(' ', 1)[0]);
}

/** Looks up a log's row or, if that was left out as a duplicate, the event that it repeats. */
export function placeOfRow(
  log: number,
  row: number,
  logs: readonly ExploredLog[],
  events: EventColumns,
): number | undefined {
  const table = logs[log]?.table;
  if (table === undefined) return undefined;
  const { times, rows } = events.columns;
  const time = table.time(row);
  for (let place = events.placeAt(time); place < events.length && times[place] === time; place++) {
    if (rows[place] === row && events.eventAt(place).log === log) return place;
  }
  return placeWith(idOfRow(table, row), logs, events);
}

/** Looks up an event by its id. */
export function placeWith(
  id: string,
  logs: readonly ExploredLog[],
  events: EventColumns,
): number | undefined {
  const { times } = events.columns;
  const time = timeOfId(id);
  let place = lastNotAbove(events.length, (one) => times[one] ?? 0, time);
  for (; place >= 0 && times[place] === time; place--) {
    if (idOf(logs, events, place) === id) return place;
  }
  return undefined;
}
