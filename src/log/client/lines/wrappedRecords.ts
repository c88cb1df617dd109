/**
 * Unwraps a client log one line or JSON record at a time. The readers of `containers/` rebuild text, but a client's row
 * must stay a range of the file: it is matched as bytes, reread on demand and hovered.
 */
import * as l10n from '@vscode/l10n';
import { countLines } from '../../text/countLines';
import { maskSecrets } from '../../text/secrets';
import { isAnswerJson } from './cliAnswers';
import { findCopiedLines } from './copiedLines';
import { hasHsmName, isErrorText, mayReportError } from './errorForms';
import { isIndentedLayout, isLogRecord, isSearchResult, type JsonLayout } from './fileHead';
import { stripHeaderTime } from './headerTime';
import {
  findMainMessage,
  findRecordLevel,
  findRecordSource,
  findRecordTime,
  isContainerRecord,
  isDocument,
  isMessage,
  listMembers,
  lokiEntry,
  parseJsonRecord,
  quotedText,
  type JsonRecord,
  type RecordMember,
} from './jsonRecord';
import { looksLikeClientLog, withoutDecoration } from './looksLikeClientLog';
import { isClientText, isForwarded, isHsmError, isKnownError, isLineMember } from './recordMembers';
import { keepFailure, markHsmError, takesLevel } from './recordFailures';
import { chooseMessages, listNamedMembers } from './recordMessages';
import { cellsOf, findRowMessage } from './tableRows';

/** A line as the client or the application wrote it. */
export interface PrintedRecord {
  readonly text: string;
  /** The level that its JSON record has beside it. */
  level?: string | undefined;
  /** Whether it is an error whose record names the HSM in another member. */
  isAboutHsm?: boolean | undefined;
}

/** A line with its range in the text that was unwrapped, and the time and source that its wrappers give it. */
export interface WrappedRecord extends PrintedRecord {
  start: number;
  end: number;
  /** How many lines of an indented record are above it. */
  linesAbove?: number | undefined;
  time?: RecordMember | undefined;
  source?: string | undefined;
  /** The text around it in which a search also looks. Not masked. */
  searched?: string | undefined;
  /** Whether it is in the same JSON record as the one before, but in a later member than the first. */
  isSibling?: boolean;
  /** The part of its record that it begins. A message and an error report one failure, but two messages do not. */
  part?: 'message' | 'error' | undefined;
  /** Whether its record has a copy of some line, which is left out. */
  hasCopy?: boolean;
  /** For the first line of a record: how far before `start` a copy begins that is left out. */
  copyDistance?: number;
}

/** A JSON record, or one member of an indented JSON document. */
const jsonStart = new RegExp(String.raw`^[\s[,]*(?:\{\s*)?"[^"]{1,64}"\s*:|^${lokiEntry}`);
const memberStart = new RegExp(`^(?!${quotedText})"`);
/** What a runtime puts after its time: nothing, a stream, or a host and a program. */
const runtimePrefix = /^(?:[a-zA-Z]*[^\sa-zA-Z]\S*|(?![A-Z][a-z]+ )\S+ +\S*[:|])?$/;
const levelWord = /\b(?:TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?)\b|\blevel=/;
/** A shipper's level may only stand for the output stream. It is ignored for a line with its own, and within a trace. */
const ownLevel =
  /^(?:\[?\d\S+ +){0,2}(?:\[\S+\] )?\[?(?:DEBUG|INFO|ERROR|FATAL|SEVERE|(?<=\[)(?:\w+:)?(?:error|crit|emerg))\b|\blevel=(?:error|ERROR)|^(?:\s|Caused by: |[a-z][\w.$]+(?:Exception|Error):)/;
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
  const isMember = (layout === 'indented' || layout === 'compact') && memberStart.test(plain);
  if (isMember || isIndentedRecord(plain, layout)) {
    const records = unwrapJson(parseJsonRecord(plain), layout);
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
    ? unwrapLine(plain, layout === 'compact', layout)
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

/** @param isInDocument whether a record shows only its messages. On a line of its own, it may stay whole. */
function unwrapLine(
  line: string,
  isInDocument: boolean,
  layout: JsonLayout = 'lines',
): readonly WrappedRecord[] {
  if (!isJsonLine(line)) return unwrapAfterPrefix(line) ?? splitMergedRecords(line);
  const record = parseJsonRecord(line);
  const isMember = /^\s*"/.test(line) && record.members[0]?.role === 'message';
  const isList =
    isDocument(record) ||
    (record.nested.length > 0 && !findMainMessage(record) && isSearchResult(line));
  // An answer of the CloudHSM CLI stays whole. It has no members but its code and its data.
  const hasMore = isInDocument && record.members.filter(({ depth }) => depth === 0).length > 2;
  const isAnswer = !isList && !hasMore && isAnswerJson(line);
  if (!isAnswer && (isInDocument || isMember || isList || hasLines(record))) {
    const isCompact =
      layout === 'compact' || (isList ? hasLines(record) : listMembers(record).some(isLineMember));
    const records = unwrapJson(record, isCompact ? 'compact' : 'lines');
    // Beside an evident line, the rest of the JSON is not searched.
    if (records.length > 1 && records.some(({ searched }) => searched === undefined))
      return records.filter(({ start, end }) => end > start);
    if (records.length > 0 || isInDocument || isList || record.members.some(isLineMember))
      return records;
  }
  return addOrigin(splitMergedRecords(line), record);
}

function hasLines(record: JsonRecord): boolean {
  const main = findMainMessage(record);
  if (main?.isListed === true || record.members.some(isLineMember)) return true;
  return isForwarded(main) || record.nested.some(hasLines);
}

/** A message may have several lines, each of which may be JSON in turn, as FireLens forwards it. */
function splitMessage(
  text: string,
  start: number,
  end: number,
  isInDocument = false,
): readonly WrappedRecord[] {
  const lines: readonly string[] = text.match(/[^\r\n]+/g) ?? [];
  const isRecord = lines[0] === '{' && lines.indexOf('}') === lines.length - 1 && isLogRecord(text);
  const unwrap = (line: string) => unwrapLine(withoutDecoration(line), isInDocument);
  // Most messages have one line, and `flatMap` is slow.
  const records = isRecord
    ? unwrapJson(parseJsonRecord(text), 'mixed')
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

/** The lines of a record and of those within it, in the order of the text. `isPart` means within a logged record. */
function unwrapJson(record: JsonRecord, layout: JsonLayout, isPart = false): WrappedRecord[] {
  const isIndented = isIndentedLayout(layout);
  const lines = record.members.filter(isLineMember);
  const isSkipped =
    isPart &&
    !isIndented &&
    lines.length === 0 &&
    !record.members.some((one) => isClientText(one) || isKnownError(one));
  const level = findRecordLevel(record)?.value;
  // An application may log a failed call as `info`, because it tries again.
  const isRetry =
    !mayReportError(level) && record.members.some((one) => isHsmError(one, isIndented));
  const messages = isSkipped ? [] : chooseMessages(record, layout);
  const members = messages.map(({ member, text, isNamed = false, isAboutHsm }, at) => {
    const { start, value, role } = member;
    // JSON in another member may be a request, with its cookies.
    const isLine = role === 'line' && !member.isListed;
    const mayBeRequest = !isLine && !isNamed && text.includes('{') && !isClientText(member);
    const all = splitMessage(text, start, start + value.length, mayBeRequest);
    const isStoredJson = role === 'body' && text.startsWith('{');
    const isDoubtful = isStoredJson && mayBeRequest && member.isListed;
    const records = isDoubtful ? keepFailure(all) : all;
    if (isStoredJson && !isDoubtful && hasHsmName(text)) markHsmError(all, parseJsonRecord(text));
    const [first] = records;
    if (first === undefined) return records;
    first.part ??= isMessage(member) ? 'message' : role === 'error' ? role : undefined;
    first.isAboutHsm ??= isAboutHsm;
    const isLevelled = level !== undefined && !isRetry && takesLevel(member, level, record, layout);
    if (isLevelled && (at === 0 || first.part !== undefined) && !ownLevel.test(first.text))
      first.level ??= level;
    return records;
  });
  const copies = members.length > 1 ? findCopiedLines(members) : undefined;
  let own =
    copies === undefined
      ? [...(members[0] ?? [])]
      : members.flat().filter((one) => !copies.has(one));
  const [head] = members[0] ?? [];
  // A first line that is dropped as a copy leaves its place and its judgement to the one that stays.
  if (own[0] !== undefined && head !== undefined) {
    own[0].copyDistance = own[0].start - head.start;
    own[0].isAboutHsm ??= head.isAboutHsm;
  }
  const hasOwn = isPart || own.length > 0;
  const nested = record.nested
    .map((one) => unwrapJson(one, layout, hasOwn))
    .filter((some) => some.length > 0);
  // The first of a list of errors belongs to the message.
  if (nested.length > 0 && (hasOwn || level !== undefined))
    own = own.concat(nested.shift() ?? []).sort(byStart);
  if (!hasOwn && own[0] !== undefined) own[0].level ??= level;
  if (layout === 'mixed' && !isPart) markHsmError(own, record);
  if (!hasOwn && own.length + nested.length + lines.length === 0)
    own = createPlaceholder(record, messages[0]?.member, layout);
  const named = isIndented ? listNamedMembers(messages) : '';
  const isEvident = ({ role, value }: RecordMember) => role === 'line' || looksLikeClientLog(value);
  const isSearchedWhole = layout === 'mixed' || (!isIndented && !lines.some(isEvident));
  for (const one of addOrigin(own, record)) {
    one.isSibling ||= one.start !== own[0]?.start;
    one.hasCopy ||= (copies?.size ?? 0) > 0;
    if (isSearchedWhole) one.searched = record.text;
    else if (named !== '')
      one.searched = one.searched === undefined ? named : `${one.searched}\n${named}`;
  }
  if (nested.length === 0) return own;
  const time = findRecordTime(record);
  const source = findRecordSource(record);
  for (const one of nested.flat()) {
    one.time ??= time;
    one.source ??= source;
    own.push(one);
  }
  return own.sort(byStart);
}

/** A record of a document that shows nothing still needs a row, for a search to find it. */
function createPlaceholder(
  record: JsonRecord,
  message: RecordMember | undefined,
  layout: JsonLayout,
): WrappedRecord[] {
  if (layout === 'indented' && message?.role !== 'message') return [];
  const main = message ?? findMainMessage(record);
  if (layout === 'compact' && main?.role === 'body') return [];
  const isNeeded = message ? layout !== 'lines' : record.text.endsWith('}');
  const start = (main ?? findRecordTime(record) ?? findRecordLevel(record))?.start;
  if (!isNeeded || start === undefined) return [];
  return [{ text: l10n.t('(message not shown)'), start, end: start }];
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
  if (!/\}\]?\s*$/.test((cell ?? line).slice(-8)) || levelWord.test(prefix)) return undefined;
  // Padding keeps the columns.
  const json = ' '.repeat(at) + (cell ?? line.slice(at));
  const record = parseJsonRecord(json);
  const hasLoggerMember = record.members.some(
    ({ role, depth, value }) =>
      depth === 0 &&
      (role === 'level' || role === 'error' || (role === undefined && hasHsmName(value))),
  );
  const isContainer = cell === undefined && isContainerRecord(record);
  const members = listMembers(record);
  const isSingle = members.filter(({ role }) => role === 'line').length < 2;
  const isUnknown =
    hasLoggerMember &&
    isSingle &&
    !isContainer &&
    !members.some(isClientText) &&
    !isForwarded(findMainMessage(record));
  const hasOtherText = !isContainer && record.members.some(({ name }) => name === '');
  const isWhole = isUnknown || hasOtherText || isAnswerJson(json) || !hasLines(record);
  if ((isWhole && cell === undefined) || looksLikeClientLog(prefix) || isErrorText(prefix))
    return undefined;
  const records = isWhole
    ? addOrigin(splitMergedRecords(json.trim()), record)
    : unwrapJson(record, members.some(isLineMember) ? 'compact' : 'lines');
  const isShipped = isContainer || records.some(({ hasCopy }) => hasCopy);
  const isSentence = cell === undefined && !runtimePrefix.test(stripHeaderTime(prefix).trim());
  if (records.length === 0 || (isSentence && !isShipped)) return undefined;
  // A tab ends a mask, unless it stays escaped.
  const hasTab = records.some(
    ({ text }) => text.includes('\t') && maskSecrets(text).includes('*\t'),
  );
  if (hasTab && !isShipped) return undefined;
  if (!isShipped) markHsmError(records, record);
  for (const one of records) {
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
