/** What tools put between events without adding anything: whitespace, punctuation and timestamps. */
import { isBlank } from '../text/blanks';
import { lineEnd } from './fieldLine';
import type { LogText } from '../text/logText';

/**
 * The first offset in [start, end) after whitespace, dashes, commas, square brackets and
 * timestamp-only lines.
 */
export function skipFiller(text: LogText, start: number, end: number): number {
  for (let at = start; ;) {
    while (at < end && isFiller(text.charCodeAt(at))) at++;
    const length = at < end ? timeLength(text.slice(at, Math.min(end, at + maxTimeLength))) : 0;
    if (length === 0) return at;
    at += length;
  }
}

/** Like `skipFiller`, but an option keeps its dashes: masking a password needs them. */
export function otherTextStart(text: LogText, start: number, end: number): number {
  const word = skipFiller(text, start, end);
  let at = word;
  while (word < end && at > Math.max(start, word - 2) && text.charCodeAt(at - 1) === 0x2d) at--;
  return at;
}

/** Whether a line has anything that `skipFiller` does not skip. */
export function isOtherText(line: string): boolean {
  return skipFiller(line, 0, line.length) < line.length;
}

/** Maximum length of a timestamp with trailing whitespace. The rest of a line is not examined. */
const maxTimeLength = 64;

function timeLength(text: string): number {
  const end = lineEnd(text, 0);
  return isTimestampLine(text.slice(0, end).trimEnd()) ? end : 0;
}

function isFiller(code: number): boolean {
  if (code > 0x5d) return code > 0x7f && isBlank(code);
  return code <= 0x20
    ? code === 0x20 || (code >= 0x09 && code <= 0x0d)
    : code === 0x2c || code === 0x2d || code === 0x5b || code === 0x5d;
}

/** No known timestamp format is longer. */
const longest = 48;

const month =
  'jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sept?(?:ember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?';
const word = new RegExp(
  `^(?:[\\d:.,/+-]*(?:T[\\d:.,+-]+)?(?:Z|[ap]m)?|(?:${month})[.,]?|(?:mon|tue|wed|thu|fri|sat|sun),?|(?:UTC|GMT)[\\d:+-]*)$`,
  'i',
);

/** Whether a word can be part of a timestamp. */
export function isTimeWord(text: string): boolean {
  return word.test(text);
}

/** Whether a line is only a timestamp. Consoles and tools put a redundant one above each event. */
export function isTimestampLine(line: string): boolean {
  if (line.length > longest || !/\d:\d\d|\d{10}/.test(line)) return false;
  return line.split(/[\s[\]()]+/).every(isTimeWord);
}
