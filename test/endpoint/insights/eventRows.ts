import { ownerOf, type Account } from '../account';
import { eventKey, formatKey, keyAtTime, type LogEvent } from '../eventKey';
import { isStructure } from '../inputMembers';
import type { LogGroup, LogStore, LogStream } from '../store';
import { Row } from './row';
import { Moment, type Value } from './value';

/** An event and where it is. */
export interface PlacedEvent {
  readonly group: LogGroup;
  readonly stream: LogStream;
  readonly event: LogEvent;
}

/** The log groups' events in an inclusive time range, in Unix ms. */
export function* eventsIn(
  groups: readonly LogGroup[],
  from: number,
  to: number,
): Generator<PlacedEvent> {
  for (const group of groups) {
    for (const stream of group.streams.values()) {
      const { events } = stream;
      const end = events.indexOf(keyAtTime(to + 1));
      for (let index = events.indexOf(keyAtTime(from)); index < end; index++) {
        const event = events.at(index);
        if (event !== undefined) yield { group, stream, event };
      }
    }
  }
}

/** An event's initial row: its system fields and any JSON fields. */
export function eventRow(placed: PlacedEvent, account: Account): Row {
  const { group, stream, event } = placed;
  const fields: (readonly [string, Value])[] = [
    ['@timestamp', new Moment(event.timestamp)],
    ['@ingestionTime', new Moment(event.ingestionTime)],
    ['@message', event.message],
    ['@logStream', stream.name],
    ['@log', `${ownerOf(account, group).accountId}:${group.name}`],
    ...jsonFields(event.message),
  ];
  return new Row(fields, event.timestamp, pointerTo(placed));
}

/** Discovers JSON fields as the service does, with dotted names for nested ones. */
function* jsonFields(text: string): Generator<readonly [string, Value]> {
  if (!text.startsWith('{')) return;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return; // not JSON
  }
  yield* membersOf('', value);
}

function* membersOf(name: string, value: unknown): Generator<readonly [string, Value]> {
  if (isStructure(value)) {
    for (const [member, inner] of Object.entries(value)) {
      yield* membersOf(name === '' ? member : `${name}.${member}`, inner);
    }
  } else if (Array.isArray(value)) {
    for (const [index, inner] of value.entries()) yield* membersOf(`${name}.${index}`, inner);
  } else if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
    yield [name, value];
  }
}

function pointerTo({ group, stream, event }: PlacedEvent): string {
  const parts = [group.name, stream.name, formatKey(eventKey(event))];
  if (group.accountId !== undefined) parts.push(group.accountId);
  return Buffer.from(JSON.stringify(parts)).toString('base64url');
}

/** Resolves a pointer; undefined if the event does not exist. */
export function eventAt(pointer: string, store: LogStore): PlacedEvent | undefined {
  let parts: unknown;
  try {
    parts = JSON.parse(Buffer.from(pointer, 'base64url').toString());
  } catch {
    return undefined;
  }
  const [groupName, streamName, keyText, owner] = Array.isArray(parts) ? (parts as unknown[]) : [];
  const group = [...store.groups].find(
    ({ name, accountId }) => name === groupName && accountId === owner,
  );
  const stream = group?.streams.get(String(streamName));
  if (group === undefined || stream === undefined || !/^\d+$/.test(String(keyText))) {
    return undefined;
  }
  const key = BigInt(String(keyText));
  const event = stream.events.at(stream.events.indexOf(key));
  return event !== undefined && eventKey(event) === key ? { group, stream, event } : undefined;
}
