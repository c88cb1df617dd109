import { zoneAbbreviation } from './ambiguousTimes';
import { addDuration, parseDuration } from './duration';
import { isRealDay } from '../syntax/values';
import { normaliseTimeText, type TypedDate, parseTypedDate } from './typedDate';
import {
  dayMs,
  halfYearMs,
  hourSeconds,
  type InclusiveUsecsRange,
  millisecondUsecs,
  minuteMs,
  msToUsecs,
  secondsToUsecs,
  secondUsecs,
  usecsToMs,
} from './units';

/** The reference points for parsing a typed or pasted time. */
export interface TimeContext {
  /** The base for relative and dateless times, in Unix µs: usually the event at the cursor. */
  readonly nearUsecs: number;
  /** The earliest and latest time of the log in Unix µs. */
  readonly firstUsecs: number;
  readonly lastUsecs: number;
  /** Unix µs. Without it, `5 minutes ago` and `yesterday` are rejected. */
  readonly nowUsecs?: number;
  /** What `2h` counts back from, if that is not `nearUsecs`. See `LogTimes`. */
  readonly lastCredibleUsecs?: number | undefined;
  /** The zone that `local` refers to, as minutes ahead of UTC. Defaults to the system's. */
  readonly offsetMinutes?: (ms: number) => number;
  /** The zone for times that name none. Defaults to UTC. */
  readonly clock?: ZoneOffset;
}

/** Returns a zone's offset at a time (Unix ms), in minutes ahead of UTC. */
export type ZoneOffset = (ms: number) => number;

/** The whole month, day, hour, minute or second that a text names. */
export interface NamedTime extends InclusiveUsecsRange {
  /** Whether it is a month or a day, without a time of day. */
  readonly isDay: boolean;
}

const localZone = /\blocal\s*$/i;

/** More than any typed time or range needs. A pasted line may be longer. */
export const maxTimeLength = 1000;

/** Full timestamps to look for inside a line. */
const isoInside =
  /\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?: ?(?:Z|UTC|[+-]\d\d:?\d\d)\b)?/i;
const usInside = /\b\d\d\/\d\d\/\d\d \d\d:\d\d:\d\d\.\d{1,9}/;
const syslog = /^[a-z]{3} [ \d]\d \d\d:\d\d:\d\d(?= )/i;
const usecs = /\busecs?\s*:\s*(\d{1,19})\b/i;
const epoch = /^@?(\d{9,19})(?:\.(\d{1,6}))?$/;

/**
 * Parses a typed or pasted time:
 * - a date, a time of day or both, in any form that `parseTypedDate` accepts
 * - the log's own format: `03/12/26 03:12:07.140812, usecs:1773285127140812`
 * - Unix seconds, ms, µs or ns, depending on the number of digits
 * - relative to `nearUsecs`: `-2h`, `+1d 30m`
 * - relative to `nowUsecs`, if given: `now`, `now-2h`, `yesterday 03:12`, `5 minutes ago`
 * - `start` or `end` of the log
 *
 * A missing year is the nearest one that is not in the future. A missing date is that of `nearUsecs`, or
 * the day before if that is closer to the log: at 00:10, `23:50` means yesterday. The default zone
 * is UTC; a trailing `local` selects the system's. Ambiguous input is rejected, and
 * `ambiguousTimeMessage` explains why.
 * @returns Unix µs, or undefined
 */
export function parseInputUsecs(text: string, context: TimeContext): number | undefined {
  return parseNamedTime(text, context)?.from;
}

/** Whether Unix µs are within the range of `Date`. */
export function isInDateRange(usecs: number): boolean {
  return Math.abs(usecs) <= 8.64e18;
}

/** Like `parseInputUsecs`, but returns the whole period that the text names. */
export function parseNamedTime(text: string, given: TimeContext): NamedTime | undefined {
  if (text.length > maxTimeLength) return undefined;
  const context = zoned(text, given);
  const typed = withDate(bareTime(text), context);
  const known = parseLogTime(typed, context) ?? parseRelative(typed, context);
  const date = known === undefined ? parseTypedDate(typed) : undefined;
  if (date !== undefined) return resolveNearLog(date, context);
  // Tried after dates, because a date can be all digits too.
  const from = known ?? parseEpoch(typed);
  return from === undefined ? undefined : { from, to: from + secondUsecs - 1, isDay: false };
}

/** Like `parseInputUsecs`, but an unsigned duration counts back: `2h`, `1d 12h`, `last 2 hours`. */
export function parseTimeBackUsecs(text: string, context: TimeContext): number | undefined {
  const { nearUsecs, lastCredibleUsecs = nearUsecs } = context;
  return parseDurationBackUsecs(text, lastCredibleUsecs) ?? parseInputUsecs(text, context);
}

/** Goes back from `fromUsecs` (Unix µs) by an unsigned or negative duration; undefined for other text. */
export function parseDurationBackUsecs(text: string, fromUsecs: number): number | undefined {
  if (text.length > maxTimeLength) return undefined;
  const length = parseDuration(normaliseTimeText(text).replace(/^(?:-|(?:last|past) )\s?/i, ''));
  return length && addDuration(fromUsecs, length, -1);
}

/** The next occurrence of a time of day at or after `nearUsecs`; undefined for other text. */
export function nextTimeOfDayUsecs(text: string, given: TimeContext): number | undefined {
  if (text.length > maxTimeLength) return undefined;
  const context = zoned(text, given);
  const date = parseTypedDate(bareTime(text));
  if (date === undefined || date.month !== undefined) return undefined;
  const { from } = resolveDate(date, context);
  return from >= context.nearUsecs ? from : resolveDate(date, context, -1).from;
}

/**
 * For the end of a range that would precede its start (Unix µs): the next occurrence of a date without a year.
 * @param endOf picks the moment at which the range ends
 * @returns undefined for other text, or if the range would last over half a year, as one with swapped dates does
 */
export function nextDateUsecs(
  text: string,
  fromUsecs: number,
  given: TimeContext,
  endOf = (time: NamedTime): number => time.from,
): number | undefined {
  const date = parseTypedDate(bareTime(text));
  const { month, day = 1 } = date ?? {};
  if (date === undefined || month === undefined || date.year !== undefined) return undefined;
  const first = new Date(usecsToMs(fromUsecs)).getUTCFullYear();
  return [first, first + 1]
    .filter((year) => isRealDay(year, month, day))
    .map((year) => endOf(resolveDate({ ...date, year }, zoned(text, given))))
    .find((to) => to > fromUsecs && to - fromUsecs <= msToUsecs(halfYearMs));
}

/** The zone that a text names (`local` or a UTC offset), if any. */
export function parseZone(text: string, context: TimeContext): ZoneOffset | undefined {
  if (localZone.test(text)) return zoned(text, context).clock;
  const offset = parseTypedDate(bareTime(text))?.offset;
  return offset === undefined ? undefined : () => offset;
}

function bareTime(text: string): string {
  return normaliseTimeText(text.replace(localZone, ''));
}

type Zoned = TimeContext & { readonly clock: ZoneOffset };

function zoned(text: string, context: TimeContext): Zoned {
  const { offsetMinutes = machineMinutes, clock = () => 0 } = context;
  return { ...context, clock: localZone.test(text) ? offsetMinutes : clock };
}

function machineMinutes(ms: number): number {
  return -new Date(ms).getTimezoneOffset();
}

/**
 * Parses a time, or finds one in a line pasted from `aws logs tail`, syslog or the decoded view.
 * Use it only if the user sees the result before it applies.
 * @returns Unix µs; undefined if there is no timestamp or a zone abbreviation follows it
 */
export function parsePastedUsecs(text: string, context: TimeContext): number | undefined {
  if (zoneAbbreviation(text) !== undefined) return undefined;
  const line = text.slice(0, maxTimeLength);
  const [inside = ''] = [isoInside, usInside, syslog].flatMap((form) => form.exec(line)?.[0] ?? []);
  return (
    parseInputUsecs(line, context) ??
    parseInputUsecs(localZone.test(text) ? `${inside} local` : inside, context)
  );
}

/** Replaces `today` and `yesterday` with dates. */
function withDate(typed: string, { nowUsecs, clock }: Zoned): string {
  if (nowUsecs === undefined) return typed;
  return typed.replace(/^(?:today|yesterday)\b/i, (name) => {
    const here = usecsToMs(nowUsecs) + clock(usecsToMs(nowUsecs)) * minuteMs;
    const back = name.toLowerCase() === 'today' ? 0 : dayMs;
    return new Date(here - back).toISOString().slice(0, 10);
  });
}

/** Resolves a date or time. A time of day after the end of the log may mean the previous day. */
function resolveNearLog(date: TypedDate, context: Zoned): NamedTime {
  const time = resolveDate(date, context);
  if (date.month !== undefined || time.from <= context.lastUsecs) return time;
  const before = resolveDate(date, context, 1);
  return time.from - context.lastUsecs < context.firstUsecs - before.from ? time : before;
}

/**
 * Resolves a parsed date or time to a period.
 * @param daysBack for a time without a date: days before the date of `nearUsecs`
 */
function resolveDate(date: TypedDate, context: Zoned, daysBack = 0): NamedTime {
  const { month, day, hour, minute, second, micros, offset } = date;
  const clock = offset === undefined ? context.clock : () => offset;
  /** Look up the offset twice to get the right one near a daylight saving change. */
  const at = (...parts: readonly [number, number, number, number, number, number]): number => {
    const ms = Date.UTC(...parts);
    return msToUsecs(ms - clock(ms - clock(ms) * minuteMs) * minuteMs);
  };
  const nearMs = usecsToMs(context.nearUsecs);
  const here = new Date(nearMs + clock(nearMs) * minuteMs);
  const [y, m, d] =
    month === undefined
      ? [here.getUTCFullYear(), here.getUTCMonth(), here.getUTCDate() - daysBack]
      : [date.year ?? nearestYear(month, day ?? 1, context), month - 1, day ?? 1];
  const h = hour ?? 0;
  const min = minute ?? 0;
  const s = second ?? 0;
  const from = at(y, m, d, h, min, s) + micros;
  if (month !== undefined && day === undefined) {
    return { from, to: at(y, m + 1, 1, 0, 0, 0) - 1, isDay: true };
  }
  if (hour === undefined) return { from, to: at(y, m, d + 1, 0, 0, 0) - 1, isDay: true };
  const length = second !== undefined ? 1 : minute !== undefined ? 60 : hourSeconds;
  return { from, to: from + secondsToUsecs(length) - 1, isDay: false };
}

/** The year that puts a date closest to `nearUsecs` without being in the future. */
function nearestYear(
  month: number,
  day: number,
  { nearUsecs, nowUsecs = Infinity }: TimeContext,
): number {
  const year = new Date(usecsToMs(nearUsecs)).getUTCFullYear();
  const away = (one: number): number => {
    const time = Date.UTC(one, month - 1, day);
    const canBe = isRealDay(one, month, day) && time <= usecsToMs(nowUsecs) + dayMs;
    return canBe ? Math.abs(time - usecsToMs(nearUsecs)) : Infinity;
  };
  return [0, -1, 1, -2, -3]
    .map((years) => year + years)
    .reduce((best, one) => (away(one) < away(best) ? one : best));
}

function parseLogTime(
  typed: string,
  { firstUsecs, lastUsecs, nowUsecs }: TimeContext,
): number | undefined {
  if (/^now$/i.test(typed)) return nowUsecs;
  if (/^(?:start|first)$/i.test(typed)) return firstUsecs;
  if (/^(?:end|last)$/i.test(typed)) return lastUsecs;
  const digits = usecs.exec(typed)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** 9 to 11 digits are seconds, up to 14 ms, up to 17 µs, more ns: roughly 1973 to 5138. */
function parseEpoch(text: string): number | undefined {
  const [, digits, fraction = ''] = epoch.exec(text) ?? [];
  if (digits === undefined) return undefined;
  if (digits.length <= 11) {
    return secondsToUsecs(Number(digits)) + Number(fraction.padEnd(6, '0'));
  }
  if (digits.length <= 14)
    return msToUsecs(Number(digits)) + Number(fraction.padEnd(3, '0').slice(0, 3));
  return Number(digits.length <= 17 ? digits : digits.slice(0, -3));
}

/** `-2h` from the event; `now-2h` and `2h ago` from now. */
function parseRelative(typed: string, { nearUsecs, nowUsecs }: TimeContext): number | undefined {
  const [, ago] = /^(.+) ago$/i.exec(typed) ?? [];
  const [, isNow, sign, amounts = ago ?? ''] = /^(now ?)?([+-]) ?(.+)$/i.exec(typed) ?? [];
  const from = (isNow ?? ago) === undefined ? nearUsecs : nowUsecs;
  const length = parseDuration(amounts);
  if (from === undefined || length === undefined) return undefined;
  return addDuration(from, length, sign === '+' ? 1 : -1);
}

/** What `start` and `end` mean, Unix µs. */
export interface LogTimes {
  readonly firstUsecs: number;
  readonly lastUsecs: number;
  /** The latest time up to `credibleUntilUsecs`, if any. `2h` counts back from it, so that a misdated line hides nothing. */
  readonly lastCredibleUsecs?: number | undefined;
}

/** A logged time after this is misdated, since no zone is a day ahead. */
export function credibleUntilUsecs(nowMs: number): number {
  return msToUsecs(nowMs + dayMs);
}

/**
 * Parses any form that `parseTimeBackUsecs` accepts. A time given to the second or millisecond resolves
 * to the end of that unit: displayed times are truncated, and typing one should include its event.
 * @returns Unix µs, or undefined
 */
export function parseMomentUsecs(text: string, nowMs: number, log?: LogTimes): number | undefined {
  const typed = text.trim();
  const { firstUsecs = 0, lastUsecs = msToUsecs(nowMs) } = log ?? {};
  // A missing date or year is taken from the log.
  const context = { nearUsecs: lastUsecs, firstUsecs, lastUsecs, nowUsecs: msToUsecs(nowMs) };
  const usecs = parseDurationBackUsecs(typed, msToUsecs(nowMs)) ?? parseInputUsecs(typed, context);
  if (usecs === undefined || !isInDateRange(usecs) || usecs < 0) return undefined;
  const named = /\d/.test(typed) ? parseNamedTime(typed, context) : undefined;
  if (named?.from !== usecs || named.to - named.from >= secondUsecs) return usecs;
  const step =
    usecs % secondUsecs === 0 ? secondUsecs : usecs % millisecondUsecs === 0 ? millisecondUsecs : 1;
  return usecs + step - 1;
}
