import { lineEnd, newFieldLine, readLine } from '../../text/fieldLine';
import { streamAmong } from '../streamNames';

/** Terminals and editors leave trailing spaces on copied lines, and some tools add a second CR. */
export const lineEndAhead = '(?=[ \\r]{0,512}(?:\\n|$))';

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

export interface RecordStart {
  /** Offset of the message. */
  readonly message: number;
  readonly stream: string | undefined;
  /** True for an `EVENTS` row, which always ends with a timestamp. */
  readonly isRow: boolean;
  /** Whether the message is the first column. */
  readonly isFirst?: boolean;
}

/** Parses the start of a record on the line at `start`, if there is one. */
export function recordAt(text: string, start: number): RecordStart | undefined {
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
export function wordsBehind(text: string, start: number): number {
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
export function isOpenMessage(text: string, start: number): boolean {
  return beginsMessage(text, start) && nextMessage(text, start) === undefined;
}

/** Offset of the next line that starts a message. */
function nextMessage(text: string, start: number): number | undefined {
  let at = text.indexOf('\n', start) + 1;
  while (at > 0 && !beginsMessage(text, at)) at = text.indexOf('\n', at) + 1;
  return at === 0 ? undefined : at;
}

/** Whether an event starts exactly at `at`. */
export function beginsMessage(text: string, at: number): boolean {
  messageStart.lastIndex = at;
  return messageStart.test(text);
}
