import { findMatchEnd, matchAt } from '../../text/matchAt';
import { findLine, isEventStart, knownLabel, lineEnd } from '../../syntax/fieldLine';
import type { Container } from '../container';
import { decodeByteText } from '../../syntax/byteText';
import { escapedEvent } from '../records/escapedEvents';
import { RecordReader } from '../records/recordReader';
import {
  findOriginInCells,
  insightsPointer,
  insightsTime,
  type RecordOrigin,
  mergeOrigins,
} from '../fields/recordOrigin';
import { findClusterId } from '../../syntax/streamNames';

/**
 * `aws logs get-log-events` and `filter-log-events` with `--output text`. Members are tab-separated
 * and sorted by name, so the multi-line message is in the middle of its row. With `--query`, the
 * message can be in any column and the leading `EVENTS` may be absent. The values of a Logs Insights
 * result are such rows too.
 * Source: aws-cli, awscli/text.py, awscli/formatter.py.
 */
export const awsCliText: Container = {
  name: 'aws-cli-text',
  isText: false,
  recognises: ({ text, isJson }) =>
    isJson ? countColumnsAfter(text, 0) > 0 : beginsWithRecord(text),
  unwrap: (sink, options) => new CliTextRecords(sink, options),
};

/** Every row has a time, an id, a stream or a pointer beside a tab. */
const anyColumn = new RegExp(
  String.raw`\t(?:(?<=\d{12}\t)|\d{13}|hsm-|cluster-|${insightsPointer})`,
);

/** `@timestamp` and `@log` have colons. Without a pointer after them, the row is a spreadsheet's. */
const insightsColumn = String.raw`(?:${insightsTime}|\d{12}:\S{1,512})(?=.{0,1024}\t${insightsPointer})`;
const columnAfter = String.raw`\t(?:${insightsColumn}|[^\s:{]{1,512})`;

/** Whether the first event is inside a row of CLI output, or the text is an empty page. */
function beginsWithRecord(text: string): boolean {
  if (/^[SNbf]/.test(text) && text.replace(metadataRows, '').trim() === '') return true;
  if (!anyColumn.test(text)) return false;
  const isRecord = (at: number): boolean => recordAt(text, at) !== undefined;
  const first = findLine(text, (_, at, end) => isRecord(at) || isEventStart(text, at, end));
  if (first === undefined) return false;
  // A stream name with no other column is a line prefix, which the reader of raw logs handles.
  const message = recordAt(text, first)?.message ?? first;
  return /\d{12}\t/.test(text.slice(first, message)) || countColumnsAfter(text, message) > 0;
}

/** Whether more input could still add columns after the first event. */
export function mayGetColumns(text: string, isJson: boolean): boolean {
  const first = isJson ? 0 : findLine(text, isEventStart);
  if (first === undefined || (!isJson && lineEnd(text, first) === text.length)) return true;
  return beginsMessage(text, first) && nextMessage(text, first) === undefined;
}

/** Terminals and editors leave trailing spaces on copied lines, and some tools add a second CR. */
const lineEndAhead = '(?=[ \\r]{0,512}(?:\\n|$))';

/** The timestamp column after a message. A truncated file may have only some of its digits. */
const rowEnd = new RegExp(`\\t(\\d{12,13})${lineEndAhead}`, 'g');
const rowEndCut = /[ \t\r\n]*\t\d{0,13}$/;

/** Rows that are not events: page tokens and searched streams. */
const metadataRows =
  /^(?:(?:SEARCHEDLOGSTREAMS|NEXTTOKEN)\t.*|[bf]\/\d+(?:\/s)?\t[bf]\/\d+(?:\/s)?) {0,512}\r{0,2}(?:\n|$)/gm;

/** `get-log-events` prints its tokens before its events. */
const pageStart = /^(b\/\S+)\t(f\/\S+)/gm;

/** The AWS CLI ends with this row if it has stopped before the last page. */
const tokenRow = /^NEXTTOKEN\t(?!None\b)\S/m;

/** With `--no-paginate`, `filter-log-events` prints its token first, without a label. A heading is no token. */
const bareToken = /^(?!.*(?:hsm|cluster)-)(?=.*[a-z])\w[\w+/=.-]{15,}\r?\nEVENTS\t\d+\t\d+\t/;

/** Streams events out of AWS CLI text output, one record at a time. */
class CliTextRecords extends RecordReader {
  /** Number of columns after a message that starts its row, taken from the first such row. */
  private trailingColumns: number | undefined;
  private page: { readonly firstRecord: number; tokens?: readonly string[] } = { firstRecord: 0 };
  private hasBareToken = false;
  private readonly templates = this.newTemplates((sink, options): RecordReader => {
    const records = new CliTextRecords(sink, options);
    records.trailingColumns = this.trailingColumns;
    return records;
  }, true);

  protected override read(ended: boolean): number {
    const { text } = this.window;
    const lines = this.completeLines(ended);
    for (let start = this.emitMatching(this.templates, 0); ;) {
      const record = this.recordAt(text, start);
      const isNext = (_: string, at: number): boolean => !!this.recordAt(text, at, record);
      const next = findLine(lines, isNext, lineEnd(text, record?.message ?? start) + 1);
      if (next === undefined && !ended) return start;
      const end = next ?? text.length;
      const isLast = next === undefined && !this.isFull;
      if (record === undefined) this.emitHeading(start, end);
      else if (record.isMessageFirst === true) this.emitMessageFirst(start, end, isLast);
      else this.emitRow(record, end, isLast);
      if (isLast && record?.isRow === false) this.page.tokens ??= [];
      if (isLast) this.endPage(this.hasBareToken || tokenRow.test(text.slice(start)));
      if (next === undefined) return end;
      start = this.emitMatching(this.templates, next, start);
    }
  }

  private endPage(hasToken = false): void {
    const stop = hasToken ? 'token' : undefined;
    const { firstRecord, tokens } = this.page;
    this.sink.page?.({ stop, rows: this.output.record - firstRecord, tokens });
  }

  /** @param open the record that the line may belong to */
  private recordAt(text: string, at: number, open?: RecordStart): RecordStart | undefined {
    const row = recordAt(text, at);
    if (row !== undefined || open?.isRow === true || !beginsMessage(text, at)) return row;
    return { message: at, stream: undefined, isRow: false, isMessageFirst: true };
  }

  /** Emits a row with columns before its message. */
  private emitRow(record: RecordStart, end: number, isLast: boolean): void {
    const start = record.message;
    const row = this.window.text.slice(start, end);
    const queried = record.isRow ? undefined : findColumnsAfter(row);
    const found = queried ?? [...row.matchAll(rowEnd)].at(-1);
    const { stream, isGuess } = mergeOrigins(
      record,
      queried && findOriginInCells(queried[0].trim().split('\t')),
    );
    const isCut = isLast && found === undefined && record.isRow;
    const name = stream && decodeByteText(stream);
    const message = row.slice(0, found?.index ?? messageLength(row, isCut));
    this.emitMessage(start, message, { stream: name, isGuess, cluster: findClusterId(name) });
    if (found !== undefined) this.emitOther(start + found.index + found[0].length, end);
    else if (isCut) this.reportDamage('cut', end, end);
  }

  /** Emits a row that starts with its message. */
  private emitMessageFirst(start: number, end: number, isLast: boolean): void {
    const row = this.window.text.slice(start, end);
    const columns = (this.trailingColumns ??= countColumnsAfter(row, 0));
    const found = columns === 0 ? undefined : [...row.matchAll(wordsAtLineEnd(columns))].at(-1);
    const words = decodeByteText(found?.[0].trim() ?? '').split('\t');
    this.emitMessage(start, row.slice(0, found?.index), findOriginInCells(words));
    if (found !== undefined) this.emitOther(start + found.index + found[0].length, end);
    else if (isLast && columns > 0) this.reportDamage('cut', end, end);
  }

  private emitMessage(start: number, message: string, origin: RecordOrigin): void {
    const end = start + message.trimEnd().length;
    this.output.message(this.window.decode(start, end), this.locate(start, end), origin);
  }

  private emitHeading(start: number, end: number): void {
    if (bareToken.test(this.window.text.slice(start))) this.hasBareToken = true;
    else this.emitOther(start, end);
  }

  /** Reports text outside any record. */
  private emitOther(from: number, to: number): void {
    const { text } = this.window;
    for (const [, ...tokens] of text.slice(from, to).matchAll(pageStart)) {
      if (this.page.tokens !== undefined || this.output.record > 0) this.endPage();
      this.page = { firstRecord: this.output.record, tokens };
    }
    const other = text.slice(from, to).replace(metadataRows, (line) => ' '.repeat(line.length));
    const end = from + other.trimEnd().length;
    const start = to - other.trimStart().length;
    if (end > start) {
      this.output.foreign(this.window.decode(start, end), end - start, this.locate(start, end), {
        mayHaveLabels: true,
      });
    }
  }
}

function wordsAtLineEnd(least: number, most = least): RegExp {
  return new RegExp(`(?<![: \\t])(?:${columnAfter}){${least},${most}}${lineEndAhead}`, 'g');
}

/** Length of the message in a row that has no timestamp column. */
function messageLength(row: string, isCut: boolean): number {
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
const messageStart = new RegExp(
  String.raw`Time[ \t]*:[ \t]*\d\d/|\{\s*"(?:object_handle|op_code)"|${escapedEvent}`,
  'y',
);

/** Columns after a message. At least one must be a time, an id, a stream or a pointer. */
const wordsAtEnd = wordsAtLineEnd(1, 4);
const wordOfRecord = new RegExp(
  String.raw`\t(?:1\d{12}|\d{50,64}|(?:hsm|cluster)-[0-9a-zA-Z]{6,20}|${insightsTime}|${insightsPointer})(?=\t|$)`,
);

/** Columns that `--query` put before a message. */
const queriedStart = new RegExp(
  String.raw`((?:(?:${insightsTime}|\S{1,512})\t){1,4})(?:\r?\n)?(?=Time[ \t]*:[ \t]*\d\d/|\{\s{0,16}"|${escapedEvent})`,
  'y',
);

/** A CloudWatch Logs timestamp in Unix ms. */
const milliseconds = /^\d{12,13}$/;

interface RecordStart extends RecordOrigin {
  /** Offset of the message. */
  readonly message: number;
  /** True for an `EVENTS` row, which always ends with a timestamp. */
  readonly isRow: boolean;
  /** Whether the message is the first column. */
  readonly isMessageFirst?: boolean;
}

/** Parses the start of a record on the line at `start`, if there is one. */
function recordAt(text: string, start: number): RecordStart | undefined {
  const row = matchAt(rowStart, text, start);
  if (row !== undefined) return { message: rowStart.lastIndex, stream: row[1], isRow: true };
  const words = matchAt(queriedStart, text, start)?.[1]?.split('\t').slice(0, -1) ?? [];
  if (!words.some((word) => milliseconds.test(word) || wordOfRecord.test(`\t${word}`)))
    return undefined;
  return { message: queriedStart.lastIndex, ...findOriginInCells(words), isRow: false };
}

/** Parses the first line of a row. If the timestamp is on a later line, uses the time before the message. */
export function parseAwsCliRow(
  line: string,
): Record<'message' | 'stream' | 'time', string | undefined> | undefined {
  const record = line.includes('\t') ? recordAt(line, 0) : undefined;
  if (record === undefined) return undefined;
  const [columns, rest] = [line.slice(0, record.message).split('\t'), line.slice(record.message)];
  const end = [...rest.matchAll(rowEnd)].at(-1);
  const time = end?.[1] ?? columns.findLast((word) => milliseconds.test(word));
  return { message: rest.slice(0, end?.index), stream: record.stream, time };
}

/** Counts the columns after the message at `start`; 0 if no message starts there. */
function countColumnsAfter(text: string, start: number): number {
  if (!beginsMessage(text, start)) return 0;
  const message = text.slice(start, nextMessage(text, start));
  return findColumnsAfter(message)?.[0].match(/\t/g)?.length ?? 0;
}

function findColumnsAfter(message: string): RegExpExecArray | undefined {
  // If another field follows, these are part of a value: a user name can contain anything.
  return [...message.matchAll(wordsAtEnd)].find(
    ({ 0: words, index }) =>
      wordOfRecord.test(words) && !isField(message, message.indexOf('\n', index) + 1),
  );
}

function isField(text: string, at: number): boolean {
  return at > 0 && (knownLabel(text, at) ?? 'time') !== 'time';
}

/** Offset of the next line that starts a message. */
function nextMessage(text: string, start: number): number | undefined {
  return findLine(text, beginsMessage, lineEnd(text, start) + 1);
}

/** Whether an event starts exactly at `at`. */
function beginsMessage(text: string, at: number): boolean {
  return findMatchEnd(messageStart, text, at) >= 0;
}
