import { Ended } from '../table/eventTable';
import type { ExactNumber } from '../text/exactNumber';
import type { Actor } from './actors';
import type { ClusterRecord } from './clusterRecord';
import { placeOf, rowOf, type Place, type RecordLog } from './recordLog';
import { hsmOf } from './startEvents';

/** An event in the history of a key or user, counted once across all HSMs. */
export interface LifeEvent {
  readonly event: Place;
  /** Unix µs; NaN if missing. */
  readonly time: number;
  readonly opcode: string | undefined;
  /** Undefined if the event has no result. */
  readonly success: boolean | undefined;
  /** The user and the keys that it names. */
  readonly user: string | undefined;
  readonly keys: readonly ExactNumber[];
  readonly by: Actor;
  /** The HSMs that recorded it, starting with the original's. */
  readonly hsms: readonly string[];
  readonly copies: readonly Place[];
}

export type LifeSubject =
  | { readonly key: ExactNumber; readonly user?: never }
  | { readonly user: string; readonly key?: never };

/** All events that involve a key or a user (as sender or target), in time order. */
export function lifeOf(record: ClusterRecord, subject: LifeSubject): readonly LifeEvent[] {
  const found = new Map<Place, { readonly hsms: string[]; readonly copies: Place[] }>();
  /** Overlapping logs can repeat an event. */
  const seen = new Set<string>();
  const copies: { readonly copy: Place; readonly original: Place; readonly hsm: string }[] = [];
  for (const [number, log] of record.logs.entries()) {
    const { table } = log;
    for (let row = 0; row < table.length; row++) {
      if (!isOn(record, log, number, row, subject)) continue;
      const hsm = hsmOf(log, row);
      const sequence = table.exactSequence(row);
      const id = `${table.startKey(row)} ${hsm} ${sequence} ${table.time(row)} ${table.opcode(row)}`;
      if (sequence !== undefined && seen.has(id)) continue;
      seen.add(id);
      const place = placeOf(number, row);
      const original = record.copyOf(number, row);
      if (original === undefined) found.set(place, { hsms: [hsm], copies: [] });
      else copies.push({ copy: place, original, hsm });
    }
  }
  for (const { copy, original, hsm } of copies) {
    const first = found.get(original);
    if (first === undefined) found.set(copy, { hsms: [hsm], copies: [] });
    else {
      first.hsms.push(hsm);
      first.copies.push(copy);
    }
  }
  return [...found]
    .map(([event, { hsms, copies }]) => lifeEvent(record, event, hsms, copies))
    .sort((one, other) => one.time - other.time || one.event - other.event);
}

function isOn(
  record: ClusterRecord,
  { table }: RecordLog,
  log: number,
  row: number,
  { key, user }: LifeSubject,
): boolean {
  if (user !== undefined) {
    return (
      table.user(row) === user ||
      table.targetUser(row) === user ||
      record.by(log, row).name === user
    );
  }
  return keysOf(table, row).includes(key);
}

function keysOf(table: RecordLog['table'], row: number): readonly ExactNumber[] {
  const keys: ExactNumber[] = [];
  table.visitKeys(row, (handle) => {
    if (handle !== 0) keys.push(handle);
  });
  return keys;
}

function lifeEvent(
  record: ClusterRecord,
  event: Place,
  hsms: readonly string[],
  copies: readonly Place[],
): LifeEvent {
  const table = record.tableOf(event);
  const row = rowOf(event);
  const ended = table.ended(row);
  return {
    event,
    time: table.time(row),
    opcode: table.opcode(row),
    success: ended === Ended.unknown ? undefined : ended === Ended.success,
    user: table.targetUser(row) ?? table.user(row),
    keys: keysOf(table, row),
    by: record.actor(event),
    hsms,
    copies,
  };
}
