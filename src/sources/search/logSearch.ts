import * as l10n from '@vscode/l10n';
import { matching, queryPattern, type SearchQuery } from '../../audit/cloudwatchSearch/searchQuery';
import type { Clock } from '../clock';
import { compareEvents } from '../eventOrder';
import { type OnTrouble, Retries } from '../fetch/retries';
import { HumanError } from '../humanError';
import {
  type Cluster,
  type FoundEvent,
  type FoundPage,
  type LogSource,
  newestFirstSince,
} from '../logSource';
import { endOfTime, evenParts, joined, latestAhead, overlap, type TimeRange } from '../timeRange';
import { SliceQueue } from './sliceQueue';

/**
 * How many slices of a range are read at the same time: each costs a request, of which CloudWatch allows five a
 * second in some regions. The rate is the source's.
 */
const readers = 8;
/** A search keeps so many events in memory, about 40 MB. */
export const mostFound = 100_000;

/** CloudHSM has written audit logs since August 2018. Source: CloudHSM User Guide, document history. */
const firstLogs = Date.UTC(2018, 7, 1);

/**
 * The part of a range that can have audit logs: of all time, hardly a slice would have an event. An open
 * end stays open, as this machine's clock may be behind the service's.
 */
export function searchableRange(range: TimeRange): TimeRange {
  return overlap(range, { from: firstLogs, to: endOfTime }) ?? range;
}

export interface Search {
  readonly cluster: Cluster;
  /** The names of the streams to search. Left out: all of the cluster. */
  readonly streams?: readonly string[] | undefined;
  readonly query: SearchQuery;
  /** By CloudWatch's times. */
  readonly range: TimeRange;
  /** Only these parts of the range, oldest first. Left out: all of it. */
  readonly parts?: readonly TimeRange[];
  /** How many events of it are known from before: they count for `mostFound`. */
  readonly known?: number;
}

export interface SearchResult {
  /** In the order of events; each once. */
  readonly events: readonly FoundEvent[];
  /** What was not searched to its end, oldest first. */
  readonly unread: readonly TimeRange[];
  /** Why, where a failure is the reason. */
  readonly failure: HumanError | undefined;
  readonly isCancelled: boolean;
  /** Whether there are more than `mostFound`. */
  readonly isCapped: boolean;
}

/** How far a search is. */
export interface SearchProgress {
  /** Part of the range that has been searched, up to 1. */
  readonly part: number;
  readonly found: number;
  /** The latest event that was found. */
  readonly latest: FoundEvent | undefined;
}

export interface SearchSurroundings {
  readonly clock: Clock;
  /** In [0, 1) */
  readonly random: () => number;
  readonly signal: AbortSignal;
  readonly onProgress?: (progress: SearchProgress) => void;
  readonly onTrouble?: OnTrouble;
}

/**
 * Searches a cluster or some streams, the newest events first where the source can. A range that does not fit into a
 * page is cut, and its slices are read side by side. In which order pages give events, also over streams, says
 * nothing: what a slice has is known when its last page has come. Cancelled or failed, it gives what has
 * come and says what it did not search.
 *
 * @throws HumanError where the source cannot search so at all
 */
export async function searchLogs(
  source: LogSource,
  search: Search,
  surroundings: SearchSurroundings,
): Promise<SearchResult> {
  if (source.search === undefined && search.query.pattern !== undefined) {
    throw new HumanError(
      l10n.t(
        'Only CloudWatch reads filter patterns. Search by outcome, opcode, user, key or text.',
      ),
    );
  }
  return new Searching(source, search, surroundings).result();
}

class Searching {
  private readonly found = new Map<string, FoundEvent>();
  private latest: FoundEvent | undefined;
  private readonly unread: TimeRange[] = [];
  private failure: HumanError | undefined;
  private isCapped = false;
  private readonly stop = new AbortController();
  private readonly signal: AbortSignal;
  private readonly queue: SliceQueue;
  /** Hardly an event is later, Unix ms. */
  private readonly usualEnd: number;
  /** In ms, up to the usual end. */
  private readonly whole: number;
  private searched = 0;

  constructor(
    private readonly source: LogSource,
    private readonly search: Search,
    private readonly surroundings: SearchSurroundings,
  ) {
    const { range, parts = [range] } = search;
    const { clock, signal } = surroundings;
    this.signal = AbortSignal.any([signal, this.stop.signal]);
    this.usualEnd = clock.now() + (source.clockAhead ?? 0) + latestAhead;
    this.whole = parts.reduce((sum, part) => sum + this.lengthOf(part), 0);
    const ages = [
      { from: 0, to: newestFirstSince },
      { from: newestFirstSince, to: endOfTime },
    ];
    this.queue = new SliceQueue(
      ages.flatMap((age) => parts.flatMap((part) => overlap(part, age) ?? [])),
    );
  }

  async result(): Promise<SearchResult> {
    await Promise.all(Array.from({ length: readers }, () => this.read()));
    return {
      events: [...this.found.values()].sort(compareEvents),
      unread: joined(this.unread),
      failure: this.failure,
      isCancelled: this.surroundings.signal.aborted,
      isCapped: this.isCapped,
    };
  }

  /** Reads slice after slice, as long as there are any. */
  private async read(): Promise<void> {
    const { queue, signal, stop } = this;
    for (let slice = await queue.take(); slice !== undefined; slice = await queue.take()) {
      try {
        signal.throwIfAborted();
        await this.readSlice(slice);
      } catch (error) {
        this.unread.push(slice);
        if (signal.aborted) continue;
        stop.abort();
        if (!(error instanceof HumanError)) throw error;
        this.failure = error;
      } finally {
        queue.done();
      }
    }
  }

  /** Reads a slice to its end, or leaves it to all who have nothing to do. */
  private async readSlice(slice: TimeRange): Promise<void> {
    const { clock, random, onTrouble } = this.surroundings;
    const retries = new Retries(clock, random, onTrouble);
    let from: string | undefined;
    let pages = 0;
    for (;;) {
      try {
        for await (const { items, next } of this.pages(slice, from)) {
          retries.worked();
          this.add(items);
          from = next;
          pages++;
          // They begin anew, and have read what was read in the time of a page.
          if (next !== undefined && this.queue.waiting >= pages && this.share(slice)) return;
        }
        this.searched += this.lengthOf(slice);
        this.report();
        return;
      } catch (error) {
        if ((await retries.failed(error, this.signal)) === 'fromTime') from = undefined;
      }
    }
  }

  private add(items: readonly FoundEvent[]): void {
    const { known = 0, query, streams } = this.search;
    const own = items.filter(({ stream }) => streams?.includes(stream) ?? true);
    for (const event of matching(
      query,
      own,
      ({ message }) => message,
      ({ stream }) => stream,
    )) {
      this.found.set(event.id, event);
      if (event.timestamp >= (this.latest?.timestamp ?? 0)) this.latest = event;
    }
    this.report();
    if (known + this.found.size < mostFound) return;
    this.isCapped = true;
    this.stop.abort();
  }

  /** Cuts a slice for all who wait. @returns whether it could be cut */
  private share({ from, to }: TimeRange): boolean {
    // Of a range without an end, the last part has none.
    const end = from < this.usualEnd ? this.usualEnd : from + latestAhead;
    const parts = evenParts({ from, to: Math.min(to, end) }, this.queue.waiting + 1);
    const last = parts.pop();
    if (last === undefined || parts.length === 0) return false;
    this.queue.add([...parts, { from: last.from, to }]);
    return true;
  }

  private report(): void {
    const { found, latest, searched, whole } = this;
    const part = searched / Math.max(1, whole);
    this.surroundings.onProgress?.({ part, found: found.size, latest });
  }

  private lengthOf({ from, to }: TimeRange): number {
    return Math.min(to, this.usualEnd) - Math.min(from, this.usualEnd);
  }

  /** Pages of what matches, or of all events where the source reads no patterns. */
  private async *pages(range: TimeRange, from: string | undefined): AsyncIterable<FoundPage> {
    const { search, signal, source } = this;
    const { cluster, query, streams } = search;
    if (source.search !== undefined) {
      yield* source.search(cluster, {
        pattern: queryPattern(query),
        range,
        signal,
        ...(streams !== undefined && { streams }),
        ...(from !== undefined && { from }),
      });
      return;
    }
    const names = [...(streams ?? [])];
    if (streams === undefined) {
      for await (const { items } of source.streams(cluster, signal)) {
        names.push(...items.map(({ name }) => name));
      }
    }
    for (const name of names) {
      const stream = { cluster, name };
      let count = 0;
      for await (const { events } of source.read(stream, { direction: 'newer', range, signal })) {
        const items = events.map((event) => ({
          ...event,
          stream: name,
          id: `${name} ${range.from} ${count++}`,
        }));
        yield { items, next: undefined };
      }
    }
  }
}
