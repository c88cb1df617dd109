import { minuteMs, type MsRange } from '../../log/time/units';
import type { Clock } from '../clock';
import { eventsInRange, sortStoredEvents } from '../model/storedEvents';
import { CatchUpDetector } from '../fetch/catchingUp';
import type { StreamEvent } from '../fetch/streamMerge';
import type { EventPage, LogSource, StreamReadOptions } from '../model/logSource';
import type { StoredEvent, StreamName } from '../model/logGroup';
import { endOfTime } from '../model/timeRange';
import { maxDelayMs, SeenEvents } from './seenEvents';

export interface TailedEvent extends StreamEvent {
  /** Whether the event arrived after its time had already been read. */
  readonly isLate: boolean;
}

/**
 * How often to look for late events, in ms. Covers the last minute, or the last hour if that fits
 * in one page.
 */
const lookBackEveryMs = 20_000;
/** The delay that counts as late, in ms. CloudWatch normally takes a few seconds. */
const lateAfterMs = 60_000;

export interface TailPassOptions {
  /** Forces a check of the last minute for late events. */
  readonly lookBack?: boolean;
  /** Ignores live events ahead of the read position, as the pages will include them. */
  readonly isFirst?: boolean;
  /** Reads up to the present even if that blocks other streams. */
  readonly isBacklog?: boolean;
  /** The end time, exclusive, in Unix ms. */
  readonly to?: number;
}

type PagesOf = (
  direction: StreamReadOptions['direction'],
  range: MsRange,
) => AsyncIterable<EventPage> | Iterable<EventPage>;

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
  /** Prefetched events, from `maxDelayMs` before the start on. The next read uses them instead of a request. */
  preloaded: readonly StoredEvent[] | undefined;
  /** The time of the newest event in any page, in Unix ms. */
  last = 0;

  /** @param begin returns the start time in Unix ms, corrected for any known clock skew */
  constructor(
    readonly stream: StreamName,
    private readonly begin: () => number,
    private readonly clock: Clock,
  ) {
    this.seen = new SeenEvents(begin());
    const soon = clock.now() + lookBackEveryMs;
    this.next = { minute: soon, all: soon };
  }

  /**
   * Yields each page's new events, possibly none, until caught up. Resumes by time rather than by
   * token, so nothing is lost after a long interruption.
   */
  read(
    source: LogSource,
    signal: AbortSignal,
    options: TailPassOptions,
  ): AsyncGenerator<readonly TailedEvent[]> {
    this.isBehind = options.isFirst === true;
    return this.pages(source, signal, options);
  }

  private async *pages(
    source: LogSource,
    signal: AbortSignal,
    options: TailPassOptions,
  ): AsyncGenerator<readonly TailedEvent[]> {
    const { lookBack: looksBack = false, isBacklog = false, to = endOfTime } = options;
    const { clock, seen, preloaded, stream } = this;
    this.preloaded = undefined;
    const pagesOf: PagesOf = (direction, range) =>
      preloaded === undefined
        ? source.read(stream, { direction, range, signal })
        : [{ events: eventsInRange(preloaded, range.from, range.to), next: undefined }];
    const begun = clock.now();
    // A session does not send late events that were ingested before it started.
    const isAll = this.isBehind || begun >= this.next.all;
    const isMinute = isAll || looksBack || begun >= this.next.minute;
    const range = {
      from: isMinute ? seen.horizon(isAll ? maxDelayMs : minuteMs) : seen.resumeAt,
      to,
    };
    const catchingUp = new CatchUpDetector(() => clock.now());
    seen.beginReading();
    this.isUnconfirmed = false;
    let isTooLate = false;
    let isWhole = false;
    let count = 0;
    try {
      for await (const { events } of pagesOf('newer', range)) {
        isTooLate = this.correctStart();
        if (isTooLate) break;
        count++;
        this.last = Math.max(this.last, events.at(-1)?.timestamp ?? 0);
        const fresh = sortStoredEvents(
          seen.takeNew(events, clock.now() + (source.clockAhead ?? 0)),
        );
        isWhole = catchingUp.isDone(events, fresh.length, source.clockAhead);
        if (isBacklog && this.last < begun + (source.clockAhead ?? 0)) isWhole = false;
        yield fresh.map((event) => this.toTailedEvent(event, this.readUntil));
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
        if (isAll) this.next = { ...this.next, all: begun + lookBackEveryMs * Math.max(1, count) };
        if (isMinute) this.next = { ...this.next, minute: begun + lookBackEveryMs };
      } else this.isUnconfirmed = true;
    }
    if (isTooLate) yield* this.pages(source, signal, options);
    else if (!this.hasLearned) await this.recordEarlierEvents(pagesOf);
  }

  /** Records the events that predate the tail. Any found in that period afterwards are late. */
  private async recordEarlierEvents(pagesOf: PagesOf): Promise<void> {
    const { seen } = this;
    const range = { from: Math.min(seen.start, seen.resumeAt - maxDelayMs), to: seen.start };
    seen.beginReading();
    if (range.from < range.to) {
      for await (const { events, next } of pagesOf('older', range)) {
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
  private correctStart(): boolean {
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
  acceptLive(event: StoredEvent, now: number): TailedEvent | undefined {
    this.isUnconfirmed = true;
    this.preloaded = undefined;
    if (this.isBehind && event.timestamp > this.seen.resumeAt) return undefined;
    return this.seen.isNewLive(event) ? this.toTailedEvent(event, now) : undefined;
  }

  /** @param known the time to measure lateness against, in Unix ms */
  private toTailedEvent(event: StoredEvent, known: number): TailedEvent {
    return { stream: this.stream, event, isLate: event.timestamp < known - lateAfterMs };
  }
}
