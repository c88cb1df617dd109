import type { LogEvent } from '../../audit/event/auditEvent';
import type { WritableEvents } from '../../audit/print/eventWriter';
import type { AuditLog } from '../../audit/table/auditLog';
import type { EventOrigin, EventSource } from '../../audit/export/exportedEvent';
import type { ClientLine } from '../../client/lines/clientLine';

/** A client log line and its location. */
export interface PlacedClientLine {
  readonly line: ClientLine;
  readonly source: EventSource;
}

/** Stray text: text in a file that belongs to no event. */
export interface StrayText {
  /** The row that it precedes; the batch's length if it follows the last row. */
  readonly before: number;
  /** 1-based; undefined if the container has no line numbers. */
  readonly line: number | undefined;
  /** The start of the text, trimmed. Untrusted. */
  readonly text: string;
}

/** Events that were read together, in file order. */
export interface EventBatch {
  readonly length: number;
  /** Unix µs; NaN if the event has no time. */
  time(row: number): number;
  sequence(row: number): bigint | undefined;
  /** Spans are relative to `eventText`. */
  event(row: number): LogEvent;
  eventText(row: number): string;
  stream(row: number): string | undefined;
  origin(row: number): EventOrigin;
  /** The fast path for printing. Set if the table's offsets address its bytes. */
  readonly own?: WritableEvents | undefined;
  /** Whether the row arrived late, so that newer events may precede it. */
  isLate?(row: number): boolean;
  /** Stray text other than whitespace. */
  readonly strayTexts: readonly StrayText[];
  /** Set for a client log, whose rows are lines rather than events. */
  readonly client?: ((row: number) => PlacedClientLine) | undefined;
}

/** A batch with its columns and statistics about the part of the file that it covers. */
export interface FileBatch extends EventBatch {
  /** Uses the same row numbers as the batch. */
  readonly log: AuditLog;
  readonly isOneStream: boolean;
  /** Whether the input names each event's stream. Otherwise it is guessed from the file name. */
  readonly isNamed: boolean;
  /** The number of input bytes covered. */
  readonly bytes: number;
  /** Bytes outside events, including whitespace. */
  readonly bytesBetween: number;
  /** The number of places with stray text. The list may hold only the first ones. */
  readonly strayPlaces: number;
  /** Records that declare that they hold no events. */
  readonly skipped: number;
  /** The unfiltered batch, if this is a selection. */
  readonly whole?: FileBatch;
}

/** A batch backed by an `AuditLog`. Subclasses supply the origins. */
export abstract class LogBatch implements EventBatch {
  abstract readonly strayTexts: readonly StrayText[];

  constructor(readonly log: AuditLog) {}

  get length(): number {
    return this.log.length;
  }

  abstract stream(row: number): string | undefined;
  abstract origin(row: number): EventOrigin;

  time(row: number): number {
    return this.log.table.time(row);
  }

  sequence(row: number): bigint | undefined {
    return this.log.table.sequence(row);
  }

  event(row: number): LogEvent {
    return this.log.eventAlone(row);
  }

  eventText(row: number): string {
    return this.log.eventText(row);
  }
}
