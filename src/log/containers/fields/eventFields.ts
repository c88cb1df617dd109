import { parseHex } from '../../text/values';
import { labels, type Label } from '../../text/labels';
import { parsed } from '../json/parsedJson';
import { withoutNulls } from './nullPlaceholders';
import { eventText, type EventLine } from './eventLines';
import { fieldForName, type FieldPart, type Value, type RecordEntry } from './fieldNames';
import { isOwnExport, isOwnMetadata, isOwnTable } from './ownNames';
import { originOf, repeatsOrigin, type Origin } from './recordOrigin';
import { parseBoolean, wholeNumber } from './spreadsheetValues';
import { valueText, restoreOmitted, parseIsoTime, utcTime } from './valueText';

/** An event as the HSM would have written it. */
export interface RebuiltEvent {
  readonly kind: 'audit' | 'certificate';
  readonly text: string;
  readonly origin: Origin;
}

/** A record with any two of these fields is an event. */
const identifyingFields: ReadonlySet<Label['id']> = new Set([
  'opcode',
  'sequence',
  'response',
  'sessionHandle',
]);
/** A value that only an HSM writes: one is enough. */
const ofHsm = /^(?:CN_[A-Z]|(?:\d+:)?HSM (?:Return|Error))/;

/**
 * Rebuilds an event from JSON members or table columns, as written by log forwarders and by our own
 * exports (docs/command-line.md). Fields may be missing. An unknown name becomes a label.
 * Source: alphagov/cyber-cloudwatch-fluentd-to-hec, fluentdhec/hsmdecoder.py.
 * @returns undefined if the values do not describe an event
 */
export function eventOfFields(given: readonly RecordEntry[]): RebuiltEvent | undefined {
  const values = withoutNulls(given);
  const isOwn = isOwnExport(values);
  const { fields, others, identified, isOfHsm } = groupByField(values, isOwn);
  // A row of units below a header has no number.
  if (!isOfHsm && !values.some(([, text]) => text !== undefined && /\d/.test(text)))
    return undefined;
  const isAudit = identified.has('sequence') || identified.has('sessionHandle') || isOfHsm;
  if (!isAudit && values.some(([name, text]) => isOfCertificate(name, text)))
    return certificate(values);
  return identified.size > 1 || isOfHsm ? auditEvent(values, fields, others, isOwn) : undefined;
}

/** Sorts a record's values into the fields of an event and the others. */
function groupByField(values: readonly RecordEntry[], isOwn: boolean) {
  // Any other timestamp next to our own `time` is a collector's ingestion time.
  const hasTime = isOwn && values.some(([name, text]) => name === 'time' && text !== undefined);
  const identified = new Set<Label['id']>();
  const fields = new Map<Label, Value>();
  const others: RecordEntry[] = [];
  let isOfHsm = false;
  for (const [name, printed] of values) {
    const place = printed === undefined ? undefined : fieldForName(name);
    // Logs Insights leaves out the zone, which is UTC.
    const zoned = name === '@timestamp' && printed !== undefined ? utcTime(printed) : printed;
    const text = place && zoned !== undefined ? partText(place, zoned) : undefined;
    const isOtherTime =
      hasTime && place?.label.id === 'time' && place.part === 'value' && name !== 'time';
    if (place === undefined || text === undefined || isOtherTime) {
      others.push([name, printed]);
      continue;
    }
    const { label, part } = place;
    if (identifyingFields.has(label.id) && part !== 'success') identified.add(label.id);
    isOfHsm ||= ofHsm.test(text);
    const value = fields.get(label);
    if (value === undefined) fields.set(label, { [part]: text });
    else if (value[part] === undefined) value[part] = text;
    // A second `Time` label would start a new event.
    else others.push([label.id === 'time' ? 'Other time' : label.text, text]);
  }
  return { fields, others, identified, isOfHsm };
}

/** Normalises part of a value; undefined if invalid, such as `#VALUE!` for a number. */
function partText({ label, part }: FieldPart, printed: string): string | undefined {
  switch (part) {
    case 'code':
      if (label.form !== 'response') return wholeNumber(printed) ?? printed;
      return wholeNumber(printed) ?? parseHex(printed.toLowerCase())?.toString();
    case 'usecs': {
      const usecs = wholeNumber(printed);
      return usecs?.length === 16 ? usecs : undefined;
    }
    case 'success':
      return parseBoolean(printed) === undefined ? undefined : printed;
    default:
      return printed;
  }
}

function isOfCertificate(name: string, text: string | undefined): boolean {
  return (
    name === 'objectHandle' || name === 'opCode' || (name === 'kind' && text === 'certificate')
  );
}

/**
 * Where our exports keep lines that have no column. Flattening tools append the label to the name.
 */
const ownParts = /^(other|unparsed|warnings)(?:[^a-z0-9](.+))?$/i;

function auditEvent(
  values: readonly RecordEntry[],
  fields: ReadonlyMap<Label, Value>,
  others: readonly RecordEntry[],
  isOwn: boolean,
): RebuiltEvent {
  const isTable = isOwnTable(values);
  const beside: EventLine[] = [];
  const printed: EventLine[] = [];
  const unparsed: string[] = [];
  let hasUsecs = true;
  for (const [name, text] of others) {
    if (text === undefined) continue;
    const [, part = '', label] = (isOwn ? ownParts.exec(name) : null) ?? [];
    switch (part.toLowerCase()) {
      case 'other':
        if (label !== undefined) printed.push([label, text]);
        else
          printed.push(...membersOf(text).map(([key, value]) => [key, stringify(value)] as const));
        break;
      case 'unparsed':
        unparsed.push(...membersOf(text).map(([, line]) => stringify(line)));
        break;
      case 'warnings':
        hasUsecs &&= !text.includes('time-from-text');
        break;
      default:
        if (!isOwn) beside.push([name, text]);
        else if (!isOwnMetadata(name))
          beside.push([/^stream$/i.test(name) ? 'logStream' : name, text]);
    }
  }
  const origin = originOf(beside);
  const lines = new Map<string, string>();
  for (const label of labels) {
    const value = fields.get(label);
    if (value === undefined) continue;
    const text = valueText(label, isTable ? restoreOmitted(label, value) : value, isOwn);
    lines.set(label.text, hasUsecs || label.id !== 'time' ? text : text.replace(/,.*/, ''));
  }
  // Verbatim lines win: the export kept them because it could not represent them otherwise.
  for (const [label, value] of printed) lines.set(label, value);
  const text = eventText([...lines, ...beside.filter((one) => !repeatsOrigin(one, origin))]);
  return { kind: 'audit', text: [text, ...unparsed].join('\n'), origin };
}

/** Entries of a JSON-encoded object or array. Any other text is a single entry. */
function membersOf(text: string): readonly (readonly [name: string, value: unknown])[] {
  const value = parsed(text);
  if (typeof value !== 'object' || value === null) return [['0', text]];
  return Object.entries(value);
}

function stringify(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Rebuilds the response from the success flag. Anything but `OK` is a failure. */
function successJson(values: string | undefined): string | undefined {
  const isSuccess = values === undefined ? undefined : parseBoolean(values);
  return isSuccess === undefined ? undefined : JSON.stringify(isSuccess ? 'OK' : '');
}

/** Rebuilds a certificate event's stored JSON from the names used in our exports. */
function certificate(values: readonly RecordEntry[]): RebuiltEvent {
  const own = new Map(values);
  const json = (...names: readonly string[]): string | undefined => {
    const name = names.find((one) => own.has(one));
    if (name === undefined) return undefined;
    const text = own.get(name);
    return text === undefined ? 'null' : JSON.stringify(text);
  };
  const time = parseIsoTime(own.get('time') ?? '');
  const timestamp = own.get('timeMs') ?? (time === undefined ? undefined : String(time / 1000n));
  const stored = [
    ['object_handle', json('objectHandle', 'key')?.replace(/^"(\d{1,20})"$/, '$1')],
    ['op_code', json('opCode', 'opcode')],
    ['response', json('response', 'responseText') ?? successJson(own.get('success'))],
    ['attributes', own.has('attributes') ? (own.get('attributes') ?? 'null') : undefined],
    ['timestamp', timestamp],
    ...membersOf(own.get('other') ?? '{}').map(
      ([key, value]) => [key, JSON.stringify(value)] as const,
    ),
  ] as const;
  const members = stored.flatMap(([key, value]) =>
    value === undefined ? [] : [`${JSON.stringify(key)}:${value}`],
  );
  const origin = originOf([
    ['logStream', own.get('stream')],
    ['cluster', own.get('cluster')],
  ]);
  return { kind: 'certificate', text: `{${members.join(',')}}`, origin };
}
