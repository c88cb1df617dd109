import type { EventTable } from '../table/eventTable';

/** A log that the record is made from: of one HSM, or of several. */
export interface RecordLog {
  readonly table: EventTable;
  /** What the HSM of events is called that do not say theirs: the stream that a file is named for, or the file. */
  readonly name: string;
  /** The log stream of an event as what wraps it says it, where the table does not have it. */
  readonly streamOf?: ((row: number) => string | undefined) | undefined;
}

/** An event as one number: its log in the high 21 bits, its row in the low 32. */
export type Place = number;

/** An event and its time, Unix µs. */
export interface TimedEvent {
  readonly place: Place;
  readonly time: number;
}

const rowRoom = 2 ** 32;

export function placeOf(log: number, row: number): Place {
  return log * rowRoom + row;
}

export function logOf(place: Place): number {
  return Math.floor(place / rowRoom);
}

export function rowOf(place: Place): number {
  return place >>> 0;
}
