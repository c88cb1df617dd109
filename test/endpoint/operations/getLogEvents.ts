import type { GetLogEventsResponse } from '@aws-sdk/client-cloudwatch-logs';
import { EVENTS_LIMIT, LOG_STREAM_NAME, TIMESTAMP, TOKEN } from '../constraints';
import {
  eventKey,
  type EventKey,
  keyAfter,
  keyAtTime,
  keyBefore,
  type LogEvent,
} from '../eventKey';
import type { EventLog } from '../eventLog';
import { PageRoom } from '../pageRoom';
import type { InputMembers } from '../inputMembers';
import { invalidParameter } from '../serviceError';
import { formatStreamToken, nudge, parseStreamToken, type StreamPlace } from '../streamToken';
import { pagedLogGroup } from './askedLogGroup';
import type { Operation, OperationContext } from './operation';

export const getLogEvents: Operation = (input, context): GetLogEventsResponse => {
  const streamName = input.requiredText('logStreamName', LOG_STREAM_NAME);
  const { events: log } = context.store.stream(pagedLogGroup(input, context), streamName);
  const range = requestedRange(input, log);
  const { spanMs, endless = [] } = context.pageLimits;
  const keys = spanMs === undefined ? undefined : scannedKeys(input, log, context.now);
  const place = requestedPlace(input) ?? startPlace(input, keys ?? keysOf(log, range));
  const hasExpired =
    range.high <= range.low && log.lastExpired >= (input.integer('startTime', TIMESTAMP) ?? 0);
  if (context.emptyPage || (hasExpired && endless.includes(place.direction)))
    return answer([], nudge(place));
  const events = eventsFrom(log, range, place, room(input, context));
  return keys === undefined ? answer(events, place) : cutByTime(events, place, keys, spanMs ?? 0);
};

interface KeyBounds {
  readonly low: EventKey;
  readonly high: EventKey;
}

function keysOf(log: EventLog, { low, high }: IndexRange): KeyBounds {
  return { low: log.boundaryAt(low), high: log.boundaryAt(high) };
}

/** Pages that are cut by time go from the stream's first event to the end of today. */
function scannedKeys(input: InputMembers, log: EventLog, now: number): KeyBounds {
  const newest = Math.max(now, log.at(log.length - 1)?.timestamp ?? 0);
  const end = (Math.floor(newest / 86_400_000) + 1) * 86_400_000;
  const from = Math.max(input.integer('startTime', TIMESTAMP) ?? 0, log.at(0)?.timestamp ?? end);
  const to = Math.min(input.integer('endTime', TIMESTAMP) ?? end, end);
  return { low: keyAtTime(from), high: keyAtTime(Math.max(from, to)) };
}

function cutByTime(
  events: readonly LogEvent[],
  { direction, boundary }: StreamPlace,
  { low, high }: KeyBounds,
  spanMs: number,
): GetLogEventsResponse {
  const from = boundary - keyAtTime(spanMs);
  const to = boundary + keyAtTime(spanMs);
  const near = events.filter((event) => eventKey(event) >= from && eventKey(event) < to);
  const reached = { forward: to < high ? to : high, backward: from > low ? from : low };
  return answer(near, { direction, boundary: reached[direction] });
}

/** Indices into the log: `low` inclusive, `high` exclusive. Empty when `high` is not above `low`. */
interface IndexRange {
  readonly low: number;
  readonly high: number;
}

function requestedRange(input: InputMembers, log: EventLog): IndexRange {
  const startTime = input.integer('startTime', TIMESTAMP);
  const endTime = input.integer('endTime', TIMESTAMP);
  const low = startTime === undefined ? 0 : log.indexOf(keyAtTime(startTime));
  const high = endTime === undefined ? log.length : log.indexOf(keyAtTime(endTime));
  return { low, high };
}

function requestedPlace(input: InputMembers): StreamPlace | undefined {
  const token = input.text('nextToken', TOKEN);
  if (token === undefined) return undefined;
  const place = parseStreamToken(token);
  if (place.direction === 'forward' && input.flag('startFromHead') !== true) {
    throw invalidParameter('A nextForwardToken needs startFromHead to be true.');
  }
  return place;
}

function startPlace(input: InputMembers, { low, high }: KeyBounds): StreamPlace {
  return input.flag('startFromHead') === true
    ? { direction: 'forward', boundary: low }
    : { direction: 'backward', boundary: high };
}

function room(input: InputMembers, { pageLimits }: OperationContext): PageRoom {
  const limit = input.integer('limit', EVENTS_LIMIT) ?? pageLimits.events;
  return new PageRoom({ ...pageLimits, events: Math.min(limit, pageLimits.events) });
}

/** A page from the given position, oldest first in either direction. */
function eventsFrom(
  log: EventLog,
  { low, high }: IndexRange,
  { direction, boundary }: StreamPlace,
  page: PageRoom,
): LogEvent[] {
  const taken: LogEvent[] = [];
  const start = Math.min(Math.max(log.indexOf(boundary), low), high);
  const step = direction === 'forward' ? 1 : -1;
  const first = direction === 'forward' ? start : start - 1;
  for (let index = first; index >= low && index < high; index += step) {
    const event = log.at(index);
    if (event === undefined || !page.take(event)) break;
    taken.push(event);
  }
  return direction === 'forward' ? taken : taken.reverse();
}

/** Always returns both tokens. An empty page echoes the requested position. */
function answer(events: readonly LogEvent[], { boundary }: StreamPlace): GetLogEventsResponse {
  const [first, last] = [events[0], events.at(-1)];
  return {
    events: events.map(({ timestamp, message, ingestionTime }) => ({
      timestamp,
      message,
      ingestionTime,
    })),
    nextForwardToken: formatStreamToken({
      direction: 'forward',
      boundary: last === undefined ? boundary : keyAfter(last),
    }),
    nextBackwardToken: formatStreamToken({
      direction: 'backward',
      boundary: first === undefined ? boundary : keyBefore(first),
    }),
  };
}
