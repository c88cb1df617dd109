/**
 * Unwraps a client log one line or JSON record at a time. The readers of `containers/` rebuild text, but a client's row
 * must stay a range of the file: it is matched as bytes, reread on demand and hovered.
 */
import * as l10n from '@vscode/l10n';
import { countLines } from '../../text/countLines';
import { announcesSecret, library } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import { beginsWithAnswerData, beginsWithPrintedAnswer } from './cliAnswers';
import { findCopiedLines } from './copiedLines';
import { isErrorText, mayReportError } from './errorForms';
import { isLogRecord, type JsonLayout } from './fileHead';
import { stripHeaderTime } from './headerTime';
import {
  findMainMessage,
  findRecordLevel,
  findRecordSource,
  findRecordTime,
  isContainerRecord,
  isDocument,
  isMessage,
  lokiEntry,
  parseJsonRecord,
  quotedText,
  type JsonRecord,
  type RecordMember,
} from './jsonRecord';
import { looksLikeClientLog, withoutDecoration } from './looksLikeClientLog';
import { isClientText, isForwarded } from './recordMembers';
import { chooseMessages, isAboutClient, type RecordMessage } from './recordMessages';
import { isFailedBody, isShipperRecord, markFailure, type PrintedRecord } from './recordVerdict';
import { cellsOf, findRowMessage } from './tableRows';

/** A line with its range in the text that was unwrapped, and the time and source that its wrappers give it. */
export interface WrappedRecord extends PrintedRecord {
  start: number;
  end: number;
  /** How many lines of an indented record are above it. */
  linesAbove?: number | undefined;
  time?: RecordMember | undefined;
  source?: string | undefined;
  /** The whole record that it is a part of, for searches and the explorer's details. Not masked. */
  searched?: string | undefined;
  /** Whether it is in the same JSON record as the one before, but in a later member than the first. */
  isSibling?: boolean;
  /** Whether its record has a copy of some line, which is left out. */
  hasCopy?: boolean;
  /** For the first line of a record: how far before `start` a copy begins that is left out. */
  copyDistance?: number;
}

/** A JSON record, or one member of an indented JSON document. */
const jsonStart = new RegExp(String.raw`^[\s[,]*(?:\{\s*)?"[^"]{1,64}"\s*:|^${lokiEntry}`);
const memberStart = new RegExp(`^(?!${quotedText})"`);
/** What a runtime puts after its time: nothing, a stream, or a host and a program. */
const runtimePrefix =
  /^(?:[a-zA-Z]*[^\sa-zA-Z]\S*|(?![A-Z][a-z]+ )\S+ +\S*[:|])?$| std(?:out|err) F$/;
const levelWord =
  /\b(?:TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?)\b|\blevel=|[ [](?:VRB|DBG|INF|WRN)\]|(?<!\S)(?:debug|info|warn)[:\t]|\[(?:debug|info|warn)\] +\S/;
/** Up to two parts of a time, and a thread: `2026-03-02 09:00:00 [main] `. */
const beforeLevel = String.raw`(?:\[?\d\S+ +){0,2}(?:\[\S+\] )?`;
const headerLevels = [
  'DEBUG',
  'INFO',
  'ERROR',
  'FATAL',
  'SEVERE',
  // nginx and Apache: [error], [ssl:emerg]
  String.raw`(?<=\[)(?:\w+:)?(?:error|crit|emerg)`,
];
/** How the lines of a stack trace begin. */
const traceStarts = [
  String.raw`\s\s`,
  String.raw`\t`,
  ' at ',
  'Caused by: ',
  // java.io.IOException:
  String.raw`[a-z][\w.$]+(?:Exception|Error):`,
];
/** A shipper's level may only stand for the output stream. It is ignored for a line with its own, and within a trace. */
const ownLevel = new RegExp(
  [
    String.raw`^${beforeLevel}\[?(?:${headerLevels.join('|')})\b`,
    String.raw`\blevel=(?:error|ERROR)`,
    `^(?:${traceStarts.join('|')})`,
  ].join('|'),
);
/** Members of a container's runtime, of CloudWatch Logs and of the journal. */
const shipperName = /"(?:log|ingestionTime|@ptr|__CURSOR)"/;
/** Loguru puts its members beside a line with a header, as a shipper does. */
const loguruMember = /"record" ?: *\{\s*"elapsed"/;
/** Each member of a list is looked for in this much of a stored text. The limit keeps the time linear. */
const maxComparedLength = 1 << 14;
const header =
  /\d{4}-\d\d-\d\dT[\d:.+Z-]{9,24} +(?:[A-Z]{4,5} +\[\d{1,10}\] ThreadId\(|liquidSecurity [A-Z]{3}: )/g;

/**
 * The lines in a line or a JSON record of a file, without colours, no-break spaces and the JSON, CSV or AWS CLI row
 * around them. There are several if a wrapper holds several, or if two processes wrote at once.
 */
export function unwrapRecords(
  line: string,
  layout: JsonLayout = 'lines',
): readonly WrappedRecord[] {
  const plain = withoutDecoration(line.endsWith('\r') ? line.slice(0, -1) : line);
  // What is cut from a document has no indentation, unlike a line of text beside it.
  const isInDocument = (layout === 'indented' || layout === 'compact') && !plain.startsWith(' ');
  if ((isInDocument && memberStart.test(plain)) || isIndentedRecord(plain, layout)) {
    const records = unwrapJson(parseJsonRecord(plain));
    const lines = countLines(
      plain.includes('\n') ? plain : plain.replaceAll('\r', '\n'),
      records.map(({ start }) => start),
    );
    for (const [at, record] of records.entries()) record.linesAbove = lines[at];
    return records;
  }
  // Rows that end with a carriage return may have line feeds in their cells.
  const lines = plain.includes('\n') ? plain : undefined;
  const message = isJsonLine(plain) ? undefined : (findRowMessage(plain) ?? lines);
  return message === undefined
    ? unwrapLine(plain, isInDocument)
    : splitMessage(message, 0, plain.length);
}

/** Whether a text is a record of several lines that `cutJson` has cut. */
export function isIndentedRecord(text: string, layout: JsonLayout): boolean {
  return (
    layout !== 'lines' &&
    /^(?:\{|\[(?=[\s{"])).*[\r\n]+./.test(text) &&
    !text.startsWith('{"log":"')
  );
}

/** Whether a line is a JSON record, or one member of an indented JSON document. */
export function isJsonLine(line: string): boolean {
  return jsonStart.test(line);
}

/** @param isInDocument whether JSON that is no record is left out. On a line of its own, it is text. */
function unwrapLine(line: string, isInDocument: boolean): readonly WrappedRecord[] {
  if (!isJsonLine(line)) return unwrapAfterPrefix(line) ?? splitMergedRecords(line);
  const record = parseJsonRecord(line);
  const isText = isAnswer(line, record) || !(isInDocument || isRecord(record));
  return isText ? addOrigin(splitMergedRecords(line), record) : unwrapJson(record);
}

/** An answer of the CloudHSM CLI, or its `data`, stays whole. It has no members but its code and its data. */
function isAnswer(json: string, record: JsonRecord): boolean {
  if (!beginsWithAnswerData(json) || isDocument(record)) return false;
  return record.members.filter(({ depth }) => depth === 0).length <= 2;
}

/** Whether JSON has a message, a time, a level, a request's body or a line of the client, or holds such records. */
function isRecord(record: JsonRecord): boolean {
  if ((findMainMessage(record) ?? findRecordSign(record)) !== undefined) return true;
  return (
    record.members.some((one) => !one.isListed && isClientText(one)) || record.nested.some(isRecord)
  );
}

/**
 * The member that shows JSON without a message to be a record. Its line is that of the row. A body is preferred, because
 * earlier releases exported the row with the body's line number.
 */
function findRecordSign(record: JsonRecord): RecordMember | undefined {
  return record.members.find(({ isInRequest }) => isInRequest) ?? findTimeOrLevel(record);
}

/** A single member, on a line of its own, is no record. */
function findTimeOrLevel(record: JsonRecord): RecordMember | undefined {
  if (!record.text.startsWith('{')) return undefined;
  return findRecordTime(record) ?? record.members.find(({ role }) => role === 'level');
}

/** A message may have several lines, each of which may be JSON in turn, as FireLens forwards it. */
function splitMessage(
  text: string,
  start: number,
  end: number,
  isInDocument = false,
): readonly WrappedRecord[] {
  const lines: readonly string[] = text.match(/[^\r\n]+/g) ?? [];
  const isIndented =
    lines[0] === '{' && lines.indexOf('}') === lines.length - 1 && isLogRecord(text);
  const unwrap = (line: string) => unwrapLine(withoutDecoration(line), isInDocument);
  // Most messages have one line, and `flatMap` is slow.
  const records = isIndented
    ? unwrapJson(parseJsonRecord(text))
    : lines.length === 1
      ? unwrap(lines[0] ?? '')
      : lines.flatMap(unwrap);
  for (const one of records) {
    one.start = start;
    one.end = end;
    one.copyDistance = 0;
  }
  return records;
}

/** The lines of a record and of those within it, in the order of the text. */
function unwrapJson(record: JsonRecord): readonly WrappedRecord[] {
  const main = findMainMessage(record);
  const level = findRecordLevel(record);
  const isShipped = isShipperRecord(record);
  const storedText = isShipped ? findStoredText(record, main) : undefined;
  const failedBody = main === undefined ? findFailedBody(record, level) : undefined;
  const messages = splitMessages(chooseMessages(record, failedBody), main, level);
  const nested = unwrapNested(record, messages.length > 0, storedText);
  const isLogged = messages.length > 0 || level !== undefined;
  const { own, others } = isLogged
    ? claimNested(record, messages, nested, level)
    : { own: [], others: nested.flat() };
  const needsPlaceholder = own.length + others.length === 0 && !isShipped;
  const lines = needsPlaceholder ? createPlaceholder(record, level) : own;
  // A level such as INFO holds only for the first line of a body.
  const isBodyFailed = failedBody && (mayReportError(level) || failedBody.value.includes('\\n'));
  markFailure(record, lines, isBodyFailed === true);
  const hasLibrary = namesLibrary(record, storedText);
  const labelled = labelOwnLines(lines, record, {
    isSearched: storedText === undefined,
    hasLibrary,
  });
  if (others.length === 0) return labelled;
  const inherited = { isSearched: isLogged, hasLibrary: isLogged && hasLibrary };
  return [...labelled, ...labelNestedLines(others, record, inherited)].sort(byStart);
}

/** The body of a response that reports a failure. One within another member counts only if there is no time or level. */
function findFailedBody(record: JsonRecord, level: string | undefined): RecordMember | undefined {
  const maxDepth = findTimeOrLevel(record) === undefined ? Infinity : 0;
  return record.members.find((member) => {
    const { isInRequest, isSecret, role, depth } = member;
    const isOwn = role !== 'body' || depth <= maxDepth;
    return isInRequest && isOwn && !isSecret() && isFailedBody(member, level);
  });
}

/** The text that a shipper's record only stores, with its escapes; undefined if a logger may have written the record. */
function findStoredText(record: JsonRecord, main: RecordMember | undefined): string | undefined {
  return shipperName.test(record.text) || isForwarded(main) ? main?.value : undefined;
}

/** The lines of each nested record that has any. Beside a message, one without its own message and time is only a part. */
function unwrapNested(
  { nested }: JsonRecord,
  hasMessage: boolean,
  storedText = '',
): readonly (readonly WrappedRecord[])[] {
  const isPart = (one: JsonRecord) => hasMessage && !(findMainMessage(one) && findRecordTime(one));
  const compared = storedText.slice(0, maxComparedLength);
  return nested
    .map((one) => (isPart(one) ? unwrapPart(one, compared) : unwrapJson(one)))
    .filter((lines) => lines.length > 0);
}

/**
 * Divides the lines of a logger's record into its own and the others. The first of a list of errors belongs to the message.
 * Without a message, the first nested line gets the level, and a list with a string in it is one call, as in log4js.
 */
function claimNested(
  record: JsonRecord,
  messages: readonly WrappedRecord[],
  nested: readonly (readonly WrappedRecord[])[],
  level: string | undefined,
): { readonly own: readonly WrappedRecord[]; readonly others: readonly WrappedRecord[] } {
  const first = nested[0]?.[0];
  if (first === undefined) return { own: messages, others: [] };
  const hasMessage = messages.length > 0;
  if (!hasMessage) first.level ??= level;
  const isOneCall = !hasMessage && record.nested.some((one) => one.members[0]?.name === '');
  const count = isOneCall ? nested.length : 1;
  const own = [...messages, ...nested.slice(0, count).flat()].sort(byStart);
  return { own, others: nested.slice(count).flat() };
}

/** Whether a record names a PKCS #11 library. A shipper's members say nothing about the text that it stores. */
function namesLibrary({ text }: JsonRecord, storedText: string | undefined): boolean {
  return library.test(storedText === undefined || loguruMember.test(text) ? text : storedText);
}

/** What a record passes on to lines, besides its time and its source. */
interface RecordLabels {
  /** Whether a search of the lines reads the whole record too. */
  readonly isSearched: boolean;
  readonly hasLibrary: boolean;
}

function labelOwnLines(
  lines: readonly WrappedRecord[],
  record: JsonRecord,
  { isSearched, hasLibrary }: RecordLabels,
): readonly WrappedRecord[] {
  for (const one of lines) {
    one.isSibling ||= one.start !== lines[0]?.start;
    if (isSearched) one.searched = record.text;
    if (hasLibrary) one.isBesideLibrary = true;
  }
  return addOrigin(lines, record);
}

/** The lines of a nested record keep what they have, and get the rest from the record around it. */
function labelNestedLines(
  lines: readonly WrappedRecord[],
  record: JsonRecord,
  { isSearched, hasLibrary }: RecordLabels,
): readonly WrappedRecord[] {
  const time = findRecordTime(record);
  const source = findRecordSource(record);
  for (const one of lines) {
    one.time ??= time;
    one.source ??= source;
    if (isSearched) one.searched ??= record.text;
    if (hasLibrary) one.isBesideLibrary = true;
  }
  return lines;
}

/** Of an element of a list in a logger's record, such as an exception or a frame, only the client's lines are shown. */
function unwrapPart(part: JsonRecord, storedLine = ''): WrappedRecord[] {
  // A shipper may list what it has taken from the line that it stores.
  if (storedLine.startsWith('{')) return [];
  const shown = chooseMessages(part).filter(
    ({ member }) => isAboutClient(member) && !storedLine.includes(member.value),
  );
  return [...splitMessages(shown), ...part.nested.flatMap((one) => unwrapPart(one, storedLine))];
}

/** The lines of the members that are shown, without copies. */
function splitMessages(
  messages: readonly RecordMessage[],
  main?: RecordMember,
  level?: string,
): WrappedRecord[] {
  const lead = messages.find(({ member }) => member === main) ?? messages[0];
  const members = messages.map(({ member, text }) => {
    const { start, value, role } = member;
    // JSON in another member may be a request, with its cookies, unless the CloudHSM CLI has answered with it.
    const mayBeRequest = member !== main && text.startsWith('{') && !beginsWithPrintedAnswer(text);
    const records = splitMessage(text, start, start + value.length, mayBeRequest);
    const [first] = records;
    if (first === undefined) return records;
    first.part ??= isMessage(member) ? 'message' : role === 'error' ? role : undefined;
    const isMain = member === lead?.member || isMessage(member);
    const isLevelled = isMain || (!mayReportError(level) && role !== 'trace');
    if (isLevelled && !ownLevel.test(first.text)) first.level ??= level;
    return records;
  });
  const [first = [], second] = members;
  if (second === undefined) return [...first];
  const copies = findCopiedLines(members);
  const own = members.flat().filter((one) => !copies.has(one));
  for (const one of own) one.hasCopy ||= copies.size > 0;
  // A first line that is dropped as a copy leaves its place to the one that stays.
  if (own[0] && first[0]) own[0].copyDistance = own[0].start - first[0].start;
  return own;
}

/** A record that shows nothing still needs a row, for a search to find it. */
function createPlaceholder(record: JsonRecord, level: string | undefined): WrappedRecord[] {
  const main = findMainMessage(record);
  const start = (main ?? findRecordSign(record))?.start;
  const text = main === undefined ? l10n.t('(message not shown)') : l10n.t('(empty message)');
  return start === undefined ? [] : [{ text, level, start, end: start }];
}

const byStart = (one: WrappedRecord, other: WrappedRecord): number => one.start - other.start;

/** A wrapper's time wins over that of the record in its message, because it has a zone. */
function addOrigin(
  records: readonly WrappedRecord[],
  record: JsonRecord,
): readonly WrappedRecord[] {
  const time = findRecordTime(record) ?? record.nested.map(findRecordTime).find(Boolean);
  const source = findRecordSource(record);
  for (const one of records) {
    one.time = time ?? one.time;
    one.source = source;
  }
  return records;
}

/** The lines of a JSON record after a runtime's prefix, or in a cell. An application's own line with JSON stays whole. */
function unwrapAfterPrefix(line: string): readonly WrappedRecord[] | undefined {
  const at = line.includes('{') ? line.search(/\{ ?"/) : -1;
  if (at < 0) return undefined;
  const prefix = line.slice(0, at);
  const cell = /(?:^|,)"$/.test(prefix) ? cellsOf(line.slice(at - 1))[0] : undefined;
  if (levelWord.test(prefix) || (cell !== undefined && !/\}\]?\s*$/.test(cell.slice(-8))))
    return undefined;
  // Padding keeps the columns.
  const json = ' '.repeat(at) + (cell ?? line.slice(at));
  const record = parseJsonRecord(json);
  const isContainer = cell === undefined && isContainerRecord(record);
  const hasOtherText = !isContainer && record.members.some(({ name }) => name === '');
  const isWhole = hasOtherText || isAnswer(json, record) || !isRecord(record);
  if ((isWhole && cell === undefined) || isErrorText(prefix)) return undefined;
  if (looksLikeClientLog(prefix) || findClientMessage(prefix) !== undefined) return undefined;
  const records = isWhole ? addOrigin(splitMergedRecords(json.trim()), record) : unwrapJson(record);
  const isShipped = isContainer || records.some(({ hasCopy }) => hasCopy);
  const isLogged = findRecordTime(record) !== undefined && findRecordLevel(record) !== undefined;
  // JSON after a secret's name is its value, but a program may have such a name too.
  const isSecret = findTimeOrLevel(record) === undefined && announcesSecret(prefix);
  const isRuntime = runtimePrefix.test(stripHeaderTime(prefix).trim()) && !isSecret;
  const isSentence = cell === undefined && !isRuntime;
  if (records.length === 0 || (isSentence && !isShipped && !isLogged)) return undefined;
  const hasLibrary = library.test(prefix);
  for (const one of records) {
    if (hasLibrary) one.isBesideLibrary = true;
    if (cell !== undefined) Object.assign(one, { start: 0, end: line.length });
    if (!isContainer) one.searched = line;
  }
  return records;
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
