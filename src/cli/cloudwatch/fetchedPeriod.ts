import { fetchedBatch } from '../../answers/input/fetchedBatch';
import type { StreamEvent } from '../../sources/fetch/eventMerge';
import { FetchedRange, type RangeRequest } from '../../sources/fetch/fetchedRange';
import type { Unread } from '../../sources/fetch/rangeFetch';
import type { LogStream, StreamName } from '../../sources/logGroup';
import { endOfTime, type TimeRange } from '../../sources/timeRange';

/** CloudWatch's timestamp of an event is not the HSM's own, so this much more is fetched. */
export const marginMs = 86_400_000;

/** Fetches the events whose printed times are in a range, and some around them. */
export class FetchedPeriod {
  readonly unread: Unread[] = [];
  /** The latest entry of each stream so far. */
  private readonly latest = new Map<string, StreamEvent>();

  constructor(private readonly asked: RangeRequest) {}

  async *events(): AsyncIterable<readonly StreamEvent[]> {
    const { streams, range } = this.asked;
    const from = Math.max(0, range.from - marginMs);
    const to = Math.min(endOfTime, range.to + marginMs);
    yield* this.fetch(streams, { from, to });
    // Events that were delayed or imported can have any later timestamp.
    const behind = streams.filter(({ name }) => !this.isPast(name));
    yield* this.fetch(behind, { from: to, to: endOfTime });
    // An idle cluster must not pass for an empty log group. The list hints where to find an event.
    const times = streams.map(({ lastEventTime = 0 }: Partial<LogStream>) => lastEventTime);
    const hint = Math.min(from, Math.max(0, ...times));
    if (this.seemsEmpty) yield* this.fetch(streams, { from: hint, to: from });
    if (this.seemsEmpty) yield* this.fetch(streams, { from: 0, to: hint });
  }

  private get seemsEmpty(): boolean {
    return this.unread.length === 0 && fetchedBatch([...this.latest.values()]).length === 0;
  }

  /** Whether a stream has reached the end of the range, by its printed times. */
  private isPast(stream: string): boolean {
    const entry = this.latest.get(stream);
    const batch = fetchedBatch(entry === undefined ? [] : [entry]);
    return batch.length > 0 && batch.time(0) >= this.asked.range.to * 1000;
  }

  private async *fetch(
    streams: readonly StreamName[],
    range: TimeRange,
  ): AsyncIterable<readonly StreamEvent[]> {
    if (range.from >= range.to) return;
    const fetched = new FetchedRange({ ...this.asked, streams, range });
    for await (const entries of fetched.events()) {
      for (const entry of entries) this.latest.set(entry.stream.name, entry);
      yield entries;
    }
    this.unread.push(...fetched.unread);
  }
}
