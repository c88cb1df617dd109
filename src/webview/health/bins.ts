import { firstAtLeast } from '../../log/collections/binarySearch';
import type { HealthTimeline } from './messages';
import { type MsRange, secondMs } from '../../log/time/units';

/** Event counts per lane and pixel column. */
export interface Bins {
  /** `lane * width + column`. */
  readonly counts: Uint32Array;
  readonly failed: Uint32Array;
}

/**
 * Counts the events of [from, to) into columns in one pass, fast enough for 100,000 events per
 * frame.
 * @param width in pixels
 */
export function binEvents(
  timeline: Pick<HealthTimeline, 'times' | 'lane' | 'failed' | 'lanes'>,
  fromMs: number,
  toMs: number,
  width: number,
): Bins {
  const size = timeline.lanes.length * width;
  const counts = new Uint32Array(size);
  const failed = new Uint32Array(size);
  const { times, lane, failed: ended } = timeline;
  const scale = width / (toMs - fromMs);
  const last = firstAtLeast(times, toMs);
  for (let row = firstAtLeast(times, fromMs); row < last; row++) {
    const column = Math.min(width - 1, Math.floor(((times[row] ?? 0) - fromMs) * scale));
    const bin = (lane[row] ?? 0) * width + column;
    counts[bin] = (counts[bin] ?? 0) + 1;
    if (ended[row] === 1) failed[bin] = (failed[bin] ?? 0) + 1;
  }
  return { counts, failed };
}

/** The row in a lane nearest to a time; undefined if none is within `reachMs`. */
export function findNearestRow(
  timeline: Pick<HealthTimeline, 'times' | 'lane'>,
  lane: number,
  timeMs: number,
  reachMs: number,
): number | undefined {
  const { times } = timeline;
  const start = firstAtLeast(times, timeMs);
  let best: number | undefined;
  let distance = reachMs;
  const look = (row: number): boolean => {
    const away = Math.abs((times[row] ?? 0) - timeMs);
    if (away > distance) return false;
    if (timeline.lane[row] === lane) {
      best = row;
      distance = away;
    }
    return true;
  };
  for (let row = start; row < times.length && look(row); row++);
  for (let row = start - 1; row >= 0 && look(row); row--);
  return best;
}

/** Zooms and pans a range, clamped to `whole`. */
export function zoomRange(
  range: MsRange,
  whole: MsRange,
  factor: number,
  atMs: number,
  shift = 0,
): MsRange {
  const shortest = Math.min(secondMs, whole.to - whole.from);
  const length = Math.min(
    whole.to - whole.from,
    Math.max(shortest, (range.to - range.from) * factor),
  );
  const share = (atMs - range.from) / (range.to - range.from);
  const start = atMs - share * length + shift;
  const from = Math.min(Math.max(start, whole.from), whole.to - length);
  return { from, to: from + length };
}
