import { contentStart, isEventStart, skipBlanks, trimBlanks } from '../../text/fieldLine';
import { countLineEnds } from '../../text/linePlaces';
import { segments, type Segment } from '../../text/segments';
import { ByteText, textOfBytes } from '../records/byteText';
import type { ContainerSink, SourcePlace, UnwrapOptions, Unwrapper } from '../container';
import { readPrefix, type LinePrefix } from './linePrefix';
import { OtherText } from '../notes/otherText';
import { PendingBytes } from '../records/pendingBytes';

type EventSegment = Segment & { readonly kind: 'audit' | 'certificate' };

/** In bytes. CloudWatch Logs limits an event to 1 MiB. */
const maxEventLength = 4 << 20;

/**
 * Streams events out of any text container. The last event is held until the next one starts or the
 * input ends, so chunk boundaries do not matter.
 */
export class TextRecords implements Unwrapper {
  private readonly rest = new PendingBytes();
  /**
   * Buffer size to reach before parsing again. Retrying an incomplete event on every chunk would be
   * quadratic.
   */
  private enough = 0;
  private offset: number;
  private line = 1;
  private record = 0;
  /** Total bytes, and those emitted as events or notes. */
  private length = 0;
  private accounted = 0;
  /** End of the last overlong run, so that its continuation is not reported again. */
  private longEnd: number | undefined;
  /**
   * Foreign text since the last event. JSON array punctuation and lines of dashes are not reported.
   */
  private readonly other = new OtherText(/[^\s[\],-]/);
  /**
   * A prefix alone on the last line of `other`. It belongs to the next event if one follows
   * directly.
   */
  private lone: LonePrefix | undefined;

  constructor(
    private readonly sink: ContainerSink,
    private readonly options: UnwrapOptions,
  ) {
    this.offset = options.offset ?? 0;
  }

  push(bytes: Uint8Array): void {
    this.length += bytes.length;
    this.rest.add(bytes, maxEventLength, () => {
      if (this.rest.length >= this.enough) this.read(false);
    });
  }

  end(): void {
    this.read(true);
    this.reportOther();
    const blank = this.length - this.accounted;
    if (blank > 0) this.sink.note({ kind: 'blank', bytes: blank });
  }

  private read(ended: boolean): void {
    const bytes = new ByteText(this.rest.bytes);
    const { text } = bytes;
    const whole = ended ? text.length : wholeLines(text);
    const kept = this.emit(bytes, text.slice(0, whole), ended);
    this.line += countLineEnds(text, 0, kept);
    this.offset += kept;
    this.rest.drop(kept);
    this.enough = Math.min(2 * this.rest.length, maxEventLength);
    if (ended || this.rest.length < maxEventLength) return;
    // Do not report a normal event followed by lots of whitespace.
    const length = text.slice(kept).trimEnd().length;
    const isLong = length > maxEventLength / 4;
    if (isLong && this.offset !== this.longEnd) {
      this.sink.note({ kind: 'damaged', place: this.place(0, 0, length), damage: 'long' });
    }
    this.read(true);
    if (isLong) this.longEnd = this.offset;
  }

  /** Emits the complete segments and returns the offset of the rest. */
  private emit(bytes: ByteText, text: string, ended: boolean): number {
    let lines = 0;
    let counted = 0;
    const emitOne = (segment: Segment): void => {
      lines += countLineEnds(text, counted, segment.start);
      counted = segment.start;
      const { kind } = segment;
      if (kind === 'between') this.addOther(bytes, text, segment, lines);
      else this.emitEvent(bytes, text, { ...segment, kind }, lines);
    };
    /** An event may continue as long as only whitespace follows it. */
    let open: Segment | undefined;
    for (const segment of segments(text)) {
      if (open !== undefined && mayContinue(bytes, open, segment)) continue;
      if (open !== undefined) emitOne(open);
      open = undefined;
      if (segment.kind === 'between') emitOne(segment);
      else open = segment;
    }
    if (open === undefined) return text.length;
    if (!ended) return open.start - indentationBefore(text, open.start).length;
    emitOne(open);
    return text.length;
  }

  private emitEvent(bytes: ByteText, text: string, segment: EventSegment, lines: number): void {
    const { kind, end } = segment;
    this.accounted += end - segment.start;
    const first = skipBlanks(text, segment.start, end);
    const own = readPrefix(text, first);
    const prefix = own ?? this.lone?.prefix;
    this.reportOther(own === undefined ? this.lone : undefined);
    const start = contentStart(text, segment.start, end);
    const indentation = indentationBefore(text, first);
    this.sink.event({
      kind,
      message: this.message(bytes.decode(start, end), indentation, prefix),
      stream: prefix?.stream === undefined ? this.options.stream : textOfBytes(prefix.stream),
      cluster: prefix?.cluster ?? this.options.cluster,
      source: this.place(start, lines, end - start),
      record: this.record++,
    });
  }

  /** Removes the indentation that a tool added. */
  private message(text: string, indentation: string, prefix: LinePrefix | undefined): string {
    if (prefix?.form === 'toolkit') return text.replaceAll(`\n${toolkitIndentation}`, '\n');
    return indentation === '' ? text : text.replaceAll(`\n${indentation}`, '\n');
  }

  private addOther(bytes: ByteText, text: string, { start, end }: Segment, lines: number): void {
    const add = (from: number, to: number): void =>
      this.other.add(bytes, from, to, (at) =>
        this.place(at, lines + countLineEnds(text, start, at), 0),
      );
    const last = text.slice(start, end).trimEnd();
    if (last === '') {
      add(start, end);
      return;
    }
    const lastLine = start + last.lastIndexOf('\n') + 1;
    add(start, lastLine);
    const before = this.other.length;
    add(lastLine, end);
    const prefix = lonePrefix(text.slice(lastLine, start + last.length));
    this.lone = prefix && { prefix, before };
  }

  /** @param lone a trailing prefix to exclude, because it belongs to the next event */
  private reportOther(lone?: LonePrefix): void {
    this.lone = undefined;
    this.accounted += this.other.length;
    const note = this.other.take(lone?.before);
    if (note !== undefined) this.sink.note(note);
  }

  private place(start: number, lines: number, length: number): SourcePlace | undefined {
    if (this.options.places === false) return undefined;
    return { offset: this.offset + start, length, line: this.line + lines };
  }
}

/** Whether an event may continue after the segment `next`. */
function mayContinue(bytes: ByteText, { kind }: Segment, next: Segment): boolean {
  if (next.kind !== 'between') return false;
  if (bytes.isBlank(next.start, next.end)) return true;
  // A truncated object stops at control characters, but may continue after them.
  return kind === 'certificate' && !/[^\0-\x20]/.test(bytes.text.slice(next.start, next.end));
}

interface LonePrefix {
  readonly prefix: LinePrefix;
  /** Bytes of foreign text before it. */
  readonly before: number;
}

/** Parses a line that holds only a prefix. */
function lonePrefix(line: string): LinePrefix | undefined {
  const prefix = readPrefix(`${line} `, skipBlanks(line, 0, line.length));
  return prefix !== undefined && prefix.end > line.length ? prefix : undefined;
}

/** The AWS Toolkit indents all but the first line of an event with this. */
const toolkitIndentation = `${' '.repeat(29)}\t`;

/** How much of an unfinished text is safe to parse: an incomplete line cannot be classified yet. */
function wholeLines(text: string): number {
  for (let whole = text.lastIndexOf('\n') + 1; ;) {
    const last = text.slice(0, whole).trimEnd();
    // Hold back lines that depend on the next one. A brace starts a certificate event only if the
    // right key follows, and a time after other text starts an event only if a field follows.
    const start = last.lastIndexOf('\n') + 1;
    const hasTime = /usecs:\d{1,19}$/.test(last.slice(-32));
    const isOpen = last.endsWith('{') || (hasTime && !isEventStart(last, start, last.length));
    if (!isOpen) return whole;
    whole = start;
  }
}

/** The whitespace before `at`, or nothing if other text precedes it on the line. */
function indentationBefore(text: string, at: number): string {
  // Do not search for the start of the line: it may hold a huge number of events.
  const start = trimBlanks(text, 0, at);
  return start === 0 || text[start - 1] === '\n' ? text.slice(start, at) : '';
}
