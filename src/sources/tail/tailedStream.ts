import { minuteMs, type MsRange } from '../../log/time/units';
import type { Clock } from '../clock';
import { eventsInRange, sortStoredEvents } from '../model/storedEvents';
import { CatchUpDetector } from '../fetch/catchingUp';
import type { StreamEvent } from '../fetch/streamMerge';
import type { EventPage, LogSource, StreamReadOptions } from '../model/logSource';
import type { StoredEvent, StreamName } from '../model/logGroup';
import { endOfTimeMs } from '../model/timeRange';
import { type LookBack, maxDelayMs, SeenEvents } from './seenEvents';

export interface TailedEvent extends StreamEvent {
  /** Whether the event arrived after its time had already been read. */
  readonly isLate: boolean;
}

/** How often the last minute is read again for late events, in ms. */
const lookBackEveryMs = 20_000;
/** The last hour waits that long for each page that it took, or else for so many events, up to `maxHourWaitMs`. */
const eventsPerWait = 100;
const maxHourWaitMs = 5 * minuteMs;
/** The delay that counts as late, in ms. CloudWatch normally takes a few seconds. */
const lateAfterMs = 60_000;

export interface TailPassOptions {
  /** Looks at least this far back for late events, even if that is not due. */
  readonly lookBack?: LookBack;
  /** Ignores live events ahead of the read position, as the pages will include them. */
  readonly isFirst?: boolean;
  /** Reads up to the present even if that blocks other streams. */
  readonly isBacklog?: boolean;
  /** The end time, exclusive, in Unix ms. */
  readonly toMs?: number;
}

type PagesOf = (
  direction: StreamReadOptions['direction'],
  range: MsRange,
) => AsyncIterable<EventPage> | Iterable<EventPage>;

/** One read of a stream, from its read position towards the present. */
interface Pass {
  /**
   * - `unfinished`: more pages follow. A pass ends in this state if it fails, or is abandoned before its last page.
   * - `caughtUp`: everything that was ingested before the pass began has been read.
   * - `startMoved`: the first response moved the start of the tail back, so the pass is repeated.
   */
  state: 'unfinished' | 'caughtUp' | 'startMoved';
  pageCount: number;
  eventCount: number;
  readonly begunMs: number;
  /** How far before the read position it begins, in order to find late events. */
  readonly lookBack: LookBack | undefined;
  readonly range: MsRange;
  /** How far it has read the time before its range again (Unix ms). An event that it read twice would count twice. */
  rereadUntilMs: number;
}

/** One stream of a tail. Emits each event once, whether it arrives live or in a page. */
export class TailedStream {
  private readonly seen: SeenEvents;
  /** The first response settles the start time. Then the events that predate the start are recorded. */
  private startup: 'awaitingResponse' | 'recordingEarlier' | 'done' = 'awaitingResponse';
  /** While the pages are behind a new live session, they deliver its events, in order. */
  private position: 'behindSession' | 'current' = 'current';
  /** When each check for late events is next due. */
  private readonly lookBackDueMs: { minute: number; hour: number };
  /** Whether it has been read since the last hour was. */
  private owesHour = false;
  /** Everything ingested before this time has been emitted (service clock, Unix ms). */
  private readUntil = -Infinity;
  /**
   * Whether events may be missing: no page has confirmed the live events yet, or the last read
   * stopped early.
   */
  isUnconfirmed = false;
  /** Prefetched events, from `maxDelayMs` before the start on. The next read uses them instead of a request. */
  preloaded: readonly StoredEvent[] | undefined;
  /** The time of the newest event in any page, in Unix ms. */
  lastMs = 0;
  /** Whether it had so many events that a part of the last hour was left out of the looks for late ones. */
  isTooBusy = false;

  /** @param beginMs returns the start time in Unix ms, corrected for any known clock skew */
  constructor(
    readonly stream: StreamName,
    private readonly beginMs: () => number,
    private readonly clock: Clock,
    maxKnown?: number,
  ) {
    this.seen = new SeenEvents(beginMs(), maxKnown);
    const soon = clock.nowMs() + lookBackEveryMs;
    this.lookBackDueMs = { minute: soon, hour: soon };
  }

  /** Whether its last hour should be read even if nothing new has been heard of it. */
  get isHourDue(): boolean {
    return this.owesHour && this.clock.nowMs() >= this.lookBackDueMs.hour;
  }

  /** Asks for one more read, which covers the last hour. */
  requestLastLook(): void {
    this.isUnconfirmed = true;
    this.lookBackDueMs.hour = -Infinity;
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
    this.position = options.isFirst === true ? 'behindSession' : 'current';
    return this.pages(source, signal, options);
  }

  private async *pages(
    source: LogSource,
    signal: AbortSignal,
    options: TailPassOptions,
  ): AsyncGenerator<readonly TailedEvent[]> {
    const { clock, seen } = this;
    const pagesOf = this.takePageReader(source, signal);
    const pass = this.beginPass(options);
    const catchingUp = new CatchUpDetector(() => clock.nowMs());
    try {
      for await (const { events } of pagesOf('newer', pass.range)) {
        if (this.correctStart()) {
          pass.state = 'startMoved';
          break;
        }
        const { clockAhead = 0 } = source;
        pass.pageCount++;
        pass.eventCount += events.length;
        this.lastMs = Math.max(this.lastMs, events.at(-1)?.timestamp ?? 0);
        const fresh = sortStoredEvents(seen.takeNew(events, clock.nowMs() + clockAhead));
        const hasBacklog = options.isBacklog === true && this.lastMs < pass.begunMs + clockAhead;
        // A late event must not end the look, as more may follow it.
        const isLookingBack = (events.at(-1)?.timestamp ?? 0) < seen.resumeAtMs;
        if (catchingUp.isDone(events, fresh.length, clockAhead) && !hasBacklog && !isLookingBack)
          pass.state = 'caughtUp';
        yield fresh.map((event) => this.toTailedEvent(event, this.readUntil));
        yield* this.forgetExcess(pagesOf, pass, events, clockAhead);
        if (pass.state === 'caughtUp') {
          // Leave any remainder for the next round, so that other streams are not blocked.
          this.isUnconfirmed = true;
          break;
        }
      }
      if (pass.state === 'unfinished') pass.state = 'caughtUp';
    } finally {
      this.endPass(pass, source.clockAhead);
    }
    if (pass.state === 'startMoved') yield* this.pages(source, signal, options);
    else if (this.startup !== 'done')
      await this.recordEarlierEvents(pagesOf, pass.begunMs + (source.clockAhead ?? 0));
  }

  /**
   * Keeps to the limit of remembered events. A late event among those that go could never be found afterwards, so
   * their time is read once more, unless this pass has just read it.
   */
  private async *forgetExcess(
    pagesOf: PagesOf,
    pass: Pass,
    page: readonly StoredEvent[],
    clockAheadMs: number,
  ): AsyncGenerator<readonly TailedEvent[]> {
    const { seen } = this;
    const reachedMs = page.at(-1)?.timestamp;
    if (reachedMs === undefined) return;
    const excessEndMs = seen.findExcessEndMs();
    if (excessEndMs === undefined) return;
    const from = Math.max(seen.horizonMs('hour'), pass.rereadUntilMs);
    const range = { from, to: Math.min(excessEndMs, pass.range.from) };
    if (range.from < range.to) {
      pass.rereadUntilMs = range.to;
      for await (const { events } of pagesOf('newer', range)) {
        const late = sortStoredEvents(seen.takeNew(events, this.clock.nowMs() + clockAheadMs));
        yield late.map((event) => this.toTailedEvent(event, this.readUntil));
      }
    }
    // What the pass has yet to read would be emitted twice.
    const endMs = Math.min(excessEndMs, reachedMs);
    seen.forgetBefore(endMs);
    this.isTooBusy ||= endMs > pass.begunMs + clockAheadMs - maxDelayMs;
  }

  /** Uses up the prefetched events, if there are any, in place of requests. */
  private takePageReader(source: LogSource, signal: AbortSignal): PagesOf {
    const { preloaded, stream } = this;
    this.preloaded = undefined;
    return (direction, range) =>
      preloaded === undefined
        ? source.read(stream, { direction, range, signal })
        : [{ events: eventsInRange(preloaded, range.from, range.to), next: undefined }];
  }

  private beginPass({ lookBack: forced, toMs = endOfTimeMs }: TailPassOptions): Pass {
    const { seen } = this;
    const begunMs = this.clock.nowMs();
    const lookBack = this.chooseLookBack(begunMs, forced);
    const from = lookBack === undefined ? seen.resumeAtMs : seen.horizonMs(lookBack);
    seen.beginReading();
    this.isUnconfirmed = false;
    const range = { from, to: toMs };
    const progress = { pageCount: 0, eventCount: 0, rereadUntilMs: -Infinity };
    return { state: 'unfinished', begunMs, lookBack, range, ...progress };
  }

  private chooseLookBack(nowMs: number, forced: LookBack | undefined): LookBack | undefined {
    // A session does not send late events that were ingested before it started.
    if (this.position === 'behindSession' || nowMs >= this.lookBackDueMs.hour) return 'hour';
    return forced ?? (nowMs >= this.lookBackDueMs.minute ? 'minute' : undefined);
  }

  private endPass(pass: Pass, clockAheadMs = 0): void {
    const { state, begunMs, lookBack } = pass;
    if (state !== 'startMoved') this.position = 'current';
    if (state !== 'caughtUp') {
      this.isUnconfirmed = true;
      return;
    }
    // The first pass has read everything, so nothing that came before it is late.
    const covered = this.readUntil === -Infinity ? 'hour' : lookBack;
    this.readUntil = begunMs + clockAheadMs;
    if (covered !== undefined) this.seen.markLookedBack(covered, this.readUntil);
    this.owesHour = covered !== 'hour';
    if (lookBack === 'hour') this.lookBackDueMs.hour = begunMs + hourWaitMs(pass);
    if (lookBack !== undefined) this.lookBackDueMs.minute = begunMs + lookBackEveryMs;
  }

  /**
   * Records the events that predate the tail. Any found in that period afterwards are late.
   * @param nowMs by the service's clock, in Unix ms
   */
  private async recordEarlierEvents(pagesOf: PagesOf, nowMs: number): Promise<void> {
    const { seen } = this;
    const range = { from: Math.min(seen.startMs, seen.resumeAtMs - maxDelayMs), to: seen.startMs };
    seen.beginReading();
    if (range.from < range.to) {
      for await (const { events, next } of pagesOf('older', range)) {
        // The next page may have more events from the oldest millisecond.
        const start = next === undefined ? range.from : (events[0]?.timestamp ?? range.to) + 1;
        if (seen.learn(events, start)) continue;
        this.isTooBusy ||= start > Math.max(range.from, nowMs - maxDelayMs);
        break;
      }
    }
    this.startup = 'done';
  }

  /**
   * Moves the start back and returns true if the first response shows that the service's clock is
   * behind.
   */
  private correctStart(): boolean {
    if (this.startup !== 'awaitingResponse') return false;
    this.startup = 'recordingEarlier';
    const begin = this.beginMs();
    if (begin >= this.seen.startMs) return false;
    this.seen.beginAt(begin);
    return true;
  }

  /**
   * Returns a live event unless it was already emitted or a page will include it.
   * @param nowMs by the service's clock, in Unix ms
   */
  acceptLive(event: StoredEvent, nowMs: number): TailedEvent | undefined {
    this.isUnconfirmed = true;
    this.preloaded = undefined;
    if (this.position === 'behindSession' && event.timestamp > this.seen.resumeAtMs)
      return undefined;
    return this.seen.isNewLive(event) ? this.toTailedEvent(event, nowMs) : undefined;
  }

  /** @param known the time to measure lateness against, in Unix ms */
  private toTailedEvent(event: StoredEvent, known: number): TailedEvent {
    return { stream: this.stream, event, isLate: event.timestamp < known - lateAfterMs };
  }
}

/** The more a look at the last hour has fetched, the longer the next one waits. */
function hourWaitMs({ pageCount, eventCount }: Pass): number {
  const forEvents = Math.min((lookBackEveryMs * eventCount) / eventsPerWait, maxHourWaitMs);
  return Math.max(forEvents, lookBackEveryMs * Math.max(1, pageCount));
}
