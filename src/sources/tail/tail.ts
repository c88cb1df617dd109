import * as l10n from '@vscode/l10n';
import { matching, queryPattern, type SearchQuery } from '../../audit/cloudwatchSearch/searchQuery';
import type { Clock } from '../clock';
import { compareEvents } from '../eventOrder';
import type { StreamEvent } from '../fetch/eventMerge';
import { HumanError } from '../humanError';
import type { Cluster, LiveUpdate, LogSource } from '../logSource';
import { LiveSession } from './liveSession';
import type { StreamReading, TailedEvent } from './tailedStream';
import { TailedStreams } from './tailedStreams';

export interface TailOptions {
  readonly source: LogSource;
  readonly cluster: Cluster;
  /** Only these streams. Left out: all, new ones too. */
  readonly streams?: readonly string[];
  /** Only these events, by filter and text. The service sends live what matches, so that it leaves nothing out of that. */
  readonly query?: Omit<SearchQuery, 'pattern'>;
  /**
   * The time of the first events to give, Unix ms.
   *
   * @param now when the tail began, by the service's clock: what goes back from now goes back from there
   */
  readonly since: (now: number) => number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Whether what is there already comes in one order over all streams, which takes a page of each. */
  readonly ordersBacklog?: boolean;
  /** Between two looks at the ends of the streams, in ms; asked again meanwhile. */
  readonly interval?: () => number;
  /**
   * Why no live session may run now, for each minute of which AWS charges: asked again and again. Undefined, or left
   * out: one may.
   */
  readonly whyNotLive?: () => string | undefined;
  /** Hears of every change of how it goes. */
  readonly onState?: (state: TailState) => void;
}

/** How a tail goes. */
export interface TailState {
  /** `live`: the service sends events. `polling`: the streams are asked again and again. */
  readonly way: 'starting' | 'live' | 'polling';
  /** Why it polls; undefined otherwise. */
  readonly reason: string | undefined;
  /** What is waited out now. */
  readonly trouble: HumanError | undefined;
  /** Whether the service sent only a part lately: more than 500 events a second came. The rest is read. */
  readonly isSampled: boolean;
}

/** How the streams are read. */
interface Reading extends StreamReading {
  /** `unconfirmed`: only those of which a session may have left something out. */
  readonly which?: 'all' | 'unconfirmed';
  /** What sends events meanwhile. */
  readonly session?: LiveSession;
}

const usualInterval = 2000;
/** How often what came live is confirmed by reading, in ms. */
const confirmEvery = 20_000;
/** In ms. */
const longestPause = 30_000;
/** So many sessions may fail to begin, while reading works, before it polls for good. */
const patience = 3;

/**
 * The events of a cluster from a time on, and then those that come, until the signal aborts: live where
 * the source has that, else by polling. What a session does not give (because it broke, ended, or gave a
 * part only) is read, so that nothing is missing and nothing comes twice. A batch is in order; an event
 * that is found late comes in a later batch.
 *
 * @throws HumanError where the log cannot be read any more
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
  /** Whether the session gave a part only since its streams were read. */
  private wasSampled = false;
  private state: TailState;
  /** Why there is no use in a live session; undefined while there may be. */
  private refusal: string | undefined;
  /** Why it polls now. */
  private pollingReason: string | undefined;

  constructor(private readonly options: TailOptions) {
    this.streams = new TailedStreams(options);
    this.state = { way: 'starting', reason: undefined, trouble: undefined, isSampled: false };
    if (options.source.liveTail === undefined) this.refusal = l10n.t('There is no live tail here.');
  }

  async *events(): AsyncGenerator<readonly TailedEvent[]> {
    const { signal } = this.options;
    while (!signal.aborted) {
      try {
        if (this.whyNotLive === undefined) yield* this.live();
        const reason = this.whyNotLive;
        if (reason !== undefined) yield* this.poll(reason);
        await this.pause();
      } catch (error) {
        if (isAborted(signal)) return;
        await this.waitOut(error);
      }
    }
  }

  private get whyNotLive(): string | undefined {
    return this.refusal ?? this.options.whyNotLive?.();
  }

  /** Reads, and says why it polls once that works: where it does not, the reason is another one. */
  private async *poll(reason: string): AsyncGenerator<readonly TailedEvent[]> {
    this.pollingReason = reason;
    try {
      yield* this.read();
      this.worked();
    } finally {
      this.pollingReason = undefined;
    }
  }

  private async pause(): Promise<void> {
    const { clock, interval, signal } = this.options;
    const begun = clock.now();
    do await clock.sleep(usualInterval, signal);
    while (clock.now() - begun < (interval?.() ?? usualInterval));
  }

  /** A session, or else one reading. */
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
      // One that never answers must hold nobody up.
      void Promise.resolve(updates.return?.()).catch(() => undefined);
    }
  }

  private async *follow(
    first: LiveUpdate,
    session: LiveSession,
  ): AsyncGenerator<readonly TailedEvent[]> {
    const { clock } = this.options;
    yield* this.taken([first]);
    // What comes from now on comes live; all before it is read. A stream that is far behind gives what
    // comes meanwhile with its pages, in order; what came behind the last of them is asked for then.
    for (const which of ['all', 'unconfirmed'] as const) {
      yield* this.read({ which, lookBack: true, isFirst: which === 'all', session });
    }
    let confirmedAt = clock.now();
    for (let next = await session.next(); next !== undefined; next = await session.next()) {
      yield* this.taken([next]);
      if (this.whyNotLive !== undefined) return;
      if (clock.now() - confirmedAt < confirmEvery) continue;
      const which = this.wasSampled ? 'all' : 'unconfirmed';
      this.wasSampled = false;
      yield* this.read({ which, lookBack: true, session });
      confirmedAt = clock.now();
      if (this.state.isSampled && !next.isSampled) this.change({ isSampled: false });
    }
  }

  /** What is new in updates of a session. */
  private *taken(updates: readonly LiveUpdate[]): Generator<readonly TailedEvent[]> {
    for (const update of updates) {
      const fresh = this.freshLive(update);
      if (fresh.length > 0) yield fresh;
      if (!update.isSampled) continue;
      this.wasSampled = true;
      if (!this.state.isSampled) this.change({ isSampled: true });
    }
  }

  /** Where no session began: reads, and polls from now on where there is no use in another try. */
  private async *withoutSession(error: unknown): AsyncGenerator<readonly TailedEvent[]> {
    if (!(error instanceof HumanError)) throw error;
    if (error.nature === 'signIn') throw error;
    if (error.nature !== 'passing') {
      this.refusal = error.message;
      return;
    }
    // When this fails, too, it is not for the session.
    yield* this.read();
    if (++this.sessionFailures >= patience) this.refusal = error.message;
  }

  private updates(signal: AbortSignal): AsyncIterator<LiveUpdate> {
    const { cluster, query, source, streams } = this.options;
    const updates = source.liveTail?.(cluster, {
      ...(streams && { streams }),
      ...(query && { pattern: queryPattern(query) }),
      signal,
    });
    if (updates === undefined) throw new Error('A source without a live tail is polled.');
    return updates[Symbol.asyncIterator]();
  }

  private freshLive({ events }: LiveUpdate): readonly TailedEvent[] {
    const { clock, source, streams } = this.options;
    const now = clock.now() + (source.clockAhead ?? 0);
    const fresh = events
      .filter(({ streamName }) => streams?.includes(streamName) ?? true)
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
   * What is there of the streams and has not come: a page of each in turn, so that a busy one holds up
   * none of the others, and with each what a session has sent meanwhile. The first time, when most is there,
   * the pages of a turn come as one batch where their order is asked for.
   */
  private async *read({ which = 'all', session, ...how }: Reading = {}): AsyncGenerator<
    readonly TailedEvent[]
  > {
    const { ordersBacklog = false, source, signal } = this.options;
    if (which === 'all') await this.streams.list();
    let open = this.streams.all
      .filter(({ isUnconfirmed }) => which === 'all' || isUnconfirmed)
      .map((stream) => stream.read(source, signal, how));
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
      // They do not come again.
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

  /** @throws the error where waiting is of no use */
  private async waitOut(error: unknown): Promise<void> {
    const { clock, signal } = this.options;
    const nature = error instanceof HumanError ? error.nature : undefined;
    // Who has signed in once can do so again: the next try reads the credentials anew.
    const canPass = nature === 'passing' || (nature === 'signIn' && this.hasWorked);
    if (!canPass || !(error instanceof HumanError)) throw error;
    this.failures++;
    this.change({ trouble: error });
    const pause = Math.min(longestPause, usualInterval * 2 ** Math.min(this.failures, 5));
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

/** Asked again after something was waited for. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
