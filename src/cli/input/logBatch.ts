import type { LogEvent } from '../../audit/event/auditEvent';
import type { AuditLog } from '../../audit/table/auditLog';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { Between, EventBatch } from './eventBatch';

/** A batch backed by an `AuditLog`. Subclasses supply the origins. */
export abstract class LogBatch implements EventBatch {
  abstract readonly betweens: readonly Between[];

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
