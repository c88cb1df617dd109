import { inBatches } from '../../../../log/collections/batches';
import { firstAtLeast } from '../../../../log/collections/binarySearch';
import type { Steps } from '../../../../log/collections/slices';
import { highest } from '../../../../log/collections/typedArrays';
import { dayUsecs } from '../../../../log/time/units';
import type { ActRange } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { dayOf, countDays, once } from '../../../series';
import type { Measure } from '../finding';

/** A range of acts with far more in one window of time than in any earlier window. */
export interface Surge extends ActRange {
  /** The largest count in one window: `size` during the surge, and `peak` before it. */
  readonly size: number;
  readonly peak: number;
  readonly limit: number;
  /** If the surge became routine, the number of later days with at least half its size. Otherwise 0. */
  readonly laterDays: number;
}

export interface SurgeLimits {
  /** In µs. */
  readonly window: number;
  readonly least: number;
  /** A surge needs this many times the earlier peak. */
  readonly factor: number;
  /** Until this time there is no past, so a window is compared with those after it. Unix µs. */
  readonly pastFromUsecs?: number | undefined;
  /** Whether a surge raises the peak at once, so that a second one like it is not reported. */
  readonly setsPeak?: boolean;
}

/**
 * Compares each window with the earlier ones. An earlier surge does not count among them unless it
 * became routine, so that a second theft is found like the first.
 * @param times ascending
 * @param values items with equal values count once within a window, unless the value is negative
 */
export function* findSurges(
  times: Float64Array,
  values: Int32Array | undefined,
  { window, least, factor, pastFromUsecs = -Infinity, setsPeak = false }: SurgeLimits,
  context: AuditContext,
): Steps<readonly Surge[]> {
  const sizes = yield* measureWindows(times, values, window);
  const timeAt = (index: number): number => times[index] ?? Infinity;
  /** The first item that is at least a window after another. */
  const after = (index: number): number => firstAtLeast(times, timeAt(index) + window);
  const later = once(() => highest(sizes.subarray(firstAtLeast(times, pastFromUsecs + window))));
  /** The sizes of the windows, with those of earlier surges set to 0. */
  const past = sizes.slice();
  const surges: Surge[] = [];
  let peak = 0;
  let nextPast = 0;
  let surgeEnd = 0;
  const visit = (at: number): number => {
    const start = Math.max(Math.min(at, firstAtLeast(times, timeAt(at) - window + 1)), surgeEnd);
    for (; nextPast < start; nextPast++) peak = Math.max(peak, past[nextPast] ?? 0);
    const usual = Math.max(peak, timeAt(at) < pastFromUsecs ? later() : 0);
    const limit = Math.max(least, factor * usual);
    if ((sizes[at] ?? 0) < limit || at + 1 - start < least) return at;
    // A surge that goes on for as long as a routine is the new normal.
    const latest = timeAt(at) + context.thresholds.routineSpan;
    let last = at;
    for (let next = at + 1; timeAt(next) <= Math.min(latest, timeAt(last) + window); next++)
      if ((sizes[next] ?? 0) >= limit) last = next;
    surgeEnd = last + 1;
    const size = highest(sizes.subarray(at, surgeEnd));
    const range = trimSurge(times, { from: start, to: surgeEnd }, size, usual, window, least);
    const laterDays = countLaterDays(times, sizes, range.from, after(last), size, context);
    if (laterDays === 0 && !setsPeak) past.fill(0, range.from, after(range.to - 1));
    // Acts that began less than a window earlier show no usual peak.
    const hasPast = usual > peak || timeAt(start) - timeAt(0) >= window;
    surges.push({ ...range, size, peak: hasPast ? usual : 0, limit, laterDays });
    return last;
  };
  let next = 0;
  const search = (from: number, to: number): void => {
    // The peak never falls, so windows below the current limit can be skipped.
    for (let at = from; at < to; at++)
      if (at >= next && (sizes[at] ?? 0) >= Math.max(least, factor * peak)) next = visit(at) + 1;
  };
  yield* inBatches(0, times.length, search, 32_768);
  return surges;
}

export function surgeMeasure({ size, peak, limit }: Surge, unit: Measure['unit']): Measure {
  return { unit, measured: size, usual: peak, limit };
}

/** The size of the window that ends at each item. */
function* measureWindows(
  times: Float64Array,
  values: Int32Array | undefined,
  window: number,
): Steps<Uint32Array> {
  const sizes = new Uint32Array(times.length);
  let start = 0;
  /** The last index of each value in the window. */
  const latest = new Map<number, number>();
  const valueAt = (at: number): number => {
    const value = values?.[at] ?? -1;
    return value < 0 ? ~at : value;
  };
  const measure = (from: number, to: number): void => {
    for (let at = from; at < to; at++) {
      if (values !== undefined) latest.set(valueAt(at), at);
      for (; start < at && (times[start] ?? 0) <= (times[at] ?? 0) - window; start++) {
        if (values !== undefined && latest.get(valueAt(start)) === start)
          latest.delete(valueAt(start));
      }
      sizes[at] = values === undefined ? at + 1 - start : latest.size;
    }
  };
  yield* inBatches(0, times.length, measure, values === undefined ? undefined : 4096);
  return sizes;
}

function countLaterDays(
  times: Float64Array,
  sizes: Uint32Array,
  first: number,
  from: number,
  size: number,
  context: AuditContext,
): number {
  const alike = [times[first] ?? 0];
  let next = -Infinity;
  for (let at = from; at < times.length; at++) {
    const time = times[at] ?? 0;
    if (context.thresholds.alikeFactor * (sizes[at] ?? 0) < size || time < next) continue;
    alike.push(time);
    next = (dayOf(time) + 1) * dayUsecs;
  }
  return context.isRegular(alike) ? Math.max(1, countDays(alike) - 1) : 0;
}

/**
 * Trims ordinary work from both ends of a surge, by keeping the part in which acts are closer together
 * than usual.
 */
function trimSurge(
  times: Float64Array,
  whole: ActRange,
  size: number,
  peak: number,
  window: number,
  least: number,
): ActRange {
  const usual = Math.min(Math.max(peak, 1), size / 2);
  /** Shorter pauses suggest the rate of the surge, and longer ones the usual rate. */
  const even = (window * Math.log(size / usual)) / (size - usual);
  let best = { range: whole, gain: -Infinity };
  let from = whole.from;
  let gain = 0;
  for (let at = whole.from + 1; at < whole.to; at++) {
    gain += even - ((times[at] ?? 0) - (times[at - 1] ?? 0));
    if (gain < 0) {
      from = at;
      gain = 0;
    } else if (gain > best.gain) best = { range: { from, to: at + 1 }, gain };
  }
  const { range } = best;
  // If that would cut off too much, the surge came in batches, and is kept whole.
  return range.to - range.from >= Math.max(least, size - 2 * usual) ? range : whole;
}
