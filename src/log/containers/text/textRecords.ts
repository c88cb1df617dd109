import {
  contentStart,
  isEventStart,
  lineEnd,
  skipBlanks,
  trimBlanks,
} from '../../syntax/fieldLine';
import { splitSegments, type Segment } from '../../syntax/segments';
import { type ByteText, decodeByteText } from '../../syntax/byteText';
import { maxPrefixLength, readPrefix, type LinePrefix } from '../../syntax/linePrefix';
import { isUsualPrefix } from '../../syntax/scriptPrefix';
import { findEventStart } from '../lines/eventStarts';
import { ForeignTextBuffer } from '../notes/foreignTextBuffer';
import { RecordReader } from '../records/recordReader';

/**
 * Streams events out of any text container. The last event is held until the next one starts or the
 * input ends, so chunk boundaries do not matter.
 */
export class TextRecords extends RecordReader {
  /** Total bytes, and those emitted as events or notes. */
  private length = 0;
  private accounted = 0;
  /** Whether the window starts inside an overlong run that has been reported. */
  private isInLong = false;
  /**
   * Foreign text since the last event. JSON array punctuation and lines of dashes are not reported.
   */
  private readonly other = new ForeignTextBuffer(/[^\s[\],-]/);
  /**
   * A prefix alone on the last line of `other`. It belongs to the next event if one follows
   * directly.
   */
  private lone: LonePrefix | undefined;
  /** Other text on the line of the next event, and what stood there before the last. */
  private custom: CustomPrefix | undefined;
  private lastCustom = '';
  private readonly templates = this.newTemplates(
    (sink, options): RecordReader => new TextRecords(sink, options),
    true,
  );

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

  protected override read(ended: boolean): number {
    const isIdle = this.other.length === 0 && !this.isInLong;
    const consumed = this.emitSegments(isIdle ? this.emitMatching(this.templates, 0) : 0, ended);
    if (consumed > 0) this.isInLong = false;
    return consumed;
  }

  protected override readOverlong(): number {
    // Do not report a normal event followed by lots of whitespace.
    const { length } = this.window.text.trimEnd();
    const isLong = length > this.maxRecordLength / 4;
    if (isLong && !this.isInLong) this.reportDamage('long', 0, length);
    this.isInLong = isLong;
    return this.emitSegments(0, true);
  }

  /** Emits the complete segments and returns the offset of the rest. */
  private emitSegments(from: number, ended: boolean): number {
    const { window } = this;
    const text = ended ? window.text : window.text.slice(0, wholeLines(window.text));
    /** An event may continue as long as only whitespace follows it. */
    let open: Segment | undefined;
    let next = from;
    let rest = splitSegments(text, from);
    for (let segment; (segment = rest.next().value) !== undefined;) {
      if (open !== undefined && mayContinue(window, open, segment)) continue;
      if (open !== undefined) this.emitEvent(open);
      next = open === undefined ? segment.start : this.emitTemplated(open, segment);
      open = undefined;
      if (next > segment.start) rest = splitSegments(text, next);
      else if (segment.kind === 'between') this.addOther(segment);
      else open = segment;
    }
    // Templates can read past the lines that are safe to parse.
    if (open === undefined) return Math.max(next, text.length);
    if (!ended) return open.start - indentationBefore(text, open.start).length;
    this.emitEvent(open);
    return text.length;
  }

  /**
   * Learns from the event just emitted, then emits the following ones that match a template.
   * @returns the offset after them, where another event begins
   */
  private emitTemplated(last: Segment, { kind, start }: Segment): number {
    const { text } = this.window;
    if (kind !== 'audit' || text[start - 1] !== '\n') return start;
    const isWhole = isEventStart(text, last.start, lineEnd(text, last.start));
    return this.emitMatching(this.templates, start, isWhole ? last.start : start);
  }

  private emitEvent(segment: Segment): void {
    const { text } = this.window;
    const { end } = segment;
    const kind = segment.kind === 'certificate' ? 'certificate' : 'audit';
    this.accounted += end - segment.start;
    const first = skipBlanks(text, segment.start, end);
    const own = readPrefix(text, first);
    const prefix = own ?? this.lone?.prefix;
    this.reportOther(this.takeUsual(end) ?? (own === undefined ? this.lone : undefined));
    const start = contentStart(text, segment.start, end);
    // Remove the indentation that a tool added.
    const added = prefix?.form === 'toolkit' ? toolkitIndentation : indentationBefore(text, first);
    const printed = this.window.decode(start, end);
    const message = added === '' ? printed : printed.replaceAll(`\n${added}`, '\n');
    const falseName = prefix?.stream === undefined ? prefix?.word : undefined;
    this.output.event(kind, message, this.locate(start, end), {
      former: falseName === undefined ? undefined : { stream: decodeByteText(falseName) },
      stream: prefix?.stream && decodeByteText(prefix.stream),
      cluster: prefix?.cluster,
    });
  }

  /** The prefix of the event that ends at `end`, if a neighbour has a like one, as in an appended export. */
  private takeUsual(end: number): CustomPrefix | undefined {
    const { custom, lastCustom } = this;
    this.custom = undefined;
    this.lastCustom = custom?.text ?? '';
    if (custom === undefined) return undefined;
    // Only so far, because one line may hold a huge number of events.
    const after = this.window.text.slice(end, end + 2 * maxPrefixLength).trimStart();
    const next = findEventStart(after, 0);
    const nextCustom = next?.first === 0 ? after.slice(0, next.knownStart) : '';
    return isUsualPrefix(custom.text, [lastCustom, nextCustom]) ? custom : undefined;
  }

  private addOther({ start, end }: Segment): void {
    const { text } = this.window;
    const add = (from: number, to: number): void =>
      this.other.add(this.window, from, to, this.locate);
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
    const line = text.slice(lastLine, end);
    this.custom = line.includes('\n') ? undefined : { text: line.trimStart(), before };
  }

  /** @param lone a trailing prefix to exclude, because it belongs to the next event */
  private reportOther(lone?: Pick<LonePrefix, 'before'>): void {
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

interface CustomPrefix extends Pick<LonePrefix, 'before'> {
  readonly text: string;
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
