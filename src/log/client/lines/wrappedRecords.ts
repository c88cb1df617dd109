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
import { maskSecrets } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import { isAnswerJson } from './cliAnswers';
import { findCopiedLines } from './copiedLines';
import { isErrorText } from './errorForms';
import { matchHeaderTime, stripHeaderTime } from './headerTime';
import { JsonLayout } from './jsonLayout';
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
  /** Whether its line of the file has a copy of some record, which is left out. */
  readonly hasCopy?: boolean;
}

/** A time in nanoseconds and a line, as Loki lists them. */
export const lokiEntry = String.raw`\["\d{19}", ?"`;
const lokiStart = new RegExp(`^${lokiEntry}`);
/** A JSON record, or one member of an indented JSON document. */
const jsonStart = new RegExp(String.raw`^[\s[,]*(?:\{\s*)?"[^"]{1,64}"\s*:|^${lokiEntry}`);
/** A string member, possibly truncated. Logs Insights uses field and value pairs instead. */
const jsonMember =
  /"([\w@.-]{1,64})"\s*(?:,\s*"value"\s*)?:\s*"(?!@message",)([^"\\]*(?:\\.[^"\\]*)*)/g;
/** The members in which container runtimes, CloudWatch Logs and journalctl store a line. */
const messageName = /^(?:log|@?message|MESSAGE)$/;
const levelMember = /"(?:level|levelname|severity|log\.level|@l)": ?"?\w{1,12}/gi;
const runtimeMember = /"(?:stream|source)": ?"std|"kubernetes":/;
const levelWord = /\b(?:TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?)\b|\blevel=/;
/** Any string, with the colon after a name. */
const jsonString = /"([^"\\]*(?:\\.[^"\\]*)*)"(\s*:)?/g;
/** A row of a CSV file from the CloudWatch console or from Kibana begins with its time. */
const csvStart = new RegExp(
  String.raw`^(?:\d{13}|${insightsTime}|"\w{3} \d\d?, \d{4} @ [\d:.]{8,18}"),`,
);
const columnName = /^\ufeff?"?[a-z@_][\w@. [\]()-]*"?$/i;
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
  const isJson = jsonStart.test(plain);
  const messages = isJson ? findJsonMessages(plain) : findRowMessages(plain);
  if (messages.length > 0) return unwrapMessages(plain, messages);
  return (isJson ? undefined : unwrapAfterPrefix(plain)) ?? splitMergedRecords(plain);
}

function unwrapMessages(
  line: string,
  messages: readonly WrappedRecord[],
): readonly WrappedRecord[] {
  // A document on one line has the levels of many records.
  const levels = line.match(levelMember);
  const level = levels?.length === 1 ? /\w+$/.exec(levels[0])?.[0] : undefined;
  const records: WrappedRecord[] = [];
  for (let from = 0, to = 1; from < messages.length; from = to++) {
    while (messages[to]?.isSibling === true) to++;
    const members = messages.slice(from, to).map(splitMessage);
    const copies = members.length > 1 ? findCopiedLines(members) : undefined;
    const kept = members.flat().filter((one) => copies?.has(one) !== true);
    for (const one of kept)
      records.push({
        text: one.text,
        level: one.level ?? (records.length === 0 ? level : undefined),
        start: one.start,
        end: one.end,
        isSibling: one.start !== kept[0]?.start || one.isSibling === true,
        hasCopy: (copies?.size ?? 0) > 0 || one.hasCopy === true,
      });
  }
  return records;
}

/** A message may have several lines, each of which may be nested JSON, as FireLens forwards it. */
function splitMessage({ text, start, end }: WrappedRecord): readonly WrappedRecord[] {
  return (text.match(/[^\r\n]+/g) ?? []).flatMap((part) => {
    const inner = jsonStart.test(part)
      ? unwrapRecords(part)
      : splitMergedRecords(withoutDecoration(part));
    return inner.map((one) => ({ ...one, start, end }));
  });
}

/**
 * The lines of a shipper's JSON record after a prefix, such as the time in an export to S3. An application may log JSON
 * too, so only a container's `log` or a copied line shows that it is a wrapper, and only after a prefix without a level.
 */
function unwrapAfterPrefix(line: string): readonly WrappedRecord[] | undefined {
  const at = /\}\]?\s*$/.test(line.slice(-8)) ? line.search(/\{ ?"/) : -1;
  if (at < 0) return undefined;
  // Padding keeps the columns.
  const json = line.slice(at).padStart(line.length);
  const records = unwrapMessages(json, findJsonMessages(json));
  const isContainer =
    /"log": ?"/.test(json) &&
    (runtimeMember.test(json) || !/"(?:msg|message|level|error)":/.test(json));
  if (records.length === 0 || !(isContainer || records.some(({ hasCopy }) => hasCopy)))
    return undefined;
  const prefix = line.slice(0, at);
  const isOwn = levelWord.test(prefix) || looksLikeClientLog(prefix) || isErrorText(prefix);
  return isOwn ? undefined : records;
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
  const isWholeMsg = line.includes('"rawmsg"') || /^\s*"msg"/.test(line);
  for (let found = jsonMember.exec(line); found !== null; found = jsonMember.exec(line)) {
    const { 1: name = '', 2: escaped = '' } = found;
    if (!isMessageMember(name, escaped, isWholeMsg)) continue;
    messages.push(readJsonString(escaped, jsonMember.lastIndex));
  }
  const isListed = messages.length === 0 && (isSearchResult(line) || lokiStart.test(line));
  const found = isListed ? findListedLines(line) : messages;
  if (found.length < 2) return found;
  const layout = new JsonLayout(line);
  const records = found.map(({ start }) => layout.recordAt(start));
  return found.map((one, at) => ({
    ...one,
    isSibling: one.isSibling ?? records[at] === records[at - 1],
  }));
}

/** @param isWholeMsg whether `msg` is rsyslog's, or has no other member on its line */
function isMessageMember(name: string, escaped: string, isWholeMsg: boolean): boolean {
  // Go's loggers put the reason in another member, so a `msg` that is not known needs its whole record.
  if (name === 'msg') return isWholeMsg || hasClientMark(escaped);
  if (messageName.test(name) || looksLikeClientLog(escaped)) return true;
  return /^(?:error|exception)\.message$/.test(name) && findClientMessage(escaped) !== undefined;
}

/** @param end its column after the last character */
function readJsonString(escaped: string, end: number): WrappedRecord {
  // Text with an invalid escape is shown as it is.
  const text = escaped.includes('\\') ? leafText(tryParseJson(`"${escaped}"`)) : undefined;
  return { text: text ?? escaped, start: end - escaped.length, end };
}

/** Whether a text begins as the answer of a search engine or of Loki, whose order the query has chosen. */
export function isSearchResult(head: string): boolean {
  const start = head.slice(0, 1024);
  return /^\s*\{/.test(start) && /"(?:hits"\s*:\s*[[{]|resultType"\s*:\s*"streams")/.test(start);
}

/** A search result may have its lines in arrays, which would otherwise be read as one long line. */
function findListedLines(line: string): readonly WrappedRecord[] {
  return [...line.matchAll(jsonString)].flatMap(({ 1: escaped = '', 2: colon, index }) => {
    if (colon !== undefined || !isListedLine(escaped)) return [];
    const record = readJsonString(escaped, index + 1 + escaped.length);
    return /,\s?$/.test(line.slice(index - 2, index)) ? { ...record, isSibling: false } : record;
  });
}

function isListedLine(escaped: string): boolean {
  const header = matchHeaderTime(escaped)?.[0];
  return (
    (header !== undefined && escaped.includes(' ', header.length)) || looksLikeClientLog(escaped)
  );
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
  const quoted = cells.filter((cell) => cell && line.includes(`,"${cell.replaceAll('"', '""')}`));
  // Kibana quotes ids and paths too.
  const spaced = cells.filter((cell) => cell.includes(' '));
  const text =
    (spaced.length > 1 ? spaced.find(looksLikeClientLog) : undefined) ??
    quoted.find((cell) => cell.includes(' ')) ??
    cells.find(looksLikeClientLog) ??
    quoted[0] ??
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

/** Whether a text begins as any CSV file: with the names of columns, or with a console's rows below a title. */
export function hasCells(head: string): boolean {
  const lines = head.slice(0, 4096).split(/\r?\n/, 8);
  const names = lines[0]?.split(',') ?? [];
  const hasNames = names.length > 1 && names.every((name) => columnName.test(name));
  return hasNames || lines.some((line) => csvStart.test(line));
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

/** The members that hold the time of a record. */
export const timeNames =
  '@?timestamp|time|ts|@t|asctime|date|datetime|timeMillis|epochSecond|__REALTIME_TIMESTAMP';
const timeLine = new RegExp(String.raw`^[ \t]*"(?:${timeNames})" ?: {0,2}"?\d{4}`, 'im');
const recordLine = /^[ \t]*"(?:@?message|MESSAGE|log|msg|_raw|timeUnixNano)" ?: {0,2}"/m;
/** A string that has a line of its own, because it is in an array. */
const listedString = /^\s*"[^"\\]*(?:\\.[^"\\]*)*",?\s*$/;

/** The line above a message in the results of Logs Insights. */
const messageField = /(?:"@message"|(?:^|"field" ?: {0,2})"log"),$/;
/** A member on a line of its own: its indentation, its name and the start of its text. */
const stringMember = /^(\s*)"([^"]{1,64})"(?= ?: {0,2}"([^"]*))/;
/** Only its name makes such a line an error, so it stays whole. */
const errorMember = /^\s*"(?:err|error(?:_?(?:msg|message))?|exception|reason)" ?: {0,2}"[^"]/i;
/** A string, possibly truncated. To look for its closing quote from each escaped one would take quadratic time. */
const openString = /"([^"\\]*(?:\\.[^"\\]*)*)"?/gs;
const maxQuoteDepth = 8;
/** OpenTelemetry calls the text of a message `stringValue`, and that of each attribute too. */
const bodyStart = /^\s*"body" ?: {0,2}\{\s*$/;
/** Where other loggers and stores keep a line. The rest of a record, such as a command line or a header, may be secret. */
const otherMessageName =
  /^(?:(?:short_|full_|localized|rendered)?message|text|textPayload|body|stringValue|line|_raw|event|@mt?)$/i;

/** Whether a text begins as indented JSON from CloudWatch Logs, Logs Insights, the journal or another store of logs. */
export function isIndentedExport(head: string): boolean {
  if (!exportStart.test(head)) return false;
  if (/"(?:events|logEvents|ingestionTime|@message)"/.test(head)) return true;
  const hasRecords = isSearchResult(head) || timeLine.test(head) || hasRecordLines(head);
  // An application may begin its log with a document, and the CloudHSM CLI answers with one.
  return hasRecords && !/^[^\s[\]{}]|"error_code": ?\d/m.test(head);
}

/** Whether a text has indented JSON with a message, possibly among other lines, as from `aws logs tail --format json`. */
export function hasRecordLines(head: string): boolean {
  return recordLine.test(head);
}

/** Whether a text is JSON or CSV whose records have times of their own, even in a form that is not read. */
export function hasTimedRecords(head: string): boolean {
  return (
    isCsvExport(head) ||
    /"(?:[\w@.]{0,32}(?:time|date)\w{0,32}|ts|@t)" ?: {0,2}"?(?:\d{10}|\d{4}[-/.]\d)/i.test(head)
  );
}

/** A line of an indented export, ready for `unwrapRecords`; empty if it has only brackets, times or ids. */
export function exportedLine(line: string, previous: string): string {
  if (messageField.test(previous.trim().slice(-32))) return exportedMessage(line);
  if (listedString.test(line)) return isListedLine(line.trim()) ? exportedMessage(line) : '';
  if (/^[\s[\]{},]*$|^\s*\d+,?\s*$/.test(line)) return '';
  if (!/^\s*"[^"]*" ?:/.test(line) || findJsonMessages(line).length > 0) return line;
  const isAttribute = line.includes('"stringValue"') && !bodyStart.test(previous);
  if (!isAttribute && isOtherMessage(line)) return exportedMessage(line);
  const isError =
    errorMember.test(line) || looksLikeClientLog(line) || findClientMessage(line) !== undefined;
  return isError ? line : '';
}

/** Whether a line of an indented export is a message that `unwrapRecords` would not find. */
function isOtherMessage(line: string): boolean {
  const [, , name = '', text = ''] = stringMember.exec(line) ?? [];
  if (errorMember.test(line)) return hasErrorLines(line) && findJsonMessages(line).length === 0;
  if (name === 'value' || !text.includes(' ')) return false;
  const isTimed = stripHeaderTime(text) !== text;
  const isMessage = otherMessageName.test(name) || (isTimed && !isSecretName(name));
  return isMessage && /\p{L}{4}/u.test(text) && findJsonMessages(line).length === 0;
}

/**
 * Whether an error member must be split, because secrets are masked line by line. Of one line of JSON that would leave
 * only its `message`, so it stays whole unless it has a secret.
 */
function hasErrorLines(member: string): boolean {
  if (!member.includes('\\n')) return false;
  const [, text = ''] = readJsonStrings(member);
  const isOneRecord = isJsonLine(text) && !text.trim().includes('\n');
  return !isOneRecord || tryParseJson(text) === undefined || mayHaveSecret(text);
}

/** Also looks into quoted strings, and into those that they quote. */
function mayHaveSecret(text: string, depth = 0): boolean {
  const lines = text.replaceAll(/\r\n?/g, '\n');
  if (depth > maxQuoteDepth || maskSecrets(lines) !== lines) return true;
  return readJsonStrings(text).some((one) => mayHaveSecret(one, depth + 1));
}

function readJsonStrings(text: string): readonly string[] {
  return [...text.matchAll(openString)].map(([, escaped = '']) => readJsonString(escaped, 0).text);
}

function isSecretName(name: string): boolean {
  const member = `"${name}": "some text"`;
  return maskSecrets(member) !== member;
}

/** A line of an indented export as a member, if it has the time of an event. */
export function exportedTime(line: string, previous: string): string | undefined {
  if (previous.trimEnd().endsWith('"@timestamp",')) return line.replace('"value"', '"@timestamp"');
  return timeLine.test(line) ? line : undefined;
}

/** Like `exportedLine`, for a line known to hold a message. */
export function exportedMessage(line: string): string {
  if (listedString.test(line)) return `"message":${line}`;
  return line.replace(isOtherMessage(line) ? stringMember : /^(\s*)"value"/, '$1"message"');
}

/** Logs Insights prints the name of a field on one line and its value on the next, and so is a string in an array. */
export function dependsOnNeighbour(line: string): boolean {
  return (
    /"(?:@message|@timestamp|log)",/.test(line) ||
    listedString.test(line) ||
    isOtherMessage(line) ||
    bodyStart.test(line) ||
    (line.includes('"value"') && !looksLikeClientLog(line))
  );
}
