/** Decides which cached ranges to fetch again for late events, both in the window and with `--cache`. */
import { dayMs, type MsRange } from '../../log/time/units';
import { sequenceOf } from '../model/storedEvents';
import type { LogStream } from '../model/logGroup';
import { settleMs, type StreamCache } from '../cache/streamCache';
import { endOfTimeMs, mergeRanges, intersectRanges, subtractRanges } from '../model/timeRange';
import type { TopUp } from './gap';
import type { FetchTarget } from './lanePlan';

/** The service refuses older events. Source: CloudWatch Logs API Reference, PutLogEvents. */
export const maxLateMs = 14 * dayMs;
/** Parts with fewer events between them are read as one: a page holds about this many. */
export const typicalPageEvents = 2000;

export interface RefetchOptions {
  /** How far back cached events are fetched again; by default as far as events can be late. */
  readonly refetchMs?: number | undefined;
  /** For Reload and `--cache`: also refetches where no sequence number is missing, to find events that no HSM wrote. */
  readonly isThorough?: boolean | undefined;
  /** IDs of the segments that were just fetched, which are up to date. */
  readonly written?: ReadonlySet<string>;
  /** A part to fetch in any case. */
  readonly again?: MsRange | undefined;
}

/**
 * The parts of a range that may have events which the cache lacks.
 *
 * Whatever the list of streams says, these are read: the last hour, as much of `refetchMs` as fits in
 * one page, and wherever the sequence numbers leave room. All of `refetchMs` is read if events have
 * no numbers, or by a thorough reading once the list says that the stream has received anything.
 */
export async function planRefetch(
  { lastIngestionTime = 0 }: Pick<LogStream, 'lastIngestionTime'>,
  cache: StreamCache,
  range: MsRange,
  { refetchMs = maxLateMs, isThorough = false, written = new Set(), again }: RefetchOptions,
): Promise<Pick<FetchTarget, 'topUps' | 'finalBeforeMs'>> {
  if (cache.readAtMs(range) === 0) return {};
  const current = cache.listSegments(written);
  if (again === undefined && subtractRanges(range, current).length === 0) return { topUps: [] };
  const hasReceived = (readAt: number): boolean => lastIngestionTime >= readAt;
  const { ranges, isNumbered } = await findSequenceGaps(cache, range, (gap) => {
    const readAt = cache.readAtMs(gap);
    return hasReceived(readAt) || gap.to > readAt - maxLateMs;
  });
  const lastPage = (await cache.lastTimeMs(endOfTimeMs, typicalPageEvents)) ?? 0;
  const recent = cache.rangesToFetch(range, (readAt) => {
    const back = (isThorough && hasReceived(readAt)) || !isNumbered ? Infinity : readAt - lastPage;
    return Math.max(settleMs, Math.min(back, settleMs + refetchMs));
  });
  const parts = [...ranges, ...recent].flatMap((part) => subtractRanges(part, current));
  const topUps: TopUp[] = [];
  for (const part of mergeRanges(
    parts.concat(again ?? []).flatMap((one) => intersectRanges(one, range) ?? []),
  )) {
    const before = (await cache.lastTimeMs(part.from)) ?? 0;
    const unknown = subtractRanges({ from: before, to: part.from }, cache.listSegments());
    topUps.push({ ...part, eventBeforeMs: unknown.length === 0 ? before : part.from });
  }
  if (hasReceived(cache.readAtMs(topUps.at(-1) ?? range))) return { topUps };
  return {
    topUps,
    finalBeforeMs: cache.rangesToFetch(range, () => maxLateMs)[0]?.from ?? range.to,
  };
}

/** Finds where late events could fit in and around a range: at gaps in the sequence numbers, and at the end. */
async function findSequenceGaps(
  cache: StreamCache,
  range: MsRange,
  mayFill: (gap: MsRange) => boolean,
): Promise<{ readonly ranges: readonly MsRange[]; readonly isNumbered: boolean }> {
  const ranges: MsRange[] = [];
  let eventsSinceGap = Infinity;
  const add = ({ from, to }: MsRange): void => {
    const near = eventsSinceGap < typicalPageEvents ? ranges.pop() : undefined;
    ranges.push({ from: near?.from ?? from, to });
    eventsSinceGap = 0;
  };
  let last = 0;
  let sequence = -1n;
  let isNumbered = true;
  const from = (await cache.lastTimeMs(range.from)) ?? 0;
  for await (const events of cache.events({ from, to: endOfTimeMs })) {
    for (const event of events) {
      const next = sequenceOf(event);
      const gap = { from: last, to: event.timestamp + 1 };
      if (next === undefined) isNumbered = false;
      else if (next !== sequence + 1n && gap.to > range.from && mayFill(gap)) add(gap);
      if (event.timestamp >= range.to) return { ranges, isNumbered };
      last = event.timestamp;
      sequence = next ?? sequence;
      eventsSinceGap++;
    }
  }
  const end = { from: last, to: range.to };
  if (mayFill(end)) add(end);
  return { ranges, isNumbered };
}
