import { ByteText } from './byteText';
import type { SourcePlace, UnwrapOptions } from '../container';
import { LineCounter } from './lineCounter';
import { PendingBytes } from './pendingBytes';

/** The buffered, unread input. */
export interface WindowText {
  readonly bytes: ByteText;
  readonly text: string;
  readonly lines: LineCounter;
  /** Maps a range of the text to its place in the file, if places apply. */
  readonly placeOf: (start: number, end: number) => SourcePlace | undefined;
}

/** A sliding window over streaming input, large enough for one record. */
export class RecordWindow {
  private readonly rest = new PendingBytes();
  /**
   * Buffer size to reach before parsing again. Retrying an incomplete record on every chunk would
   * be quadratic.
   */
  private enough = 0;
  private offset: number;
  private line = 1;
  /** For the text last returned by `peek`. */
  private lines = new LineCounter('', 1);

  /** @param longest maximum record length in bytes */
  constructor(
    private readonly options: UnwrapOptions,
    private readonly longest: number,
  ) {
    this.offset = options.offset ?? 0;
  }

  /** @param onReady called when there is enough to parse; must drop bytes if `isTooLong` */
  add(bytes: Uint8Array, look: () => void): void {
    this.rest.add(bytes, this.longest, () => {
      if (this.rest.length >= this.enough) look();
    });
  }

  get isTooLong(): boolean {
    return this.rest.length >= this.longest;
  }

  look(): WindowText {
    const bytes = new ByteText(this.rest.bytes, this.options.asciiText?.(this.rest.bytes));
    const { text } = bytes;
    const { offset } = this;
    const lines = (this.lines = new LineCounter(text, this.line));
    const hasPlaces = this.options.places !== false;
    return {
      bytes,
      text,
      lines,
      placeOf: (start, end) =>
        hasPlaces
          ? { offset: offset + start, length: end - start, line: lines.at(start) }
          : undefined,
    };
  }

  /** Discards the start of the text last returned by `peek`. */
  drop(count: number): void {
    this.line = this.lines.at(count);
    this.offset += count;
    this.rest.drop(count);
    this.enough = Math.min(2 * this.rest.length, this.longest);
  }
}
