import { toExactNumber, type ExactNumber } from '../text/exactNumber';

/**
 * The low 14 bits of a session handle number the sessions within a client connection; the rest
 * identify the connection. Inferred from published events, not documented.
 */
export const sessionBits = 14n;
const sessionShift = Number(sessionBits);
const sessionsOfConnection = 1 << sessionShift;

/** The client connection of a session handle. */
export function connectionOfSession(session: ExactNumber): ExactNumber {
  if (typeof session !== 'number') return toExactNumber(session >> sessionBits);
  return session < 2 ** 32 ? session >>> sessionShift : Math.floor(session / sessionsOfConnection);
}

/** Which session of its connection a session handle is. */
export function sessionInConnection(session: ExactNumber): number {
  return typeof session === 'number'
    ? session & (sessionsOfConnection - 1)
    : Number(session % BigInt(sessionsOfConnection));
}

const partitionBits = 24;

/** The top byte of a session handle, which is constant per HSM (inferred). 0 means unknown. */
export function partitionOf(session: ExactNumber): number {
  return typeof session === 'number' && session < 2 ** 32 ? session >>> partitionBits : 0;
}
