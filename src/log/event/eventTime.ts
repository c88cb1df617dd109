import { fieldOf, type LogEvent } from '../syntax/auditEvent';
import { msToBigUsecs } from '../time/units';

/** Unix µs: `usecs`, or else the date text. */
export function eventUsecs(event: LogEvent): bigint | undefined {
  if (event.kind === 'certificate') return event.timestamp && msToBigUsecs(event.timestamp);
  const time = fieldOf(event, 'time');
  return time?.usecs ?? time?.textUsecs;
}
