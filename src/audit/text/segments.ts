import { readPrefix } from '../containers/prefixes/linePrefix';
import type { FieldId } from '../event/auditEvent';
import {
  collapsedEventAfter,
  contentStart,
  isEventStart,
  joinedEventIn,
  lineEnd,
  newFieldLine,
  readLine,
  skipBlanks,
  trimBlanks,
} from './fieldLine';

/** A stretch of a log: one event, or text that belongs to none. Offsets in UTF-16 code units. */
export interface Segment {
  readonly kind: 'audit' | 'certificate' | 'between';
  readonly start: number;
  readonly end: number;
}

const certificateStart = /\{\s*"(?:object_handle|op_code|response|attributes|timestamp)"/y;

/** The members of an event of CloudWatch Logs, which may begin with its time too. */
const storedEvent = /^[^}]{0,300}"(?:message|logStreamName|ingestionTime)"\s*:/;

function isCertificateStart(text: string, at: number): boolean {
  if (text.charCodeAt(at) !== 0x7b) return false;
  certificateStart.lastIndex = at;
  if (!certificateStart.test(text)) return false;
  return (
    !text.startsWith('"timestamp"', certificateStart.lastIndex - 11) ||
    !storedEvent.test(text.slice(at, at + 400))
  );
}

/**
 * Cuts a text into events and the text between them. Every character is in exactly one segment:
 * joined in order they give the text back.
 *
 * An audit event begins at its `Time` line, or at a known label where the `Time` line is missing (a
 * log cut in the middle), and runs to the line before the next event. A label that it has had ends it, and so does
 * a blank line unless a known label follows. Where the line end before the next event's time was lost, it
 * ends within the line; where an unknown tool has put something before the time, that is of no event. No fixed
 * number of lines is assumed.
 */
export function* segments(text: string): Generator<Segment, void, undefined> {
  let between = 0;
  let end = -1; // of the line that `at` is on; found once a line, however many events stand on it
  let before: Segment['kind'] = 'between';
  for (let at = 0; at < text.length;) {
    if (at > end) end = lineEnd(text, at);
    const segment = segmentAt(text, at, end, before);
    before = segment?.kind ?? 'between';
    if (segment === undefined) {
      at = end + 1;
      continue;
    }
    if (segment.start > between) yield { kind: 'between', start: between, end: segment.start };
    yield segment;
    between = at = segment.end;
  }
  if (between < text.length) yield { kind: 'between', start: between, end: text.length };
}

/**
 * The event that begins on the line, or the rest of one, [at, end).
 *
 * @param before the kind of the event that ends at `at`
 */
function segmentAt(
  text: string,
  at: number,
  end: number,
  before: Segment['kind'],
): Segment | undefined {
  const content = skipListBlanks(text, at, end);
  if (isCertificateStart(text, content)) {
    return { kind: 'certificate', start: content, end: certificateEnd(text, content) };
  }
  if (at > 0 && text.charCodeAt(at - 1) !== 0x0a) {
    // Behind an event on the same line nothing but another one can begin.
    if (before === 'between') return undefined;
    // A prefix may begin with a bracket too.
    const own = [skipBlanks(text, at, end), content].find((from) => isEventStart(text, from, end));
    return own === undefined
      ? undefined
      : { kind: 'audit', start: own, end: auditEnd(text, own, end) };
  }
  // What a tool has put before an event belongs to it.
  const behind = contentStart(text, at, end);
  if (isCertificateStart(text, behind)) {
    return { kind: 'certificate', start: at, end: certificateEnd(text, behind) };
  }
  const isFirst = isEventStart(text, at, end) || knownLabel(text, at, end) !== undefined;
  const start = isFirst ? at : joinedEventIn(text, at, end);
  return start === undefined
    ? undefined
    : { kind: 'audit', start, end: auditEnd(text, start, end) };
}

/**
 * Whether an event begins at the line [start, end) whatever stands before it. The line must not be the
 * text's last one.
 */
export function surelyBegins(text: string, start: number, end: number): boolean {
  return isEventStart(text, start, end) || isCertificateStart(text, skipBlanks(text, start, end));
}

/** Whether all of the line [start, end) is a tool's prefix, and a certificate event stands on the next one. */
export function isPrefixOfObject(text: string, start: number, end: number): boolean {
  const next = end + 1;
  if (text.charCodeAt(next) !== 0x7b || !isCertificateStart(text, next)) return false;
  const prefix = readPrefix(text, skipBlanks(text, start, end));
  return prefix !== undefined && prefix.end >= trimBlanks(text, start, end);
}

/** Objects back to back may stand in a JSON list. */
function skipListBlanks(text: string, start: number, end: number): number {
  let at = skipBlanks(text, start, end);
  while (at < end && (text.charCodeAt(at) === 0x2c || text.charCodeAt(at) === 0x5b)) {
    at = skipBlanks(text, at + 1, end);
  }
  return at;
}

const line = newFieldLine();

function knownLabel(text: string, start: number, end: number): FieldId | undefined {
  return readLine(text, start, end, line) ? line.label?.id : undefined;
}

/** Where a value ends and an object begins. One that is the value itself stands behind the colon. */
const objectBehindTab =
  /(?<![\s:])\t(?=\{(?:$|\s*"(?:object_handle|op_code|response|attributes|timestamp)"))/;

/** No certificate event is so short; nor is the name of a user so long, which must not begin an event. */
const shortestObject = 48;

/**
 * Where the line [start, end) of an audit event ends, when a certificate event stands behind it: a query of the AWS
 * command line puts tabs between messages. Another audit event may stand behind that.
 */
function endBeforeObject(text: string, start: number, end: number): number | undefined {
  const last = trimBlanks(text, start, end);
  const line = text.slice(start, last);
  const index = line.includes('\t{') ? line.search(objectBehindTab) : -1;
  if (index < 0) return undefined;
  const object = start + index + 1;
  if (!isCertificateStart(text, object)) return undefined;
  // Behind its brace a text may have been cut.
  const isObject = object + 1 === last || certificateEnd(text, object) - object >= shortestObject;
  return isObject ? object - 1 : undefined;
}

/** Whether the line [start, end) has dashes alone: `grep` parts pieces of a file so that do not follow each other. */
export function isPieceEnd(text: string, start: number, end: number): boolean {
  if (!text.startsWith('--', start)) return false;
  const last = trimBlanks(text, start, end);
  for (let at = start + 2; at < last; at++) if (text.charCodeAt(at) !== 0x2d) return false;
  return true;
}

function trimLineEnd(text: string, end: number): number {
  return end > 0 && text.charCodeAt(end - 1) === 0x0d ? end - 1 : end;
}

/** What an HSM prints only behind the opcode. */
const behindOpcode: readonly FieldId[] = ['response', 'userName', 'privateKey', 'key'];

/** Where the audit event ends whose first line is [start, firstEnd). */
function auditEnd(text: string, start: number, firstEnd: number): number {
  const next = collapsedEventAfter(text, start, firstEnd);
  if (next !== undefined) return next;
  const joined = joinedEventIn(text, start, firstEnd);
  const behind = endBeforeObject(text, start, joined ?? firstEnd) ?? joined;
  if (behind !== undefined) return trimBlanks(text, start, behind);
  const seen = new Set([knownLabel(text, start, firstEnd)]);
  let before = start;
  let last = firstEnd;
  let blank = false;
  for (let at = firstEnd + 1; at <= text.length;) {
    const end = lineEnd(text, at);
    if (skipBlanks(text, at, end) === end) {
      blank = true;
    } else {
      if (isEventStart(text, at, end)) break;
      if (isCertificateStart(text, contentStart(text, at, end))) break;
      if (isPrefixOfObject(text, at, end) || isPieceEnd(text, at, end)) break;
      const label = knownLabel(text, at, end);
      if (blank && label === undefined) break;
      // A label that this event has already belongs to the next one, whose first lines were lost. The same line twice does not.
      const isDoubled = !blank && seen.size > 1 && text.slice(before, last) === text.slice(at, end);
      const isRepeated = label !== undefined && seen.has(label) && !isDoubled;
      if (isRepeated && (blank || label !== 'time')) break;
      // `grep` has left a response without its command: this is the command of a later event.
      if (label === 'opcode' && !seen.has('time') && behindOpcode.some((id) => seen.has(id))) break;
      seen.add(label);
      blank = false;
      const joined = joinedEventIn(text, at, end);
      // Other text before it on its line is a prefix that nobody knows.
      if (joined !== undefined && label === undefined) break;
      before = at;
      last = end;
      const next = endBeforeObject(text, at, joined ?? end) ?? joined;
      if (next !== undefined) return trimBlanks(text, at, next);
    }
    at = end + 1;
  }
  return trimLineEnd(text, last);
}

/**
 * Where the JSON object that begins at `start` ends: behind its closing brace, or, for one that was
 * cut short, at the last text before the next event.
 */
function certificateEnd(text: string, start: number): number {
  let quoted = false;
  let depth = 1;
  let content = start + 1;
  for (let at = start + 1; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 0x0a) {
      quoted = false; // JSON has no line end in a string: the string was cut.
      const next = at + 1;
      const end = lineEnd(text, next);
      const first = contentStart(text, next, end);
      if (isCertificateStart(text, first) || isEventStart(text, next, end)) return content;
      continue;
    }
    // A line ends whatever stands before its end.
    if (code === 0x5c && quoted) at += text.charCodeAt(at + 1) === 0x0a ? 0 : 1;
    else if (code === 0x22) quoted = !quoted;
    else if (code === 0x7b && !quoted) depth++;
    else if (code === 0x7d && !quoted && --depth === 0) return at + 1;
    if (code > 0x20) content = Math.min(at + 1, text.length);
  }
  return content;
}
