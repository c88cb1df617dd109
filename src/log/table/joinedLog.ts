import { lastAtOrBefore } from '../collections/binarySearch';
import { countLineEnds } from '../syntax/textPositions';
import { ChainedText } from '../text/chainedText';
import { EventTable } from './eventTable';
import { AsciiBytes } from '../text/asciiBytes';
import type { LogText } from '../text/logText';
import { MemoryBytes, TextBytes, type LogBytes } from '../scan/logBytes';
import { contentStart, lineEnd } from '../syntax/fieldLine';
import { AuditLog } from './auditLog';
import { indexBytes, type LogSeries } from './indexLog';

/**
 * Target length of each joined string. Strings over 128 kB need fresh pages from the kernel, which
 * is slow.
 */
const joinedLength = 1 << 16;

export const blankLine = '\n\n';

/** Texts that each start an event, already joined by `blankLine`. */
export interface TextRun {
  readonly text: LogText;
  readonly starts: ArrayLike<number>;
}

/** Indexes several texts as one log and maps each event back to its text. */
export class JoinedTexts {
  readonly log: AuditLog;
  readonly bytes: LogBytes;
  /** The number of texts, including those in runs. */
  readonly count: number;
  private readonly starts: Float64Array;

  constructor(texts: readonly (string | TextRun)[], series?: LogSeries) {
    this.count = texts.reduce(
      (sum, one) => sum + (typeof one === 'string' ? 1 : one.starts.length),
      0,
    );
    const starts = (this.starts = new Float64Array(this.count));
    const joined = new ChainedText();
    const strings: string[] = [];
    const flush = (): void => joined.add(strings.splice(0).join(''));
    let index = 0;
    let length = 0;
    for (const one of texts) {
      if (index > 0) {
        // The separator must keep the previous event from absorbing lines of this text.
        const separator = typeof one !== 'string' || startsEvent(one) ? blankLine : '\n--\n';
        strings.push(separator);
        length += separator.length;
      }
      if (typeof one === 'string') {
        starts[index++] = length;
        strings.push(one);
        length += one.length;
        if (length - joined.length >= joinedLength) flush();
      } else {
        setShifted(starts, index, one.starts, length);
        index += one.starts.length;
        flush();
        joined.add(one.text);
        length = joined.length;
      }
    }
    flush();
    this.bytes = new ChainedBytes(joined);
    // The scanner leaves an event without a line end to the decoder, which is far slower.
    const last = texts.at(-1) ?? '';
    const isWhole =
      typeof last === 'object' || (last.startsWith('Time') && /[\w)]/.test(last.slice(-1)));
    const scanned = isWhole ? new ChainedBytes(joined.followedBy('\n')) : this.bytes;
    this.log = new AuditLog(joined, indexBytes(scanned, length + Number(isWhole), { series }));
  }

  /** Whether each text is one event. */
  get isOneToOne(): boolean {
    return (
      this.count === this.log.length && this.starts.every((_, row) => this.textIndexOf(row) === row)
    );
  }

  /** The index of the text that contains a row's event. */
  textIndexOf(row: number): number {
    const start = this.log.table.start(row);
    // Usually each text is one event.
    return this.starts[row] === start ? row : lastAtOrBefore(this.starts, start);
  }
}

function setShifted(to: Float64Array, at: number, from: ArrayLike<number>, by: number): void {
  for (let index = 0; index < from.length; index++) to[at + index] = (from[index] ?? 0) + by;
}

/** Copies the parts that are bytes already, and encodes the others. */
class ChainedBytes extends TextBytes {
  constructor(private readonly chain: ChainedText) {
    super(chain);
  }

  override fill(target: Uint8Array, offset: number): number {
    let filled = 0;
    this.chain.eachPart(offset, offset + target.length, (part, from) => {
      const bytes = part instanceof AsciiBytes ? new MemoryBytes(part.bytes) : new TextBytes(part);
      filled += bytes.fill(target.subarray(filled), offset + filled - from);
    });
    return filled;
  }
}

const eventBeginning = /Time|\{/y;

/** Whether a text starts with the first line of an event. */
export function startsEvent(text: string): boolean {
  if (text.startsWith('Time')) return true;
  eventBeginning.lastIndex = contentStart(text, 0, lineEnd(text, 0));
  return eventBeginning.test(text);
}

/**
 * Concatenates logs without copying columns or text. The result may exceed the maximum string
 * length.
 */
export class JoinedLogs {
  private readonly text = new ChainedText();
  /** Grows with each `add`. */
  readonly log = new AuditLog(this.text, new EventTable());
  private last: AuditLog | undefined;
  private line = 0;

  add(log: AuditLog): void {
    if (this.last !== undefined) this.end(this.last);
    this.log.table.addMoved(log.table, this.text.length, this.line);
    this.text.add(log.content);
    this.last = log;
  }

  private end({ content, table }: AuditLog): void {
    const last = table.length - 1;
    const rest = content.slice(table.start(last));
    const separator = rest.endsWith('\n') ? '' : blankLine;
    this.text.add(separator);
    this.line += table.line(last) + countLineEnds(rest, 0, rest.length) + separator.length;
  }
}

export function joinLogs(logs: readonly AuditLog[]): AuditLog {
  const [first] = logs;
  if (first !== undefined && logs.length === 1) return first;
  const joined = new JoinedLogs();
  for (const log of logs) joined.add(log);
  return joined.log;
}
