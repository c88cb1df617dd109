import { minuteUsecs, type UsecsRange } from '../../log/time/units';
import type { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import type { FormerReadings } from '../../log/table/formerReading';
import type { Float64ArrayOf } from '../../log/collections/typedArrays';

/** How far new events may lag behind those already replayed, in µs. */
export const maxLateUsecs = minuteUsecs;

/** An input log of the record, from one or more HSMs. */
export interface RecordLog {
  readonly table: EventTable;
  /** The table with its text, if that is at hand. */
  readonly log?: AuditLog;
  /** The default HSM name: the stream that the file is named after, or else the file name. */
  readonly name: string;
  readonly fileName?: string | undefined;
  /** Whether it names no HSM, and other logs have all its events. It takes their names. */
  readonly isCopy?: boolean;
  /** Its rows without sequence numbers that are duplicates. The replay sets it, and skips them. */
  readonly repeats?: ReadonlySet<number> | undefined;
  /** Whether it was fetched as the stream of that name, so that no other log holds its events. */
  readonly isFetched?: boolean;
  /** Whether it has only the last login or logout of some connections. The gaps after those hide no login. */
  readonly isExcerpt?: boolean | undefined;
  readonly cluster?: string | undefined;
  /** An event's HSM, if the table lacks it. The replay sets it where it can tell: see `UnnamedHsms`. */
  readonly streamOf?: ((row: number) => string | undefined) | undefined;
  readonly formerOf?: FormerReadings | undefined;
  /** The present, with a day to spare for clocks that differ. Unix µs. */
  readonly nowUsecs?: number;
  /** The logs of one log group share this list. */
  readonly leftOut?: readonly LeftOutTime[] | undefined;
  /** Whether it is known to hold only some of its HSM's time. */
  readonly isPart?: boolean;
  /** Whether some of its file could not be read. */
  readonly isDamaged?: boolean;
}

/** How many of a log's first rows are duplicates without sequence numbers. As logs grow, more can turn out to be. */
export function countRepeatsBefore({ repeats = new Set() }: RecordLog, end: number): number {
  return [...repeats].filter((row) => row < end).length;
}

/** A time whose events, if there were any, are known not to have been read. Unix µs, by CloudWatch's clock. */
export interface LeftOutTime extends UsecsRange {
  /**
   * See `BlindCause`, and:
   * - `cache-end`: the time since a cached stream was last read. The latest counts, and a stream that was fetched up to
   *   the present gives Infinity.
   * - `deleted-stream`: it may have had more events than were cached
   */
  readonly cause: 'unread' | 'unfetched' | 'lapse' | 'cache-end' | 'deleted-stream';
  /** Undefined if it concerns the whole cluster. */
  readonly hsm?: string;
  /** For a lapse: the middle of the gap that it has left, if there is one. */
  readonly inGapUsecs?: number | undefined;
  /** For a lapse: the sequence number before it. It finds the gap even if the HSM's clock differs from CloudWatch's. */
  readonly lastSequence?: bigint | undefined;
}

/** An event as one number: its log in the high 21 bits, its row in the low 32. */
export type EventRef = number & { readonly brand: 'event reference' };

export type EventRefs = Float64ArrayOf<EventRef>;

/** Stands for a missing event where only a number can be stored. */
export const noEvent = NaN as EventRef;

/** An event and its time, Unix µs. */
export interface TimedEvent {
  readonly ref: EventRef;
  readonly timeUsecs: number;
}

const maxRowsPerLog = 2 ** 32;

export function toEventRef(log: number, row: number): EventRef {
  return (log * maxRowsPerLog + row) as EventRef;
}

export function logOf(ref: EventRef): number {
  return Math.floor(ref / maxRowsPerLog);
}

export function rowOf(ref: EventRef): number {
  return ref >>> 0;
}
