/** The parsed times of a command's arguments. */
import * as l10n from '@vscode/l10n';
import { parseSearch } from '../../log/search/parseSearch';
import { noSearch, type Search, limitToPeriod } from '../../log/search/search';
import {
  clockOfLogs,
  isRelativeTime,
  parseSearchEndUsecs,
  parseSearchUsecs,
} from '../../log/search/searchTimes';
import { quoted } from '../../log/text/printable';
import { ambiguousTimeMessage } from '../../log/time/ambiguousTimes';
import { parsePeriod } from '../../log/time/calendarPeriods';
import { type LogTimes, parseMomentUsecs } from '../../log/time/timeInput';
import { dayMs, msToUsecs, type UsecsRange, usecsToMs } from '../../log/time/units';
import { type CommandArgs, stringValue } from '../command';

export interface ParsedPeriod {
  /** The intersection of the time options and the times in `--where`. */
  readonly time: UsecsRange;
  /** That of `--since`, `--until` and `--period` alone; undefined without them. */
  readonly given: UsecsRange | undefined;
  /** `--where`, whose labels are not yet looked up. */
  readonly search: Search | undefined;
  /** `--at` and `--compare`. Unix µs, inclusive. */
  readonly atUsecs: number | undefined;
  readonly compareUsecs: number | undefined;
  /** An error message. If it is set, the other members are invalid. */
  readonly mistake: string | undefined;
  /** Why `--where` or `--at` leaves the period empty, which another log or time of day may change. */
  readonly conflict: string | undefined;
}

interface Reference {
  /** The times of the logs, once they are read. */
  readonly log?: LogTimes | undefined;
  /** Whether `--since` and `--until` stand in for `--compare` and `--at`, as in `state`. */
  readonly areMoments?: boolean;
  /** Whether events can still arrive, so that a search counts from now. */
  readonly isLive?: boolean;
  /** See `SearchClock`. */
  readonly startUsecs?: number;
}

/**
 * Reads `--since`, `--until`, `--period`, `--at`, `--compare` and the times in `--where`. A search
 * counts from the end of the log. Options count from now, so that a script never takes a stale log
 * for today's. Only a moment takes its missing date from the log.
 */
export function parsePeriodArgs(
  args: CommandArgs,
  nowMs: number,
  { log, areMoments = false, isLive = false, startUsecs }: Reference = {},
): ParsedPeriod {
  const clockOf = (times?: LogTimes) => ({ ...clockOfLogs(times, msToUsecs(nowMs)), startUsecs });
  const clockFor = (...texts: readonly string[]) =>
    clockOf(areMoments && !texts.some((text) => isRelativeTime(text, clockOf())) ? log : undefined);
  let mistake: string | undefined;
  const read = <Value>(name: string, parse: (text: string) => Value | undefined) => {
    const text = stringValue(args, name);
    if (text === undefined) return undefined;
    const value = parse(text);
    if (value === undefined) mistake ??= notUnderstood(name, text);
    return value;
  };

  const since = stringValue(args, 'since') ?? '';
  const from = read('since', (text) => parseSearchUsecs(text, clockFor(text)));
  const to = read('until', (text) =>
    from === undefined
      ? parseSearchUsecs(text, clockFor(text), startUsecs)
      : parseSearchEndUsecs(text, since, from, clockFor(since, text)),
  );
  const named = read('period', (text) => parsePeriod(text, msToUsecs(nowMs)));
  const moment = (text: string) => parseMomentUsecs(text, nowMs, log);
  const [atUsecs, compareUsecs] = [read('at', moment), read('compare', moment)];
  const parsed = read('where', (text) => parseSearch(text, clockOf(isLive ? undefined : log)));
  const reversed = parsed?.faults.find(({ isReversed }) => isReversed);
  const search = parsed && reversed ? withEmptyPeriod(parsed) : parsed;

  const limits = named
    ? { from: named.from, to: named.to + 1 }
    : { from: from ?? -Infinity, to: to ?? Infinity };
  const given = (named ?? from ?? to) === undefined ? undefined : limits;
  const { time } = limitToPeriod(search ?? noSearch, given);
  if (limits.from >= limits.to) mistake ??= l10n.t('--since has to be before --until');
  let conflict = reversed?.sentence;
  if (limits.from > (atUsecs ?? Infinity)) {
    conflict ??= l10n.t('--since has to be before --at');
    // Within the log, its age is not to blame.
    if (log !== undefined && limits.from <= log.lastUsecs) mistake ??= conflict;
  }
  if (time.from >= time.to)
    conflict ??= l10n.t('the times in --where lie outside the period of the other options');
  return { time, given, search, atUsecs, compareUsecs, mistake, conflict };
}

/** Makes a search with a reversed period match nothing. The parser drops its end, so later events would match. */
function withEmptyPeriod(search: Search): Search {
  const faults = search.faults.filter(({ isReversed }) => !isReversed);
  return { ...search, faults, time: { from: search.time.from, to: search.time.from } };
}

/**
 * Returns the conflict of a period that is reversed as typed: with all times counted from now (Unix ms), and an
 * end such as `06:00` taken as the next after the start.
 */
export function findTypedConflict(args: CommandArgs, nowMs: number): string | undefined {
  const { time, conflict } = parsePeriodArgs(args, nowMs);
  return conflict && parsePeriodArgs(args, nowMs, { startUsecs: time.from }).conflict;
}

/** Whether a log reaches into the day before `nowMs` (Unix ms). */
export function isRecent({ lastUsecs, lastCredibleUsecs }: LogTimes, nowMs: number): boolean {
  return Math.abs(nowMs - usecsToMs(lastCredibleUsecs ?? lastUsecs)) < dayMs;
}

/** The period for a log that ends now, and for one that ended long ago. */
export function possiblePeriods(
  args: CommandArgs,
  areMoments = false,
): readonly [ParsedPeriod, ParsedPeriod] {
  const [now, longAgo] = [Date.now(), msToUsecs(Date.UTC(2001, 0))];
  const log = { firstUsecs: longAgo, lastUsecs: longAgo };
  return [parsePeriodArgs(args, now), parsePeriodArgs(args, now, { log, areMoments })];
}

/** Whether the period is known only once the logs are read. */
export function dependsOnLog(args: CommandArgs, areMoments = false): boolean {
  const [one, other] = possiblePeriods(args, areMoments).map(({ given, search, atUsecs }) =>
    JSON.stringify([given, search?.time, atUsecs]),
  );
  return one !== other;
}

function notUnderstood(name: string, text: string): string {
  const doubt = name === 'period' ? undefined : ambiguousTimeMessage(text);
  const sentence =
    name === 'period'
      ? '--{0} {1} is not a period. Use last-quarter, last-month, 2026-Q1, 2026-03 or 2026.'
      : '--{0} {1} is not a time. Use 2h, 3d, 2026-03-12, 2026-03-12T03:12:07Z or seconds since 1970.';
  return doubt === undefined ? l10n.t(sentence, name, quoted(text)) : `--${name}: ${doubt}`;
}
