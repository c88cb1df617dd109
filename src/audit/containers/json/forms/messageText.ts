import { isEventStart, lineEnd } from '../../../text/fieldLine';
import type { GiveEvents, JsonForm } from '../jsonForm';
import type { JsonValue } from '../jsonValue';
import { clusterIn, streamAmong } from '../../streamNames';
import { isFieldAlone } from '../../splitEvents';
import { originBeside } from './logEvent';

/**
 * Messages without a CloudWatch Logs envelope. AWS CLI `--query` produces strings
 * (`events[].message`) or arrays that add the stream or timestamp. Collectors and container
 * runtimes write objects with a message, or one line of it, under any key.
 * Source: JMESPath specification, "List and slice projections", "MultiSelect list".
 */
export const messageText: JsonForm = {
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

function ofRow(elements: readonly JsonValue[]): GiveEvents {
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
