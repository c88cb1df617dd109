/**
 * Unwraps a client log one line at a time. The readers of `containers/` rebuild text, but a client's row must stay a
 * range of the file: it is matched as bytes, reread on demand and hovered. So only their parsers for CSV and the AWS
 * CLI's rows are used, and JSON is scanned for string members, which works on a part of a document.
 */
import { isHeader } from '../../containers/csv/columns';
import { parseCsvRows } from '../../containers/csv/csvRecord';
import { insightsTime } from '../../containers/fields/recordOrigin';
import { leafText, tryParseJson } from '../../containers/json/parsedJson';
import { parseAwsCliRow } from '../../containers/text/awsCliText';
import { isAnswerJson } from './cliAnswers';
import { hasClientMark, looksLikeClientLog, withoutDecoration } from './looksLikeClientLog';

/** A line as the client or the application wrote it. */
export interface PrintedRecord {
  readonly text: string;
  /** The level that its JSON record has beside it. */
  readonly level?: string | undefined;
}

/** A record with its column range in the line of the file. */
export interface WrappedRecord extends PrintedRecord {
  readonly start: number;
  readonly end: number;
  /** Whether it is in the same JSON record as the one before, but in a later member. */
  readonly isSibling?: boolean;
}

/** A JSON record, or one member of an indented JSON document. */
const jsonStart = /^[\s[,]*(?:\{\s*)?"[^"]{1,64}"\s*:/;
/** A string member, possibly truncated. Logs Insights uses field and value pairs instead. */
const jsonMember =
  /"([\w@.-]{1,64})"\s*(?:,\s*"value"\s*)?:\s*"(?!@message",)([^"\\]*(?:\\.[^"\\]*)*)/g;
/** The members in which container runtimes, CloudWatch Logs and journalctl store a line. */
const messageName = /^(?:log|@?message|MESSAGE)$/;
const levelMember = /"(?:level|levelname|severity|log\.level|@l)": ?"?\w{1,12}/gi;
/** Between two records of a JSON document on one line. */
const nextElement = /[}\]]\s*,?\s*[{[]/;
/** A row of a CSV file from the CloudWatch console begins with its time. */
const csvStart = new RegExp(String.raw`^(?:\d{13}|${insightsTime}),`);
/** The rest of a row whose message ends with a newline. */
const csvRowEnd = /^"(?:,|\r?$)/;
/** A row that is copied from a table of the ECS console: a local time, a record of the SDK and the container. */
const tableRow =
  /^\d{1,2}\/\d{1,2}\/\d{4}, [^|\t]{7,32}(?: \| |\t)(.{0,80} ThreadId\(.*?)(?:(?: \| |\t)[\w.-]{1,128}){0,2}$/;
const header =
  /\d{4}-\d\d-\d\dT[\d:.+Z-]{9,24} +(?:[A-Z]{4,5} +\[\d{1,10}\] ThreadId\(|liquidSecurity [A-Z]{3}: )/g;

/**
 * The records in a line of a file, without colours, no-break spaces and the JSON, CSV or AWS CLI row around them.
 * There are several if a wrapper holds several, or if two processes wrote at once.
 */
export function unwrapRecords(line: string): readonly WrappedRecord[] {
  const plain = withoutDecoration(line.endsWith('\r') ? line.slice(0, -1) : line);
  const messages = jsonStart.test(plain) ? findJsonMessages(plain) : findRowMessages(plain);
  if (messages.length === 0) return splitMergedRecords(plain);
  const records: WrappedRecord[] = [];
  // A document on one line has the levels of many records.
  const levels = plain.match(levelMember);
  const level = levels?.length === 1 ? /\w+$/.exec(levels[0])?.[0] : undefined;
  for (const [index, { text: message, start, end }] of messages.entries()) {
    const before = messages[index - 1];
    const isSibling = before !== undefined && !nextElement.test(plain.slice(before.end, start));
    // A message may have several lines, each of which may be nested JSON, as FireLens forwards it.
    for (const part of message.match(/[^\r\n]+/g) ?? []) {
      const inner = jsonStart.test(part)
        ? unwrapRecords(part)
        : splitMergedRecords(withoutDecoration(part));
      for (const one of inner)
        records.push({
          text: one.text,
          level: one.level ?? (records.length === 0 ? level : undefined),
          start,
          end,
          isSibling: isSibling || one.isSibling === true,
        });
    }
  }
  return records;
}

/** Whether a container runtime has split a line, so that it continues in the next. */
export function isLineFragment(line: string): boolean {
  if (line.length > 1 << 14 && line.startsWith('{"log":"')) return !line.includes('\\n","stream":');
  return /^\S+\sstd\w{3}\sP\s/.test(line);
}

/** Joins the fragments of a split line; undefined unless all are from one stream. */
export function joinLineFragments(lines: readonly string[]): string | undefined {
  const streams = new Set(
    lines.map((line) => /^\S+\s(std\w{3})\s[PF]\s|"stream":"(\w+)"/.exec(line)?.slice(1).join()),
  );
  if (streams.size > 1 || streams.has(undefined)) return undefined;
  return lines.reduce(
    (all, line) =>
      all.replace(/","stream":"\w+".*\r?$|\r$/, '').replace(/(?<=^\S+\s\w+\s)P/, 'F') +
      line.replace(/^\S+\sstd\w{3}\s[PF]\s|^\{"log":"/, ''),
  );
}

/** Whether a line is a JSON record, or one member of an indented JSON document. */
export function isJsonLine(line: string): boolean {
  return jsonStart.test(line);
}

function findJsonMessages(line: string): readonly WrappedRecord[] {
  if (isAnswerJson(line)) return [];
  const messages: WrappedRecord[] = [];
  for (let found = jsonMember.exec(line); found !== null; found = jsonMember.exec(line)) {
    const { 1: name = '', 2: escaped = '' } = found;
    // Go's loggers put the reason in another member, so a `msg` that is not known needs its whole record.
    const isRead = name === 'msg' ? hasClientMark : looksLikeClientLog;
    if (!messageName.test(name) && !isRead(escaped)) continue;
    const end = jsonMember.lastIndex;
    // Text with an invalid escape is shown as it is.
    const text = escaped.includes('\\') ? leafText(tryParseJson(`"${escaped}"`)) : undefined;
    messages.push({ text: text ?? escaped, start: end - escaped.length, end });
  }
  return messages;
}

function cellsOf(line: string): readonly string[] {
  const [row] = parseCsvRows(line, ',');
  return row?.cells ?? [];
}

/** The cells after the time in a row of CSV; none for any other line. */
export function csvCells(line: string): readonly string[] {
  return csvStart.test(line) ? cellsOf(line).slice(1) : [];
}

function findRowMessages(line: string): readonly WrappedRecord[] {
  const cells = csvCells(line);
  const quoted = cells.find((cell) => cell && line.includes(`,"${cell.replaceAll('"', '""')}`));
  const text =
    quoted ??
    cells.find(looksLikeClientLog) ??
    parseAwsCliRow(line)?.message ??
    tableRow.exec(line)?.[1];
  return text === undefined ? [] : [{ text, start: 0, end: line.length }];
}

function splitMergedRecords(line: string): readonly WrappedRecord[] {
  const records: WrappedRecord[] = [];
  let start = 0;
  // The search for a header is slow, and most lines of an application have none.
  header.lastIndex =
    line.includes('ThreadId(') || line.includes('liquidSecurity') ? 1 : line.length;
  for (let found = header.exec(line); found !== null; found = header.exec(line)) {
    const text = line.slice(start, found.index);
    // Other text before the first header is a prefix, such as the journal's.
    if (start === 0 && !looksLikeClientLog(text)) continue;
    records.push({ text, start, end: found.index });
    start = found.index;
  }
  records.push({ text: line.slice(start), start, end: line.length });
  return records;
}

/** Whether a text begins as a CSV file from the CloudWatch console. */
export function isCsvExport(head: string): boolean {
  return csvStart.test(head) || isCsvHeader(head.slice(0, 1024));
}

/** Whether a line of a CSV export has no message. */
export function isCsvStructure(line: string): boolean {
  return csvRowEnd.test(line) || isCsvHeader(line);
}

function isCsvHeader(text: string): boolean {
  return /^\ufeff?"?@?timestamp"?,/.test(text) && isHeader(cellsOf(text));
}

/** What may be copied with a document: its command, a comment or a Markdown fence. */
const exportStart =
  /^(?:(?:```|\/\/|#|.{0,200}\baws .{0,200}\blogs ).*[\r\n]+){0,3}\s*[[{][ \t]*[\r\n]/;

/** Whether a text begins as indented JSON from CloudWatch Logs or Logs Insights. */
export function isIndentedExport(head: string): boolean {
  return exportStart.test(head) && /"(?:events|logEvents|ingestionTime|@message)"/.test(head);
}

/** A line of an indented export, ready for `unwrapRecords`; empty if it has only brackets, times or ids. */
export function exportedLine(line: string, previous: string): string {
  if (previous.trimEnd().endsWith('"@message",')) return exportedMessage(line);
  const isStructure = /^\s*(?:[[\]{},]+\s*$|"(?!@?message"|log")[^"]*":)/.test(line);
  return isStructure && !looksLikeClientLog(line) ? '' : line;
}

/** A line of an indented export as a member, if it has the time of an event. */
export function exportedTime(line: string, previous: string): string | undefined {
  if (previous.trimEnd().endsWith('"@timestamp",')) return line.replace('"value"', '"@timestamp"');
  return /^\s*"@?timestamp":/i.test(line) ? line : undefined;
}

/** Whether an indented export has the time of an event before or after its message. */
export function exportOrder(head: string): 'before' | 'after' | undefined {
  const time = head.search(/^\s*(?:"field": *)?"@?timestamp"/im);
  if (time < 0) return undefined;
  return /"@?message"/i.test(head.slice(0, time)) ? 'after' : 'before';
}

/** Like `exportedLine`, for a line known to hold a message. */
export function exportedMessage(line: string): string {
  return line.replace(/^(\s*)"value"/, '$1"message"');
}

/** Logs Insights prints the name of a field on one line and its value on the next. */
export function dependsOnNeighbour(line: string): boolean {
  return (
    /"@(?:message|timestamp)",/.test(line) ||
    (line.includes('"value"') && !looksLikeClientLog(line))
  );
}
