import { hourMs, minuteMs } from '../../log/time/units';
import { eventKey } from '../model/knownEvents';
import type { StoredEvent } from '../model/logGroup';

/** How far back to look for late events, in ms. */
export const maxDelayMs = hourMs;
/** How far back each kind of look for late events goes, in ms. */
const lookBackMs = { minute: minuteMs, hour: maxDelayMs } as const;
export type LookBack = keyof typeof lookBackMs;
/** Events to remember. A stream with more per hour gets a shorter look-back. */
const maxKnown = 50_000;
/** The events that were seen last are remembered regardless of age, to deduplicate very late live events. */
const minKnown = 2000;
/** Interval between sweeps, in ms of log time. */
const sweepEveryMs = 15_000;

interface Known {
  readonly timestamp: number;
  count: number;
  /** Not yet emitted: it predates the tail, or arrived late and may still be sent live. */
  isLearned?: boolean;
}

/**
 * Deduplicates a stream's events across pages and live updates. Identical events within one read
 * all count. Live repeats do not, as a real duplicate also shows up in the pages.
 */
export class SeenEvents {
  /** Pages have been read up to this time (Unix ms). Only late events can be missing before it. */
  private confirmed: number;
  /** The read position at the previous look of each kind (Unix ms). Events may have arrived late ever since. */
  private readonly lookedAtMs = { minute: Infinity, hour: Infinity };
  private readonly known = new Map<string, Known>();
  /** Occurrences of each event in the current read. */
  private occurrences = new Map<string, number>();
  private sweptAt = -Infinity;

  /** @param sinceMs the start time, in Unix ms */
  constructor(private sinceMs: number) {
    this.confirmed = sinceMs;
  }

  /** All events seen from this time on are remembered (Unix ms). */
  get startMs(): number {
    return this.sinceMs;
  }

  /** Where to resume reading, in Unix ms. */
  get resumeAtMs(): number {
    return this.confirmed;
  }

  /** Where to resume (Unix ms) to find the events that were up to a minute or an hour late when they arrived. */
  horizonMs(lookBack: LookBack): number {
    const position = Math.min(this.confirmed, this.lookedAtMs[lookBack]);
    return Math.max(this.sinceMs, position - lookBackMs[lookBack]);
  }

  /**
   * Call after a complete look for late events.
   * @param begunMs when it began, by the service's clock
   */
  markLookedBack(lookBack: LookBack, begunMs: number): void {
    this.lookedAtMs.minute = Math.min(this.confirmed, begunMs);
    if (lookBack === 'hour') this.lookedAtMs.hour = this.lookedAtMs.minute;
  }

  /** Moves the start time (Unix ms). Valid only before the first page. Live events stay known. */
  beginAt(sinceMs: number): void {
    this.sinceMs = sinceMs;
    this.confirmed = sinceMs;
  }

  /** Call before each pass over the pages. */
  beginReading(): void {
    this.occurrences = new Map();
  }

  /**
   * Returns a page's new events.
   * @param nowMs Unix ms; keeps future-dated events from advancing the read position
   */
  takeNew(events: readonly StoredEvent[], nowMs: number): readonly StoredEvent[] {
    const fresh = events.filter((event) => this.isFresh(event));
    for (const { timestamp } of events) {
      this.confirmed = Math.max(this.confirmed, Math.min(timestamp, nowMs));
    }
    this.sweep();
    return fresh;
  }

  /**
   * Records events that predate the tail, newest page first.
   * @param fromMs the page is complete from this time on (Unix ms)
   * @returns whether there is room for more
   */
  learn(events: readonly StoredEvent[], fromMs: number): boolean {
    for (const event of events) {
      if (!this.isFresh(event)) continue;
      const known = this.known.get(eventKey(event));
      if (known?.count === 1) known.isLearned = true;
    }
    this.sinceMs = Math.min(this.sinceMs, fromMs);
    return this.known.size < maxKnown;
  }

  /**
   * A session sends only newly ingested events, so one can be new even if its time was read long
   * ago.
   */
  isNewLive(event: StoredEvent): boolean {
    const key = eventKey(event);
    const known = this.known.get(key);
    if (known !== undefined && known.isLearned !== true) return false;
    this.known.set(key, { timestamp: event.timestamp, count: known?.count ?? 1 });
    return true;
  }

  private isFresh(event: StoredEvent): boolean {
    const key = eventKey(event);
    const occurrence = (this.occurrences.get(key) ?? 0) + 1;
    this.occurrences.set(key, occurrence);
    const known = this.known.get(key);
    if (known === undefined) this.known.set(key, { timestamp: event.timestamp, count: occurrence });
    else if (occurrence <= known.count) return false;
    else known.count = occurrence;
    return true;
  }

  /** If too many events are remembered, the time (Unix ms) before which they should be forgotten. */
  findExcessEndMs(): number | undefined {
    const { known } = this;
    if (known.size <= maxKnown * 1.2) return undefined;
    const times = Float64Array.from(known.values(), ({ timestamp }) => timestamp).sort();
    return Math.min(times[known.size - maxKnown] ?? 0, this.confirmed);
  }

  /** Forgets the events before a time (Unix ms). No later look finds a late event among them. */
  forgetBefore(endMs: number): void {
    let candidates = this.known.size - minKnown;
    for (const [key, { timestamp }] of this.known) {
      if (candidates-- <= 0) return;
      if (timestamp >= endMs) continue;
      this.known.delete(key);
      this.occurrences.delete(key);
      this.sinceMs = Math.max(this.sinceMs, timestamp + 1);
    }
  }

  /** Forgets the events that are older than any look goes back. */
  private sweep(): void {
    if (this.confirmed - this.sweptAt < sweepEveryMs) return;
    this.sweptAt = this.confirmed;
    this.forgetBefore(Math.min(this.confirmed, this.lookedAtMs.hour) - maxDelayMs);
  }
}
