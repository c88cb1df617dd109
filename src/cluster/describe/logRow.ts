import type { AuditLog } from '../../log/table/auditLog';

/** An event's place among the others of its log. */
export interface LogRow {
  readonly log: AuditLog;
  readonly row: number;
}
