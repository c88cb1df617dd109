/** Decides which cached ranges to fetch again for late events, both in the window and with `--cache`. */
import { sequenceOf } from '../eventOrder';
import type { LogStream } from '../logGroup';
import { settleMs, type StreamSpool } from '../spool/streamSpool';
import { endOfTime, joined, overlap, type TimeRange, uncovered } from '../timeRange';
import type { TopUp } from './gap';
import type { FetchTarget } from './lanePlan';

/** The service refuses older events. Source: CloudWatch Logs API Reference, PutLogEvents. */
export const maxLateMs = 14 * 86_400_000;
/** Parts with fewer events between them are read as one: a page holds about this many. */
export const pageEvents = 2000;

export interface LateOptions {
  /** How far back cached events are fetched again; by default as far as events can be late. */
  readonly refetchMs?: number | undefined;
  /** For Reload and `--cache`: also refetches where no sequence number is missing, to find events that no HSM wrote. */
  readonly isThorough?: boolean | undefined;
  /** IDs of the segments that were just fetched, which are up to date. */
  readonly written?: ReadonlySet<string>;
  /** A part to fetch in any case. */
  readonly again?: TimeRange | undefined;
}

/**
 * The parts of a range that may have events which the cache lacks.
 *
 * Whatever the list of streams says, these are read: the last hour, as much of `refetchMs` as fits in
 * one page, and wherever the sequence numbers leave room. All of `refetchMs` is read if events have
 * no numbers, or by a thorough reading once the list says that the stream has received anything.
 */
export async function lateParts(
  { lastIngestionTime = 0 }: Pick<LogStream, 'lastIngestionTime'>,
  spool: StreamSpool,
  range: TimeRange,
  { refetchMs = maxLateMs, isThorough = false, written = new Set(), again }: LateOptions,
): Promise<Pick<FetchTarget, 'topUps' | 'finalBefore'>> {
  if (spool.readAt(range) === 0) return {};
  const current = spool.listSegments(written);
  if (again === undefined && uncovered(range, current).length === 0) return { topUps: [] };
  const hasReceived = (readAt: number): boolean => lastIngestionTime >= readAt;
  const { places, isNumbered } = await openPlaces(spool, range, (gap) => {
    const readAt = spool.readAt(gap);
    return hasReceived(readAt) || gap.to > readAt - maxLateMs;
  });
  const lastPage = (await spool.lastTime(endOfTime, pageEvents)) ?? 0;
  const recent = spool.wanted(range, (readAt) => {
    const back = (isThorough && hasReceived(readAt)) || !isNumbered ? Infinity : readAt - lastPage;
    return Math.max(settleMs, Math.min(back, settleMs + refetchMs));
  });
  const parts = [...places, ...recent].flatMap((part) => uncovered(part, current));
  const topUps: TopUp[] = [];
  for (const part of joined(
    parts.concat(again ?? []).flatMap((one) => overlap(one, range) ?? []),
  )) {
    const before = (await spool.lastTime(part.from)) ?? 0;
    const unknown = uncovered({ from: before, to: part.from }, spool.listSegments());
    topUps.push({ ...part, eventBefore: unknown.length === 0 ? before : part.from });
  }
  if (hasReceived(spool.readAt(topUps.at(-1) ?? range))) return { topUps };
  return { topUps, finalBefore: spool.wanted(range, () => maxLateMs)[0]?.from ?? range.to };
}

/** Finds where late events could fit in and around a range: at gaps in the sequence numbers, and at the end. */
async function openPlaces(
  spool: StreamSpool,
  range: TimeRange,
  mayFill: (gap: TimeRange) => boolean,
): Promise<{ readonly places: readonly TimeRange[]; readonly isNumbered: boolean }> {
  const places: TimeRange[] = [];
  let eventsSincePlace = Infinity;
  const add = ({ from, to }: TimeRange): void => {
    const near = eventsSincePlace < pageEvents ? places.pop() : undefined;
    places.push({ from: near?.from ?? from, to });
    eventsSincePlace = 0;
  };
  let last = 0;
  let sequence = -1n;
  let isNumbered = true;
  const from = (await spool.lastTime(range.from)) ?? 0;
  for await (const events of spool.events({ from, to: endOfTime })) {
    for (const event of events) {
      const next = sequenceOf(event);
      const gap = { from: last, to: event.timestamp + 1 };
      if (next === undefined) isNumbered = false;
      else if (next !== sequence + 1n && gap.to > range.from && mayFill(gap)) add(gap);
      if (event.timestamp >= range.to) return { places, isNumbered };
      last = event.timestamp;
      sequence = next ?? sequence;
      eventsSincePlace++;
    }
  }
  const end = { from: last, to: range.to };
  if (mayFill(end)) add(end);
  return { places, isNumbered };
}
