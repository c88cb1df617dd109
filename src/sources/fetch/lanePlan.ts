import type { Clock } from '../clock';
import { countCharacters } from '../model/storedEvents';
import type { HumanError } from '../humanError';
import type { EventPage } from '../model/logSource';
import type { KnownStream } from '../model/logGroup';
import type { SegmentWriter } from '../cache/segmentWriter';
import type { StreamCache } from '../cache/streamCache';
import type { MsRange } from '../../log/time/units';
import { fewStreams } from './fetchPlan';
import {
  splitGap,
  type FetchGap,
  createGap,
  gapOfTopUp,
  type GapSide,
  isGapClosed,
  pagesLeft,
  type CoveredRange,
  takePage,
  type TopUp,
} from './gap';

/** Smaller gaps are not worth splitting. */
const minPagesToSplit = 3;
/** A small stream takes a page for its events, and another that shows its end. */
const pagesOfSmall = 2;

/** A stream and where its events go. */
export interface FetchTarget {
  readonly stream: KnownStream;
  readonly cache: StreamCache;
  /**
   * The ranges to fetch, in place of the uncached ones. Cached events that the service no longer has stay in the
   * cache.
   */
  readonly topUps?: readonly TopUp[] | undefined;
  /** When the stream was cached, AWS no longer accepted events from before this time (Unix ms). */
  readonly finalBeforeMs?: number;
  /** An earlier failure, after which the stream is not asked again. */
  readonly failure?: HumanError | undefined;
}

export interface StreamFetch extends FetchTarget {
  readonly gaps: FetchGap[];
  failure: HumanError | undefined;
  /** Pages received. */
  pages: number;
}

/** A reader at one end of a gap, with one request in flight. */
export interface Lane {
  readonly fetch: StreamFetch;
  gap: FetchGap;
  readonly side: GapSide;
  writer: SegmentWriter | undefined;
  /** When the current request was sent, in Unix ms. */
  askedAtMs: number;
}

/** Tracks the gaps of all streams and assigns lanes to them. Does no I/O. */
export class LanePlan {
  private readonly lanes = new Set<Lane>();
  readonly fetches: StreamFetch[] = [];
  /** The largest page so far, in characters. Used to estimate later pages. */
  private pageSize = 1;

  /** @param newest if set, fetches only each stream's newest page, with at most this many events */
  constructor(
    private readonly clock: Clock,
    private readonly newest?: number,
  ) {}

  add(target: FetchTarget, range: MsRange): void {
    const all = target.topUps?.map(gapOfTopUp) ?? target.cache.rangesToFetch(range).map(createGap);
    const gaps = all.filter(({ to }) => this.newest === undefined || to === range.to);
    this.fetches.push({ ...target, gaps, failure: target.failure, pages: 0 });
  }

  fetchInto(cache: StreamCache): StreamFetch | undefined {
    return this.fetches.find((fetch) => fetch.cache === cache);
  }

  /** The first failure of any stream. */
  get failure(): HumanError | undefined {
    return this.fetches.find(({ failure }) => failure !== undefined)?.failure;
  }

  /** An estimate, or undefined if there is none yet. */
  get pagesLeft(): number | undefined {
    let sum = 0;
    for (const { gap } of this.openGaps()) {
      const left = pagesLeft(gap, this.pageSize);
      if (left === undefined) return undefined;
      sum += left;
    }
    return sum;
  }

  get activeLanes(): number {
    return this.lanes.size;
  }

  /** Starts a lane at the newest idle end, or else splits the largest gap. */
  nextLane(): Lane | undefined {
    const open = this.openGaps().sort((one, other) => other.gap.to - one.gap.to);
    for (const side of ['high', 'low'] as const) {
      for (const { fetch, gap } of open) {
        if (gap[side].active) continue;
        const other = side === 'high' ? gap.low : gap.high;
        if (other.active && (isOneMillisecond(gap) || this.isNearlyRead(gap))) continue;
        if (other.active && !other.hasRead && fetch.topUps !== undefined) continue;
        if (other.active && this.mayBeSmall(fetch)) continue;
        return this.startLane(fetch, gap, side);
      }
    }
    return this.splitLargest(open);
  }

  /** Whether no more is wanted, or the request at the other end is likely to close the gap. */
  isDone({ fetch, gap, side }: Lane): boolean {
    const other = side === 'low' ? gap.high : gap.low;
    return !fetch.gaps.includes(gap) || (other.active && this.isNearlyRead(gap));
  }

  /** Records a lane's page and returns what it covers. */
  take({ fetch, gap, side }: Lane, page: EventPage): CoveredRange {
    const characters = countCharacters(page.events);
    this.pageSize = Math.max(this.pageSize, characters);
    const taken = takePage(gap, side, page);
    fetch.pages++;
    const { newest } = this;
    const isEnough =
      newest !== undefined && (page.events.length >= newest || fetch.pages >= pagesOfSmall);
    if (isGapClosed(gap) || isEnough) fetch.gaps.splice(fetch.gaps.indexOf(gap), 1);
    if (taken.range.from < taken.range.to && page.events.length > 0) {
      const density = expectedDensity(gap[side].density, densityOf(page, characters));
      Object.assign(gap[side], { density, hasRead: true });
    }
    return taken;
  }

  /** Frees the lane's end of the gap. */
  release(lane: Lane): void {
    lane.gap[lane.side].active = false;
    this.lanes.delete(lane);
  }

  private startLane(fetch: StreamFetch, gap: FetchGap, side: GapSide): Lane {
    const lane = { fetch, gap, side, writer: undefined, askedAtMs: this.clock.nowMs() };
    gap[side].active = true;
    this.lanes.add(lane);
    return lane;
  }

  private openGaps() {
    return this.fetches.flatMap((fetch) =>
      fetch.failure === undefined ? fetch.gaps.map((gap) => ({ fetch, gap })) : [],
    );
  }

  private splitLargest(open: readonly { fetch: StreamFetch; gap: FetchGap }[]): Lane | undefined {
    let most = minPagesToSplit;
    let largest: { fetch: StreamFetch; gap: FetchGap } | undefined;
    for (const candidate of open) {
      const { low, high } = candidate.gap;
      if (!low.hasRead || !high.hasRead) continue;
      const left = pagesLeft(candidate.gap, this.pageSize) ?? 0;
      if (left < most) continue;
      most = left;
      largest = candidate;
    }
    if (largest === undefined) return undefined;
    const { fetch, gap } = largest;
    const newer = splitGap(gap, this.pageSize);
    if (newer === undefined) return undefined;
    fetch.gaps.push(newer);
    for (const lane of this.lanes) {
      if (lane.gap === gap && lane.side === 'high') lane.gap = newer;
    }
    return this.startLane(fetch, gap, 'high');
  }

  /** Among many streams most are small, and a second lane would double their requests. */
  private mayBeSmall({ pages }: StreamFetch): boolean {
    return pages < pagesOfSmall && (this.newest !== undefined || this.fetches.length > fewStreams);
  }

  /** Whether one more page is likely to close the gap. */
  private isNearlyRead(gap: FetchGap): boolean {
    const left = pagesLeft(gap, this.pageSize);
    return left !== undefined && left <= 1;
  }
}

/** A one-millisecond gap, such as the edge of a page, needs only one lane. */
function isOneMillisecond({ from, to }: FetchGap): boolean {
  return to - from <= 1;
}

/** From the lane's end of the gap to the far side of the originally missing range. */
export function laneRange({ gap: { from, to, within }, side }: Lane): MsRange {
  return side === 'low' ? { from, to: within.to } : { from: within.from, to };
}

/** Characters per ms. */
function densityOf({ events }: EventPage, characters: number): number {
  const first = events[0]?.timestamp ?? 0;
  const last = events.at(-1)?.timestamp ?? first;
  return characters / Math.max(1, last - first);
}

/** The harmonic mean, which averages the time per character. */
function expectedDensity(before: number | undefined, page: number): number {
  return before === undefined ? page : 2 / (1 / before + 1 / page);
}
