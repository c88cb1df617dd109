import * as l10n from '@vscode/l10n';
import { gapsOfAction } from '../explorerModel/missingEvents';
import type { NamedListing } from '../../log/listings/listing';
import { withListings } from '../namedLog';
import { type Search, withoutTime, asksFor, searchedIncident } from '../../log/search/search';
import { allTimes } from '../../log/search/searchTimes';
import { mayFindIn } from '../../log/search/termPredicates';
import type { Note } from '../explorerModel/shown';
import { queryPattern } from '../../log/cloudwatchSearch/searchQuery';
import {
  unreadMessages,
  type ReadSoFar,
  formatFetchProgress,
} from '../../sources/fetch/fetchMessages';
import type { Clock } from '../../sources/clock';
import type { RangeReadOptions, RangeRead } from '../../sources/fetch/rangeReader';
import { HumanError } from '../../sources/humanError';
import { type LogSource, streamsSince, mayHaveEventsSince } from '../../sources/logSource';
import type { Cluster, LogStream, StoredEvent } from '../../sources/logGroup';
import { searchableRange, type SearchProgress, searchLogs } from '../../sources/search/logSearch';
import { LivePolicy } from '../../sources/tail/livePolicy';
import { tail } from '../../sources/tail/tail';
import {
  joined,
  type TimeRange,
  allTime,
  uncovered,
  searchedRange,
  endOfTime,
  inUsecs,
} from '../../sources/timeRange';
import { type TailStatus, unreadNotes, tailNotes, type Searched } from './clusterNotes';
import {
  type ReadListener,
  type ReadableLogs,
  ReadAction,
  warning,
  type Audience,
  type ReadLogs,
} from './readableLogs';
import { StreamLogs } from './streamLogs';

/** Characters of a searched time range that are read without asking: about 90,000 events. */
const defaultAllowance = 32_000_000;
/**
 * The first step back from the newest event, in ms. It is short so that the first rows appear
 * quickly.
 */
const firstStep = 15 * 60_000;
/** The largest factor by which a step grows. */
const growth = 32;
/** How late an event may reach CloudWatch, in ms. */
const lateMs = 3_600_000;
/** A search fetches new events if the last read is older than this, in ms. */
const freshMs = 60_000;
/** The polling interval while no tab shows the tail, in ms. */
const hiddenPollMs = 30_000;
/** How often the rules are checked again while a tail brings no events. */
const judgedEveryMs = 300_000;

/** State that survives a window reload. */
export interface ClusterMemory {
  /** The last listed streams, used to read the disk cache offline. */
  readonly streams?: readonly string[];
  /** How many characters of a searched time range to read. */
  readonly allowance?: number;
  /** The terms of searches that the user sent to CloudWatch. */
  readonly asked?: readonly string[];
}

export interface ClusterLogsHost {
  readonly cluster: Cluster;
  /** The lists of the cluster's keys and users. */
  readonly listings?: readonly NamedListing[] | undefined;
  readonly source: () => LogSource;
  /** Reads ranges through the disk cache. */
  readonly read: (options: Omit<RangeReadOptions, 'key'>) => Promise<RangeRead>;
  readonly memory: { get(): ClusterMemory; update(change: ClusterMemory): void };
  readonly clock: Clock;
  /** Whether someone is using the window. */
  readonly isActive: () => boolean;
}

/** One call of `read`. */
interface ReadRequest {
  readonly streams: readonly LogStream[];
  readonly onRead: ReadListener;
  readonly signal: AbortSignal;
}

/**
 * The events of all streams of a cluster. A search's time range is read backwards from its end, up
 * to an allowance. CloudWatch searches the rest, and `notes` reports what remains unread.
 */
export class ClusterLogs implements ReadableLogs {
  readonly canFetch = true;
  private readonly logs = new StreamLogs();
  /** The ranges read from all streams. An open range ends at `readAt`. */
  private covered: readonly TimeRange[] = [];
  private readAt: number | undefined;
  private allowance: number;
  /**
   * The ranges that CloudWatch has searched, by search terms. An empty entry is a pending request.
   */
  private readonly searched = new Map<string, readonly TimeRange[]>();
  /** Searches that hit the result limit. */
  private readonly capped = new Set<string>();
  private readonly gaps: (TimeRange & { readonly hsm: string })[] = [];
  private isGapEmpty = false;
  private isReloadWanted = false;
  /** Lifts the allowance. It is not remembered, so the cluster opens as quickly the next time. */
  private isRestWanted = false;
  private following: TailStatus | undefined;

  constructor(private readonly host: ClusterLogsHost) {
    const { allowance = defaultAllowance, asked = [] } = host.memory.get();
    this.allowance = allowance;
    for (const terms of asked) this.searched.set(terms, []);
  }

  /** The parts of a range that were not read. */
  unread(range = allTime): readonly TimeRange[] {
    return uncovered(range, this.covered);
  }

  /**
   * A stream's text for the contiguous read range that contains the given one; undefined if part of
   * it is unread.
   */
  unbroken(
    stream: string,
    { from, to }: TimeRange,
  ): { readonly range: TimeRange; readonly text: string } | undefined {
    const range = this.covered.find((part) => part.from <= from && part.to >= to);
    return range && { range, text: this.logs.textIn(stream, range) };
  }

  needs(search: Search): boolean {
    return (
      this.isStale ||
      this.gaps.length > 0 ||
      this.nextPart(search) !== undefined ||
      this.partsToSearch(search).length > 0
    );
  }

  want(action: string, search: Search): void {
    const terms = withoutTime(search);
    this.gaps.push(...gapsOfAction(action));
    if (action === ReadAction.reload) this.isReloadWanted = true;
    else if (action === ReadAction.rest) this.isRestWanted = true;
    else if (action === ReadAction.search) this.searched.set(terms, this.searched.get(terms) ?? []);
    else if (action === ReadAction.more) {
      this.allowance = Math.max(
        this.allowance,
        2 * this.logs.charactersIn(searchedRange(search.time)),
      );
    }
    this.host.memory.update({ allowance: this.allowance, asked: [...this.searched.keys()] });
  }

  notes(search: Search): readonly Note[] {
    return [
      ...(this.covered.length === 0
        ? []
        : unreadNotes(this.unread(searchedRange(search.time)), this.howSearched(search))),
      ...(this.isGapEmpty
        ? [warning(l10n.t('The events of a gap are missing in CloudWatch, too.'))]
        : []),
      ...(this.following === undefined ? [] : tailNotes(this.following)),
    ];
  }

  async read(search: Search, onRead: ReadListener, signal: AbortSignal): Promise<void> {
    this.isGapEmpty = false;
    try {
      const request = { streams: await this.listStreams(search, signal), onRead, signal };
      if (this.isStale) await this.readNewest(request);
      for (const { hsm, ...range } of [...this.gaps]) {
        const streams = request.streams.filter(({ name }) => name === hsm);
        const read = await this.fetch({ range, again: range }, { ...request, streams });
        this.gaps.shift();
        const added = this.take(read);
        this.isGapEmpty ||= added === 0 && read.every(({ failure }) => failure === undefined);
        throwFailure(read);
      }
      await this.readBack(search, request);
      await this.searchUnread(search, request);
    } finally {
      await this.publish(onRead);
    }
  }

  async follow(audience: Audience, onRead: ReadListener, signal: AbortSignal): Promise<void> {
    const { cluster, source, clock, isActive } = this.host;
    const attention = new LivePolicy(clock, () => audience.isShown() && isActive());
    const following: TailStatus = (this.following = { audience });
    const { readAt } = this;
    try {
      const batches = tail({
        source: source(),
        cluster,
        since: (now) => (readAt ?? now) - lateMs,
        interval: () => (audience.isShown() ? 0 : hiddenPollMs),
        whyNotLive: () => {
          attention.isAsked = audience.isAsked();
          return attention.whyNotLive;
        },
        onState: (state) => {
          following.state = state;
          onRead(this.soFar());
        },
        // A silence grows without any event.
        onCurrent: () => {
          const now = this.byService(clock.now());
          if (now - (following.readAt ?? readAt ?? now) < judgedEveryMs) return;
          following.readAt = now;
          onRead(this.soFar());
        },
        clock,
        signal,
      });
      for await (const batch of batches) {
        const fresh = new Set(
          this.addMixed(batch.map(({ stream, event }) => [stream.name, event])),
        );
        for (const { event, isLate } of batch) {
          if (isLate && fresh.has(event))
            following.late = { count: (following.late?.count ?? 0) + 1, last: event.timestamp };
        }
        if (fresh.size > 0) await this.publish(onRead);
      }
    } finally {
      if (this.following === following) this.following = undefined;
      onRead(this.soFar());
    }
  }

  private get isStale(): boolean {
    const { readAt, following, host } = this;
    if (readAt === undefined) return false;
    return (
      this.isReloadWanted ||
      (following === undefined && this.byService(host.clock.now()) - readAt > freshMs)
    );
  }

  /**
   * The next range to read: the searched time first, then the rest, which shows who was logged in.
   */
  private nextPart({ time }: Search): TimeRange | undefined {
    for (const range of [searchedRange(time), allTime]) {
      const part = this.unread(range).at(-1);
      if (part === undefined) continue;
      if (this.isRestWanted || this.logs.charactersIn(range) < this.allowance) return part;
    }
    return undefined;
  }

  private unsearched(search: Search): readonly TimeRange[] {
    const searched = this.searched.get(withoutTime(search)) ?? [];
    return uncovered(searchableRange(searchedRange(search.time)), [...this.covered, ...searched]);
  }

  private howSearched(search: Search): Searched {
    // CloudWatch is only asked for audit events.
    if (search.terms.length === 0 || this.logs.indexed.clients?.length) return 'no terms';
    if (searchedIncident(search) !== undefined) return 'no terms';
    if (this.capped.has(search.text)) return 'capped';
    return this.unsearched(search).length === 0 ? 'all' : 'not yet';
  }

  /**
   * Without a filter pattern CloudWatch returns every event, so the user must ask for that unless
   * the streams are small.
   */
  private partsToSearch(search: Search): readonly TimeRange[] {
    const { logs } = this.logs.indexed;
    const characters = logs.reduce(
      (sum, { origin, log }) => sum + (mayFindIn(search, origin) ? log.content.length : 0),
      0,
    );
    const isWanted =
      (asksFor(search, 'hsm') && characters < this.allowance / 10) ||
      this.searched.has(withoutTime(search)) ||
      queryPattern({ where: search }) !== '';
    return isWanted && this.howSearched(search) === 'not yet' ? this.unsearched(search) : [];
  }

  /** If listing fails, loads the disk cache before it throws. */
  private async listStreams({ time }: Search, signal: AbortSignal): Promise<readonly LogStream[]> {
    const { cluster, memory, read } = this.host;
    const source = this.host.source();
    try {
      const streams = await streamsSince(source, cluster, 0, signal);
      this.logs.arn = streams[0]?.arn;
      memory.update({ streams: streams.map(({ name }) => name) });
      return streams;
    } catch (error) {
      if (signal.aborted || this.covered.length > 0) throw error;
      const withoutRequests = { source, range: searchedRange(time), signal: AbortSignal.abort() };
      const kept = await Promise.all(
        (memory.get().streams ?? []).map(async (name) => ({
          name,
          ...(await read({ ...withoutRequests, stream: { cluster, name } })),
        })),
      );
      this.take(kept);
      throw error;
    }
  }

  private async readNewest(request: ReadRequest): Promise<void> {
    const range = { from: (this.readAt ?? 0) - lateMs, to: endOfTime };
    if ((await this.readRange(range, request)) === undefined) {
      this.covered = this.covered.flatMap((part) => uncovered(part, [range]));
      this.allowance += this.logs.charactersIn(allTime);
      this.readAt = undefined;
    }
    this.isReloadWanted = false;
  }

  /** Reads in steps that adapt to the density of the log. */
  private async readBack(search: Search, request: ReadRequest): Promise<void> {
    let newest = request.streams.reduce(
      (last, { lastEventTime }) => Math.max(last, lastEventTime ?? this.host.clock.now()),
      0,
    );
    let step = firstStep;
    for (let part = this.nextPart(search); part !== undefined; part = this.nextPart(search)) {
      const from = Math.max(part.from, Math.min(part.to, newest) - step);
      const characters = await this.readRange({ from, to: part.to }, request);
      if (characters !== undefined) {
        step = Math.ceil(
          step * Math.min(growth, Math.min(this.allowance, defaultAllowance) / 2 / characters),
        );
        await this.publish(request.onRead);
      } else if (step > 1) {
        step = Math.ceil(step / 8);
        newest = Math.max(newest, this.host.clock.now());
      } else
        throw new HumanError(
          l10n.t('This log is too dense to be read here. Use cloudhsm-logs fetch.'),
        );
    }
  }

  /** @returns the number of new characters; undefined if the range is too large for one step */
  private async readRange(range: TimeRange, request: ReadRequest): Promise<number | undefined> {
    const begun = this.host.clock.now();
    const read = await this.fetch({ range }, request);
    if (read.some(({ isTooLong }) => isTooLong)) return undefined;
    const characters = this.take(read);
    const unread = read.flatMap((one) => one.unread);
    this.covered = joined([
      ...this.covered,
      ...uncovered(
        range,
        unread.map((part) => part.range),
      ),
    ]);
    throwFailure(read);
    if (unread.length > 0) throw new HumanError(unreadMessages(unread).join(' '), 'retry');
    if (range.to === endOfTime) this.readAt = this.byService(begun);
    return characters;
  }

  private async fetch(
    asked: Pick<RangeReadOptions, 'range' | 'again'>,
    { streams, onRead, signal }: ReadRequest,
  ): Promise<readonly StreamRead[]> {
    const { clock, read } = this.host;
    const source = this.host.source();
    const begun = clock.now();
    const sum = { events: 0, pages: 0 };
    const all = await Promise.all(
      streams
        .filter((stream) => mayHaveEventsSince(stream, asked.range.from))
        .map(async (stream) => {
          let before: ReadSoFar = { events: 0, pages: 0 };
          const onProgress = ({ events, pages }: ReadSoFar): void => {
            sum.events += events - before.events;
            sum.pages += pages - before.pages;
            before = { events, pages };
            const seconds = (clock.now() - begun) / 1000;
            if (seconds > 1) onRead(this.soFar(formatFetchProgress(sum, seconds, source.pace)));
          };
          return {
            name: stream.name,
            ...(await read({ ...asked, source, stream, signal, onProgress })),
          };
        }),
    );
    signal.throwIfAborted();
    return all;
  }

  private async searchUnread(
    search: Search,
    { streams, onRead, signal }: ReadRequest,
  ): Promise<void> {
    const parts = this.partsToSearch(search);
    if (parts.length === 0) return;
    const { cluster, source, clock } = this.host;
    const onProgress = ({ found }: SearchProgress): void =>
      onRead(this.soFar(l10n.t('Searching CloudWatch: {0} found', found)));
    const names = streams.flatMap(({ name }) => (mayFindIn(search, name) ? name : []));
    const { events, unread, failure, isCapped } = await searchLogs(
      source(),
      {
        cluster,
        query: { where: { ...search, time: allTimes } },
        streams: asksFor(search, 'hsm') ? names : undefined,
        range: allTime,
        parts: names.length === 0 ? [] : parts,
      },
      { clock, random: Math.random, signal, onProgress },
    );
    signal.throwIfAborted();
    this.addMixed(events.map((event) => [event.stream, event]));
    const terms = withoutTime(search);
    this.searched.set(terms, [
      ...(this.searched.get(terms) ?? []),
      ...parts.flatMap((part) => uncovered(part, unread)),
    ]);
    if (isCapped) this.capped.add(search.text);
    if (failure !== undefined) throw failure;
  }

  /** @returns the number of new characters */
  private take(read: readonly StreamRead[]): number {
    return read
      .flatMap(({ name, events }) => this.logs.add(name, events))
      .reduce((sum, { message }) => sum + message.length, 0);
  }

  /** Adds events of any streams, and returns the new ones. */
  private addMixed(
    events: readonly (readonly [stream: string, StoredEvent])[],
  ): readonly StoredEvent[] {
    return [...new Set(events.map(([stream]) => stream))].flatMap((name) =>
      this.logs.add(
        name,
        events.flatMap(([stream, event]) => (stream === name ? event : [])),
      ),
    );
  }

  /** A time of this host by the service's clock, which dates the events. Unix ms. */
  private byService(time: number): number {
    return time + (this.host.source().clockAhead ?? 0);
  }

  private async publish(onRead: ReadListener): Promise<void> {
    await this.logs.index();
    onRead(this.soFar());
  }

  private soFar(readTo = this.progressMessage): ReadLogs {
    const { indexed } = this.logs;
    // The sample has no present.
    const readAt =
      this.host.source().settings === undefined
        ? undefined
        : (this.following?.readAt ?? this.readAt);
    const logs = indexed.logs.map((log) => ({
      ...withListings(log, this.host.listings ?? []),
      readAt,
    }));
    return { ...indexed, logs, readTo, unread: this.unread().map(inUsecs) };
  }

  private get progressMessage(): string {
    if (this.covered.length === 0 && this.logs.indexed.logs.length > 0)
      return l10n.t('As fetched earlier');
    if (this.readAt === undefined || this.following !== undefined) return '';
    return l10n.t('Read up to {0}', new Date(this.readAt).toISOString().slice(11, 19));
  }
}

interface StreamRead extends RangeRead {
  readonly name: string;
}

function throwFailure(read: readonly RangeRead[]): void {
  for (const { failure } of read) if (failure !== undefined) throw failure;
}
