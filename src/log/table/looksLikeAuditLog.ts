import { AuditLog } from './auditLog';
import { fieldOf } from '../syntax/auditEvent';

/**
 * Detects an audit log by an event with a time and an opcode, or a certificate event with an
 * operation and a handle. The file may start in the middle of an event.
 * @param head about the first 4 KB
 */
export function looksLikeAuditLog(head: string): boolean {
  const log = AuditLog.of(head);
  for (const event of log.events()) {
    if (event.kind === 'certificate') {
      if (event.opCode !== undefined && event.fields.some(({ id }) => id === 'objectHandle'))
        return true;
    } else {
      const time = fieldOf(event, 'time');
      if (time?.textUsecs !== undefined && fieldOf(event, 'opcode') !== undefined) return true;
    }
  }
  return false;
}
