/**
 * An event's global sort key. As in the service's event ids, the time in Unix ms is above bit 144.
 * Below it is the arrival number, which breaks ties, and then spare bits, so that a boundary
 * between two keys can move without crossing an event.
 */
export type EventKey = bigint;

/** A stored event. Times are Unix ms. */
export interface LogEvent {
  readonly timestamp: number;
  readonly ingestionTime: number;
  readonly message: string;
  /** The arrival number across the endpoint, from 1. */
  readonly sequence: number;
}

const TIME_SHIFT = 144n;
const SEQUENCE_SHIFT = 40n;
const HALF_STEP = 1n << (SEQUENCE_SHIFT - 1n);

export function eventKey(event: LogEvent): EventKey {
  return keyAtTime(event.timestamp) | (BigInt(event.sequence) << SEQUENCE_SHIFT);
}

/** A boundary just before all events in that millisecond. */
export function keyAtTime(timestamp: number): EventKey {
  return BigInt(timestamp) << TIME_SHIFT;
}

/** A boundary between this event and the one before it. */
export function keyBefore(event: LogEvent): EventKey {
  return eventKey(event) - HALF_STEP;
}

/** A boundary between this event and the one after it. */
export function keyAfter(event: LogEvent): EventKey {
  return eventKey(event) + HALF_STEP;
}

/** A boundary below every event, with room to move on either side. */
export const LOWEST_KEY: EventKey = HALF_STEP;

/** A boundary above every event. */
export const HIGHEST_KEY: EventKey = keyAtTime(Number.MAX_SAFE_INTEGER);

/** Formats a key for event ids and tokens: 56 decimal digits. */
export function formatKey(key: EventKey): string {
  return key.toString().padStart(56, '0');
}
