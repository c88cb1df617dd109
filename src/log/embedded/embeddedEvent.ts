/** Finds one event in a piece of any document, without knowing that document's members or columns. */
import { type AuditField, fieldOf, type LogEvent } from '../event/auditEvent';
import { decodeEvent } from '../event/decodeEvent';
import { commandTypeByName } from '../reference/commandTypes';
import { opcodeByName } from '../reference/opcodes';
import { labelPattern, labels } from '../text/labels';
import { segments } from '../text/segments';
import { eventClue } from './eventClue';
import { type MappedText, unescapedText } from './unescapedText';

/** The event's spans refer to `text`. */
export interface EmbeddedEvent extends MappedText {
  readonly event: LogEvent;
}

const blanks = String.raw`(?:\s|\\{1,4}[nrt]){0,24}`;
const slash = String.raw`\\{0,7}/`;
/** Too long for a user's name, which must not start an event. */
const time = String.raw`Time${blanks}:${blanks}\d\d${slash}\d\d${slash}\d\d\s[\d:.]{10,15},?\s*usecs`;
const certificate = String.raw`\{${blanks}\\{0,7}(?:"{1,4}|u0022)(?:object_handle|op_code|attributes)`;
const eventStart = new RegExp(`${time}|${certificate}`, 'g');

/** Where an excerpt can start that lacks its first lines. */
const labelStart = new RegExp(String.raw`(?<=^|\W|\\n)(?:${labelPattern(labels)})${blanks}:`, 'g');

/** The event that covers an offset. */
export function embeddedEventAt(piece: string, at: number): EmbeddedEvent | undefined {
  let start = lastEventStart(piece, at) ?? nextMatch(labelStart, piece, 0);
  while (start <= at) {
    const found = eventFrom(piece, start);
    const end = found?.outerOffset(found.text.length) ?? start + 1;
    if (found !== undefined && at <= end) return found;
    start = nextMatch(labelStart, piece, end);
  }
  return loneValueAt(piece, at);
}

function nextMatch(pattern: RegExp, piece: string, from: number): number {
  pattern.lastIndex = from;
  return pattern.exec(piece)?.index ?? Infinity;
}

function lastEventStart(piece: string, at: number): number | undefined {
  let last: number | undefined;
  let next = nextMatch(eventStart, piece, 0);
  for (; next <= at; next = nextMatch(eventStart, piece, next + 1)) last = next;
  return last;
}

function eventFrom(piece: string, start: number): EmbeddedEvent | undefined {
  const { text: rest, outerOffset } = unescapedText(piece, start);
  const [segment] = segments(rest);
  if (segment === undefined || segment.kind === 'between') return undefined;
  const text = rest.slice(0, segment.end);
  if (!eventClue.test(text)) return undefined;
  const event = decodeEvent(text, segment);
  if (event.kind === 'certificate')
    return event.opCode === undefined ? undefined : { text, outerOffset, event };
  // Without a time, this may be prose or a filter pattern that borrows a label.
  const isExcerpt = fieldOf(event, 'time') === undefined;
  const fields = isExcerpt ? event.fields.filter(isAsPrinted) : event.fields;
  return { text, outerOffset, event: { ...event, fields } };
}

function isAsPrinted({ id, form, value }: AuditField): boolean {
  if (form === 'response') return /^(?:\d+ ?: ?)?HSM (?:Return|Error)/.test(value);
  return form === 'named' ? /^\w+(?: ?\(\w+\))?$/.test(value) : id !== 'unknown';
}

/** A whole string or cell that only an HSM writes. */
const loneValue =
  /(?<=[",;])(?:(CN_\w+)(?: \(\w+\))?|\d+:HSM (?:Return|Error):[^"\\\n]*(?="))(?=[",;])/g;

/** Forwarders give each field a member or a column. Such a value is an event of one field. */
function loneValueAt(piece: string, at: number): EmbeddedEvent | undefined {
  for (const { 0: value, 1: name, index } of piece.matchAll(loneValue)) {
    if (at < index || at > index + value.length) continue;
    const label = labelOfName(name);
    if (label === undefined) return undefined;
    const text = `${label}:${value}`;
    return {
      text,
      event: decodeEvent(text, { kind: 'audit', start: 0, end: text.length }),
      outerOffset: (offset) => index + Math.max(0, offset - label.length - 1),
    };
  }
  return undefined;
}

function labelOfName(name: string | undefined): string | undefined {
  if (name === undefined) return 'Response';
  if (commandTypeByName(name) !== undefined) return 'Command Type(hex)';
  return opcodeByName(name) === undefined ? undefined : 'Opcode';
}
