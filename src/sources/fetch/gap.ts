import type { EventPage } from '../model/logSource';
import type { StoredEvent } from '../model/logGroup';
import type { MsRange } from '../../log/time/units';
import { eventsInRange } from '../model/storedEvents';

/**
 * One end of a gap. The gap shrinks as soon as a page is read, so two lanes that meet never return
 * the same event.
 */
export interface GapEnd {
  /** Whether a lane is reading at this end. */
  active: boolean;
  /** Bytes per ms at the last page or at the split, if known. */
  density: number | undefined;
  /** Whether `density` was measured at this end rather than inherited. */
  hasRead: boolean;
  /** Events of the last millisecond reached, held back because the next page may have more. */
  pending: readonly StoredEvent[];
}

export type GapSide = 'low' | 'high';

/** An unread part of a stream, in Unix ms. It is read from both ends until they meet. */
export interface FetchGap {
  from: number;
  to: number;
  /** Never set: see `MsRange`. */
  readonly unit?: 'ms';
  readonly low: GapEnd;
  readonly high: GapEnd;
  /**
   * The originally missing range. Requests extend this far, so that a page that crosses the other
   * end proves the gap closed.
   */
  readonly within: MsRange;
}

/** A part of a cached stream to read again. It probably has few events. */
export interface TopUp extends MsRange {
  /**
   * The time of a cached event before the part, or 0. Requests reach back to it: a page that has it
   * needs no second request to confirm that it was the last.
   */
  readonly eventBeforeMs: number;
}

/** Margin when splitting, in pages: a part that is slightly too long costs an extra request. */
const sparePages = 0.2;

/** The range that a page covers completely, and its events. */
export interface CoveredRange {
  readonly events: readonly StoredEvent[];
  readonly range: MsRange;
}

export function createGap(within: MsRange): FetchGap {
  return { ...within, within, low: idleEnd(undefined), high: idleEnd(undefined) };
}

export function gapOfTopUp({ from, to, eventBeforeMs }: TopUp): FetchGap {
  return { ...createGap({ from: eventBeforeMs, to }), from };
}

export function isGapClosed({ from, to }: FetchGap): boolean {
  return from >= to;
}

/**
 * Shrinks the gap by what a page covers. The gap closes if the page reaches the other end or is the
 * last page.
 */
export function takePage(gap: FetchGap, side: GapSide, page: EventPage): CoveredRange {
  return side === 'low' ? takeForward(gap, page) : takeBackward(gap, page);
}

function takeForward(gap: FetchGap, { events, next }: EventPage): CoveredRange {
  const { from, to, low } = gap;
  const known = [...low.pending, ...events];
  const last = events.at(-1)?.timestamp ?? from;
  const closes = next === undefined || last >= to;
  // Pages are in time order, so everything before the last millisecond is complete.
  const end = closes ? to : Math.max(from, last);
  low.pending = closes ? [] : known.filter(({ timestamp }) => timestamp >= end);
  gap.from = end;
  return { events: eventsInRange(known, from, end), range: { from, to: end } };
}

function takeBackward(gap: FetchGap, { events, next }: EventPage): CoveredRange {
  const { from, to, high } = gap;
  const known = [...events, ...high.pending];
  const first = events[0]?.timestamp ?? to;
  const closes = next === undefined || first < from;
  const start = closes ? from : Math.min(to, first + 1);
  high.pending = closes ? [] : known.filter(({ timestamp }) => timestamp < start);
  gap.to = start;
  return { events: eventsInRange(known, start, to), range: { from: start, to } };
}

/** Estimates the remaining pages from the density at both ends, if known. */
export function pagesLeft(
  { from, to, low, high }: FetchGap,
  pageBytes: number,
): number | undefined {
  if (low.density === undefined || high.density === undefined) return undefined;
  return ((to - from) * (low.density + high.density)) / 2 / pageBytes;
}

/**
 * Splits a dense gap, keeping the older part and returning the newer. Splits near the middle at an
 * estimated page boundary, as a part's last page costs a full request however little is left.
 */
export function splitGap(gap: FetchGap, pageBytes: number): FetchGap | undefined {
  const { from, to, low, high, within } = gap;
  const pages = Math.max(1, Math.round((pagesLeft(gap, pageBytes) ?? 0) / 2)) - sparePages;
  const cut = Math.round(from + estimateSpanMs(pages * pageBytes, gap));
  if (!(cut > from && cut < to)) return undefined;
  const newer = { from: cut, to, within, low: idleEnd(low.density), high: { ...high } };
  gap.to = cut;
  Object.assign(gap.high, idleEnd(high.density));
  return newer;
}

/**
 * Returns the ms that `bytes` span from the gap's older end, assuming that density changes
 * linearly.
 */
function estimateSpanMs(bytes: number, { from, to, low, high }: FetchGap): number {
  const { density: first = 0 } = low;
  const { density: last = first } = high;
  const change = (last - first) / (to - from);
  return (2 * bytes) / (first + Math.sqrt(Math.max(0, first ** 2 + 2 * change * bytes)));
}

function idleEnd(density: number | undefined): GapEnd {
  return { active: false, density, hasRead: false, pending: [] };
}
