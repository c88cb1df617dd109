import { countLineEnds } from '../../syntax/textPositions';
import type { ContainerSink, ReaderOptions, Unwrapper } from '../unwrapper';
import type { SourceLocation } from '../sourceLocation';
import type { Damage } from '../notes/describeDamage';
import { ByteText, concatBytes } from '../../syntax/byteText';
import { RecordOutput } from './recordOutput';
import { RecordTemplates } from './recordTemplates';

/** Bytes decoded at a time. A string above 128 kB needs fresh pages from the kernel, which is slow. */
const longStep = 1 << 16;
/** While templates match, only the records between their runs need decoding. */
const shortStep = 1 << 12;

const noText = new ByteText(new Uint8Array(0));

/**
 * Slides a window over streaming input. A subclass parses the records in it; buffering, places in
 * the file and templates are handled here. Offsets are relative to the window.
 */
export abstract class RecordReader implements Unwrapper {
  protected readonly output: RecordOutput;
  /** In bytes. CloudWatch Logs limits an event to 1 MiB. */
  protected readonly maxRecordLength: number = 4 << 20;
  protected window = noText;
  /** The window's bytes and, where that needs no copy, the rest of the chunk. */
  private ahead = noText.bytes;
  private unread: Uint8Array[] = [];
  private unreadLength = 0;
  /** The length at which to parse again. Retrying a record on every chunk would be quadratic. */
  private retryLength = 0;
  private step = longStep;
  /** The window's offset in the file. */
  protected offset: number;
  /** The line at the offset `counted`. */
  private line = 1;
  private counted = 0;

  constructor(
    protected readonly sink: ContainerSink,
    protected readonly options: ReaderOptions,
  ) {
    this.output = new RecordOutput(sink, options);
    this.offset = options.offset ?? 0;
  }

  push(chunk: Uint8Array): void {
    for (let at = 0; at < chunk.length;) {
      const room = Math.min(this.step, this.maxRecordLength - this.unreadLength);
      const part = chunk.subarray(at, at + room);
      this.unread.push(part);
      this.unreadLength += part.length;
      at += part.length;
      const start = at - this.unreadLength;
      // A pipe may fall silent after this chunk, so do not hold back a record that lies within it.
      if (this.unreadLength < this.retryLength && (start < 0 || at < chunk.length)) continue;
      const bytes = start < 0 ? concatBytes(this.unread) : chunk.subarray(start);
      at = Math.max(at, start + this.slide(bytes, false));
    }
  }

  end(): void {
    this.slide(concatBytes(this.unread), true);
  }

  /** Parses the unread input, with which `bytes` starts, and returns the length consumed. */
  private slide(bytes: Uint8Array, ended: boolean): number {
    this.ahead = bytes;
    this.window = new ByteText(bytes.subarray(0, this.unreadLength));
    this.step = longStep;
    let consumed = this.read(ended);
    if (consumed === 0 && this.isFull) consumed = this.readOverlong();
    this.lineAt(consumed);
    this.counted = 0;
    this.offset += consumed;
    const rest = this.window.bytes.subarray(consumed);
    this.unread = [rest];
    this.unreadLength = rest.length;
    this.retryLength = Math.min(2 * rest.length, this.maxRecordLength);
    return consumed;
  }

  /**
   * Emits the complete records in the window and, if `ended`, the remainder.
   * @returns the offset after them
   */
  protected abstract read(ended: boolean): number;

  /** Like `read`, for a full window without a complete record. Must consume something. */
  protected readOverlong(): number {
    this.reportDamage('long', 0, this.maxRecordLength);
    return this.read(true);
  }

  /** The window up to its last line end, because an incomplete line cannot be classified yet. */
  protected completeLines(ended: boolean): string {
    const { text } = this.window;
    return ended ? text : text.slice(0, text.lastIndexOf('\n') + 1);
  }

  protected get isFull(): boolean {
    return this.unreadLength >= this.maxRecordLength;
  }

  /** The line number at an offset. Counts only the line ends between successive calls. */
  protected lineAt(at: number): number {
    const { text } = this.window;
    if (at > this.counted) this.line += countLineEnds(text, this.counted, at);
    else this.line -= countLineEnds(text, at, this.counted);
    this.counted = at;
    return this.line;
  }

  /** Maps a range to its location in the file, unless the input was unpacked or re-encoded. */
  protected readonly locate = (start: number, end: number): SourceLocation | undefined =>
    this.options.withLocations === false
      ? undefined
      : { offset: this.offset + start, length: end - start, line: this.lineAt(start) };

  protected reportDamage(damage: Damage, start: number, end: number): void {
    this.sink.note({ kind: 'damaged', location: this.locate(start, end), damage });
  }

  /** See `RecordTemplates` for the parameters. */
  protected newTemplates(
    begin: (sink: ContainerSink, options: ReaderOptions) => Unwrapper,
    isOpen = false,
  ): RecordTemplates {
    // A packed record gives no template, and unpacking it again would count towards the file's limit.
    const { gunzip: _gunzip, ...options } = this.options;
    return new RecordTemplates(
      (sink) => begin(sink, { ...options, offset: 0 }),
      this.output,
      isOpen,
    );
  }

  /**
   * Emits the records from `at` on that match a template.
   * @param parsed the start of a record to learn from, which ends at `at`
   * @returns the offset after them, which may be beyond the window
   */
  protected emitMatching(templates: RecordTemplates, at: number, parsed = at): number {
    if (parsed < at) templates.learn(this.window.decode(parsed, at));
    const bytes = this.ahead.subarray(at);
    const { length, lineEnds } = templates.emit(bytes, this.offset + at, this.lineAt(at));
    if (length > 0) this.step = shortStep;
    this.line += lineEnds;
    return (this.counted = at + length);
  }
}
