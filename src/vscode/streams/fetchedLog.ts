import type { LogSource } from '../../sources/model/logSource';
import type { StreamName } from '../../sources/model/logGroup';
import type { MsRange } from '../../log/time/units';
import type { StreamAddress } from '../addresses/streamAddress';
import * as l10n from '@vscode/l10n';
import { asHumanError, HumanError } from '../../sources/humanError';
import type { RangeRead } from '../../sources/fetch/rangeReader';
import { allTime } from '../../sources/model/timeRange';
import { explainAbsence } from '../../sources/noLogs/absence';
import type { StreamStore } from './streamStore';

/** How much of a stream is loaded first: as much as the previous window showed, or only its newest page. */
export type FirstExtent = 'restored' | 'newest';

/** The fetched part of a stream or time range. Events are kept as stored, separated by blank lines. */
export abstract class FetchedLog {
  abstract readonly text: string;
  abstract readonly eventCount: number;
  /** Whether older events may exist. */
  abstract readonly hasOlder: boolean;
  /** The time of the oldest fetched event, in Unix ms; Infinity if there is none. */
  protected abstract readonly firstMs: number;
  /** The last `checkExpiry`: the oldest event at that time, and the answer once it has arrived. */
  private expiryCheck:
    | { readonly firstMs: number; readonly sentence?: string | undefined }
    | undefined;
  /** A sentence describing what could not be fetched. */
  missing: string | undefined;
  /** Why the last attempt to bring it up to date failed. */
  failure: HumanError | undefined;
  /** Whether a tab shows it without events, because the user has cancelled its first fetch. */
  isShownEmpty = false;
  /** When the text last changed, in Unix ms. */
  changedMs = 0;
  private loading: Promise<unknown> = Promise.resolve();
  private loaded = false;
  private fetches = new AbortController();

  /** @param source throws a `HumanError` while the connection has other settings, because events of two accounts must not mix */
  constructor(
    readonly address: StreamAddress,
    protected readonly source: () => LogSource,
    protected readonly store: StreamStore,
    protected readonly nowMs: () => number,
  ) {}

  /** Whether it is limited to a time range. */
  get isRange(): boolean {
    return this.address.range !== undefined;
  }

  get isLoaded(): boolean {
    return this.loaded;
  }

  /** Whether a tab can show it without a fetch. */
  get hasText(): boolean {
    return this.loaded || this.isShownEmpty;
  }

  get hasFailed(): boolean {
    return this.failure !== undefined || this.missing !== undefined;
  }

  /** Whether the connection was edited or removed since the log was opened. */
  get isOutdated(): boolean {
    return this.connectionError !== undefined;
  }

  /** Says why the text may not be up to date, and what to do. */
  get notice(): string | undefined {
    const error = this.connectionError ?? this.failure;
    return error && formatFailureNotice(error.message, this.isShownEmpty);
  }

  /** Says that the events before the fetched ones have expired, once `checkExpiry` has found that. */
  get expiry(): string | undefined {
    return this.expiryCheck?.firstMs === this.firstMs ? this.expiryCheck.sentence : undefined;
  }

  /** Why its connection may no longer be asked about these events. */
  get connectionError(): HumanError | undefined {
    try {
      this.source();
      return undefined;
    } catch (error) {
      return asHumanError(error);
    }
  }

  /** Does the initial fetch. Later calls wait for the same one. */
  async load(cancelled?: AbortSignal, extent: FirstExtent = 'restored'): Promise<void> {
    await this.enqueue(cancelled, async (signal) => {
      if (!this.loaded) await this.loadFirst(signal, extent);
      this.loaded = true;
      this.stopShowingEmpty();
    });
  }

  /** Forgets that its first fetch was cancelled. */
  stopShowingEmpty(): void {
    if (this.isShownEmpty) this.failure = undefined;
    this.isShownEmpty = false;
  }

  /**
   * Asks AWS, once, whether earlier events have expired. Does nothing while there may be more to fetch.
   * @returns whether they have
   */
  async checkExpiry(): Promise<boolean> {
    const { isRange, stream, firstMs } = this;
    const isWhole = this.loaded && !this.hasFailed && (isRange || !this.hasOlder);
    if (!isWhole || this.expiryCheck?.firstMs === firstMs) return false;
    const source = this.source();
    this.expiryCheck = { firstMs };
    const signal = this.fetchSignal(undefined);
    const range = this.address.range ?? allTime;
    const read = { streams: [stream], range, firstMs, nowMs: this.nowMs(), isPartial: isRange };
    const request = { ...read, source, cluster: stream.cluster, explainsStart: true, signal };
    const { sentence } = (await explainAbsence(request)) ?? {};
    // A tab that was closed meanwhile asks again when it is opened.
    this.expiryCheck = signal.aborted ? undefined : { firstMs, sentence };
    return this.expiry !== undefined;
  }

  /** Ends the fetches that are running or waiting. Later ones are not affected. */
  stopFetching(): void {
    this.fetches.abort();
    this.fetches = new AbortController();
  }

  /** The signal for a fetch that begins now, which `stopFetching` aborts too. */
  fetchSignal(cancelled: AbortSignal | undefined): AbortSignal {
    return AbortSignal.any([this.fetches.signal].concat(cancelled ?? []));
  }

  /** @returns the number of events prepended */
  abstract loadOlder(signal?: AbortSignal): Promise<number>;
  /** @returns the number of events appended or inserted */
  abstract loadNewer(signal?: AbortSignal): Promise<number>;
  /**
   * Refetches a time range to pick up events that were delivered late.
   * @returns the number of new events
   */
  abstract fetchAgain(part: MsRange, signal?: AbortSignal): Promise<number>;
  /**
   * Call when it is dropped. The next window will not restore it, even if a fetch is still
   * running.
   */
  abstract close(): void;
  protected abstract loadFirst(signal: AbortSignal, extent: FirstExtent): Promise<unknown>;

  /**
   * Serialises fetches so that no page is requested twice.
   * @returns the number of new events
   */
  protected enqueue(
    cancelled: AbortSignal | undefined,
    fetch: (signal: AbortSignal) => Promise<unknown>,
  ): Promise<number> {
    const stopped = this.fetches.signal;
    const signal = this.fetchSignal(cancelled);
    const turn = this.loading.then(async () => {
      const before = this.eventCount;
      stopped.throwIfAborted();
      // An aborted time range resolves with the part that it has.
      await fetch(signal).finally(() => stopped.throwIfAborted());
      return this.eventCount - before;
    });
    this.loading = turn.catch(() => undefined); // the caller sees the error; the queue continues
    return turn;
  }

  /**
   * Reads a time range. Cached events are not refetched.
   * @param again the part to refetch even so
   */
  protected readRange(range: MsRange, signal: AbortSignal, again?: MsRange): Promise<RangeRead> {
    const { source, stream } = this;
    const asked = { source: source(), stream, range, signal, ...(again && { again }) };
    return this.store.read(this.address.connection, asked);
  }

  protected get stream(): StreamName {
    const { logGroup, stream } = this.address;
    return { cluster: { logGroup, name: logGroup, arn: undefined }, name: stream };
  }

  protected touch(): void {
    // Two changes in one millisecond need different times.
    this.changedMs = Math.max(this.nowMs(), this.changedMs + 1);
  }
}

/** The note on a text that could not be fetched, or not again. */
export function formatFailureNotice(reason: string, isEmpty: boolean): string {
  return isEmpty
    ? l10n.t('No cached events to show. {0}', reason)
    : l10n.t('Not up to date. {0}', reason);
}

/**
 * The error for an event that was not found in its stream.
 * @param missing what could not be fetched, if anything
 */
export function eventGoneError(missing?: string): HumanError {
  return new HumanError(
    missing ??
      l10n.t(
        'The event is no longer in its stream: it has passed the retention period, or the stream was replaced.',
      ),
  );
}

/** For a longer stream, only its first day is opened. */
const maxPages = 10;

/**
 * Loads a stream back to its first event or, if it is long, opens its first day. That day may have
 * expired.
 * @param firstDay opens that day; undefined if it is unknown
 * @param grown called if events were added, even when a later page fails
 * @returns which of the two has the first event, or `gone`
 */
export async function readToStart(
  stream: Pick<FetchedLog, 'loadOlder'>,
  firstDay: (() => Promise<Pick<FetchedLog, 'eventCount' | 'missing'>>) | undefined,
  grown: () => void,
  signal?: AbortSignal,
): Promise<'stream' | 'firstDay' | 'gone'> {
  let pages = 0;
  try {
    while (pages < maxPages && (await stream.loadOlder(signal)) > 0) pages += 1;
  } finally {
    if (pages > 0) grown();
  }
  if (pages < maxPages) return 'stream';
  if (firstDay === undefined) return 'gone';
  const { eventCount, missing } = await firstDay();
  // A day that could not be read shows its own error.
  return eventCount > 0 || missing !== undefined ? 'firstDay' : 'gone';
}
