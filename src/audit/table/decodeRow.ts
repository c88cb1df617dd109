import type { LogEvent } from '../event/auditEvent';
import { decodeEvent } from '../event/decodeEvent';
import type { TextPlace } from '../text/linePlaces';
import { Kind, type EventTable } from './eventTable';

/**
 * @param text the text of this event only
 * @param place the start position for its spans
 */
export function decodeRow(
  table: EventTable,
  row: number,
  text: string,
  place: TextPlace,
): LogEvent {
  const kind = table.kind(row) === Kind.certificate ? 'certificate' : 'audit';
  return decodeEvent(text, { kind, start: 0, end: text.length }, place);
}
