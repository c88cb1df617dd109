/** Cuts JSON into records, which are then matched and decoded like lines. The text may begin anywhere in a document, as for a hover. */
import { findJsonValueEnd, findStringEnd } from '../../containers/json/jsonCutter';
import { unquotedText } from '../../containers/json/jsonTree';
import { findMatchEnd } from '../../text/matchAt';
import { isLogRecord, type JsonLayout } from '../lines/fileHead';
import {
  isDocument,
  isUnquotedLine,
  lokiEntry,
  namedValue,
  parseJsonRecord,
  quotedText,
} from '../lines/jsonRecord';
import { looksLikeClientLog } from '../lines/looksLikeClientLog';

/** The ranges of records, and of the lines of other text between them. */
export interface Cuts {
  readonly starts: number[];
  readonly ends: number[];
  /** Where the rest begins, which goes on in the next chunk. */
  length: number;
}

/** A longer record is not waited for, because it may be a whole document or lack its end. */
export const maxRecordBytes = 1 << 18;

const string = String.raw`"[^"\\\n]*(?:\\.[^"\\\n]*)*"`;
const literal = String.raw`(?:-?\d[\d.eE+-]*|true|false|null)`;
const leaves = String.raw`${string}|${literal}|\[(?:\s*(?:${string}|${literal})(?:,|(?=\s*\]))){0,256}\s*\]`;
/** `value` must not match a leaf: each member that matches in two ways would double the time of a failed match. */
const objectOf = (value: string): string =>
  String.raw`\{(?:\s*${string} ?: *(?:${leaves}|${value}),?){0,256}\s*\}`;
/** Most records are whole, shallow, and have no list of other records. */
const simpleRecord = new RegExp(objectOf(objectOf(objectOf(objectOf('(?!)')))), 'y');
const separator = /[\s,]{1,64}(?=\{\r?\n)/y;
/** A failed answer of the CloudHSM CLI between records, which is read line by line. */
const cliAnswer = new RegExp(
  String.raw`\{\r?\n  "error_code": [1-9]\d*,\s+"data": ${string}\r?\n\}`,
  'y',
);
const recordStart = new RegExp(String.raw`\{|${lokiEntry}|\[\s*${namedValue}`, 'y');
/** A string or a member outside any record, up to a bracket. */
const looseMember = new RegExp(String.raw`${string}?(?: ?: *(?:${string}?|${literal})?)?`, 'y');
const jsonLine = String.raw`[ \t[\]{},]*(?:(?!${quotedText})"|(?:${literal},?)?\r?(?:\n|$))`;
const jsonLineStart = new RegExp(jsonLine, 'y');
const otherLine = new RegExp(String.raw`\n(?:(?!${jsonLine})|(?=[[{])(?<=:\s{1,8}))`);

/**
 * @param text with one character for each byte
 * @param beginsLine whether the text begins at the start of a line
 * @param beginsInString whether it begins within a string that was too long to wait for
 */
export function cutJson(
  text: string,
  layout: JsonLayout,
  beginsLine: boolean,
  mayWait: boolean,
  beginsInString = false,
): Cuts {
  const cuts: Cuts = { starts: [], ends: [], length: 0 };
  const cut = (start: number, end: number): number => {
    cuts.starts.push(start);
    cuts.ends.push(end);
    return end;
  };

  /** `cutLine` and `cutValue` return where to go on, or undefined to wait for more text. */
  function cutLine(start: number): number | undefined {
    const found = text.indexOf('\n', start);
    if (found < 0) return mayWait ? undefined : cut(start, text.length);
    const bracket = found - (text[found - 1] === '\r' ? 2 : 1);
    const end = text[bracket] === '{' ? findRecordEnd(text, bracket, mayWait) : bracket;
    if (end === undefined) return undefined;
    if (end === bracket || !isLogRecord(text.slice(bracket, end))) return cut(start, found) + 1;
    if (/\w/.test(text.slice(start, bracket))) cut(start, bracket);
    return findMatchEnd(/,?\r?\n?/y, text, cut(bracket, end));
  }

  function cutValue(at: number): number | undefined {
    const letter = text[at];
    if (letter !== '"' && letter !== '{' && letter !== '[') return cutUnquoted(at);
    // Only its first element tells whether an array is a record or a list of records.
    if (letter === '[' && mayWait && text.length - at < 512 && !text.includes(']', at))
      return undefined;
    const end =
      letter === '"' ? findMatchEnd(looseMember, text, at) : findRecordEnd(text, at, mayWait);
    if (end === undefined || (mayWait && letter === '"' && end + 1 >= text.length))
      return undefined;
    return end > at + 2 ? cut(at, end) : Math.max(at + 1, letter === '"' ? end : 0);
  }

  /** Skips what stands between values, unless it is a line of the client that has lost its quote. */
  function cutUnquoted(at: number): number {
    const end = findMatchEnd(unquotedText, text, at);
    if (end < 0) return Math.max(at + 1, findMatchEnd(separator, text, at));
    return isUnquotedLine(text, at, end) ? cut(at, end) : end;
  }

  /** The name of the string is no longer known, so only its lines from the client are shown. */
  function cutStringRest(): number | undefined {
    const found = findStringEnd(text, -1) ?? (mayWait ? undefined : { at: text.length });
    if (found === undefined) return undefined;
    const end = typeof found === 'object' ? found.at : found - 1;
    let start = 0;
    for (const line of text.slice(0, end).split('\\n')) {
      if (looksLikeClientLog(line)) cut(start, start + line.length);
      start += line.length + 2;
    }
    return Math.min(end + 1, text.length);
  }

  let answerEnd = 0;
  for (let at = beginsInString ? cutStringRest() : 0; at !== undefined;) {
    cuts.length = at;
    if (at === text.length) break;
    const isLineStart: boolean = at === 0 ? beginsLine : text[at - 1] === '\n';
    answerEnd = Math.max(answerEnd, findMatchEnd(cliAnswer, text, at));
    const isText: boolean =
      layout === 'mixed' ||
      at < answerEnd ||
      (isLineStart && findMatchEnd(jsonLineStart, text, at) < 0);
    at = isText ? cutLine(at) : cutValue(at);
  }
  return cuts;
}

export function endsInString(text: string, beginsInString: boolean): boolean {
  const json = beginsInString ? `"${text}` : text;
  const quotes = json.slice(json.lastIndexOf('\n') + 1).replace(/\\.?|[^"\\]+/g, '');
  return quotes.length % 2 === 1;
}

/** @returns `start` if the bracket opens a document or a list of records; undefined if more text is needed */
function findRecordEnd(text: string, start: number, mayWait: boolean): number | undefined {
  const simpleEnd = findMatchEnd(simpleRecord, text, start);
  if (simpleEnd >= 0) return simpleEnd;
  if (findMatchEnd(recordStart, text, start) < 0) return start;
  const found = findJsonValueEnd(text, start, !mayWait, () => undefined);
  let json = text.slice(start, typeof found === 'object' ? found.at : found);
  // A record that is cut off ends where other text or the next record begins.
  const other = json.search(otherLine);
  if (other >= 0) json = json.slice(0, other);
  // Long JSON with thousands of strings is a document. A record may be as long because of one string.
  if (json.length > maxRecordBytes && json.split(/(?<!\\)"/, 4096).length === 4096) return start;
  if (found === undefined && other < 0 && mayWait) return undefined;
  const record = /:\s*\[\s*[[{]/.test(json) ? parseJsonRecord(json) : undefined;
  const isList = record !== undefined && (record.text !== json || isDocument(record));
  return isList ? start : start + json.trimEnd().length;
}
