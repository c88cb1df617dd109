import { setMaxListeners } from 'node:events';
import * as l10n from '@vscode/l10n';
import type { Clock } from '../clock';
import { eventsInRange, countCharacters, sortStoredEvents } from '../model/storedEvents';
import { asHumanError, HumanError } from '../humanError';
import { temporaryFetchError } from '../files/temporaryPath';
import { createKnownEventFilter, findVanishedEvents } from '../model/knownEvents';
import type { EventPage, LogSource } from '../model/logSource';
import type { StoredEvent, StreamName } from '../model/logGroup';
import type { EventCache } from '../cache/eventCache';
import { ifMissing, isDiskFull, mapFiles } from '../cache/cacheFiles';
import type { StreamCache } from '../cache/streamCache';
import { endOfTimeMs, intersectRanges, enclosingRange, subtractRanges } from '../model/timeRange';
import type { MsRange } from '../../log/time/units';
import { fewStreams } from './fetchPlan';
import { type CoveredRange, createGap, isGapClosed } from './gap';
import { type FetchTarget, type Lane, LanePlan, laneRange, type StreamFetch } from './lanePlan';
import { type RetryListener, Retries } from '../retries';
import { readSmallStreams } from './smallStreams';

export interface FetchOptions {
  readonly source: LogSource;
  readonly streams: readonly FetchTarget[];
  readonly range: MsRange;
  /** Fetches only each stream's newest page, with at most this many events. */
  readonly newest?: number | undefined;
  /** IDs of the segments that are up to date. The fetch adds its own. */
  readonly written?: Set<string>;
  /** The cache that may evict events to make room. Without one, nothing is ever deleted. */
  readonly cache?: Pick<EventCache, 'makeRoom' | 'freeAll'>;
  /** Whether the events are written to TMPDIR, where they are not kept. */
  readonly isTemporary?: boolean;
  /** Whether a cached event stays beside the one that the service now has in its place. */
  readonly keepsEdited?: boolean;
  readonly clock: Clock;
  /** In [0, 1). */
  readonly random: () => number;
  /** Aborts requests immediately. Fetched events are kept. */
  readonly signal?: AbortSignal | undefined;
  /** Concurrent requests. The default saturates a high quota on a slow network. */
  readonly lanes?: number;
  readonly onRetry?: RetryListener;
}

export interface FetchProgress {
  /** Events received. */
  readonly events: number;
  /** Total length of their messages. */
  readonly characters: number;
  /** Completed requests. */
  readonly pages: number;
  /** An estimate, or undefined if there is none yet. */
  readonly pagesLeft: number | undefined;
}

/** A requested range that is missing. */
export interface UnreadRange {
  readonly stream: StreamName;
  readonly range: MsRange;
  /** Undefined if cancelled. */
  readonly reason: HumanError | undefined;
}

const defaultLanes = 12;
/** Lanes that run even when requests are queued, as other fetches may share the rate limiter. */
const minLanes = 4;
/** A segment is committed at this size. */
const segmentBytes = 4 << 20;

/**
 * Fetches the uncached parts of a time range into the streams' caches.
 *
 * Many small streams are read together. Every other gap is read from both ends at once, newest end
 * first. While lanes are free, dense gaps are split and read outwards from the split. Where lanes
 * meet, no event is duplicated or lost. Only pages in flight are held in memory.
 */
export class RangeFetch {
  private readonly plan: LanePlan;
  private readonly changes = new ChangeSignal();
  private readonly abort = new AbortController();
  /** Aborted by the caller or by `abort`. */
  private readonly signal: AbortSignal;
  private fatal: HumanError | undefined;
  /** Whether the fetch ended without being aborted. */
  private isComplete = false;
  private events = 0;
  private characters = 0;
  private pages = 0;
  private readonly written: Set<string>;
  /** Bytes written since the last `makeRoom`. */
  private uncountedBytes = 0;

  constructor(private readonly options: FetchOptions) {
    this.plan = new LanePlan(options.clock, options.newest);
    this.written = options.written ?? new Set();
    this.signal = AbortSignal.any([this.abort.signal, ...(options.signal ? [options.signal] : [])]);
    setMaxListeners(0, this.signal); // one listener per lane
  }

  /**
   * Yields progress after each page, until the fetch completes, is aborted or fails. Never throws:
   * `unread` reports what is missing and why.
   */
  async *run(): AsyncGenerator<FetchProgress> {
    try {
      await this.begin();
      this.startLanes();
      while (this.plan.activeLanes > 0) {
        await this.changes.next();
        yield this.progress;
      }
      this.isComplete = !this.signal.aborted;
      yield this.progress;
    } finally {
      this.abort.abort();
      while (this.plan.activeLanes > 0) await this.changes.next();
    }
  }

  get progress(): FetchProgress {
    const { events, characters, pages } = this;
    return { events, characters, pages, pagesLeft: this.plan.pagesLeft };
  }

  get targets(): readonly FetchTarget[] {
    return this.plan.fetches;
  }

  /** Undefined after success or cancellation. */
  get failure(): HumanError | undefined {
    return this.fatal ?? this.plan.failure;
  }

  /** The missing parts of each stream, oldest first. */
  get unread(): readonly UnreadRange[] {
    const gone = this.isComplete ? evictedError() : undefined;
    return this.options.streams.flatMap(({ stream, cache }) => {
      const reason = this.plan.fetchInto(cache)?.failure ?? this.fatal ?? gone;
      return this.missing(cache).map((range) => ({ stream, range, reason }));
    });
  }

  /** All streams are complete before this time (Unix ms). */
  get frontierMs(): number {
    const { streams, range } = this.options;
    return Math.min(...streams.map(({ cache }) => this.missing(cache)[0]?.from ?? range.to));
  }

  private missing(cache: StreamCache): readonly MsRange[] {
    const { range } = this.options;
    return subtractRanges(range, cache.cachedRanges(range, this.written));
  }

  private async begin(): Promise<void> {
    const { streams, range, cache } = this.options;
    for (const target of streams) this.plan.add(target, range);
    const open = this.plan.fetches.filter(({ gaps, failure }) => gaps.length > 0 && !failure);
    if (open.length === 0) return;
    try {
      await cache?.makeRoom();
      if (open.length > fewStreams) await this.readTogether(open);
    } catch (error) {
      if (!this.signal.aborted) this.fatal = asHumanError(error);
    }
  }

  /** Closes the gaps of small and idle streams, which then need no lanes. */
  private async readTogether(fetches: readonly StreamFetch[]): Promise<void> {
    const all = fetches.flatMap((fetch) => {
      const { stream, gaps, finalBeforeMs = 0 } = fetch;
      const range = intersectRanges(enclosingRange(gaps), { from: finalBeforeMs, to: endOfTimeMs });
      if (range === undefined) gaps.length = 0;
      return range === undefined ? [] : { fetch, stream, range, isCached: finalBeforeMs > 0 };
    });
    for await (const batch of readSmallStreams(all, { ...this.options, signal: this.signal })) {
      this.pages++;
      await mapFiles(batch, async ({ wanted: { fetch, range }, events, askedAtMs }) => {
        const lane: Lane = {
          fetch,
          gap: createGap(range),
          side: 'low',
          writer: undefined,
          askedAtMs,
        };
        fetch.gaps.length = 0;
        await this.keep(lane, { events, range });
        await this.guardWrite(() => this.commit(lane));
      });
    }
  }

  /**
   * Starts just enough lanes to saturate the rate. More would cost requests, as part of a page is
   * wasted wherever two lanes meet.
   */
  private startLanes(): void {
    const { lanes = defaultLanes, source } = this.options;
    const isOfUse = (): boolean =>
      this.plan.activeLanes < minLanes || source.pace?.isAwaited !== true;
    while (this.plan.activeLanes < lanes && !this.isOver() && isOfUse()) {
      const lane = this.plan.nextLane();
      if (lane === undefined) return;
      this.runLane(lane)
        .catch((error: unknown) => {
          lane.fetch.failure ??= asHumanError(error);
        })
        .finally(() => {
          this.plan.release(lane);
          this.startLanes();
          this.changes.notify();
        });
    }
  }

  private isOver(): boolean {
    return this.signal.aborted || this.fatal !== undefined;
  }

  /** Reads from one end of a gap until it closes, or until another lane will close it. */
  private async runLane(lane: Lane): Promise<void> {
    try {
      await this.readPages(lane);
    } finally {
      lane.gap[lane.side].pending = [];
      await this.guardWrite(() => this.commit(lane));
    }
  }

  private async readPages(lane: Lane): Promise<void> {
    const { source, clock, random, onRetry, newest } = this.options;
    const { signal } = this;
    const retries = new Retries(clock, random, onRetry);
    let from: string | undefined;
    let range = laneRange(lane);
    while (!this.isOver() && !isGapClosed(lane.gap) && lane.fetch.failure === undefined) {
      try {
        const direction = lane.side === 'low' ? 'newer' : 'older';
        lane.askedAtMs = clock.nowMs();
        const size = newest === undefined ? {} : { pageEvents: newest };
        const pages = source.read(lane.fetch.stream, { direction, range, signal, from, ...size });
        await eachPage(pages, async (page) => {
          retries.succeeded();
          from = page.next;
          await this.accept(lane, page);
          lane.askedAtMs = clock.nowMs();
          if (from === undefined || this.isOver() || isGapClosed(lane.gap)) return false;
          return !this.plan.isDone(lane);
        });
        return;
      } catch (error) {
        if (signal.aborted) return;
        if ((await retries.backOff(error, signal)) === 'fromTime') {
          from = undefined;
          lane.gap[lane.side].pending = [];
          range = laneRange(lane);
        }
      }
    }
  }

  private async accept(lane: Lane, page: EventPage): Promise<void> {
    this.pages++;
    if (isGapClosed(lane.gap)) return;
    const taken = this.plan.take(lane, page);
    this.startLanes();
    await this.keep(lane, taken);
    this.changes.notify();
  }

  private async keep(lane: Lane, taken: CoveredRange): Promise<void> {
    if (lane.fetch.topUps === undefined) await this.write(lane, taken);
    else await this.writeWithExpired(lane, taken);
    this.events += taken.events.length;
    this.characters += countCharacters(taken.events);
  }

  /** Adds the cached events that a page lacks, which have expired or were removed. */
  private async writeWithExpired(lane: Lane, page: CoveredRange): Promise<void> {
    const { cache } = lane.fetch;
    const parts = cache.splitAtSegments(page.range);
    for (const range of lane.side === 'low' ? parts : parts.toReversed()) {
      const events = eventsInRange(page.events, range.from, range.to);
      // Another window may have evicted them.
      const cached = await cache.collect(range).catch(ifMissing([]));
      const lacked = this.options.keepsEdited
        ? createKnownEventFilter(events)(cached)
        : findVanishedEvents(events, cached);
      await this.write(lane, { events, range }, lacked);
    }
  }

  private async write(
    lane: Lane,
    { events, range }: CoveredRange,
    expired: readonly StoredEvent[] = [],
  ): Promise<void> {
    await this.guardWrite(async () => {
      // The response has updated the clock skew.
      const { clockAhead = 0 } = this.options.source;
      lane.writer ??= lane.fetch.cache.createWriter(lane.askedAtMs + clockAhead);
      await lane.writer.add(sortStoredEvents(expired.concat(events)), range);
    });
    if ((lane.writer?.bytes ?? 0) >= segmentBytes) await this.guardWrite(() => this.commit(lane));
  }

  private async commit(lane: Lane): Promise<void> {
    const { writer } = lane;
    if (writer === undefined) return;
    this.uncountedBytes += await lane.fetch.cache.commit(writer);
    this.written.add(writer.id);
    lane.writer = undefined;
    if (this.uncountedBytes < 4 * segmentBytes) return;
    this.uncountedBytes = 0;
    await this.options.cache?.makeRoom();
  }

  /** Runs a write. If the disk is full, evicts what it may and retries once. Failure ends the fetch. */
  private async guardWrite(write: () => Promise<void>): Promise<void> {
    if (this.fatal !== undefined) return write().catch(() => undefined); // keep what still fits
    try {
      await write();
    } catch (error) {
      if (error instanceof HumanError) this.fatal = error;
      else if (this.options.isTemporary) this.fatal = temporaryFetchError(error);
      else if (!isDiskFull(error)) this.fatal = diskFailed(error);
      else {
        await this.options.cache?.freeAll().catch(() => undefined);
        // Retry even if nothing was freed: another lane may just have freed it.
        await write().catch((again: unknown) => (this.fatal = diskFull(again)));
      }
      if (this.fatal !== undefined) this.abort.abort();
    }
  }
}

/** Notifies a single waiter of changes. */
class ChangeSignal {
  private changed = false;
  private wake: (() => void) | undefined;

  notify(): void {
    this.changed = true;
    this.wake?.();
  }

  /** Resolves immediately if something changed since the last call. */
  async next(): Promise<void> {
    if (!this.changed) await new Promise<void>((resolve) => (this.wake = resolve));
    this.changed = false;
    this.wake = undefined;
  }
}

/**
 * Passes each page to `take` until it returns false. `for await` would retain the previous page
 * while waiting, which dominates memory use with many lanes.
 */
async function eachPage<Page>(
  pages: AsyncIterable<Page>,
  take: (page: Page) => Promise<boolean>,
): Promise<void> {
  const iterator = pages[Symbol.asyncIterator]();
  const next = async (): Promise<boolean> => {
    const result = await iterator.next();
    return result.done !== true && (await take(result.value));
  };
  try {
    while (await next());
  } finally {
    await iterator.return?.();
  }
}

function diskFull(cause: unknown): HumanError {
  return new HumanError(
    l10n.t(
      'The disk is full. Events fetched so far are kept. Free up space, then fetch again to get the rest.',
    ),
    'retry',
    { cause },
  );
}

function diskFailed(cause: unknown): HumanError {
  const { code } = Object(cause) as { readonly code?: unknown };
  return new HumanError(
    l10n.t(
      'Fetched events could not be written to disk ({0}). Check the disk, then fetch again.',
      typeof code === 'string' ? code : l10n.t('no reason given'),
    ),
    'retry',
    { cause },
  );
}

/** Part of the range was evicted from the cache. */
function evictedError(): HumanError {
  return new HumanError(
    l10n.t(
      'Another window removed part of this log from the cache to make room. Reload it, or raise cloudhsm.storage.limit.',
    ),
    'retry',
  );
}
