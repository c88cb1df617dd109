import type { FilteredLogEvent, FilterLogEventsResponse } from '@aws-sdk/client-cloudwatch-logs';
import { EVENTS_LIMIT, FILTER_PATTERN, LOG_STREAM_NAME, TIMESTAMP, TOKEN } from '../constraints';
import {
  eventKey,
  formatKey,
  HIGHEST_KEY,
  keyAfter,
  keyAtTime,
  keyBefore,
  LOWEST_KEY,
} from '../eventKey';
import { parseFilterPattern } from '../filterPattern';
import { mergedEvents, type KeyRange, type StreamEvent } from '../mergedEvents';
import { formatOpaqueToken, parseOpaqueToken } from '../opaqueToken';
import { PageRoom } from '../pageRoom';
import type { InputMembers } from '../inputMembers';
import { invalidParameter, invalidToken } from '../serviceError';
import type { LogStream } from '../store';
import { formatStreamToken, nudge, parseStreamToken, type StreamPlace } from '../streamToken';
import { pagedLogGroup } from './askedLogGroup';
import type { Operation, OperationContext } from './operation';

const OPERATION = 'FilterLogEvents';

/** The earliest start time that supports newest-first order. */
const EARLIEST_BACKWARD_MS = Date.UTC(2024, 0, 1);

const MAX_STREAM_NAMES = 100;

export const filterLogEvents: Operation = (input, context): FilterLogEventsResponse => {
  const streams = requestedStreams(input, context);
  const matchesPattern = parseFilterPattern(input.text('filterPattern', FILTER_PATTERN) ?? '');
  const turns = context.searchesByStream
    ? streamTurns(streams, input)
    : [requestedTurn(streams, input)];
  const [turn] = turns;
  if (context.emptyPage && turn) return answer([], nudge(placeIn(turn.range)), turn.streams);

  const limit = input.integer('limit', EVENTS_LIMIT) ?? EVENTS_LIMIT.max;
  const { pageLimits } = context;
  const room = new PageRoom({ ...pageLimits, events: Math.min(limit, pageLimits.events) });
  const found: StreamEvent[] = [];
  for (const { streams: read, range } of turns) {
    for (const candidate of mergedEvents(read, range)) {
      const matches = matchesPattern(candidate.event.message);
      // A full page does not look ahead, so the next may be empty.
      if (room.full || (matches && !room.take(candidate.event))) {
        return answer(found, placeAt(candidate, range.direction), read);
      }
      if (matches) found.push(candidate);
    }
  }
  return answer(found);
};

function requestedStreams(input: InputMembers, context: OperationContext): LogStream[] {
  const names = input.texts('logStreamNames', LOG_STREAM_NAME, MAX_STREAM_NAMES);
  const prefix = input.text('logStreamNamePrefix', LOG_STREAM_NAME);
  if (names !== undefined && prefix !== undefined) {
    throw invalidParameter('logStreamNames and logStreamNamePrefix are mutually exclusive.');
  }
  const group = pagedLogGroup(input, context);
  if (names !== undefined) {
    return [...new Set(names)].map((name) => context.store.stream(group, name));
  }
  return [...group.streams.values()].filter(({ name }) => name.startsWith(prefix ?? ''));
}

/** Streams that are read together. */
interface Turn {
  readonly streams: readonly LogStream[];
  readonly range: KeyRange;
}

function requestedTurn(streams: readonly LogStream[], input: InputMembers): Turn {
  return { streams, range: requestedRange(input, input.text('nextToken', TOKEN)) };
}

/** One stream after another, oldest event first, starting at the token's stream. */
function streamTurns(streams: readonly LogStream[], input: InputMembers): readonly Turn[] {
  const token = input.text('nextToken', TOKEN);
  const [, resumedStream] = token === undefined ? [] : parseOpaqueToken(OPERATION, token);
  const first = Math.max(
    0,
    streams.findIndex(({ name }) => name === resumedStream),
  );
  return streams.slice(first).map((stream, index) => ({
    streams: [stream],
    range: { ...requestedRange(input, index === 0 ? token : undefined), direction: 'forward' },
  }));
}

/** Both times are inclusive. A token, if given, sets the direction. */
function requestedRange(input: InputMembers, token: string | undefined): KeyRange {
  const startTime = input.integer('startTime', TIMESTAMP);
  const endTime = input.integer('endTime', TIMESTAMP);
  const low = startTime === undefined ? LOWEST_KEY : keyAtTime(startTime);
  const high = endTime === undefined ? HIGHEST_KEY : keyAtTime(endTime + 1);
  if (token !== undefined) {
    const { direction, boundary } = parsePlace(token);
    return direction === 'forward'
      ? { direction, low: boundary > low ? boundary : low, high }
      : { direction, low, high: boundary < high ? boundary : high };
  }
  if (input.flag('startFromHead') ?? true) return { direction: 'forward', low, high };
  if (startTime === undefined || startTime < EARLIEST_BACKWARD_MS) {
    throw invalidParameter(
      'startFromHead can be false only with a startTime on or after Jan 1, 2024 00:00:00 UTC.',
    );
  }
  return { direction: 'backward', low, high };
}

function placeIn({ direction, low, high }: KeyRange): StreamPlace {
  return { direction, boundary: direction === 'forward' ? low : high };
}

/** The position that resumes at this event. */
function placeAt({ event }: StreamEvent, direction: StreamPlace['direction']): StreamPlace {
  return { direction, boundary: direction === 'forward' ? keyBefore(event) : keyAfter(event) };
}

function parsePlace(token: string): StreamPlace {
  const [place] = parseOpaqueToken(OPERATION, token);
  if (place === undefined) throw invalidToken();
  return parseStreamToken(place);
}

/** @param streams the streams to continue with */
function answer(
  events: readonly StreamEvent[],
  next?: StreamPlace,
  streams: readonly LogStream[] = [],
): FilterLogEventsResponse {
  return {
    events: events.map(filteredEvent),
    // Always empty since May 2020.
    searchedLogStreams: [],
    nextToken:
      next && formatOpaqueToken(OPERATION, [formatStreamToken(next), streams[0]?.name ?? '']),
  };
}

function filteredEvent({ logStreamName, event }: StreamEvent): FilteredLogEvent {
  return {
    logStreamName,
    timestamp: event.timestamp,
    message: event.message,
    ingestionTime: event.ingestionTime,
    eventId: formatKey(eventKey(event)),
  };
}
