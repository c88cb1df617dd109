import { createHash } from 'node:crypto';
import { firstAtLeast } from '../../log/collections/binarySearch';
import { hourMs, minuteMs } from '../../log/time/units';
import { eventKey } from '../model/knownEvents';
import type { StoredEvent } from '../model/logGroup';

/** How far back to look for late events, in ms. */
export const maxDelayMs = hourMs;
/** How far back each kind of look for late events goes, in ms. */
const lookBackMs = { minute: minuteMs, hour: maxDelayMs } as const;
export type LookBack = keyof typeof lookBackMs;
/** Events to remember, usually at about 40 bytes each. A stream with more per hour gets a shorter look-back. */
const defaultMaxKnown = 500_000;
/** Events to read from before the tail's start. Reading them delays it. */
const maxLearned = 50_000;
/** The events that were seen last are remembered regardless of age, to deduplicate very late live events. */
const minKnown = 2000;
/** Interval between sweeps, in ms of log time. */
const sweepEveryMs = 15_000;

const spanMs = 1000;
/** Events of a span to keep sorted. That saves memory, but each insertion moves the later ones. */
const maxSorted = 2000;

/** The known events of one `spanMs`, in columns. The first `maxSorted` are sorted by hash. */
interface Span {
  readonly hashes: number[];
  /** The index of each further event, by hash. */
  overflow?: Map<number, number>;
  /** Negative if not yet emitted: the event predates the tail, or arrived late and may still be sent live. */
  readonly counts: number[];
  /** How often the read with the number `reading` has had each event. */
  readonly occurrences: number[];
  reading: number;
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
  /** By start time (Unix ms). The span that grew last comes last. */
  private readonly spans = new Map<number, Span>();
  private size = 0;
  private learnedCount = 0;
  private reading = 0;
  private sweptAt = -Infinity;

  /** @param sinceMs the start time, in Unix ms */
  constructor(
    private sinceMs: number,
    private readonly maxKnown = defaultMaxKnown,
  ) {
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
    this.reading++;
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
    for (const event of events) this.isFresh(event, true);
    this.sinceMs = Math.min(this.sinceMs, fromMs);
    this.learnedCount += events.length;
    return this.learnedCount < maxLearned && this.size < this.maxKnown;
  }

  /**
   * A session sends only newly ingested events, so one can be new even if its time was read long
   * ago.
   */
  isNewLive(event: StoredEvent): boolean {
    const [{ counts }, at] = this.findOrAdd(event);
    const count = counts[at] ?? 0;
    if (count <= 0) counts[at] = Math.max(1, -count);
    return count <= 0;
  }

  private isFresh(event: StoredEvent, isLearning = false): boolean {
    const [span, at] = this.findOrAdd(event);
    const { counts, occurrences } = span;
    if (span.reading !== this.reading) occurrences.fill(0);
    span.reading = this.reading;
    const occurrence = (occurrences[at] ?? 0) + 1;
    occurrences[at] = occurrence;
    const count = counts[at] ?? 0;
    if (occurrence <= Math.abs(count)) return false;
    counts[at] = isLearning && count <= 0 ? -occurrence : occurrence;
    return true;
  }

  /** An event's span, and its index there. A new event has a count of 0. */
  private findOrAdd(event: StoredEvent): readonly [Span, number] {
    const { spans, reading } = this;
    const startMs = Math.floor(event.timestamp / spanMs) * spanMs;
    const span: Span = spans.get(startMs) ?? { hashes: [], counts: [], occurrences: [], reading };
    // Log text is untrusted, so it must be hard to give two events the same hash.
    const hash = createHash('sha256').update(eventKey(event)).digest().readUIntBE(0, 6);
    const sortedAt = firstAtLeast(span.hashes, hash);
    const known = span.hashes[sortedAt] === hash ? sortedAt : span.overflow?.get(hash);
    if (known !== undefined) return [span, known];
    const isFull = span.hashes.length >= maxSorted;
    const at = isFull ? span.counts.length : sortedAt;
    if (isFull) (span.overflow ??= new Map()).set(hash, at);
    else span.hashes.splice(at, 0, hash);
    span.counts.splice(at, 0, 0);
    span.occurrences.splice(at, 0, 0);
    this.size++;
    spans.delete(startMs);
    spans.set(startMs, span);
    return [span, at];
  }

  /** If too many events are remembered, the time (Unix ms) before which they should be forgotten. */
  findExcessEndMs(): number | undefined {
    let { size } = this;
    if (size <= this.maxKnown * 1.2) return undefined;
    for (const [startMs, { counts }] of [...this.spans].sort(([one], [other]) => one - other)) {
      size -= counts.length;
      if (size < this.maxKnown) return Math.min(startMs, this.confirmed);
    }
    return undefined;
  }

  /** Forgets the spans before a time (Unix ms). No later look finds a late event among them. */
  forgetBefore(endMs: number): void {
    let candidates = this.size - minKnown;
    for (const [startMs, { counts }] of this.spans) {
      candidates -= counts.length;
      if (candidates < 0) return;
      if (startMs + spanMs > endMs) continue;
      this.spans.delete(startMs);
      this.size -= counts.length;
      this.sinceMs = Math.max(this.sinceMs, startMs + spanMs);
    }
  }

  /** Frees memory by forgetting events so old that no search for late events will read them again. */
  private sweep(): void {
    if (this.confirmed - this.sweptAt < sweepEveryMs) return;
    this.sweptAt = this.confirmed;
    this.forgetBefore(Math.min(this.confirmed, this.lookedAtMs.hour) - maxDelayMs);
  }
}
