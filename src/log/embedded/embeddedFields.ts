/** Finds the fields of events in a piece of any document, without knowing its members or columns. */
import { maxPrefixLength } from '../syntax/linePrefix';
import type { AuditField, CertificateField, LogEvent } from '../syntax/auditEvent';
import { decodeEvent } from '../event/decodeEvent';
import { commandTypeByName } from '../reference/commandTypes';
import { logTypeByName } from '../reference/logTypes';
import { opcodeByName } from '../reference/opcodes';
import { responseByText } from '../reference/responses';
import { userTypeByName } from '../reference/userTypes';
import { blankClass } from '../text/blanks';
import { type FieldLabel, labelPattern, fieldLabels } from '../syntax/labels';
import { splitSegments } from '../syntax/segments';
import { eventClue, eventReach } from './eventClue';
import { findEventEnd } from './eventEnd';
import { type TextExtent, joinParts, type MappedText } from './mappedText';
import { restoreLines, restoreObject, restoreOrder } from './restoredLines';
import { stripColourCodes, unescapeEnclosed } from './unescapedText';

/** The event's spans refer to `text`. A value on its own is an event of one field. */
interface EmbeddedEvent extends MappedText {
  readonly event: LogEvent;
}

/** A field, and its extent in the piece. */
export interface EmbeddedField extends TextExtent {
  readonly field: AuditField | CertificateField;
  readonly valueStart: number;
  readonly event: LogEvent;
  readonly eventText: string;
}

const blanks = String.raw`(?:\s|\\{1,4}[nrt]|#011){0,24}`;
const slash = String.raw`\\{0,7}/`;
/** A Time line up to `usecs`. That is longer than a user name, so a name cannot fake the start of an event. */
const time = String.raw`Time${blanks}:${blanks}\d\d${slash}\d\d${slash}\d\d\s[\d:.]{10,15},?\s*usecs`;
const certificate = String.raw`\{(?<!User Name.{0,32})(?=[^{]{0,${maxPrefixLength}}?(?:"|u0022)(?:object_handle|op_code))`;
const label = String.raw`(?<=^|[^A-Za-z]|\\n)(?:${labelPattern(fieldLabels, blankClass)})${blanks}:`;
const eventStart = new RegExp(`${time}|${certificate}`, 'g');
/** An excerpt can start at any label. */
const excerptStart = new RegExp(`${time}|${certificate}|${label}`, 'g');

/** The field, or else the known name, that covers an offset. */
export function findFieldAt(piece: string, at: number): EmbeddedField | undefined {
  return findFields(piece, { start: at, end: at })[0];
}

/** The fields and known names that touch an extent. The piece should go `eventReach` beyond it. */
export function findFields(piece: string, wanted: TextExtent): readonly EmbeddedField[] {
  const plain = restoreOrder(stripColourCodes({ text: piece, locate: (extent) => extent }), wanted);
  const searched = plain.text === piece ? wanted : { start: 0, end: plain.text.length };
  const fields: EmbeddedField[] = [];
  for (const { event, text, locate } of findEvents(plain.text, searched)) {
    for (const field of event.fields) {
      const { offset, length } = field.valueSpan;
      const locateFrom = (start: number) => plain.locate(locate({ start, end: offset + length }));
      const { start, end } = locateFrom(field.labelSpan.offset);
      if (start <= wanted.end && end >= wanted.start)
        fields.push({
          start,
          end,
          valueStart: locateFrom(offset).start,
          field,
          event,
          eventText: text,
        });
    }
  }
  return fields;
}

function* findEvents(piece: string, wanted: TextExtent): Generator<EmbeddedEvent> {
  let end = 0;
  let covered = lastEventStart(piece, wanted.start);
  for (let start = covered; (start = nextMatch(excerptStart, piece, start)) <= wanted.end;) {
    if (end <= start) end = nextMatch(eventStart, piece, start + 1);
    const found = readEvent(piece, { start, end });
    if (found !== undefined) {
      yield* findLoneValues(piece, { start: covered, end: start });
      yield found;
      covered = found.locate({ start: 0, end: found.text.length }).end;
      if (covered >= wanted.end) return;
    }
    start = Math.max(start + 1, covered);
  }
  yield* findLoneValues(piece, { start: covered, end: wanted.end + 1 });
}

function nextMatch(pattern: RegExp, piece: string, from: number): number {
  pattern.lastIndex = from;
  return pattern.exec(piece)?.index ?? Infinity;
}

/** Finds the last event start at or before `at`. Searches nearby first, because most events are short. */
function lastEventStart(piece: string, at: number, from = Math.max(0, at - 512)): number {
  let last: number | undefined;
  let next = nextMatch(eventStart, piece, from);
  for (; next <= at; next = nextMatch(eventStart, piece, next + 1)) last = next;
  return last ?? (from > 0 ? lastEventStart(piece, at, 0) : 0);
}

/** Reads the event, or the single field, with which an extent starts. */
function readEvent(piece: string, { start, end }: TextExtent): EmbeddedEvent | undefined {
  const rest = joinParts({ text: piece, locate: (extent) => extent }, [
    { start, end: Math.min(end, start + eventReach) },
  ]);
  const before = piece.slice(Math.max(0, start - maxPrefixLength), start);
  const enclosed = unescapeEnclosed(rest, before);
  const prefix = enclosed === undefined ? before.slice(before.lastIndexOf('\n') + 1) : undefined;
  const inner = enclosed ?? rest;
  const { text: lines, locate } = inner.text.startsWith('{')
    ? restoreObject(inner)
    : restoreLines(inner, prefix ?? '');
  const [segment] = splitSegments(lines);
  if (segment === undefined || segment.kind === 'between') return undefined;
  const all = decodeEvent(lines, segment);
  if (all.kind === 'certificate' && all.opCode === undefined) return undefined;
  const ownEnd = all.kind === 'audit' ? findEventEnd(all.fields, prefix) : segment.end;
  if (ownEnd === undefined) return undefined;
  const text = lines.slice(0, ownEnd);
  const event = ownEnd === segment.end ? all : decodeEvent(text, { ...segment, end: ownEnd });
  const isDoubtful =
    event.fields.length === 1 && (mayBeProse(text, before) || event.fields.some(mayBePattern));
  return isDoubtful ? undefined : { text, locate, event };
}

/** Whether a value may be from a search or a format string, such as `CN_GEN` or `0x%x`. */
function mayBePattern(field: AuditField | CertificateField): boolean {
  if (!('form' in field)) return false;
  if (field.form === 'number') return field.number === undefined;
  return (
    field.form === 'named' && field.code === undefined && labelOfName(field.name) === undefined
  );
}

/** Whether a person may have written a lone label: it is in a sentence, or has no space before its colon. */
function mayBeProse(fieldText: string, before: string): boolean {
  if (eventClue.test(fieldText) || before.endsWith('"')) return false;
  return /[a-z] $/i.test(before) || !/\s:|Handle|: ?0x|\(\d+\)$/.test(fieldText);
}

/** A whole identifier, which is captured, and its code if it has one: `CN_LOGIN (0xd)`. */
const loneName = String.raw`(?<=^|\W|\\[nrt])([A-Z]+_\w+)(?: ?\((?:0x[\da-f]+|\d+)\))?`;
const responseStart = String.raw`\d+:HSM (?:Return|Error):`;
const responseAsString = String.raw`(?<=")${responseStart}[^"\\\n]*(?=")`;
const responseAsCell = String.raw`(?<=[,;\t])${responseStart}[^",;\t\r\n]*`;
const loneValue = new RegExp([loneName, responseAsString, responseAsCell].join('|'), 'g');

/** Values without a label: in a sentence or a query, or where each field has a member or a column. */
function* findLoneValues(piece: string, between: TextExtent): Generator<EmbeddedEvent> {
  if (between.start >= between.end) return;
  loneValue.lastIndex = between.start;
  for (const { 0: found, 1: name, index: start } of piece.matchAll(loneValue)) {
    if (start >= between.end) return;
    const label = name === undefined ? 'Response' : labelOfName(name);
    // A name without the HSM's prefix or a code may belong to another product.
    if (label === undefined || !/^(?:CN|RET)_|[(:]/.test(found)) continue;
    const value = name !== undefined && hasCount(found, name) ? name : found;
    const text = `${label}:${label === 'Response' ? (name ?? value) : value}`;
    yield {
      text,
      event: decodeEvent(text, { kind: 'audit', start: 0, end: text.length }),
      locate: () => ({ start, end: start + value.length }),
    };
  }
}

/** Whether the number after a name is not its code. Only user types and log types have decimal codes. */
function hasCount(text: string, name: string): boolean {
  const code = (userTypeByName(name) ?? logTypeByName(name))?.code;
  return /\(\d+\)$/.test(text) && !text.endsWith(`(${code})`);
}

function labelOfName(name: string): FieldLabel['text'] | undefined {
  if (opcodeByName(name) !== undefined) return 'Opcode';
  if (commandTypeByName(name) !== undefined) return 'Command Type(hex)';
  if (userTypeByName(name) !== undefined) return 'User Type';
  if (logTypeByName(name) !== undefined) return 'Log type';
  return responseByText(name) === undefined ? undefined : 'Response';
}
