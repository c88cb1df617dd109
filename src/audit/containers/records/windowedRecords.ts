import type { ContainerSink, SourcePlace, UnwrapOptions, Unwrapper } from '../container';
import { ByteText } from './byteText';
import { LineCounter } from './lineCounter';
import { PendingBytes } from './pendingBytes';
import { RecordOutput } from './recordOutput';
import type { RecordTemplates } from './recordTemplates';

/** Base class for unwrappers that parse one record at a time. */
export abstract class WindowedRecords implements Unwrapper {
  protected readonly output: RecordOutput;
  protected readonly window: RecordWindow;

  /** @param longest maximum record length in bytes */
  constructor(
    protected readonly sink: ContainerSink,
    options: UnwrapOptions,
    longest: number,
  ) {
    this.window = new RecordWindow(options, longest);
    this.output = new RecordOutput(sink, options);
  }

  push(bytes: Uint8Array): void {
    this.window.add(bytes, () => this.read(false));
  }

  end(): void {
    this.read(true);
  }

  /** Emits the complete records in the window and, if `ended`, the remainder. */
  protected abstract read(ended: boolean): void;
}

/** The buffered, unread input. */
export interface WindowText {
  readonly bytes: ByteText;
  readonly text: string;
  readonly lines: LineCounter;
  /** Maps a range of the text to its place in the file, if places apply. */
  readonly placeOf: (start: number, end: number) => SourcePlace | undefined;
}

/** A sliding window over streaming input, large enough for one record. */
class RecordWindow {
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
  add(bytes: Uint8Array, onReady: () => void): void {
    this.rest.add(bytes, this.longest, () => {
      if (this.rest.length >= this.enough) onReady();
    });
  }

  get isTooLong(): boolean {
    return this.rest.length >= this.longest;
  }

  peek(): WindowText {
    const bytes = new ByteText(this.rest.bytes);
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

  /**
   * Emits and discards the leading records that match a template, so that `peek` need not decode them.
   * @returns whether there were any
   */
  dropMatching(templates: RecordTemplates): boolean {
    const { length, lineEnds } = templates.emit(this.rest.available, this.offset, this.line);
    this.line += lineEnds;
    this.offset += length;
    this.rest.drop(length);
    return length > 0;
  }

  /**
   * Emits the records that match a template, from an offset in the text last returned by `peek`.
   * @returns the offset after them
   */
  skipMatching(templates: RecordTemplates, at: number): number {
    const { rest, lines } = this;
    const { length, lineEnds } = templates.emit(
      rest.bytes.subarray(at),
      this.offset + at,
      lines.at(at),
    );
    lines.skip(at, at + length, lineEnds);
    return at + length;
  }

  /** Discards the start of the text last returned by `peek`. */
  drop(count: number): void {
    this.line = this.lines.at(count);
    this.offset += count;
    this.rest.drop(count);
    this.enough = Math.min(2 * this.rest.length, this.longest);
  }
}
