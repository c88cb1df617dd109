import { isEventStart, lineEnd } from '../../text/fieldLine';
import type { ContainerName } from '../container';
import { eventOfFields, type RebuiltEvent } from '../fields/eventFields';
import { mayNameOrigin, originOf, type Origin } from '../fields/recordOrigin';
import { isFieldAlone } from '../records/splitEvents';
import { clusterIn, streamAmong } from '../streamNames';
import type { JsonValue } from './jsonValue';
import { membersOf, flattenMembers } from './flattenMembers';

/** Receives what a JSON form extracts. */
export interface JsonOutput {
  /** A log message: events, or a nested container. */
  message(message: JsonValue, origin: Origin): void;
  /** An event rebuilt from the value's members. */
  written(event: RebuiltEvent, value: JsonValue): void;
  /** A control record. */
  skipped(what: string, value: JsonValue): void;
  /** A base64-encoded file, compressed or not. */
  packed(base64: JsonValue): void;
}

export type EmitEvents = (output: JsonOutput) => void;

/** A JSON layout that carries events. */
export interface JsonForm {
  readonly name: ContainerName;
  /**
   * @param members the value's members; empty for an array
   * @returns undefined if the value does not have this form
   */
  read(value: JsonValue, members: ReadonlyMap<string, JsonValue>): EmitEvents | undefined;
}

/**
 * A subscription filter record: `{"messageType", "logGroup", "logStream", "logEvents":
 * [{"message"}], …}`. Firehose concatenates them, each compressed separately. Only DATA_MESSAGE
 * records hold events.
 * Source: Amazon CloudWatch Logs user guide, "Real-time processing of log data with subscriptions".
 */
const subscriptionRecord: JsonForm = {
  name: 'subscription',
  read: (value, members) => {
    if (!members.has('messageType') && !members.has('logEvents')) return undefined;
    const type = members.get('messageType')?.string;
    if (type !== undefined && type !== 'DATA_MESSAGE') {
      return (output) => output.skipped(type, value);
    }
    const stream = members.get('logStream')?.string;
    const cluster = clusterIn(members.get('logGroup')?.string) ?? clusterIn(stream);
    return (output) => {
      for (const { members: own } of members.get('logEvents')?.elements ?? []) {
        const message = own.get('message');
        if (message === undefined) continue;
        output.message(message, { stream, cluster });
      }
    };
  },
};

/**
 * Base64-encoded, compressed subscription records:
 * - Lambda: `{"awslogs": {"data": …}}`
 * - Kinesis: `{"Records": [{"kinesis": {"data": …}}]}`
 * - Firehose: `{"records": [{"data": …}]}`
 * - `aws kinesis get-records`: `{"Records": [{"Data": …}]}`
 * Source: AWS Lambda developer guide, "Using Lambda with CloudWatch Logs", "… with Kinesis";
 * Kinesis API reference, GetRecords.
 */
const lambdaEvent: JsonForm = {
  name: 'lambda',
  read: (_, members) => {
    const records = packed(members);
    if (records.length === 0) return undefined;
    return (output) => {
      for (const data of records) output.packed(data);
    };
  },
};

function packed(members: ReadonlyMap<string, JsonValue>): readonly JsonValue[] {
  const records = members.get('Records') ?? members.get('records');
  const holders = [members.get('awslogs'), ...(records?.elements ?? []).map(recordHolder)];
  return holders.flatMap((holder) => {
    const data = holder?.members.get('data') ?? holder?.members.get('Data');
    return data?.type === 'string' ? [data] : [];
  });
}

function recordHolder(record: JsonValue): JsonValue {
  return record.members.get('kinesis') ?? record;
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
const logEvent: JsonForm = {
  name: 'log-events',
  read: (value, members) => {
    const row = value.type === 'array' ? membersOf(value) : members;
    const isEvent = besideMessage.some((name) => row.has(name));
    const message = row.get('@message') ?? (isEvent ? row.get('message') : undefined);
    if (message === undefined) return undefined;
    return (output) => output.message(message, originBeside([message], row));
  },
};

/** Reads the origin from the members next to the messages. */
function originBeside(
  messages: readonly JsonValue[],
  members: ReadonlyMap<string, JsonValue>,
): Origin {
  const values = flattenMembers(
    members,
    (name, value) => mayNameOrigin(name) && !messages.includes(value),
  );
  return originOf(values);
}

/**
 * A certificate-storage event among other JSON. A file with only these events is read in place
 * instead.
 */
const certificateObject: JsonForm = {
  name: 'certificates',
  read: (value, members) => {
    if (!members.has('op_code') || !members.has('object_handle')) return undefined;
    return (output) =>
      output.written({ kind: 'certificate', text: value.printed, origin: {} }, value);
  },
};

/** Field values are shorter than this, messages longer. */
const minMessageLength = 100;

/** An event with one member per field: flat JSON from forwarders, or our own JSON lines. */
const fieldMembers: JsonForm = {
  name: 'fields',
  read: (value, members) => {
    // Prefer the original message to fields extracted from it.
    const hasMessage = [...members.values()].some(
      (one) => one.length > minMessageLength && holdsEvent(one),
    );
    const event = hasMessage ? undefined : eventOfFields(flattenMembers(value.entries));
    return event && ((output) => output.written(event, value));
  },
};

/**
 * Messages without a CloudWatch Logs envelope. AWS CLI `--query` produces strings
 * (`events[].message`) or arrays that add the stream or timestamp. Collectors and container
 * runtimes write objects with a message, or one line of it, under any key.
 * Source: JMESPath specification, "List and slice projections", "MultiSelect list".
 */
const messageText: JsonForm = {
  name: 'messages',
  read: (value, members) => {
    if (holdsEvent(value) || value.string === '' || isEventLine(value))
      return (output) => output.message(value, {});
    if (isRow(value) && value.elements.some(holdsEvent)) return ofRow(value.elements);
    const cells = athenaCells(members);
    if (cells.some(holdsEvent)) return ofRow(cells);
    const messages = [...members.values()].filter((one) => holdsEvent(one) || isEventLine(one));
    if (messages.length === 0) return undefined;
    return (output) => {
      const origin = originBeside(messages, members);
      for (const message of messages) output.message(message, origin);
    };
  },
};

/** The cells of a row of `aws athena get-query-results`. */
function athenaCells(members: ReadonlyMap<string, JsonValue>): readonly JsonValue[] {
  const cells = members.get('Data')?.elements ?? [];
  return cells.flatMap((cell) => cell.members.get('VarCharValue') ?? []);
}

function ofRow(elements: readonly JsonValue[]): EmitEvents {
  const messages = elements.filter(holdsEvent);
  const others = elements.filter((element) => !holdsEvent(element));
  const names = others.flatMap(({ string }) => string ?? []);
  const stream = streamAmong(names);
  const cluster = names.map(clusterIn).find((name) => name !== undefined);
  const isOneEvent = messages.length === 1;
  return (output) => {
    for (const message of messages) {
      output.message(message, isOneEvent ? { stream, cluster } : {});
    }
    if (!isOneEvent) for (const other of others) output.message(other, {});
  };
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

/** Whether a value is an array of scalars. */
function isRow({ type, elements }: JsonValue): boolean {
  return type === 'array' && elements.every((one) => one.type !== 'array' && one.type !== 'object');
}

/** Every JSON form. The first match wins. */
export const jsonForms: readonly JsonForm[] = [
  subscriptionRecord,
  lambdaEvent,
  logEvent,
  certificateObject,
  fieldMembers,
  messageText,
];

/** Matches a value against the known forms. */
export function readForm(
  value: JsonValue,
  members: ReadonlyMap<string, JsonValue>,
): { readonly form: ContainerName; readonly give: EmitEvents } | undefined {
  for (const form of jsonForms) {
    const give = form.read(value, members);
    if (give !== undefined) return { form: form.name, give };
  }
  return undefined;
}
