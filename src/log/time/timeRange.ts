import { normaliseTimeText, parseTypedDate } from './typedDate';
import {
  parseZone,
  isInDateRange,
  parseDurationBackUsecs,
  maxTimeLength,
  type NamedTime,
  parseNamedTime,
  nextDateUsecs,
  nextTimeOfDayUsecs,
  type TimeContext,
} from './timeInput';
import type { InclusiveUsecsRange } from './units';

/**
 * Parses a typed time range:
 * - two times (see `parseInputUsecs`) separated by `to`, `..` or a dash
 * - a whole day or month, alone or as the end: `2026-03-12`, `2026-03`
 * - a duration up to the end of the log, regardless of the cursor: `2h`
 * - a single time, for everything since then
 *
 * The end is relative to the start: `23:00 to 01:00` crosses midnight, `24 Dec to 8 Jan` the new year,
 * and `03:00 to +10m` is ten minutes. A zone on either time applies to both. The default is UTC; a trailing `local` selects
 * the system's zone.
 * @returns undefined if the text is invalid or the end is before the start
 */
export function parseTimeRange(
  text: string,
  context: TimeContext,
): InclusiveUsecsRange | undefined {
  if (text.length > maxTimeLength) return undefined;
  const typed = normaliseTimeText(text);
  const [, start, end] =
    /^(?:from )?(.+?)(?: (?:to|until|till) | ?\.\.+ ?| - |\/(?=\d{4}-))(.+)$/i.exec(typed) ?? [];
  if (start !== undefined && end !== undefined) return parseBothEnds(start, end, context);
  // Ambiguous: a UTC offset or the end of a range.
  if (/T\d\d:\d\d-\d\d(?::\d\d)?$/i.test(typed)) return undefined;
  return parseSingleTime(typed, context) ?? splitAtDash(typed, context);
}

/** No valid range has more dashes. */
const maxDashes = 9;

/** `03:00-04:00`, `2026-03-12-2026-03-13`: the first dash that has a time on both sides. */
function splitAtDash(typed: string, context: TimeContext): InclusiveUsecsRange | undefined {
  for (const { index } of [...typed.matchAll(/(?<=\S)-(?=\S)/g)].slice(0, maxDashes)) {
    const span = parseBothEnds(typed.slice(0, index), typed.slice(index + 1), context);
    if (span !== undefined) return span;
  }
  return undefined;
}

function parseBothEnds(
  start: string,
  end: string,
  given: TimeContext,
): InclusiveUsecsRange | undefined {
  const clock = parseZone(start, given) ?? parseZone(end, given);
  const context = { ...given, ...(clock && { clock }) };
  const last = parseNamedTime(end, context);
  const isOfItsYear =
    parseTypedDate(start)?.year === undefined && parseTypedDate(end)?.year !== undefined;
  const first = parseNamedTime(
    start,
    isOfItsYear && last !== undefined
      ? { ...context, nearUsecs: last.from, nowUsecs: last.from }
      : context,
  );
  if (first === undefined) return undefined;
  const fromThere = { ...context, nearUsecs: first.from };
  const time = nextTimeOfDayUsecs(end, fromThere);
  if (time !== undefined) return span(first.from, time);
  const to = parseNamedTime(end, fromThere);
  if (to === undefined) return undefined;
  const endOf = (named: NamedTime): number => (named.isDay ? named.to : named.from);
  return (
    span(first.from, endOf(to)) ??
    span(first.from, nextDateUsecs(end, first.from, context, endOf) ?? NaN)
  );
}

function parseSingleTime(typed: string, context: TimeContext): InclusiveUsecsRange | undefined {
  const end = context.lastCredibleUsecs ?? Math.max(context.nearUsecs, context.lastUsecs);
  const start = parseDurationBackUsecs(typed, end);
  if (start !== undefined) return span(start, context.lastUsecs);
  const time = parseNamedTime(typed, context);
  if (time === undefined) return undefined;
  return span(time.from, time.isDay ? time.to : context.lastUsecs);
}

/** The bounds are not finite if the log has no times. */
function span(from: number, to: number): InclusiveUsecsRange | undefined {
  return isInDateRange(from) && isInDateRange(to) && from <= to ? { from, to } : undefined;
}
