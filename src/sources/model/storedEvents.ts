import type { StoredEvent } from './logGroup';

const usecsPart = /usecs?[ \t]*:[ \t]*(\d{1,19})(?!\d)/;
const sequencePart = /Sequence No[ \t]*:[ \t]*0x([0-9a-fA-F]{1,16})(?![0-9a-fA-F])/i;
const rebootPart = /Reboot counter[ \t]*:[ \t]*0x([0-9a-f]{1,8})(?![0-9a-f])/i;
/** These fields are in an event's first lines, so long messages need no full scan. */
const headLength = 400;

interface SortKey {
  readonly usecs: bigint;
  readonly sequence: bigint;
}

/** The event's sequence number, if it has one. */
export function sequenceOf({ message }: StoredEvent): bigint | undefined {
  const digits = sequencePart.exec(message.slice(0, headLength))?.[1];
  return digits === undefined ? undefined : BigInt(`0x${digits}`);
}

export function rebootCounterOf({ message }: StoredEvent): number | undefined {
  const digits = rebootPart.exec(message.slice(0, headLength))?.[1];
  return digits === undefined ? undefined : parseInt(digits, 16);
}

/** Whether it is the last event of a deleted HSM. Only the first opcode counts, since a user name can say anything. */
export function isEndMarker({ message }: StoredEvent): boolean {
  return /^Opcode\s*:\s*(\w*)/m.exec(message)?.[1] === 'END_MARKER_OPCODE';
}

/** The time in the event's text, or else CloudWatch's timestamp. Unix µs. */
export function parseEventUsecs({ timestamp, message }: StoredEvent): bigint {
  const usecs = usecsPart.exec(message.slice(0, headLength))?.[1];
  return usecs === undefined ? BigInt(timestamp) * 1000n : BigInt(usecs);
}

/** Parses the event's own time and sequence number, if present. */
function parseSortKey(event: StoredEvent): SortKey {
  return { usecs: parseEventUsecs(event), sequence: sequenceOf(event) ?? 0n };
}

/**
 * Orders by CloudWatch timestamp, then by the time and sequence number in the message. Ties keep
 * the service's order.
 */
export function compareEvents(one: StoredEvent, other: StoredEvent): number {
  if (one.timestamp !== other.timestamp) return one.timestamp - other.timestamp;
  const left = parseSortKey(one);
  const right = parseSortKey(other);
  return Math.sign(Number(left.usecs - right.usecs || left.sequence - right.sequence));
}

/** Sorts events. Returns the same array if it is already sorted, as it nearly always is. */
export function sortStoredEvents<Event extends StoredEvent>(
  events: readonly Event[],
): readonly Event[] {
  const sorted = events.every((event, index) => {
    const before = events[index - 1];
    return before === undefined || compareEvents(before, event) <= 0;
  });
  return sorted ? events : [...events].sort(compareEvents);
}

/** Selects the events in [from, to), in Unix ms. */
export function eventsInRange(
  events: readonly StoredEvent[],
  fromMs: number,
  toMs: number,
): StoredEvent[] {
  return events.filter(({ timestamp }) => timestamp >= fromMs && timestamp < toMs);
}

/** VS Code does not expose documents over 50 MB to extensions. */
export const maxDocumentCharacters = 48_000_000;

/** The total length of the messages. */
export function countCharacters(events: readonly StoredEvent[]): number {
  return events.reduce((sum, { message }) => sum + message.length, 0);
}

/** Joins events with blank lines. */
export function joinMessages(events: readonly StoredEvent[]): string {
  return events.map(({ message }) => message + separatorAfter(message)).join('');
}

/** What `joinMessages` puts after a message. */
export function separatorAfter(message: string): string {
  return message.endsWith('\n') ? '\n' : '\n\n';
}

/**
 * The timestamp for each line of some events.
 * @param blankLines how many follow each event
 */
export function lineTimestamps(events: readonly StoredEvent[], blankLines: number): number[] {
  return events.flatMap(({ timestamp, message }) => {
    const lines = message.split('\n').length - Number(message.endsWith('\n'));
    return new Array<number>(lines + blankLines).fill(timestamp);
  });
}
