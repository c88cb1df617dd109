import type { LogEvent } from '../../audit/event/auditEvent';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { WritableEvents } from '../../audit/print/eventWriter';
import type { Who } from '../../audit/record/who';
import type { AuditLog } from '../../audit/table/auditLog';
import type { Between, FileBatch } from '../input/eventBatch';

/** Adds the sender of each command to a batch. */
export class WhoBatch implements FileBatch {
  readonly length: number;
  readonly log: AuditLog;
  readonly betweens: readonly Between[];
  readonly isOneStream: boolean;
  readonly isNamed: boolean;
  readonly bytes: number;
  readonly bytesBetween: number;
  readonly placesBetween: number;
  readonly skipped: number;
  readonly own: WritableEvents | undefined;

  constructor(
    readonly batch: FileBatch,
    readonly whoOf: (row: number) => Who,
  ) {
    this.length = batch.length;
    this.log = batch.log;
    this.betweens = batch.betweens;
    this.isOneStream = batch.isOneStream;
    this.isNamed = batch.isNamed;
    this.bytes = batch.bytes;
    this.bytesBetween = batch.bytesBetween;
    this.placesBetween = batch.placesBetween;
    this.skipped = batch.skipped;
    this.own = batch.own && {
      ...batch.own,
      origin: (row) => this.origin(row),
      who: whoOf,
    };
  }

  time(row: number): number {
    return this.batch.time(row);
  }

  sequence(row: number): bigint | undefined {
    return this.batch.sequence(row);
  }

  event(row: number): LogEvent {
    return this.batch.event(row);
  }

  eventText(row: number): string {
    return this.batch.eventText(row);
  }

  stream(row: number): string | undefined {
    return this.batch.stream(row);
  }

  origin(row: number): EventOrigin {
    return { ...this.batch.origin(row), who: this.whoOf(row) };
  }
}
