/** Decides what a tab reads next: the chosen streams, then the rest of the cluster. Does no I/O. */
import type { Search } from '../../log/search/search';
import { mayMatchStream } from '../../log/search/termPredicates';
import { minuteMs, type MsRange } from '../../log/time/units';
import { maxLateMs } from '../../sources/fetch/refetchPlan';
import type { LogStream } from '../../sources/model/logGroup';
import { allTime, mergeRanges, toMsRange, subtractRanges } from '../../sources/model/timeRange';

/** Characters of a searched time range that are read without asking: about 90,000 events. */
export const defaultAllowance = 32_000_000;
/** The first step back from the newest event, in ms. It is short so that the first rows appear quickly. */
const firstStepMs = 15 * minuteMs;
/** The largest factor by which a step grows. */
const maxGrowth = 32;

/** How much of a stream a tab has. Ranges are joined and oldest first. */
export interface StreamProgress {
  readonly stream: LogStream;
  readonly read: readonly MsRange[];
  /** The parts of `read` that must be checked for new events. */
  readonly outdated: readonly MsRange[];
}

/** The same range of several streams. */
export interface StreamsRange {
  readonly streams: readonly LogStream[];
  readonly range: MsRange;
}

export interface ReadingState {
  readonly streams: readonly StreamProgress[];
  /** In characters. */
  readonly allowance: number;
  readonly lookBack?: LookBack | undefined;
  /** The searches whose times and streams are to be read in full. */
  readonly wholeSearches?: readonly Search[];
  readonly charactersIn: (part: StreamsRange) => number;
}

/**
 * The next range to read, newest first: the searched streams and times, then the other streams and times, which show
 * who was logged in. Each of these stages has the whole allowance. A look back goes before them all, and the rest of
 * `wholeSearches` follows the first, so that a later search gets its own times first.
 */
export function nextPart(state: ReadingState, search: Search): StreamsRange | undefined {
  const time = toMsRange(search.time);
  const { lookBack, wholeSearches = [] } = state;
  return (
    (lookBack && nextPartWithin({ ...state, allowance: lookBack.allowance }, lookBack.range)) ??
    nextSearchedPart(state, search) ??
    wholeSearches
      .flatMap((one) => nextSearchedPart({ ...state, allowance: Infinity }, one) ?? [])
      .at(-1) ??
    nextPartWithin(state, time) ??
    nextPartWithin(state, allTime)
  );
}

/** The next part of the times and streams that a search shows. */
export function nextSearchedPart(state: ReadingState, search: Search): StreamsRange | undefined {
  const streams = selectStreams(search, state.streams);
  return nextPartWithin({ ...state, streams }, toMsRange(search.time));
}

/** The next part of a range; undefined once it is up to date, and read as far as the allowance goes. */
export function nextPartWithin(state: ReadingState, range: MsRange): StreamsRange | undefined {
  const outdated = newestPart(state.streams, (one) => one.outdated);
  if (outdated !== undefined) return outdated;
  const unread = newestPart(state.streams, ({ read }) => subtractRanges(range, read));
  return unread && charactersRead(state, range) < state.allowance ? unread : undefined;
}

/** A request to read all streams backwards from a time, whatever is searched. */
export interface LookBack {
  readonly range: MsRange;
  /** Includes what the range had already, so that reading goes on from where it stopped. */
  readonly allowance: number;
}

/** Plans one more allowance of the time before an event. The minute after it has its copies on other HSMs. */
export function planLookBack(state: ReadingState, eventMs: number): LookBack {
  const range = { from: 0, to: eventMs + minuteMs };
  const step = Math.min(state.allowance, defaultAllowance);
  return { range, allowance: charactersRead(state, range) + step };
}

/** The streams that a search's `hsm:` terms name. All, if they name none, as for a guessed HSM. */
export function selectStreams(
  search: Search,
  streams: readonly StreamProgress[],
): readonly StreamProgress[] {
  const chosen = streams.filter(({ stream }) => mayMatchStream(search, stream.name));
  return chosen.length === 0 ? streams : chosen;
}

/** The parts of a range that any of the streams lacks. */
export function findUnreadRanges(
  streams: readonly StreamProgress[],
  range: MsRange,
): readonly MsRange[] {
  return mergeRanges(streams.flatMap(({ read }) => subtractRanges(range, read)));
}

/** The characters in those parts of a range that all the streams have. */
export function charactersRead(state: ReadingState, within: MsRange): number {
  const streams = state.streams.map(({ stream }) => stream);
  const read = subtractRanges(within, findUnreadRanges(state.streams, within));
  return read.reduce((sum, range) => sum + state.charactersIn({ streams, range }), 0);
}

/** The newest range that any stream needs. It reaches back only as far as the same set of streams needs it. */
function newestPart(
  all: readonly StreamProgress[],
  wantedBy: (one: StreamProgress) => readonly MsRange[],
): StreamsRange | undefined {
  const newest = all.flatMap((one) => {
    const range = wantedBy(one).at(-1);
    return range === undefined ? [] : { stream: one.stream, ...range };
  });
  if (newest.length === 0) return undefined;
  const to = newest.reduce((last, one) => Math.max(last, one.to), 0);
  const from = newest.reduce((last, one) => Math.max(last, one.to === to ? one.from : one.to), 0);
  const streams = newest.filter((one) => one.to === to).map(({ stream }) => stream);
  return { streams, range: { from, to } };
}

/** Cuts parts into slices of time that adapt to the density of the log. */
export class TimeSlicer {
  private stepMs = firstStepMs;
  private last: MsRange | undefined;
  /** Set once a slice was too large. The times in the list of streams may be wrong, so they are then ignored. */
  private distrustsList = false;

  /** @param nowMs by the service's clock, Unix ms */
  constructor(private readonly nowMs: number) {}

  /** The newest slice of a part. */
  next({ streams, range }: StreamsRange): StreamsRange {
    // Another time, or other streams, can be far denser.
    if (this.last !== undefined && this.last.from !== range.to) this.stepMs = firstStepMs;
    let newest = this.distrustsList ? this.nowMs : 0;
    let oldest = this.distrustsList ? 0 : Infinity;
    for (const { lastEventTime = this.nowMs, creationTime = 0 } of streams) {
      newest = Math.max(newest, lastEventTime);
      oldest = Math.min(oldest, Math.min(creationTime, lastEventTime) - maxLateMs);
    }
    const from = Math.min(range.to, newest) - this.stepMs;
    this.last = { from: Math.max(range.from, from < oldest ? 0 : from), to: range.to };
    return { streams, range: this.last };
  }

  /** Adapts the step after a slice was read, to the number of characters that the cluster has in its time. */
  grow(characters: number, allowance: number): void {
    const wanted = Math.min(allowance, defaultAllowance) / 2;
    this.stepMs = Math.ceil(this.stepMs * Math.min(maxGrowth, wanted / characters));
  }

  /** Shortens the step after a slice was too large. Returns false if it cannot be shorter. */
  shrink(): boolean {
    if (this.stepMs === 1) return false;
    this.stepMs = Math.ceil(this.stepMs / 8);
    this.last = undefined;
    this.distrustsList = true;
    return true;
  }
}
