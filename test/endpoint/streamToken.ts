import { formatKey, type EventKey } from './eventKey';
import { invalidToken } from './serviceError';

/** A read position: a boundary and a direction. */
export interface StreamPlace {
  readonly direction: 'forward' | 'backward';
  readonly boundary: EventKey;
}

const TOKEN = /^([fb])\/(\d+)\/s$/;

/** A GetLogEvents token: `f/…/s` or `b/…/s`. */
export function formatStreamToken({ direction, boundary }: StreamPlace): string {
  return `${direction === 'forward' ? 'f' : 'b'}/${formatKey(boundary)}/s`;
}

/** Throws `InvalidParameterException` for an invalid token. */
export function parseStreamToken(token: string): StreamPlace {
  const [, letter, digits] = TOKEN.exec(token) ?? [];
  if (letter === undefined || digits === undefined) throw invalidToken();
  return { direction: letter === 'f' ? 'forward' : 'backward', boundary: BigInt(digits) };
}

/** Moves the position without crossing an event, so that an empty page gets a new token. */
export function nudge({ direction, boundary }: StreamPlace): StreamPlace {
  return { direction, boundary: direction === 'forward' ? boundary + 1n : boundary - 1n };
}
