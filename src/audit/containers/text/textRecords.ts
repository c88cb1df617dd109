import { contentStart, isEventStart, lineEnd, skipBlanks, trimBlanks } from '../../text/fieldLine';
import { segments, type Segment } from '../../text/segments';
import { type ByteText, textOfBytes } from '../records/byteText';
import type { ContainerSink, UnwrapOptions } from '../container';
import { readPrefix, type LinePrefix } from './linePrefix';
import { OtherText } from '../notes/otherText';
import { RecordTemplates } from '../records/recordTemplates';
import { WindowedRecords, type WindowText } from '../records/windowedRecords';

type EventSegment = Segment & { readonly kind: 'audit' | 'certificate' };

/** In bytes. CloudWatch Logs limits an event to 1 MiB. */
const maxEventLength = 4 << 20;

/**
 * Streams events out of any text container. The last event is held until the next one starts or the
 * input ends, so chunk boundaries do not matter.
 */
export class TextRecords extends WindowedRecords {
  /** Total bytes, and those emitted as events or notes. */
  private length = 0;
  private accounted = 0;
  /** Whether the window starts inside an overlong run that has been reported. */
  private isInLong = false;
  /**
   * Foreign text since the last event. JSON array punctuation and lines of dashes are not reported.
   */
  private readonly other = new OtherText(/[^\s[\],-]/);
  /**
   * A prefix alone on the last line of `other`. It belongs to the next event if one follows
   * directly.
   */
  private lone: LonePrefix | undefined;
  private readonly templates: RecordTemplates;

  constructor(sink: ContainerSink, options: UnwrapOptions) {
    super(sink, options, maxEventLength);
    const begin = (own: ContainerSink): TextRecords =>
      new TextRecords(own, { ...options, offset: 0 });
    this.templates = new RecordTemplates(begin, this.output, true);
  }

  override push(bytes: Uint8Array): void {
    this.length += bytes.length;
    super.push(bytes);
  }

  override end(): void {
    super.end();
    this.reportOther();
    const blank = this.length - this.accounted - this.templates.matchedBytes;
    if (blank > 0) this.sink.note({ kind: 'blank', bytes: blank });
  }

  protected override read(ended: boolean): void {
    if (this.other.length === 0 && !this.isInLong) this.window.dropMatching(this.templates);
    const seen = this.window.peek();
    const { text, placeOf } = seen;
    const whole = ended ? text.length : wholeLines(text);
    const kept = this.emit({ ...seen, text: text.slice(0, whole) }, ended);
    this.window.drop(kept);
    if (kept > 0) this.isInLong = false;
    if (ended || !this.window.isTooLong) return;
    // Do not report a normal event followed by lots of whitespace.
    const length = text.slice(kept).trimEnd().length;
    const isLong = length > maxEventLength / 4;
    if (isLong && !this.isInLong) {
      this.sink.note({ kind: 'damaged', place: placeOf(kept, kept + length), damage: 'long' });
    }
    this.read(true);
    this.isInLong = isLong;
  }

  /** Emits the complete segments and returns the offset of the rest. */
  private emit(seen: WindowText, ended: boolean): number {
    const { bytes, text } = seen;
    const emitOne = (segment: Segment): void => {
      const { kind } = segment;
      if (kind === 'between') this.addOther(seen, segment);
      else this.emitEvent(seen, { ...segment, kind });
    };
    /** An event may continue as long as only whitespace follows it. */
    let open: Segment | undefined;
    let next = 0;
    let rest = segments(text);
    for (let segment; (segment = rest.next().value) !== undefined;) {
      if (open !== undefined && mayContinue(bytes, open, segment)) continue;
      if (open !== undefined) emitOne(open);
      next = open === undefined ? segment.start : this.emitTemplated(seen, open, segment);
      open = undefined;
      if (next > segment.start) rest = segments(text, next);
      else if (segment.kind === 'between') emitOne(segment);
      else open = segment;
    }
    // Templates can read past the lines that are safe to parse.
    if (open === undefined) return Math.max(next, text.length);
    if (!ended) return open.start - indentationBefore(text, open.start).length;
    emitOne(open);
    return text.length;
  }

  /**
   * Learns from the event just emitted, then emits those from `next` on that match a template.
   * @returns the offset after them, where another event begins
   */
  private emitTemplated(
    { bytes, text }: WindowText,
    last: Segment,
    { kind, start }: Segment,
  ): number {
    if (kind !== 'audit' || text[start - 1] !== '\n') return start;
    if (isEventStart(text, last.start, lineEnd(text, last.start))) {
      this.templates.learn(bytes.decode(last.start, start));
    }
    return this.window.skipMatching(this.templates, start);
  }

  private emitEvent({ bytes, text, placeOf }: WindowText, segment: EventSegment): void {
    const { kind, end } = segment;
    this.accounted += end - segment.start;
    const first = skipBlanks(text, segment.start, end);
    const own = readPrefix(text, first);
    const prefix = own ?? this.lone?.prefix;
    this.reportOther(own === undefined ? this.lone : undefined);
    const start = contentStart(text, segment.start, end);
    const indentation = indentationBefore(text, first);
    const message = this.message(bytes.decode(start, end), indentation, prefix);
    this.output.event(kind, message, placeOf(start, end), {
      stream: prefix?.stream && textOfBytes(prefix.stream),
      cluster: prefix?.cluster,
    });
  }

  /** Removes the indentation that a tool added. */
  private message(text: string, indentation: string, prefix: LinePrefix | undefined): string {
    if (prefix?.form === 'toolkit') return text.replaceAll(`\n${toolkitIndentation}`, '\n');
    return indentation === '' ? text : text.replaceAll(`\n${indentation}`, '\n');
  }

  private addOther({ bytes, text, placeOf }: WindowText, { start, end }: Segment): void {
    const add = (from: number, to: number): void =>
      this.other.add(bytes, from, to, (at) => placeOf(at, at));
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
