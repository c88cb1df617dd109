import { maySayOrigin, originOf } from '../../recordOrigin';
import type { JsonForm, Origin } from '../jsonForm';
import type { JsonValue } from '../jsonValue';
import { membersOf, saidIn } from '../saidIn';

/** Members that mark an object with a `message` as a CloudWatch Logs event. */
const besideMessage = [
  'timestamp',
  'ingestionTime',
  'eventTimestamp',
  'logStreamName',
  'logStream',
];

/**
 * An event from `get-log-events`, `filter-log-events` or Live Tail, or a Logs Insights row (an
 * object or a list of fields).
 * Source: CloudWatch Logs API reference, OutputLogEvent, FilteredLogEvent, LiveTailSessionLogEvent,
 * GetQueryResults.
 */
export const logEvent: JsonForm = {
  name: 'log-events',
  read: (value, members) => {
    const row = value.type === 'array' ? membersOf(value) : members;
    const isEvent = besideMessage.some((name) => row.has(name));
    const message = row.get('@message') ?? (isEvent ? row.get('message') : undefined);
    if (message === undefined) return undefined;
    return (output) => output.message(message, originBeside([message], row));
  },
};

/** Reads the origin from the members next to the messages. */
export function originBeside(
  messages: readonly JsonValue[],
  members: ReadonlyMap<string, JsonValue>,
): Origin {
  const said = saidIn(members, (name, value) => maySayOrigin(name) && !messages.includes(value));
  return originOf(said);
}
