import { parseHex } from '../../syntax/values';
import { fieldLabels, type FieldLabel } from '../../syntax/labels';
import { bigUsecsToMs } from '../../time/units';
import { tryParseJson } from '../json/parsedJson';
import { dropNullPlaceholders } from './nullPlaceholders';
import { renderEventLines, type LabelledValue } from './eventLines';
import { fieldForName, type FieldPart, type ValueParts, type RecordEntry } from './fieldNames';
import { isOwnExport, isOwnMetadata, isOwnCsv } from './ownNames';
import { findRecordOrigin, repeatsOrigin, type RecordOrigin } from './recordOrigin';
import { parseBoolean, parseCellInteger } from './spreadsheetValues';
import { renderFieldValue, restoreOmitted, parseIsoUsecs, appendUtcZone } from './valueText';

/** An event as the HSM would have written it. */
export interface RebuiltEvent {
  readonly kind: 'audit' | 'certificate';
  readonly text: string;
  readonly origin: RecordOrigin;
}

/** A record with any two of these fields is an event. */
const identifyingFields: ReadonlySet<FieldLabel['id']> = new Set([
  'opcode',
  'sequence',
  'response',
  'sessionHandle',
]);
/** A value that only an HSM writes: one is enough. */
const hsmValue = /^(?:CN_[A-Z]|(?:\d+:)?HSM (?:Return|Error))/;

/**
 * Rebuilds an event from JSON members or table columns, as written by log forwarders and by our own
 * exports (docs/output.md). Fields may be missing. An unknown name becomes a label.
 * Source: alphagov/cyber-cloudwatch-fluentd-to-hec, fluentdhec/hsmdecoder.py.
 * @returns undefined if the values do not describe an event
 */
export function rebuildEvent(given: readonly RecordEntry[]): RebuiltEvent | undefined {
  const values = dropNullPlaceholders(given);
  const isOwn = isOwnExport(values);
  const { fields, others, identified, isOfHsm } = groupByField(values, isOwn);
  // A row of units below a header has no number.
  if (!isOfHsm && !values.some(([, text]) => text !== undefined && /\d/.test(text)))
    return undefined;
  const isAudit = identified.has('sequence') || identified.has('sessionHandle') || isOfHsm;
  if (!isAudit && values.some(([name, text]) => isOfCertificate(name, text)))
    return rebuildCertificate(values);
  return identified.size > 1 || isOfHsm
    ? rebuildAuditEvent(values, fields, others, isOwn)
    : undefined;
}

/** Sorts a record's values into the fields of an event and the others. */
function groupByField(values: readonly RecordEntry[], isOwn: boolean) {
  // Any other timestamp next to our own `time` is a collector's ingestion time.
  const hasTime = isOwn && values.some(([name, text]) => name === 'time' && text !== undefined);
  const identified = new Set<FieldLabel['id']>();
  const fields = new Map<FieldLabel, ValueParts>();
  const others: RecordEntry[] = [];
  let isOfHsm = false;
  for (const [name, printed] of values) {
    const fieldPart = printed === undefined ? undefined : fieldForName(name);
    // Logs Insights leaves out the zone, which is UTC.
    const zoned = name === '@timestamp' && printed !== undefined ? appendUtcZone(printed) : printed;
    const text = fieldPart && zoned !== undefined ? normalisePart(fieldPart, zoned) : undefined;
    const isOtherTime =
      hasTime && fieldPart?.label.id === 'time' && fieldPart.part === 'value' && name !== 'time';
    if (fieldPart === undefined || text === undefined || isOtherTime) {
      others.push([name, printed]);
      continue;
    }
    const { label, part } = fieldPart;
    if (identifyingFields.has(label.id) && part !== 'success') identified.add(label.id);
    isOfHsm ||= hsmValue.test(text);
    const value = fields.get(label);
    if (value === undefined) fields.set(label, { [part]: text });
    else if (value[part] === undefined) value[part] = text;
    // A second `Time` label would start a new event.
    else others.push([label.id === 'time' ? 'Other time' : label.text, text]);
  }
  return { fields, others, identified, isOfHsm };
}

/** Normalises part of a value; undefined if invalid, such as `#VALUE!` for a number. */
function normalisePart({ label, part }: FieldPart, printed: string): string | undefined {
  switch (part) {
    case 'code':
      if (label.form !== 'response') return parseCellInteger(printed) ?? printed;
      return parseCellInteger(printed) ?? parseHex(printed.toLowerCase())?.toString();
    case 'usecs': {
      const usecs = parseCellInteger(printed);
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

function rebuildAuditEvent(
  values: readonly RecordEntry[],
  fields: ReadonlyMap<FieldLabel, ValueParts>,
  others: readonly RecordEntry[],
  isOwn: boolean,
): RebuiltEvent {
  const isTable = isOwnCsv(values);
  const extraLines: LabelledValue[] = [];
  const printed: LabelledValue[] = [];
  const unparsed: string[] = [];
  let hasUsecs = true;
  for (const [name, text] of others) {
    if (text === undefined) continue;
    const [, part = '', label] = (isOwn ? ownParts.exec(name) : null) ?? [];
    switch (part.toLowerCase()) {
      case 'other':
        if (label !== undefined) printed.push([label, text]);
        else
          printed.push(
            ...parseEntries(text).map(([key, value]) => [key, stringify(value)] as const),
          );
        break;
      case 'unparsed':
        unparsed.push(...parseEntries(text).map(([, line]) => stringify(line)));
        break;
      case 'warnings':
        hasUsecs &&= !text.includes('time-from-text');
        break;
      default:
        if (!isOwn) extraLines.push([name, text]);
        else if (!isOwnMetadata(name))
          extraLines.push([/^stream$/i.test(name) ? 'logStream' : name, text]);
    }
  }
  const origin = findRecordOrigin(extraLines);
  const lines = new Map<string, string>();
  for (const label of fieldLabels) {
    const value = fields.get(label);
    if (value === undefined) continue;
    const text = renderFieldValue(label, isTable ? restoreOmitted(label, value) : value, isOwn);
    lines.set(label.text, hasUsecs || label.id !== 'time' ? text : text.replace(/,.*/, ''));
  }
  // Verbatim lines win: the export kept them because it could not represent them otherwise.
  for (const [label, value] of printed) lines.set(label, value);
  const text = renderEventLines([
    ...lines,
    ...extraLines.filter((one) => !repeatsOrigin(one, origin)),
  ]);
  return { kind: 'audit', text: [text, ...unparsed].join('\n'), origin };
}

/** Entries of a JSON-encoded object or array. Any other text is a single entry. */
function parseEntries(text: string): readonly (readonly [name: string, value: unknown])[] {
  const value = tryParseJson(text);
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
function rebuildCertificate(values: readonly RecordEntry[]): RebuiltEvent {
  const own = new Map(values);
  const json = (...names: readonly string[]): string | undefined => {
    const name = names.find((one) => own.has(one));
    if (name === undefined) return undefined;
    const text = own.get(name);
    return text === undefined ? 'null' : JSON.stringify(text);
  };
  const time = parseIsoUsecs(own.get('time') ?? '');
  const timestamp =
    own.get('timeMs') ?? (time === undefined ? undefined : String(bigUsecsToMs(time)));
  const stored = [
    ['object_handle', json('objectHandle', 'key')?.replace(/^"(\d{1,20})"$/, '$1')],
    ['op_code', json('opCode', 'opcode')],
    ['response', json('response', 'responseText') ?? successJson(own.get('success'))],
    ['attributes', own.has('attributes') ? (own.get('attributes') ?? 'null') : undefined],
    ['timestamp', timestamp],
    ...parseEntries(own.get('other') ?? '{}').map(
      ([key, value]) => [key, JSON.stringify(value)] as const,
    ),
  ] as const;
  const members = stored.flatMap(([key, value]) =>
    value === undefined ? [] : [`${JSON.stringify(key)}:${value}`],
  );
  const origin = findRecordOrigin([
    ['logStream', own.get('stream')],
    ['cluster', own.get('cluster')],
  ]);
  return { kind: 'certificate', text: `{${members.join(',')}}`, origin };
}
