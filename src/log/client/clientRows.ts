import type { ClientLine } from './lines/clientLine';
import type { LinePattern } from './indexing/linePattern';
import type { RecordTest } from './indexing/rowTexts';

/** Indexed lines: one row for each record or application line, in file order unless `LogOrder` reverses it. Text is read on demand. */
export interface ClientRows {
  readonly length: number;
  /**
   * By row, an index into `samples`. Rows of one kind have the same level, outcome and explanation. Unless the kind is
   * mixed they also have the same HSM address, key and codes, and explained messages differ only in other numbers.
   */
  readonly kinds: Uint32Array;
  /** One line per kind. In a whole log it is the first, with address and key removed if the kind is mixed. */
  readonly samples: readonly ClientLine[];
  /**
   * Whether rows of this kind differ in address, key or codes, so that `line` is needed. This
   * bounds the kinds of a log with a million keys.
   */
  isMixed(kind: number): boolean;
  /** The pattern that the row matched, if any. */
  pattern(row: number): LinePattern | undefined;
  /** @throws HumanError if the file was replaced or truncated since indexing; so does `text` */
  line(row: number): ClientLine;
  /** The same as `line(row).time`, without reading the line. */
  timeMs(row: number): number | undefined;
  /** As printed, but without colours and passwords. */
  text(row: number): string;
  /**
   * Like `text`, with the JSON record that it is from. For searches only.
   * @param isForWord whether to leave out the names of members that are false, 0, null or empty
   * @param isNeeded tells from the text and the unmasked record whether to add the record, because masking it is slow
   */
  searchedText(row: number, isForWord?: boolean, isNeeded?: RecordTest): string;
  /** A number for `isSameSource`. */
  source(row: number): number;
  /** In the file, from 1. */
  lineNumber(row: number): number;
}
