import type { ClientPiece } from './clientPiece';
import type { MatchedLines } from './lineMatcher';

/** The records in the bytes of a piece, for a form in which one record takes several lines of the file. */
export interface MultilineRecords {
  /** The bytes before a last record that may go on in the next chunk. */
  readonly completeLength: number;
  /** Gives each line the time and the source of its record, before the lines become rows. */
  completeLines?(lines: MatchedLines): void;
  /** Links the rows of each record, and drops the copies of a line. */
  joinRows(piece: ClientPiece): ClientPiece;
}

/** A longer record is not waited for, because it may be a whole document or lack its end. */
export const maxRecordBytes = 1 << 18;
