import { sortStoredEvents, joinMessages } from '../../sources/model/storedEvents';
import { createKnownEventFilter } from '../../sources/model/knownEvents';
import type { StoredEvent } from '../../sources/model/logGroup';

/** How far before the newest event to look for late ones, in ms. */
const lookBackMs = 60_000;

/**
 * A stream's text, which grows at both ends. The last minute is kept as separate events, to drop
 * duplicates and insert late arrivals in order.
 */
export class StreamText {
  /** Settled text, into which nothing is inserted. */
  private texts: string[] = [];
  private recent: readonly StoredEvent[] = [];
  private recentFrom: number | undefined;
  private joined: string | undefined;
  eventCount = 0;
  /** The time of the oldest event, in Unix ms; Infinity if there is none. */
  firstMs = Infinity;

  get text(): string {
    this.joined ??= this.texts.join('') + joinMessages(this.recent);
    return this.joined;
  }

  /** Where the next request for newer events starts, in Unix ms. It overlaps the known events. */
  get newerFromMs(): number {
    return this.recentFrom ?? 0;
  }

  /**
   * Prepends events.
   * @param isWhole whether they reach the start of the stream
   */
  addOlder(events: readonly StoredEvent[], isWhole: boolean): void {
    const [first] = events;
    if (first === undefined) return;
    const sorted = sortStoredEvents(events);
    this.joined = undefined;
    this.eventCount += events.length;
    this.firstMs = Math.min(this.firstMs, first.timestamp);
    if (this.recentFrom !== undefined) {
      this.texts.unshift(joinMessages(sorted));
      return;
    }
    // The previous page may have more events from the first millisecond.
    this.recentFrom = isWhole ? 0 : first.timestamp + 1;
    this.recent = sorted;
    this.settle();
  }

  /**
   * Starts a read from `newerFromMs`.
   * @returns a function that adds a page and returns its number of new events
   */
  startNewerRead(): (page: readonly StoredEvent[]) => number {
    const unknown = createKnownEventFilter(this.recent);
    return (page) => {
      const fresh = unknown(page);
      if (fresh.length === 0) return 0;
      this.joined = undefined;
      this.eventCount += fresh.length;
      this.firstMs = Math.min(this.firstMs, fresh[0]?.timestamp ?? Infinity);
      this.recent = sortStoredEvents([...this.recent, ...fresh]);
      this.settle();
      return fresh.length;
    };
  }

  /** Turns events older than the last minute into settled text. */
  private settle(): void {
    const newest = this.recent.at(-1)?.timestamp ?? 0;
    const from = Math.max(this.newerFromMs, newest - lookBackMs);
    const settled = this.recent.filter(({ timestamp }) => timestamp < from);
    if (settled.length > 0) this.texts.push(joinMessages(settled));
    this.recent = this.recent.filter(({ timestamp }) => timestamp >= from);
    this.recentFrom = from;
  }
}
