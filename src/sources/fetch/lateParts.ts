import { sequenceOf } from '../eventOrder';
import type { LogStream } from '../logGroup';
import { settleMs, type StreamSpool } from '../spool/streamSpool';
import { allTime, endOfTime, type TimeRange } from '../timeRange';
import type { TopUp } from './gap';

/** The service refuses older events. Source: CloudWatch Logs API Reference, PutLogEvents. */
export const maxLateMs = 14 * 86_400_000;
/** Parts with fewer events between them are read as one: a page holds about this many. */
const pageEvents = 2000;
const endMarker = /^Opcode\s*:\s*END_MARKER_OPCODE/m;

/** A part, and the number of cached events before its end. */
interface Part extends TopUp {
  readonly position: number;
}

export interface LateParts {
  /** Undefined if nothing is cached. */
  readonly topUps: readonly TopUp[] | undefined;
  /** The time of the last cached event, or 0. */
  readonly last: number;
  /** Whether the HSM was deleted, and the cache has all that its stream received. */
  readonly isFinished?: boolean;
}

/**
 * The parts of a cached stream that may have events which the cache lacks. If the service has
 * received anything since, that is the last `refetchMs` of the stream. It is slow to say so,
 * so the last hour, the end and the places where sequence numbers are missing are read in any case.
 */
export async function lateParts(
  { lastIngestionTime = Infinity }: Pick<LogStream, 'lastIngestionTime'>,
  spool: StreamSpool,
  refetchMs: number,
): Promise<LateParts> {
  const parts: Part[] = [];
  const wanted = [...spool.wanted(allTime)];
  let position = 0;
  /** The time of the last event, and the last time before that. */
  let last = 0;
  let earlier = 0;
  let sequence: bigint | undefined;
  let lastMessage = '';

  const add = ({ from, to }: TimeRange): void => {
    const before = parts.at(-1);
    if (before && (from <= before.to || position - before.position < pageEvents)) {
      parts[parts.length - 1] = { ...before, to: Math.max(before.to, to), position };
    } else {
      parts.push({ from, to, position, eventBefore: last < from ? last : earlier });
    }
  };
  const mayHaveChanged = (range: TimeRange): boolean => {
    const readAt = spool.readAt(range);
    return lastIngestionTime >= readAt || range.to > readAt - maxLateMs;
  };

  for await (const events of spool.events(allTime)) {
    for (const event of events) {
      const { timestamp } = event;
      const next = sequenceOf(event);
      const isGap = next !== undefined && next !== (sequence ?? -1n) + 1n;
      const between = { from: last, to: timestamp + 1 };
      if (isGap && mayHaveChanged(between)) add(between);
      for (let [one] = wanted; one !== undefined && one.from <= timestamp; [one] = wanted) {
        add(one);
        wanted.shift();
      }
      if (timestamp > last) [earlier, last] = [last, timestamp];
      sequence = next ?? sequence;
      lastMessage = event.message;
      position++;
    }
  }
  if (spool.readAt(allTime) === 0) return { topUps: undefined, last };
  add({ from: last, to: endOfTime });
  const newest = Math.min(last, spool.readAt({ from: last, to: endOfTime }));
  const open = { from: Math.max(0, newest - refetchMs - settleMs), to: endOfTime };
  if (lastIngestionTime < spool.readAt(open)) {
    const isSettled = spool.wanted({ from: 0, to: Math.max(last, lastIngestionTime) }).length === 0;
    return { topUps: parts, last, isFinished: isSettled && endMarker.test(lastMessage) };
  }
  const from = Math.min(open.from, parts.find(({ to }) => to >= open.from)?.from ?? Infinity);
  const older = parts.filter(({ to }) => to < open.from);
  let eventBefore = 0;
  for await (const events of spool.events({ from: from - maxLateMs, to: from }))
    eventBefore = events.at(-1)?.timestamp ?? eventBefore;
  return { topUps: [...older, { from, to: endOfTime, eventBefore }], last };
}
