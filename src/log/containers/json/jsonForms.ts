import { isEventStart, lineEnd } from '../../syntax/fieldLine';
import { hasHsmId } from '../../syntax/hsmId';
import { rebuildEvent, type RebuiltEvent } from '../fields/eventFields';
import {
  mayNameOrigin,
  findOriginInCells,
  findRecordOrigin,
  mergeOrigins,
  type RecordOrigin,
} from '../fields/recordOrigin';
import { isFieldAlone } from '../records/splitEvents';
import { findClusterId } from '../../syntax/streamNames';
import { readFrameRows } from './dataFrame';
import type { JsonValue } from './jsonValue';
import { readNamedValues, flattenMembers } from './flattenMembers';
import { otherGroup } from '../unwrapper';

/** A JSON value that a form has picked from a record. */
export type Payload = { readonly value: JsonValue; origin?: RecordOrigin } & (
  | {
      /**
       * `message`: events, or a nested container. `packed`: a base64-encoded file, compressed or
       * not. `empty`: a record without messages. `foreign`: an array element in no known form.
       * `saved`: a message as `--format cloudwatch` wrote it.
       */
      readonly kind: 'message' | 'saved' | 'packed' | 'certificate' | 'empty' | 'foreign';
    }
  | { readonly kind: 'fields'; readonly event: RebuiltEvent }
  | { readonly kind: 'control'; readonly type: string }
);

/** Every JSON layout that carries events. Each returns no payloads for a value in another form. */
const jsonForms = [
  subscriptionRecord,
  lambdaEvent,
  failedRecord,
  dataFrame, // before `logEvent`, whose members it may have as columns
  logEvent,
  certificateObject,
  fieldMembers,
  messageText,
];

/** The payloads of a value according to the first form that it has. */
export function readForm(value: JsonValue): readonly Payload[] {
  for (const form of jsonForms) {
    const payloads = form(value);
    if (payloads.length > 0) return payloads;
  }
  return [];
}

function asMessages(values: readonly JsonValue[], origin: RecordOrigin = {}): readonly Payload[] {
  return values.map((value) => ({ kind: 'message', value, origin }));
}

/**
 * A subscription filter record: `{"messageType", "logGroup", "logStream", "logEvents":
 * [{"message"}], …}`. Firehose concatenates them, each compressed separately. Only DATA_MESSAGE
 * records hold events. One archive may hold the records of many log groups.
 * Source: Amazon CloudWatch Logs user guide, "Real-time processing of log data with subscriptions".
 */
function subscriptionRecord(value: JsonValue): readonly Payload[] {
  const { members } = value;
  if (!members.has('messageType') && !members.has('logEvents')) return [];
  const type = members.get('messageType')?.string;
  const stream = members.get('logStream')?.string;
  const group = members.get('logGroup')?.string;
  const cluster = findClusterId(group) ?? findClusterId(stream);
  const events = members.get('logEvents')?.elements ?? [];
  const messages = events.flatMap((event) => event.members.get('message') ?? []);
  // Damage to the type must not hide events.
  if (type !== undefined && type !== 'DATA_MESSAGE' && !messages.some(holdsEvent))
    return [{ kind: 'control', value, type }];
  // A centralised group has a prefix, and a forwarder may copy audit events to any group.
  const isOther = group !== undefined && !group.includes('/aws/cloudhsm/');
  if (isOther && !messages.some((one) => holdsEvent(one) || isEventLine(one)))
    return [{ kind: 'control', value, type: otherGroup }];
  return messages.length > 0
    ? asMessages(messages, { stream, cluster })
    : [{ kind: 'empty', value }];
}

/**
 * Base64-encoded, compressed subscription records:
 * - Lambda: `{"awslogs": {"data": …}}`
 * - Kinesis: `{"Records": [{"kinesis": {"data": …}}]}`
 * - Firehose: `{"records": [{"data": …}]}`
 * - `aws kinesis get-records`: `{"Records": [{"Data": …}]}`
 * Source: AWS Lambda developer guide, "Using Lambda with CloudWatch Logs", "… with Kinesis";
 * Kinesis API reference, GetRecords.
 */
function lambdaEvent({ members }: JsonValue): readonly Payload[] {
  const records = (members.get('Records') ?? members.get('records'))?.elements ?? [];
  const holders = records.map((record) => record.members.get('kinesis') ?? record);
  return [members.get('awslogs'), ...holders].flatMap((holder) => {
    const value = holder?.members.get('data') ?? holder?.members.get('Data');
    return value?.type === 'string' ? [{ kind: 'packed', value }] : [];
  });
}

/**
 * A record that Firehose could not process or deliver, as it saves it under `processing-failed/`.
 * Source: Amazon Data Firehose developer guide, "Handle failure in data transformation".
 */
function failedRecord({ members }: JsonValue): readonly Payload[] {
  const value = members.get('rawData');
  const isFailure = members.has('attemptsMade') || members.has('errorCode');
  return isFailure && value?.type === 'string' ? [{ kind: 'packed', value }] : [];
}

/** A table that is saved by column, if another column names the streams of its messages, and no event is elsewhere. */
function dataFrame(value: JsonValue): readonly Payload[] {
  const rows = readFrameRows(value);
  if (rows.length === 0) return [];
  const messageColumns = new Set(
    rows.flatMap((row) => [...row].flatMap(([name, cell]) => (holdsEvent(cell) ? name : []))),
  );
  // Lists of messages under the names of their HSMs have no rows in common.
  if ([...messageColumns].some(hasHsmId)) return [];
  const payloads = rows.flatMap((row) => {
    const messages = [...row].flatMap(([name, cell]) => (messageColumns.has(name) ? cell : []));
    return messages.length === 0 ? [] : asMessages(messages, originBeside(messages, row));
  });
  const named = payloads.filter(({ origin }) => origin?.stream !== undefined);
  if (named.length === 0) return [];
  const scalars = new Map([...value.members].filter(([, { isLeaf }]) => isLeaf));
  // The tags of a record may by chance be as many as its messages.
  const mayBeTags = named.length < payloads.length && named.every(({ origin }) => origin?.isGuess);
  if (scalars.size > 0 && (mayBeTags || isEventItself(scalars))) return [];
  const cells = rows.flatMap((row) => [...row].filter(([name]) => !messageColumns.has(name)));
  if ([...scalars, ...cells].some(([, one]) => hasPayload(one))) return [];
  const shared = originBeside([], scalars);
  for (const one of payloads) one.origin = mergeOrigins(one.origin ?? {}, shared);
  return payloads.sort((one, other) => one.value.start - other.value.start);
}

/** Whether an object has a message or the fields of an event among its own members. */
function isEventItself(members: ReadonlyMap<string, JsonValue>): boolean {
  return (
    ['message', '@message', 'op_code'].some((name) => members.has(name)) ||
    rebuildEvent(flattenMembers(members)) !== undefined
  );
}

/** Whether a value has a known form, at any depth. */
function hasPayload(value: JsonValue): boolean {
  const children = [...value.elements, ...value.members.values()];
  return children.some(hasPayload) || (value.string !== '' && readForm(value).length > 0);
}

/** Members that mark an object with a `message` as a CloudWatch Logs event. */
const besideMessage = [
  'timestamp',
  'ingestionTime',
  'eventTimestamp',
  'logStreamName',
  'logStream',
];

/**
 * An event from `get-log-events`, `filter-log-events` or Live Tail, or a Logs Insights row (an
 * object or a list of fields).
 * Source: CloudWatch Logs API reference, OutputLogEvent, FilteredLogEvent, LiveTailSessionLogEvent,
 * GetQueryResults.
 */
function logEvent(value: JsonValue): readonly Payload[] {
  const row = readNamedValues(value);
  const isEvent = besideMessage.some((name) => row.has(name));
  const message = row.get('@message') ?? (isEvent ? row.get('message') : undefined);
  if (message === undefined) return [];
  const isSaved = row.has('saved') && row.has('logGroupName') && message.type === 'string';
  const origin = originBeside([message], row);
  return [{ kind: isSaved ? 'saved' : 'message', value: message, origin }];
}

/** Reads the origin from the members next to the messages. */
function originBeside(
  messages: readonly JsonValue[],
  members: ReadonlyMap<string, JsonValue>,
): RecordOrigin {
  const values = flattenMembers(
    members,
    (name, value) =>
      !messages.includes(value) &&
      (value.type === 'string' || value.type === 'array' || mayNameOrigin(name)),
  );
  const holders = [...members].flatMap(([name, value]) => (messages.includes(value) ? name : []));
  return findRecordOrigin([...values, ['', holders.join()]]);
}

/**
 * A certificate-storage event among other JSON. A file with only these events is read in place
 * instead.
 */
function certificateObject(value: JsonValue): readonly Payload[] {
  const isEvent = value.members.has('op_code') && value.members.has('object_handle');
  return isEvent ? [{ kind: 'certificate', value }] : [];
}

/** Field values are shorter than this, messages longer. */
const minMessageLength = 100;

/** An event with one member per field: flat JSON from forwarders, or our own JSON lines. */
function fieldMembers(value: JsonValue): readonly Payload[] {
  // Prefer the original message to fields extracted from it.
  const hasMessage = [...value.members.values()].some(
    (one) => one.length > minMessageLength && holdsEvent(one),
  );
  const event = hasMessage ? undefined : rebuildEvent(flattenMembers(value.entries));
  return event === undefined ? [] : [{ kind: 'fields', value, event, origin: event.origin }];
}

/**
 * Messages without a CloudWatch Logs envelope. AWS CLI `--query` produces strings
 * (`events[].message`) or arrays that add the stream or timestamp. Collectors and container
 * runtimes write objects with a message, or one line of it, under any key.
 * Source: JMESPath specification, "List and slice projections", "MultiSelect list".
 */
function messageText(value: JsonValue): readonly Payload[] {
  const { members, elements } = value;
  if (holdsEvent(value) || value.string === '' || isEventLine(value)) return asMessages([value]);
  if (elements.every(({ isLeaf }) => isLeaf) && elements.some(holdsEvent)) return readRow(elements);
  const cells = athenaCells(members);
  if (cells.some(holdsEvent)) return readRow(cells);
  const messages = [...members.values()].filter((one) => holdsEvent(one) || isEventLine(one));
  return messages.length === 0 ? [] : asMessages(messages, originBeside(messages, members));
}

/** The cells of a row of `aws athena get-query-results`. */
function athenaCells(members: ReadonlyMap<string, JsonValue>): readonly JsonValue[] {
  const cells = members.get('Data')?.elements ?? [];
  return cells.flatMap((cell) => cell.members.get('VarCharValue') ?? []);
}

function readRow(elements: readonly JsonValue[]): readonly Payload[] {
  const messages = elements.filter(holdsEvent);
  const others = elements.filter((element) => !holdsEvent(element));
  if (messages.length > 1) return asMessages([...messages, ...others]);
  return asMessages(messages, findOriginInCells(others.flatMap(({ string }) => string ?? [])));
}

const eventStart =
  /(?:^|\n)[ \t]*Time[ \t]*:[ \t]*\d\d\/\d\d\/\d\d|^\s*\{\s*"(?:object_handle|op_code)"/;

/** Splunk and Sumo Logic store a forwarded JSON record as a string. */
const recordWithEvent =
  /^\s*[[{][^]*?"(?:(?:\\[nr])*Time ?: ?\d\d\\?\/\d\d|\{(?:\\[nrt]| )*\\"(?:object_handle|op_code)\\")/;

/** Whether a value is a string containing an event. */
export function holdsEvent(value: JsonValue): boolean {
  const text = value.string ?? '';
  // A prefix can only be on the first line.
  return (
    eventStart.test(text) || isEventStart(text, 0, lineEnd(text, 0)) || recordWithEvent.test(text)
  );
}

/**
 * Whether a value is one line of an event, or the blank line after it. Container runtimes write one
 * object per line.
 */
function isEventLine(value: JsonValue): boolean {
  const text = value.string ?? '';
  if (text === '\n' || text === '\r\n') return true;
  return isFieldAlone(text);
}
