import type { Clock } from '../clock';
import { inOrder } from '../eventOrder';
import { CatchingUp } from '../fetch/catchingUp';
import type { StreamEvent } from '../fetch/eventMerge';
import type { LogSource } from '../logSource';
import type { StoredEvent, StreamName } from '../logGroup';
import { endOfTime } from '../timeRange';
import { maxDelay, SeenEvents } from './seenEvents';

export interface TailedEvent extends StreamEvent {
  /** Whether the event arrived after its time had already been read. */
  readonly isLate: boolean;
}

/**
 * How often to look for late events, in ms. Covers the last minute, or the last hour if that fits
 * in one page.
 */
const lookBackEvery = 20_000;
const lastMinute = 60_000;
/** The delay that counts as late, in ms. CloudWatch normally takes a few seconds. */
const lateAfter = 60_000;

export interface StreamReading {
  /** Forces a check of the last minute for late events. */
  readonly lookBack?: boolean;
  /** Ignores live events ahead of the read position, as the pages will include them. */
  readonly isFirst?: boolean;
  /** The end time, exclusive, in Unix ms. */
  readonly to?: number;
}

/** One stream of a tail. Emits each event once, whether it arrives live or in a page. */
export class TailedStream {
  private readonly seen: SeenEvents;
  private hasBegun = false;
  private hasLearned = false;
  /** When the next checks for late events are due, in Unix ms. */
  private next: { readonly minute: number; readonly all: number };
  /** Everything ingested before this time has been emitted (service clock, Unix ms). */
  private readUntil = -Infinity;
  /**
   * Whether events may be missing: no page has confirmed the live events yet, or the last read
   * stopped early.
   */
  isUnconfirmed = false;
  private isBehind = false;

  /** @param begin returns the start time in Unix ms, corrected for any known clock skew */
  constructor(
    private readonly stream: StreamName,
    private readonly begin: () => number,
    private readonly clock: Clock,
  ) {
    this.seen = new SeenEvents(begin());
    const soon = clock.now() + lookBackEvery;
    this.next = { minute: soon, all: soon };
  }

  /**
   * Yields each page's new events, possibly none, until caught up. Resumes by time rather than by
   * token, so nothing is lost after a long interruption.
   */
  read(
    source: LogSource,
    signal: AbortSignal,
    { lookBack = false, isFirst = false, to = endOfTime }: StreamReading,
  ): AsyncGenerator<readonly TailedEvent[]> {
    this.isBehind = isFirst;
    return this.pages(source, signal, lookBack, to);
  }

  private async *pages(
    source: LogSource,
    signal: AbortSignal,
    looksBack: boolean,
    to: number,
  ): AsyncGenerator<readonly TailedEvent[]> {
    const { clock, seen, stream } = this;
    const begun = clock.now();
    // A session does not send late events that were ingested before it started.
    const isAll = this.isBehind || begun >= this.next.all;
    const isMinute = isAll || looksBack || begun >= this.next.minute;
    const range = { from: isMinute ? seen.horizon(isAll ? maxDelay : lastMinute) : seen.place, to };
    const catchingUp = new CatchingUp(() => clock.now());
    seen.beginReading();
    this.isUnconfirmed = false;
    let isTooLate = false;
    let isWhole = false;
    let count = 0;
    try {
      for await (const { events } of source.read(stream, { direction: 'newer', range, signal })) {
        isTooLate = this.beganTooLate();
        if (isTooLate) break;
        count++;
        const fresh = inOrder(seen.ofPage(events, clock.now() + (source.clockAhead ?? 0)));
        isWhole = catchingUp.isDone(events, fresh.length, source.clockAhead);
        yield fresh.map((event) => this.came(event, this.readUntil));
        if (!isWhole) continue;
        // Leave any remainder for the next round, so that other streams are not blocked.
        this.isUnconfirmed = true;
        break;
      }
      isWhole = !isTooLate;
    } finally {
      this.isBehind &&= isTooLate;
      if (isWhole) {
        this.readUntil = begun + (source.clockAhead ?? 0);
        // The more pages a full look-back takes, the less often it runs.
        if (isAll) this.next = { ...this.next, all: begun + lookBackEvery * Math.max(1, count) };
        if (isMinute) this.next = { ...this.next, minute: begun + lookBackEvery };
      } else this.isUnconfirmed = true;
    }
    if (isTooLate) yield* this.pages(source, signal, looksBack, to);
    else if (!this.hasLearned) await this.learn(source, signal);
  }

  /** Records the events that predate the tail. Any found in that period afterwards are late. */
  private async learn(source: LogSource, signal: AbortSignal): Promise<void> {
    const { seen, stream } = this;
    const range = { from: Math.min(seen.start, seen.place - maxDelay), to: seen.start };
    seen.beginReading();
    if (range.from < range.to) {
      const pages = source.read(stream, { direction: 'older', range, signal });
      for await (const { events, next } of pages) {
        // The next page may have more events from the oldest millisecond.
        const start = next === undefined ? range.from : (events[0]?.timestamp ?? range.to) + 1;
        if (!seen.learn(events, start)) break;
      }
    }
    this.hasLearned = true;
  }

  /**
   * Moves the start back and returns true if the first response shows that the service's clock is
   * behind.
   */
  private beganTooLate(): boolean {
    if (this.hasBegun) return false;
    this.hasBegun = true;
    const begin = this.begin();
    if (begin >= this.seen.start) return false;
    this.seen.beginAt(begin);
    return true;
  }

  /**
   * Returns a live event unless it was already emitted or a page will include it.
   * @param now by the service's clock, in Unix ms
   */
  live(event: StoredEvent, now: number): TailedEvent | undefined {
    this.isUnconfirmed = true;
    if (this.isBehind && event.timestamp > this.seen.place) return undefined;
    return this.seen.isNewLive(event) ? this.came(event, now) : undefined;
  }

  /** @param known the time to measure lateness against, in Unix ms */
  private came(event: StoredEvent, known: number): TailedEvent {
    return { stream: this.stream, event, isLate: event.timestamp < known - lateAfter };
  }
}
