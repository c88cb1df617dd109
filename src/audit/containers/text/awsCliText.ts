import { isEventStart, lineEnd, newFieldLine, readLine } from '../../text/fieldLine';
import type { Container, ContainerSink, UnwrapOptions } from '../container';
import { textOfBytes } from '../records/byteText';
import { WindowedRecords, type WindowText } from '../records/windowedRecords';
import { clusterIn, streamAmong } from '../streamNames';

/**
 * `aws logs get-log-events` and `filter-log-events` with `--output text`. Members are tab-separated
 * and sorted by name, so the multi-line message is in the middle of its row. With `--query`, the
 * message can be in any column and the leading `EVENTS` may be absent.
 * Source: aws-cli, awscli/text.py, awscli/formatter.py.
 */
export const awsCliText: Container = {
  name: 'aws-cli-text',
  isText: false,
  recognises: ({ text, isJson }) => (isJson ? columnsAfter(text, 0) > 0 : beginsWithRecord(text)),
  unwrap: (sink, options) => new CliTextRecords(sink, options),
};

/** Every row has a time, an id or a stream beside a tab. */
const anyColumn = /\t(?:(?<=\d{12}\t)|\d{13}|hsm-|cluster-)/;

/** Whether the first event is inside a row of CLI output. */
function beginsWithRecord(text: string): boolean {
  if (!anyColumn.test(text)) return false;
  for (let at = 0; at < text.length;) {
    if (recordAt(text, at) !== undefined) return true;
    const end = lineEnd(text, at);
    if (isEventStart(text, at, end)) return columnsAfter(text, at) > 0;
    at = end + 1;
  }
  return false;
}

/** Whether more input could still add columns after the first event. */
export function mayGetColumns(text: string, isJson: boolean): boolean {
  if (isJson) return isOpenMessage(text, 0);
  for (let at = 0; at < text.length;) {
    const end = lineEnd(text, at);
    if (end === text.length) return true;
    if (isEventStart(text, at, end)) return isOpenMessage(text, at);
    at = end + 1;
  }
  return true;
}

/** In bytes. A record holds one event of at most 1 MiB. */
const maxRecordLength = 4 << 20;

/** Terminals and editors leave trailing spaces on copied lines, and some tools add a second CR. */
const lineEndAhead = '(?=[ \\r]{0,512}(?:\\n|$))';

/** The timestamp column after a message. A truncated file may have only some of its digits. */
const rowEnd = new RegExp(`\\t(\\d{12,13})${lineEndAhead}`, 'g');
const rowEndCut = /[ \t\r\n]*\t\d{0,13}$/;

/** Rows that are not events: page tokens and searched streams. */
const metadataRows =
  /^(?:(?:SEARCHEDLOGSTREAMS|NEXTTOKEN)\t.*|[bf]\/\d+(?:\/s)?\t[bf]\/\d+(?:\/s)?) {0,512}\r{0,2}(?:\n|$)/gm;

/** Streams events out of AWS CLI text output, one record at a time. */
class CliTextRecords extends WindowedRecords {
  /** Number of columns after a message that starts its row, taken from the first such row. */
  private trailingColumns: number | undefined;

  constructor(sink: ContainerSink, options: UnwrapOptions) {
    super(sink, options, maxRecordLength);
  }

  protected override read(ended: boolean): void {
    const seen = this.window.peek();
    const { text, placeOf } = seen;
    let start = 0;
    let record = this.recordAt(text, 0);
    for (let at = text.indexOf('\n') + 1; at > 0; at = text.indexOf('\n', at) + 1) {
      // An incomplete line cannot be classified yet.
      if (!ended && !text.includes('\n', at)) break;
      const next = this.recordAt(text, at, record);
      if (next === undefined) continue;
      this.emit(seen, start, at, record, false);
      start = at;
      record = next;
    }
    const isTooLong = !ended && text.length - start >= maxRecordLength;
    if (isTooLong) {
      this.sink.note({ kind: 'damaged', place: placeOf(start, text.length), damage: 'long' });
    }
    if (ended || isTooLong) {
      this.emit(seen, start, text.length, record, ended);
      start = text.length;
    }
    this.window.drop(start);
  }

  /** @param open the record that the line may belong to */
  private recordAt(text: string, at: number, open?: RecordStart): RecordStart | undefined {
    const row = recordAt(text, at);
    if (row !== undefined || open?.isRow === true || !beginsMessage(text, at)) return row;
    return { message: at, stream: undefined, isRow: false, isFirst: true };
  }

  private emit(
    seen: WindowText,
    start: number,
    end: number,
    record: RecordStart | undefined,
    isLast: boolean,
  ): void {
    if (record === undefined) {
      this.emitOther(seen, start, end);
      return;
    }
    if (record.isFirst === true) {
      this.emitMessageFirst(seen, record.message, end, isLast);
      return;
    }
    const { bytes, text, placeOf } = seen;
    const row = text.slice(record.message, end);
    const own = [...row.matchAll(rowEnd)].at(-1);
    const isCut = isLast && own === undefined && record.isRow;
    const length = own?.index ?? lengthOf(row, isCut);
    const stop = record.message + row.slice(0, length).trimEnd().length;
    const stream = record.stream && textOfBytes(record.stream);
    this.output.message(bytes.decode(record.message, stop), placeOf(record.message, stop), {
      stream,
      cluster: clusterIn(stream),
    });
    if (own !== undefined) this.emitOther(seen, record.message + own.index + own[0].length, end);
    if (isCut) this.sink.note({ kind: 'damaged', place: placeOf(end, end), damage: 'cut' });
  }

  /** Emits a row that starts with its message. */
  private emitMessageFirst(seen: WindowText, start: number, end: number, isLast: boolean): void {
    const { bytes, text, placeOf } = seen;
    this.trailingColumns ??= columnsAfter(text.slice(0, end), start);
    const row = text.slice(start, end);
    const found =
      this.trailingColumns === 0
        ? undefined
        : [...row.matchAll(wordsAtLineEnd(this.trailingColumns))].at(-1);
    const words = textOfBytes(found?.[0].trim() ?? '').split('\t');
    const stop = start + row.slice(0, found?.index).trimEnd().length;
    this.output.message(bytes.decode(start, stop), placeOf(start, stop), {
      stream: streamAmong(words),
      cluster: words.map(clusterIn).find((name) => name !== undefined),
    });
    if (found !== undefined) this.emitOther(seen, start + found.index + found[0].length, end);
    else if (isLast && this.trailingColumns > 0) {
      this.sink.note({ kind: 'damaged', place: placeOf(end, end), damage: 'cut' });
    }
  }

  /** Reports text outside any record. */
  private emitOther({ bytes, text, placeOf }: WindowText, from: number, to: number): void {
    const other = text.slice(from, to).replace(metadataRows, (line) => ' '.repeat(line.length));
    const end = from + other.trimEnd().length;
    const start = to - other.trimStart().length;
    if (end > start) {
      this.output.foreign(bytes.decode(start, end), end - start, placeOf(start, end));
    }
  }
}

function wordsAtLineEnd(count: number): RegExp {
  return new RegExp(`(?<![: \\t])(?:\\t[^\\s:]{1,512}){${count}}${lineEndAhead}`, 'g');
}

/** Length of the message in a row that has no timestamp column. */
function lengthOf(row: string, isCut: boolean): number {
  if (isCut) return row.replace(rowEndCut, '').length;
  const metadataAt = row.search(metadataRows);
  return metadataAt < 0 ? row.length : metadataAt;
}

/**
 * Columns before the message: ingestion time (`get-log-events`), or event id, ingestion time and
 * stream (`filter-log-events`).
 */
const rowStart = /EVENTS\t(?:\d{1,64}\t\d{12,13}\t([^\t\r\n]{1,512})\t|\d{12,13}\t)/y;

/** The start of an event in the first column. */
const messageStart = /Time[ \t]*:[ \t]*\d\d\/|\{\s*"(?:object_handle|op_code)"/y;

/** Columns after a message. At least one must be a time, an id or a stream. */
const wordsAtEnd = new RegExp(`(?<![: \\t])(?:\\t[^\\s:]{1,512}){1,4}${lineEndAhead}`, 'g');
const wordOfRecord = /\t(?:1\d{12}|\d{50,64}|(?:hsm|cluster)-[0-9a-zA-Z]{6,20})(?=\t|$)/;

/** Columns that `--query` put before a message. */
const queriedStart = /((?:[^\s]{1,512}\t){1,4})(?=Time[ \t]*:[ \t]*\d\d\/|\{\s{0,16}")/y;

/** A CloudWatch Logs timestamp in Unix ms. */
const milliseconds = /^\d{12,13}$/;

interface RecordStart {
  /** Offset of the message. */
  readonly message: number;
  readonly stream: string | undefined;
  /** True for an `EVENTS` row, which always ends with a timestamp. */
  readonly isRow: boolean;
  /** Whether the message is the first column. */
  readonly isFirst?: boolean;
}

/** Parses the start of a record on the line at `start`, if there is one. */
function recordAt(text: string, start: number): RecordStart | undefined {
  rowStart.lastIndex = start;
  const row = rowStart.exec(text);
  if (row !== null) {
    const message = rowStart.lastIndex;
    return { message, stream: row[1], isRow: true };
  }
  queriedStart.lastIndex = start;
  const words = queriedStart.exec(text)?.[1]?.split('\t').slice(0, -1) ?? [];
  if (!words.some((word) => milliseconds.test(word))) return undefined;
  return {
    message: queriedStart.lastIndex,
    stream: streamAmong(words),
    isRow: false,
  };
}

/** Counts the columns after the message at `start`; 0 if no message starts there. */
function columnsAfter(text: string, start: number): number {
  if (!beginsMessage(text, start)) return 0;
  const message = text.slice(start, nextMessage(text, start));
  for (const { 0: words, index } of message.matchAll(wordsAtEnd)) {
    if (!wordOfRecord.test(words)) continue;
    // If another field follows, these are part of a value: a user name can contain anything.
    if (!isField(message, message.indexOf('\n', index) + 1)) return words.split('\t').length - 1;
  }
  return 0;
}

function isField(text: string, at: number): boolean {
  const isLabelled = at > 0 && readLine(text, at, lineEnd(text, at), line);
  return isLabelled && line.label !== undefined && line.label.id !== 'time';
}

const line = newFieldLine();

/** Whether the message at `start` runs to the end of the text. */
function isOpenMessage(text: string, start: number): boolean {
  return beginsMessage(text, start) && nextMessage(text, start) === undefined;
}

/** Offset of the next line that starts a message. */
function nextMessage(text: string, start: number): number | undefined {
  let at = text.indexOf('\n', start) + 1;
  while (at > 0 && !beginsMessage(text, at)) at = text.indexOf('\n', at) + 1;
  return at === 0 ? undefined : at;
}

/** Whether an event starts exactly at `at`. */
function beginsMessage(text: string, at: number): boolean {
  messageStart.lastIndex = at;
  return messageStart.test(text);
}
