import { usesField, type Search } from '../../log/search/search';
import { mayMatchStream } from '../../log/search/termPredicates';
import { searchableRange, type SearchProgress, searchLogs } from '../../sources/search/logSearch';
import { allTime, toMsRange, subtractRanges } from '../../sources/model/timeRange';
import type { MsRange } from '../../log/time/units';
import { buildUnreadQuery, hasFilterPattern } from '../explorerModel/unreadQuery';
import type { UnreadSearchState } from './clusterNotes';
import type { ClusterAccess, ClusterStreams } from './clusterStreams';
import { selectStreams } from './readingPlan';
import { formatTerms } from '../../log/search/searchText';

/** Runs searches in CloudWatch over the times that a tab has not loaded. */
export class UnreadSearches {
  /** The ranges that were searched, by search terms. An empty entry is a pending request. */
  private readonly searched = new Map<string, readonly MsRange[]>();
  /** Searches that hit the result limit. */
  private readonly capped = new Set<string>();

  /** @param asked the terms of searches that the user has asked for */
  constructor(
    private readonly access: ClusterAccess,
    private readonly streams: ClusterStreams,
    asked: readonly string[],
  ) {
    for (const terms of asked) this.searched.set(terms, []);
  }

  get asked(): readonly string[] {
    return [...this.searched.keys()];
  }

  ask(search: Search): void {
    this.searched.set(formatTerms(search), this.searchedRanges(search));
  }

  /** Forgets the searched ranges, so that each search runs again when it is next shown. */
  markOutdated(): void {
    for (const terms of this.asked) this.searched.set(terms, []);
  }

  stateOf(search: Search): UnreadSearchState {
    // CloudWatch is only asked for audit events.
    if (search.terms.length === 0 || this.streams.logs.indexed.clients?.length) return 'no terms';
    if (usesField(search, 'incident')) return 'no terms';
    if (this.capped.has(search.text)) return 'capped';
    return this.unsearchedRanges(search).length === 0 ? 'all' : 'not yet';
  }

  /** Whether a search is due. Without a filter pattern, the user must ask. */
  needs(search: Search): boolean {
    const isWanted = this.searched.has(formatTerms(search)) || hasFilterPattern(search);
    return isWanted && this.stateOf(search) === 'not yet';
  }

  async run(
    search: Search,
    onProgress: (progress: SearchProgress) => void,
    signal: AbortSignal,
  ): Promise<void> {
    if (!this.needs(search)) return;
    const { cluster, source, clock } = this.access;
    const parts = this.unsearchedRanges(search);
    const listed = this.streams.all.map(({ stream }) => stream.name);
    const names = listed.filter((name) => mayMatchStream(search, name));
    const { events, unread, failure, isCapped } = await searchLogs(
      source(),
      {
        cluster,
        query: buildUnreadQuery(search),
        streams: usesField(search, 'hsm') ? names : undefined,
        range: allTime,
        parts: names.length === 0 ? [] : parts,
      },
      { clock, random: Math.random, signal, onProgress },
    );
    signal.throwIfAborted();
    this.streams.logs.addMixed(events.map((event) => [event.stream, event]));
    const done = parts.flatMap((part) => subtractRanges(part, unread));
    this.searched.set(formatTerms(search), [...this.searchedRanges(search), ...done]);
    if (isCapped) this.capped.add(search.text);
    if (failure !== undefined) throw failure;
  }

  private searchedRanges(search: Search): readonly MsRange[] {
    return this.searched.get(formatTerms(search)) ?? [];
  }

  private unsearchedRanges(search: Search): readonly MsRange[] {
    const { streams } = this;
    return streams
      .unread(searchableRange(toMsRange(search.time)), selectStreams(search, streams.all))
      .flatMap((part) => subtractRanges(part, this.searchedRanges(search)));
  }
}
