import type { LogEvent } from '../../log/syntax/auditEvent';
import type { EventOrigin, EventSource } from '../../log/export/exportedEvent';
import type { WritableEvents } from '../../log/print/eventWriter';
import type { SenderView } from '../../log/table/sender';
import { AuditLog } from '../../log/table/auditLog';
import type { EventTable } from '../../log/table/eventTable';
import type { EventLocation, LogPart, NonEvents } from '../../log/table/logPart';
import { streamsOf } from '../../log/table/pieceTally';
import { selectTableRows } from '../../log/table/selectedTable';
import type { ClientBatch } from './clientBatch';

/** What a command reads at a time: audit events, or the lines of a client log. */
export type Batch = EventBatch | ClientBatch;

/** What is known of a part beyond its content. */
export interface BatchContext {
  /** The path as given; undefined for fetched events. */
  readonly file?: string | undefined;
  /** From the file name or `--stream`, for events that name none. */
  readonly stream?: string | undefined;
  readonly cluster?: string | undefined;
  /** For fetched events: the ARN of their log stream or group, if it is known. */
  readonly arn?: string | undefined;
  /** Who sent a row's command, if the output needs it. */
  readonly who?: ((row: number) => SenderView) | undefined;
  /** Whether a row arrived late, so that newer events may precede it. */
  readonly isLate?: ((row: number) => boolean) | undefined;
  /** Whether only a cache has a row, although it has not expired. */
  readonly isLost?: ((row: number) => boolean) | undefined;
  /** The batch that this one was selected from. */
  readonly whole?: EventBatch;
}

/** A part of an audit log, with the file that it belongs to. */
export class EventBatch implements WritableEvents {
  /** Distinguishes it from a `ClientBatch`. */
  readonly client = undefined;
  readonly log: AuditLog;
  readonly table: EventTable;
  readonly length: number;
  readonly bytes: LogPart['bytes'];
  readonly size: number;
  readonly rest: NonEvents;
  readonly who: BatchContext['who'];
  readonly isOneStream: boolean;
  /** Whether the input names each event's stream. Otherwise it is guessed from the file name. */
  readonly isNamed: boolean;
  readonly isInPlace: boolean;

  /** @param streams those that the events name, and undefined if some name none */
  constructor(
    readonly part: LogPart,
    readonly context: BatchContext,
    readonly streams = streamsOf(part.log.table),
  ) {
    ({ log: this.log, bytes: this.bytes, size: this.size, rest: this.rest } = part);
    ({ table: this.table, length: this.length } = part.log);
    this.who = context.who;
    this.isOneStream = streams.size < 2;
    this.isNamed = !streams.has(undefined);
    this.isInPlace = part.isInPlace && this.isOneStream;
  }

  get whole(): EventBatch {
    return this.context.whole ?? this;
  }

  /** Unix µs; NaN if the event has no time. */
  timeUsecs(row: number): number {
    return this.table.timeUsecs(row);
  }

  sequence(row: number): bigint | undefined {
    return this.table.sequence(row);
  }

  /** Spans are relative to `eventText`. */
  event(row: number): LogEvent {
    return this.log.eventAlone(row);
  }

  eventText(row: number): string {
    return this.log.eventText(row);
  }

  stream(row: number): string | undefined {
    return this.table.stream(row) ?? this.context.stream;
  }

  origin(row: number): EventOrigin {
    const { file, cluster } = this.context;
    const location = this.part.locationOf(row);
    const source = file === undefined ? undefined : toEventSource(file, location);
    return { cluster: location.cluster ?? cluster, stream: this.stream(row), source };
  }

  withWho(who: BatchContext['who']): EventBatch {
    return new EventBatch(this.part, { ...this.context, who }, this.streams);
  }

  /**
   * Some of the events, without the stray text between them.
   * @param rows in ascending order
   */
  select(rows: Uint32Array): EventBatch {
    const { part, context, who } = this;
    return new EventBatch(
      {
        ...part,
        log: new AuditLog(part.log.content, selectTableRows(this.table, rows)),
        locationOf: (row) => part.locationOf(rows[row] ?? 0),
        rest: { ...part.rest, texts: [] },
      },
      { ...context, who: who && ((row) => who(rows[row] ?? 0)), whole: this.whole },
    );
  }
}

export function toEventSource(file: string, location: EventLocation): EventSource {
  const { offset, length = 0, line = 0, record = 0 } = location;
  return offset === undefined ? { file, record } : { file, line, offset, length };
}
