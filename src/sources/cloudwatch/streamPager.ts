/**
 * Pages through a log stream without depending on the service to end it.
 *
 * A page of GetLogEvents can cover only a stretch of time, so an idle period gives many empty ones
 * (boto/boto3#3718). An expired stream can give them for ever (boto/boto3#4591). After a few, the log
 * group is searched for the next event, and paging continues there or ends.
 */
import * as l10n from '@vscode/l10n';
import { dayMs, type MsRange } from '../../log/time/units';
import { describePolicyRefusal, HumanError } from '../humanError';
import type { KnownStream, StoredEvent } from '../model/logGroup';
import {
  type EventPage,
  type LogSource,
  type StreamReadOptions,
  lookUpStream,
} from '../model/logSource';
import { EndlessPagesError } from '../pageGuard';
import { allTime } from '../model/timeRange';

const emptyPagesBeforeSearch = 3;
/** A search that failed is repeated after this many more empty pages. */
const emptyPagesBetweenSearches = 50;
/** A search needs only the next few events, and may return empty pages itself. */
const searchLimits = { events: 50, pages: 20, rounds: 4 };
/** Pages without progress before giving up. One more is allowed for each day of the remaining range. */
const maxStalePages = { ifEventsRemain: 1000, otherwise: 100 };
/** For a stream whose age is unknown. */
const maxAgeDays = 3650;

/** Sends one GetLogEvents request. The page's `next` is the service's token. */
export type PageRequester = (range: MsRange, token: string | undefined) => Promise<EventPage>;

/** The pager's state. Callers get it as JSON, in each page's `next`. */
interface PagePosition {
  /** The range to request. A token is valid only with the range for which it was issued. */
  range: MsRange;
  token?: string | undefined;
  /** The furthest timestamp received (Unix ms), and how many events had it. The next page may have more of them. */
  edge?: { readonly time: number; readonly events: number } | undefined;
  /** Pages since the edge last moved. */
  stalePages: number;
}

export class StreamPager {
  private readonly position: PagePosition;
  private readonly isForward: boolean;
  private isDone = false;
  /** Whether a search has found events that no page has brought yet. */
  private hasEventsAhead = false;

  constructor(
    private readonly source: LogSource & Required<Pick<LogSource, 'search'>>,
    private stream: KnownStream,
    private readonly options: StreamReadOptions,
    private readonly requestPage: PageRequester,
  ) {
    const { from, range = allTime, direction } = options;
    this.position =
      from === undefined ? { range, stalePages: 0 } : (JSON.parse(from) as PagePosition);
    this.isForward = direction === 'newer';
  }

  /** @throws HumanError if the pages do not end, and no search shows that the rest is empty */
  async *pages(): AsyncGenerator<EventPage> {
    while (!this.isDone) yield* this.nextPage();
  }

  /** A generator of its own, so that a page can be garbage-collected while the next one loads. */
  private async *nextPage(): AsyncGenerator<EventPage> {
    const { position } = this;
    const { events, next } = await this.requestPage(position.range, position.token);
    position.token = next;
    this.isDone = next === undefined;
    this.moveEdge(events);
    if (!this.isDone && events.length === 0 && this.isSearchDue) await this.skipEmptyTime();
    if (this.isDone) {
      yield { events, next: undefined };
      return;
    }
    this.assertProgress(events.length > 0);
    // A long run of empty pages is passed on: the caller may have read the range from its other end.
    if (events.length > 0 || position.stalePages > emptyPagesBeforeSearch)
      yield { events, next: JSON.stringify(position) };
  }

  private moveEdge(events: readonly StoredEvent[]): void {
    const { position, isForward } = this;
    const { edge } = position;
    position.stalePages++;
    const time = events.at(isForward ? -1 : 0)?.timestamp;
    if (time === undefined) return;
    const count = events.filter(({ timestamp }) => timestamp === time).length;
    if (time === edge?.time) position.edge = { time, events: edge.events + count };
    else if (edge === undefined || (isForward ? time > edge.time : time < edge.time)) {
      position.edge = { time, events: count };
      position.stalePages = 0;
      this.hasEventsAhead = false;
    }
  }

  /** What is left to read, including the millisecond of the edge. */
  private get rest(): MsRange {
    const { range, edge } = this.position;
    if (edge === undefined) return range;
    return this.isForward ? { ...range, from: edge.time } : { ...range, to: edge.time + 1 };
  }

  /** The stream's end according to its metadata, if a backward read has not reached it yet. */
  private get listedEnd(): number | undefined {
    const end = (this.stream.lastEventTime ?? Infinity) + 1;
    return !this.isForward && end > this.rest.from && end < this.rest.to ? end : undefined;
  }

  private get isSearchDue(): boolean {
    const { stalePages } = this.position;
    if (stalePages === 1) return this.listedEnd !== undefined;
    return stalePages % emptyPagesBetweenSearches === emptyPagesBeforeSearch;
  }

  private async skipEmptyTime(): Promise<void> {
    const { source, position, rest } = this;
    if (this.stream.creationTime === undefined)
      this.stream = await lookUpStream(source, this.stream, this.options.signal);
    if (source.searchDenial !== undefined) return;
    try {
      const range = this.isForward ? await this.trimStart(rest) : await this.trimEnd(rest);
      if (range.from >= range.to) this.isDone = true;
      else if (range.from > rest.from || range.to < rest.to)
        Object.assign(position, { range, token: undefined, edge: undefined, stalePages: 0 });
    } catch (error) {
      // Continue without the search. If the problem persists, the next page request reports it.
      if (!(error instanceof HumanError)) throw error;
    }
  }

  private async trimStart(range: MsRange): Promise<MsRange> {
    return { ...range, from: Math.min(range.to, ...(await this.searchUnreadTimes(range))) };
  }

  /** Cuts off the empty end of a range. Searches until nothing later is found, because results may be unsorted. */
  private async trimEnd(range: MsRange): Promise<MsRange> {
    let end = this.listedEnd ?? range.from;
    for (let round = 0; round < searchLimits.rounds && end < range.to; round++) {
      const times = await this.searchUnreadTimes({ from: end, to: range.to });
      if (times.length === 0) return { ...range, to: end };
      end = Math.max(...times) + 1;
    }
    return range;
  }

  /**
   * Returns the timestamps of the first few events that no page has brought; none only if there are none.
   * @throws HumanError if the search fails or does not end
   */
  private async searchUnreadTimes(range: MsRange): Promise<readonly number[]> {
    const { edge } = this.position;
    let known = edge?.events ?? 0;
    let pages = 0;
    const found = this.source.search(this.stream.cluster, {
      pattern: '',
      range,
      streams: [this.stream.name],
      isOldestFirst: this.isForward,
      pageEvents: searchLimits.events,
      signal: this.options.signal,
    });
    for await (const { items } of found) {
      const times: number[] = [];
      for (const { timestamp } of items) {
        if (timestamp === edge?.time && known > 0) known--;
        else times.push(timestamp);
      }
      this.hasEventsAhead ||= times.length > 0;
      if (times.length > 0) return times;
      if (++pages >= searchLimits.pages) throw new EndlessPagesError('FilterLogEvents', pages);
    }
    return [];
  }

  private assertProgress(hasEvents: boolean): void {
    const { stalePages } = this.position;
    const { from, to } = this.rest;
    const spanMs = Math.min(to, Date.now()) - Math.max(from, this.stream.creationTime ?? 0);
    const days = Math.min(maxAgeDays, Math.max(0, spanMs / dayMs));
    const spare = maxStalePages[hasEvents || this.hasEventsAhead ? 'ifEventsRemain' : 'otherwise'];
    if (stalePages < spare + days) return;
    const { searchDenial } = this.source;
    const advice =
      searchDenial &&
      (describePolicyRefusal(searchDenial) ??
        l10n.t('Allow logs:FilterLogEvents, which can confirm that a time range is empty.'));
    throw new EndlessPagesError('GetLogEvents', stalePages, advice);
  }
}
