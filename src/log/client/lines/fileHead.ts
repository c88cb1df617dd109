/** What the beginning of a file tells about its JSON. */
import { beginsWithAnswerInAnyOrder } from './cliAnswers';
import { levelNames, timeNames } from './jsonRecord';
import { isCsvExport } from './tableRows';

/** Records are on `lines` of their own, in an `indented` or `compact` document, or indented and `mixed` with text. */
export type JsonLayout = 'lines' | 'indented' | 'compact' | 'mixed';

/** What may be copied with a document: its command, a comment or a Markdown fence. */
const exportStart =
  /^(?:(?:```|\/\/|#|.{0,200}\baws .{0,200}\blogs ).*[\r\n]+){0,3}\s*[[{][ \t]*[\r\n]/;
/** A list of records in one long line, unless the CloudHSM CLI answered with it. A shorter document is read like any other line. */
const compactStart = /^(?=[[{].{32768,}[\r\n]*$)(?!\{"error_code")(?:\{.{0,4096}?": ?)?\[ ?[[{]/;
const timeOrLevelLine = new RegExp(
  String.raw`^[ \t]*"(?:(?:${timeNames})" ?: {0,2}"?\d{4}|(?:${levelNames})" ?: {0,2}(?:"[a-z]|[1-6]0\b))`,
  'im',
);
const timeMember = new RegExp(
  String.raw`"(?:[\w@.]{0,32}(?:time|date)\w{0,32}|${timeNames})" ?: {0,2}"?(?:\d{10}|\d{4}[-/.]\d)`,
  'i',
);
/** Enough for a record without a time or a level. A `Message` is not: it is part of an error from AWS. */
const messageLine =
  /^[ \t]*"(?:log|@?message|MESSAGE|msg|event|@mt?|_raw|timeUnixNano)" ?: {0,2}"(?!")/m;

export function detectJsonLayout(head: string): JsonLayout {
  if (isIndentedExport(head)) return 'indented';
  if (compactStart.test(head)) return 'compact';
  return !isCsvExport(head) && hasRecordLine(head) ? 'mixed' : 'lines';
}

/** Whether a text begins as the answer of a search engine or of Loki, whose order the query has chosen. */
export function isSearchResult(head: string): boolean {
  const start = head.slice(0, 1024);
  return /^\s*\{/.test(start) && /"(?:hits"\s*:\s*[[{]|resultType"\s*:\s*"streams")/.test(start);
}

/** Whether a text begins as indented JSON from CloudWatch Logs, Logs Insights, the journal or another store of logs. */
function isIndentedExport(head: string): boolean {
  if (!exportStart.test(head)) return false;
  if (/"(?:events|logEvents|ingestionTime|@message)"/.test(head)) return true;
  const hasRecords = isSearchResult(head) || hasRecordLine(head);
  // An application may begin its log with a document, and the CloudHSM CLI answers with one.
  return hasRecords && !/^[^\s[\]{}]|"error_code": ?\d/m.test(head);
}

/** Whether a text is JSON or CSV whose records have times of their own, even in a form that is not read. */
export function hasTimedRecords(head: string): boolean {
  return isCsvExport(head) || timeMember.test(head);
}

function hasRecordLine(text: string): boolean {
  return messageLine.test(text) || timeOrLevelLine.test(text);
}

/** Among other text, indented JSON that is no record is read line by line, and so is an answer of the CloudHSM CLI. */
export function isLogRecord(json: string): boolean {
  return hasRecordLine(json) && !beginsWithAnswerInAnyOrder(json);
}
