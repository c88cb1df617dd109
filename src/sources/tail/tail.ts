import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/maps';
import { matching, queryPattern, type SearchQuery } from '../../log/cloudwatchSearch/searchQuery';
import type { Clock } from '../clock';
import { compareEvents } from '../eventOrder';
import type { StreamEvent } from '../fetch/eventMerge';
import { HumanError } from '../humanError';
import { type LiveUpdate, type LogSource, streamsSince, mayHaveEventsSince } from '../logSource';
import type { Cluster } from '../logGroup';
import { endOfTime } from '../timeRange';
import { LiveSession } from './liveSession';
import { type StreamReading, type TailedEvent, TailedStream } from './tailedStream';

export interface TailOptions {
  readonly source: LogSource;
  readonly cluster: Cluster;
  /** Defaults to all streams, including new ones. */
  readonly streams?: readonly string[] | undefined;
  /** Filters events. Also sent to the service, so that a busy log is less likely to be sampled. */
  readonly query?: Omit<SearchQuery, 'pattern'>;
  /**
   * Returns the start time in Unix ms.
   * @param now when the tail started, by the service's clock
   */
  readonly since: (now: number) => number;
  /** Likewise the end time, exclusive. By default there is none. */
  readonly until?: (now: number) => number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Whether to sort the backlog across streams, which means waiting for a page of each. */
  readonly ordersBacklog?: boolean;
  /** Returns the polling interval in ms. Rechecked while waiting. */
  readonly interval?: () => number;
  /** Returns a reason if no live session, billed by the minute, may run now. Called repeatedly. */
  readonly whyNotLive?: () => string | undefined;
  readonly onState?: (state: TailState) => void;
  /** Called whenever all that the service has is known to have been yielded. */
  readonly onCurrent?: () => void;
}

export interface TailState {
  /** `live`: the service pushes events. `polling`: the streams are read at intervals. */
  readonly way: 'starting' | 'live' | 'polling';
  /** Why the tail is polling, if it is. */
  readonly reason: string | undefined;
  /** The error being retried. */
  readonly trouble: HumanError | undefined;
  /** Whether the service recently sampled events (over 500 per second). Pages fill in the rest. */
  readonly isSampled: boolean;
}

interface TailReadOptions extends StreamReading {
  /** `unconfirmed`: only streams for which the session may have missed events. */
  readonly which?: 'all' | 'unconfirmed';
  /** The session to drain between pages. */
  readonly session?: LiveSession;
}

const defaultInterval = 2000;
/** How often live events are confirmed against pages, in ms. */
const confirmEvery = 20_000;
/** In ms. */
const maxPause = 30_000;
/** How long after the end time its last events may take to arrive, in ms. */
const deliveryMs = 10_000;
/** Failed session starts, while reads succeed, before switching to polling permanently. */
const maxSessionFailures = 3;

/**
 * Yields a cluster's events from a start time until the end time has passed or the signal aborts,
 * live if possible, otherwise by polling.
 *
 * Live events give low latency and pages give completeness: streams are read during a session too,
 * so one that breaks, ends or samples causes no gaps or duplicates. Each batch is sorted. Late
 * events come in a later batch.
 * @throws HumanError if the log can no longer be read
 */
export function tail(options: TailOptions): AsyncGenerator<readonly TailedEvent[]> {
  return new Tail(options).events();
}

class Tail {
  private readonly streams: TailedStreams;
  private hasWorked = false;
  private hasRead = false;
  private failures = 0;
  private sessionFailures = 0;
  /** Whether the session has sampled since the streams were last read. */
  private wasSampled = false;
  private state: TailState;
  /** Why live tail is permanently unavailable, if it is. */
  private refusal: string | undefined;
  private pollingReason: string | undefined;

  constructor(private readonly options: TailOptions) {
    this.streams = new TailedStreams(options);
    this.state = { way: 'starting', reason: undefined, trouble: undefined, isSampled: false };
    if (options.source.liveTail === undefined) this.refusal = l10n.t('There is no Live Tail here.');
  }

  async *events(): AsyncGenerator<readonly TailedEvent[]> {
    const { signal } = this.options;
    while (!signal.aborted) {
      try {
        if (this.streams.hasEnded()) {
          await this.streams.list(0);
          yield* this.read({ lookBack: true });
          // The first response may show that the service's clock is behind.
          if (this.streams.hasEnded() && !this.streams.all.some((one) => one.isUnconfirmed)) return;
        } else if (this.whyNotLive === undefined) yield* this.live();
        const reason = this.whyNotLive;
        if (reason !== undefined) yield* this.poll(reason);
        await this.pause();
      } catch (error) {
        if (isAborted(signal)) return;
        await this.backOff(error);
      }
    }
  }

  private get whyNotLive(): string | undefined {
    return this.refusal ?? this.options.whyNotLive?.();
  }

  /**
   * Reports the polling reason only after a successful read, as a failure points to another cause.
   */
  private async *poll(reason: string): AsyncGenerator<readonly TailedEvent[]> {
    this.pollingReason = reason;
    try {
      yield* this.read();
      this.worked();
      this.options.onCurrent?.();
    } finally {
      this.pollingReason = undefined;
    }
  }

  private async pause(): Promise<void> {
    const { clock, interval, signal } = this.options;
    const begun = clock.now();
    do await clock.sleep(defaultInterval, signal);
    while (clock.now() - begun < (interval?.() ?? defaultInterval));
  }

  /** Runs one session, or reads once if it fails to start. */
  private async *live(): AsyncGenerator<readonly TailedEvent[]> {
    const { clock, signal } = this.options;
    const ending = new AbortController();
    const updates = this.updates(AbortSignal.any([ending.signal, signal]));
    const session = new LiveSession(updates, clock, signal);
    try {
      let first;
      try {
        first = await session.next();
      } catch (error) {
        if (isAborted(signal)) throw error;
        yield* this.withoutSession(error);
        return;
      }
      this.sessionFailures = 0;
      this.wasSampled = false;
      this.change({ way: 'live', reason: undefined, isSampled: false });
      if (first !== undefined) yield* this.follow(first, session);
    } finally {
      ending.abort();
      // Not awaited: a hung session must not block the tail.
      void Promise.resolve(updates.return?.()).catch(() => undefined);
    }
  }

  private async *follow(
    first: LiveUpdate,
    session: LiveSession,
  ): AsyncGenerator<readonly TailedEvent[]> {
    const { clock } = this.options;
    yield* this.taken([first]);
    // Read everything that precedes the session. A stream that is far behind ignores live events
    // and gets them from its pages, in order. The second pass picks up what arrived after its last
    // page.
    for (const which of ['all', 'unconfirmed'] as const) {
      yield* this.read({ which, lookBack: true, isFirst: which === 'all', session });
    }
    let confirmedAt = clock.now();
    for (let next = await session.next(); next !== undefined; next = await session.next()) {
      yield* this.taken([next]);
      if (this.whyNotLive !== undefined || this.streams.hasEnded()) return;
      if (clock.now() - confirmedAt < confirmEvery) continue;
      const which = this.wasSampled ? 'all' : 'unconfirmed';
      this.wasSampled = false;
      yield* this.read({ which, lookBack: true, session });
      confirmedAt = clock.now();
      this.options.onCurrent?.();
      if (this.state.isSampled && !next.isSampled) this.change({ isSampled: false });
    }
  }

  /** Yields the new events in live updates. */
  private *taken(updates: readonly LiveUpdate[]): Generator<readonly TailedEvent[]> {
    for (const update of updates) {
      const fresh = this.freshLive(update);
      if (fresh.length > 0) yield fresh;
      if (!update.isSampled) continue;
      this.wasSampled = true;
      if (!this.state.isSampled) this.change({ isSampled: true });
    }
  }

  /** Handles a failed session start. Switches to polling if a retry cannot help. */
  private async *withoutSession(error: unknown): AsyncGenerator<readonly TailedEvent[]> {
    if (!(error instanceof HumanError)) throw error;
    if (error.nature === 'signIn') throw error;
    if (error.nature !== 'passing') {
      this.refusal = error.message;
      return;
    }
    // If this throws too, the problem is not specific to live tail.
    yield* this.read();
    if (++this.sessionFailures >= maxSessionFailures) this.refusal = error.message;
  }

  private updates(signal: AbortSignal): AsyncIterator<LiveUpdate> {
    const { cluster, query, source, streams } = this.options;
    const updates = source.liveTail?.(cluster, {
      streams,
      ...(query && { pattern: queryPattern(query) }),
      signal,
    });
    if (updates === undefined) throw new Error('A source without a live tail is polled.');
    return updates[Symbol.asyncIterator]();
  }

  private freshLive({ events }: LiveUpdate): readonly TailedEvent[] {
    const { clock, source, streams } = this.options;
    const now = clock.now() + (source.clockAhead ?? 0);
    const { end } = this.streams;
    const fresh = events
      .filter(({ streamName }) => streams?.includes(streamName) ?? true)
      .filter(({ event }) => event.timestamp < end)
      .flatMap(({ streamName, event }) => this.streams.named(streamName).live(event, now) ?? [])
      .sort(compareStreamEvents);
    return this.wanted(fresh);
  }

  private wanted(events: readonly TailedEvent[]): readonly TailedEvent[] {
    const { query } = this.options;
    if (query === undefined) return events;
    return matching(
      query,
      events,
      ({ event }) => event.message,
      ({ stream }) => stream.name,
    );
  }

  /**
   * Reads new events round-robin, a page per stream, so that a busy stream cannot block the others.
   * Drains the session after each page. With `ordersBacklog`, each round of the first read is one
   * sorted batch.
   */
  private async *read({ which = 'all', session, ...how }: TailReadOptions = {}): AsyncGenerator<
    readonly TailedEvent[]
  > {
    const { ordersBacklog = false, source, signal } = this.options;
    if (which === 'all') await this.streams.list();
    let open = this.streams.all
      .filter(({ isUnconfirmed }) => which === 'all' || isUnconfirmed)
      .map((stream) => stream.read(source, signal, { ...how, to: this.streams.end }));
    const isOneBatch = ordersBacklog && !this.hasRead;
    this.hasRead = true;
    let turn: TailedEvent[] = [];
    try {
      while (open.length > 0) {
        const unfinished: typeof open = [];
        for (const pages of open) {
          const page = await pages.next();
          this.worked();
          const come = page.done === true ? [] : [this.wanted(page.value)];
          if (page.done !== true) unfinished.push(pages);
          if (session !== undefined) come.push(...this.taken(session.arrived()));
          if (isOneBatch) turn.push(...come.flat());
          else yield* come.filter(({ length }) => length > 0);
        }
        open = unfinished;
        if (turn.length > 0) yield turn.sort(compareStreamEvents);
        turn = [];
      }
    } catch (error) {
      // These events are already marked as seen.
      if (turn.length > 0) yield turn.sort(compareStreamEvents);
      throw error;
    } finally {
      for (const pages of open) await pages.return(undefined);
    }
  }

  private worked(): void {
    this.hasWorked = true;
    this.failures = 0;
    if (this.state.trouble !== undefined) this.change({ trouble: undefined });
    const { pollingReason: reason } = this;
    if (reason === undefined || reason === this.state.reason) return;
    this.change({ way: 'polling', reason, isSampled: false });
  }

  /** Backs off, or rethrows if a retry cannot help. */
  private async backOff(error: unknown): Promise<void> {
    const { clock, signal } = this.options;
    const nature = error instanceof HumanError ? error.nature : undefined;
    // The user can sign in again, and the next attempt reloads credentials.
    const canPass = nature === 'passing' || (nature === 'signIn' && this.hasWorked);
    if (!canPass || !(error instanceof HumanError)) throw error;
    this.failures++;
    this.change({ trouble: error });
    const pause = Math.min(maxPause, defaultInterval * 2 ** Math.min(this.failures, 5));
    await clock.sleep(pause, signal).catch(() => undefined); // an abort ends the loop
  }

  private change(change: Partial<TailState>): void {
    this.state = { ...this.state, ...change };
    this.options.onState?.(this.state);
  }
}

function compareStreamEvents(one: StreamEvent, other: StreamEvent): number {
  return compareEvents(one.event, other.event);
}

/** Avoids TypeScript's narrowing of `aborted` across an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}

/** How often to look for new streams, in ms. */
const listEvery = 60_000;

/**
 * A tail's streams: the named ones, or all that may have events since its start, including new
 * ones.
 */
class TailedStreams {
  private readonly streams = new Map<string, TailedStream>();
  private listedAt = -Infinity;
  /** Unix ms, by this machine's clock. */
  private readonly begun: number;

  constructor(private readonly options: TailOptions) {
    this.begun = options.clock.now();
  }

  get all(): readonly TailedStream[] {
    return [...this.streams.values()];
  }

  /** Unix ms. */
  get end(): number {
    const { until, source } = this.options;
    return until?.(this.begun + (source.clockAhead ?? 0)) ?? endOfTime;
  }

  hasEnded(): boolean {
    const { clock, source } = this.options;
    return clock.now() + (source.clockAhead ?? 0) >= this.end + deliveryMs;
  }

  /** Refreshes the list. After a transient failure, continues with the known streams. */
  async list(maxAge = listEvery): Promise<void> {
    const { cluster, clock, signal, source, streams } = this.options;
    if (clock.now() - this.listedAt < maxAge) return;
    try {
      const names =
        streams ??
        // Filter afterwards: `begin` depends on the clock skew from this response.
        (await streamsSince(source, cluster, 0, signal))
          .filter((stream) => mayHaveEventsSince(stream, this.begin))
          .map(({ name }) => name);
      for (const name of names) this.named(name);
      this.listedAt = clock.now();
    } catch (error) {
      const passes = error instanceof HumanError && error.nature === 'passing';
      if (!passes || this.streams.size === 0) throw error;
    }
  }

  /** Gets or creates a stream. */
  named(name: string): TailedStream {
    const { cluster, clock } = this.options;
    return getOrAdd(
      this.streams,
      name,
      () => new TailedStream({ cluster, name }, () => this.begin, clock),
    );
  }

  /** Unix ms. Capped at the service's current time, as a future start would show nothing. */
  private get begin(): number {
    const { since, source } = this.options;
    const now = this.begun + (source.clockAhead ?? 0);
    return Math.min(since(now), now);
  }
}
