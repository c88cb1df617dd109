import { exactOf, type ExactNumber } from '../text/exactNumber';

/**
 * The bits of a session handle that its client connection shares: the low 14 count the sessions of
 * one connection. Inferred from published events, not documented.
 */
export const sessionBits = 14n;
const sessionsOfConnection = 2 ** Number(sessionBits);

/** The client connection of a session handle. */
export function connectionOf(session: ExactNumber): ExactNumber {
  return typeof session === 'number'
    ? Math.floor(session / sessionsOfConnection)
    : exactOf(session >> sessionBits);
}

/** Which session of its connection a session handle is. */
export function sessionInConnection(session: ExactNumber): number {
  return typeof session === 'number'
    ? session & (sessionsOfConnection - 1)
    : Number(session % BigInt(sessionsOfConnection));
}

const partitionBits = 24;

/** The top byte of a session handle, which is the same for all of an HSM; 0 says nothing. Inferred as well. */
export function partitionOf(session: ExactNumber): number {
  return Number(session) >= 2 ** 32 ? 0 : Math.floor(Number(session) / 2 ** partitionBits);
}
