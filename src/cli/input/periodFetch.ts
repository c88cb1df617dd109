import { indexFetchedEvents } from '../../answers/input/fetchedBatch';
import { dayMs, minuteMs, type MsRange, msToUsecs, usecsToMs } from '../../log/time/units';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import { OrderedFetch, type RangeRequest } from '../../sources/fetch/orderedFetch';
import type { UnreadRange } from '../../sources/fetch/rangeFetch';
import { fewStreams } from '../../sources/fetch/fetchPlan';
import type { KnownStream } from '../../sources/model/logGroup';
import { readFirstPage } from '../../sources/model/logSource';
import { endOfTimeMs } from '../../sources/model/timeRange';

/** CloudWatch's timestamp of an event is not the HSM's own, so this much more is fetched. */
export const fetchMarginMs = dayMs;
/** The margin before a period. Only a clock that is ahead prints a time after the timestamp. */
const driftMs = 15 * minuteMs;
/** Among more streams, the short-lived ones take fewer requests if they are fetched together. */
const manyStreams = 20;

/** Fetches the events whose printed times are in a range, and some around them. */
export class PeriodFetch {
  private readonly fetches: OrderedFetch[] = [];
  /** The latest entry of each stream so far. */
  private readonly latest = new Map<string, StreamEvent>();

  constructor(private readonly request: RangeRequest) {}

  /** The ranges missing before the last event yielded so far. Complete once `events` has ended. */
  get unread(): readonly UnreadRange[] {
    return this.fetches.flatMap(({ unread }) => unread);
  }

  async *events(): AsyncIterable<readonly StreamEvent[]> {
    const { streams, range } = this.request;
    const newest = streams
      .toSorted((one, other) => (other.lastEventTime ?? 0) - (one.lastEventTime ?? 0))
      .slice(0, fewStreams);
    const leads = await Promise.all(newest.map((stream) => this.measureLeadMs(stream)));
    const from = Math.max(0, range.from - driftMs - Math.max(0, ...leads));
    const to = Math.min(endOfTimeMs, range.to + fetchMarginMs);
    yield* this.fetch(streams, { from, to });
    // Events that were delayed or imported can have any later timestamp.
    const later = { from: to, to: endOfTimeMs };
    const unfinished = streams.filter(({ name }) => !this.isPast(this.latest.get(name)));
    const next = await this.peek(unfinished, later);
    const past = next.filter((entry) => this.isPast(entry));
    const behind = unfinished.filter((one) => !past.some(({ stream }) => stream === one));
    yield* this.fetch(behind, later);
    if (past.length > 0) yield this.remember(past);
    // An idle cluster must not pass for an empty log group. The list hints where to find an event.
    const hint = Math.min(from, newest[0]?.lastEventTime ?? 0);
    if (this.seemsEmpty) yield* this.fetch(streams, { from: hint, to: from });
    if (this.seemsEmpty) yield* this.fetch(streams, { from: 0, to: hint });
  }

  /** Reads the first event in a range, for the streams that may be costly to fetch there. */
  private async peek(streams: readonly KnownStream[], range: MsRange): Promise<StreamEvent[]> {
    if (range.from >= range.to) return [];
    const { source, signal } = this.request;
    const active = streams.filter(({ lastEventTime = Infinity }) => lastEventTime >= range.from);
    const costly = active.length > manyStreams ? active.filter(isLongLived) : active;
    const options = { direction: 'newer', range, pageEvents: 1 } as const;
    const entries = costly.map(async (stream) => {
      // If the problem persists, the fetch itself reports it.
      const [event] = await readFirstPage(source, stream, signal, options).catch(() => []);
      return event === undefined ? [] : [{ stream, event }];
    });
    return (await Promise.all(entries)).flat();
  }

  private remember(entries: readonly StreamEvent[]): readonly StreamEvent[] {
    for (const entry of entries) this.latest.set(entry.stream.name, entry);
    return entries;
  }

  /** How far the printed time of a stream's newest event is ahead of its timestamp, in ms. */
  private async measureLeadMs(stream: KnownStream): Promise<number> {
    const { source, signal } = this.request;
    // If the problem persists, the fetch itself reports it.
    const page = await readFirstPage(source, stream, signal, { pageEvents: 1 }).catch(
      () => undefined,
    );
    const event = page?.at(-1);
    if (event === undefined) return page === undefined ? fetchMarginMs : 0;
    const batch = indexFetchedEvents([{ stream, event }]);
    const lead =
      batch.length > 0 ? Math.ceil(usecsToMs(batch.timeUsecs(0))) - event.timestamp : NaN;
    return Number.isFinite(lead) ? lead : fetchMarginMs;
  }

  private get seemsEmpty(): boolean {
    return this.unread.length === 0 && indexFetchedEvents([...this.latest.values()]).length === 0;
  }

  /** Whether an entry's printed time is after the range. */
  private isPast(entry: StreamEvent | undefined): boolean {
    const batch = indexFetchedEvents(entry === undefined ? [] : [entry]);
    return batch.length > 0 && batch.timeUsecs(0) >= msToUsecs(this.request.range.to);
  }

  private async *fetch(
    streams: readonly KnownStream[],
    range: MsRange,
  ): AsyncIterable<readonly StreamEvent[]> {
    if (range.from >= range.to) return;
    const fetched = new OrderedFetch({ ...this.request, streams, range });
    this.fetches.push(fetched);
    for await (const entries of fetched.events()) yield this.remember(entries);
  }
}

function isLongLived({ creationTime = 0, lastEventTime = Infinity }: KnownStream): boolean {
  return lastEventTime - creationTime > fetchMarginMs;
}
