import { partitionPoint } from '../collections/binarySearch';
import type { ClientFailure } from './clientFailures';
import type { ClientMentions } from './links/clientMentions';
import type { OrderDoubt } from './indexing/logOrder';
import type { ClientRows } from './clientRows';

/** The rows of mixed kinds that name a key, or an address, and what each names. */
export type MixedValues = Readonly<
  Record<'key' | 'hsm', { readonly rows: number[]; readonly values: string[] }>
>;

/** A whole client log. Failures and mentions count lines from 0. */
export interface ClientLog extends ClientRows {
  /** Unix µs by row; NaN for a line without a time. */
  readonly times: Float64Array;
  /** By row, the distance to the lead line of its error; 0 for a lead line and for lines outside errors. */
  readonly toLead: Int32Array;
  readonly mixedValues: MixedValues;
  readonly failures: readonly ClientFailure[];
  readonly mentions: ClientMentions;
  /** Whether the file is newest first, so that the rows have its records in reverse. */
  readonly isReversed: boolean;
  readonly orderDoubt: OrderDoubt | undefined;
  /** The whole JSON record that a row is from, without its secrets. It may still be private, so only the explorer's details show it. */
  recordText(row: number): string | undefined;
  /** Which of the records in its line of the file a row is, from 0. */
  recordInLine(row: number): number;
}

/**
 * The row of a record in a line of the file, or else the first row of that line or of the next that has one.
 * @param line from 1
 */
export function findRowAt(log: ClientLog, line: number, record = 0): number | undefined {
  let first = log.length;
  if (!log.isReversed) first = partitionPoint(log.length, (row) => log.lineNumber(row) < line);
  for (let row = 0, nearest = Infinity; log.isReversed && row < log.length; row++) {
    const number = log.lineNumber(row);
    if (number < line || number >= nearest) continue;
    first = row;
    nearest = number;
  }
  for (let row = first; row < log.length && log.lineNumber(row) === line; row++)
    if (log.recordInLine(row) === record) return row;
  return first < log.length ? first : undefined;
}
