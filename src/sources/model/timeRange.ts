import * as l10n from '@vscode/l10n';
import { pluralise } from '../../log/text/quantities';
import {
  hourMs,
  minuteMs,
  type MsRange,
  msToUsecs,
  type UsecsRange,
  usecsToMs,
} from '../../log/time/units';

/** The end of an open-ended range. */
export const endOfTimeMs = 8_640_000_000_000_000;

/** How far in the future the service accepts events, in ms. Source: PutLogEvents. */
export const maxFutureMs = 2 * hourMs;

export const allTime: MsRange = { from: 0, to: endOfTimeMs };

/** Context shown on each side of an event. */
const aroundMs = 15 * minuteMs;

/** Returns the context range for an event at `timeMs` (Unix ms). */
export function rangeAround(timeMs: number): MsRange {
  return { from: Math.max(0, timeMs - aroundMs), to: timeMs + aroundMs };
}

/** Converts to a search range, in µs. */
export function toUsecsRange({ from, to }: MsRange): UsecsRange {
  return { from: msToUsecs(from), to: to === endOfTimeMs ? Infinity : msToUsecs(to) };
}

/** Converts a search range to ms, rounding outwards. */
export function toMsRange({ from, to }: UsecsRange): MsRange {
  return {
    from: Math.max(0, Math.floor(usecsToMs(from))),
    to: Math.min(endOfTimeMs, Math.ceil(usecsToMs(to))),
  };
}

/** Returns the intersection, or undefined if it is empty. */
export function intersectRanges(one: MsRange, other: MsRange): MsRange | undefined {
  const from = Math.max(one.from, other.from);
  const to = Math.min(one.to, other.to);
  return from < to ? { from, to } : undefined;
}

/** The parts of a range that none of the others covers, oldest first. */
export function subtractRanges(range: MsRange, covered: readonly MsRange[]): readonly MsRange[] {
  const sorted = [...covered].sort((one, other) => one.from - other.from);
  const parts: MsRange[] = [];
  let { from } = range;
  for (const { from: start, to: end } of sorted) {
    if (start >= range.to) break;
    if (start > from) parts.push({ from, to: start });
    from = Math.max(from, end);
  }
  if (from < range.to) parts.push({ from, to: range.to });
  return parts;
}

/** Merges overlapping and adjacent ranges, oldest first. */
export function mergeRanges(ranges: readonly MsRange[]): readonly MsRange[] {
  const sorted = [...ranges].sort((one, other) => one.from - other.from);
  const parts: MsRange[] = [];
  for (const range of sorted) {
    const last = parts.at(-1);
    if (last !== undefined && last.to >= range.from) {
      parts[parts.length - 1] = { from: last.from, to: Math.max(last.to, range.to) };
    } else {
      parts.push(range);
    }
  }
  return parts;
}

/** The shortest range that contains them all. */
export function enclosingRange(ranges: readonly MsRange[]): MsRange {
  const parts = mergeRanges(ranges);
  return { from: parts[0]?.from ?? 0, to: parts.at(-1)?.to ?? 0 };
}

/** Splits a range into about `count` equal parts of at least 1 ms, oldest first. */
export function splitRangeEvenly({ from, to }: MsRange, count: number): MsRange[] {
  const step = Math.max(1, Math.ceil((to - from) / count));
  const parts: MsRange[] = [];
  for (let start = from; start < to; start += step) {
    parts.push({ from: start, to: Math.min(start + step, to) });
  }
  return parts;
}

/** Formats a range in UTC. */
export function formatIsoRange({ from, to }: MsRange): string {
  const iso = (ms: number): string => new Date(ms).toISOString();
  const start = from === 0 ? l10n.t('the start') : iso(from);
  const end = to === endOfTimeMs ? l10n.t('the end') : iso(to);
  return l10n.t('{0} to {1}', start, end);
}

/** Ends a list of ranges that names only some of them. */
export function formatMoreParts(count: number): string {
  return pluralise(count, '1 more part', '{0} more parts');
}
