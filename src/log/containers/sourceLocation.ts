/** A range of the original file. */
export interface SourceLocation {
  /** In bytes, from 0. */
  readonly offset: number;
  /** In bytes. */
  readonly length: number;
  /** From 1. */
  readonly line: number;
}

/** Maps a buffer range to its location in the file, unless the input was unpacked or re-encoded. */
export type Locate = (start: number, end: number) => SourceLocation | undefined;

/** The location of a note. Compressed data has no line numbers. */
export interface NoteLocation extends Omit<SourceLocation, 'line'> {
  readonly line?: number | undefined;
}
