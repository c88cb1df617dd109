import { lastNotAbove } from '../audit/record/numberList';
import type { EventTable } from '../audit/table/eventTable';
import type { EventColumns } from './eventColumns';
import type { ExploredLog } from './exploredLog';

/** What an event is known by, over every selection and reload. It begins with its time. */
export function idOf(logs: readonly ExploredLog[], events: EventColumns, place: number): string {
  const { log, row } = events.eventAt(place);
  return idAt(events.columns.times[place] ?? NaN, logs[log]?.table, row);
}

/** The same for a row of a log. An event without a time takes that of the one before it. */
export function idOfRow(table: EventTable, row: number): string {
  let timed = row;
  while (timed >= 0 && Number.isNaN(table.time(timed))) timed--;
  return idAt(timed < 0 ? -Infinity : table.time(timed), table, row);
}

function idAt(time: number, table: EventTable | undefined, row: number): string {
  return `${time} ${table?.sequence(row) ?? `row ${row}`} ${String(table?.exactSession(row) ?? '')}`;
}

/** The place of the event that is known by an id; undefined where there is none. */
export function placeWith(
  id: string,
  logs: readonly ExploredLog[],
  events: EventColumns,
): number | undefined {
  const { times } = events.columns;
  const time = Number(id.split(' ', 1)[0]);
  let place = lastNotAbove(events.length, (one) => times[one] ?? 0, time);
  for (; place >= 0 && times[place] === time; place--) {
    if (idOf(logs, events, place) === id) return place;
  }
  return undefined;
}
