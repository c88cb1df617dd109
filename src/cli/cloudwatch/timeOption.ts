import * as l10n from '@vscode/l10n';
import { quoted } from '../../log/text/printable';
import { ambiguousTimeMessage } from '../../log/time/ambiguousTimes';
import { allTimes, clockOfNow, readEnd, readTime } from '../../log/search/searchTimes';
import { parseWhere } from '../where/whereOption';
import { type CommandArgs, type Option, stringValue } from '../command';
import { tell, type Io } from '../io';
import { localClock } from '../localClock';
import { formatIsoRange } from '../../sources/fetch/fetchMessages';
import type { LogSource } from '../../sources/logSource';
import { allTime, type TimeRange } from '../../sources/timeRange';

/**
 * Parses `2h`, `now-3d`, `yesterday`, `2026-03-12T03:12Z`, `12. März 2026` and the like. A time
 * without an offset is UTC, as in the log, unless `local` follows it.
 * @param now Unix ms
 * @returns Unix ms; undefined if the text is not a time
 */
export function parseTimeOption(text: string, now: number): number | undefined {
  return inMs(readTime(text, clockOfNow(now * 1000)));
}

function inMs(usecs: number | undefined): number | undefined {
  return usecs === undefined ? undefined : Math.floor(usecs / 1000);
}

/** @param usual the default to show in the help, such as `1d` */
export function sinceOption(usual?: () => string): Option {
  const about = (): string =>
    l10n.t(
      'the start time: 2h, 3d, 23:50, 2026-03-12, 2026-03-12T03:12:07Z, seconds since 1970; UTC unless an offset is given',
    );
  return {
    value: 'TIME',
    about: () => (usual === undefined ? about() : l10n.t('{0} (default: {1})', about(), usual())),
  };
}

export const untilOption: Option = {
  value: 'TIME',
  about: () => l10n.t('the end time, exclusive'),
};

/** Validates options that take a time. */
export function validateTimes(
  words: CommandArgs,
  names: readonly string[],
  parse = parseTimeOption,
): string | undefined {
  for (const name of names) {
    const text = stringValue(words, name);
    if (text === undefined || parse(text, Date.now()) !== undefined) continue;
    const doubt = ambiguousTimeMessage(text);
    const sentence =
      '--{0} {1} is not a time. Use 2h, 3d, 2026-03-12, 2026-03-12T03:12:07Z or seconds since 1970.';
    return doubt === undefined ? l10n.t(sentence, name, quoted(text)) : `--${name}: ${doubt}`;
  }
  return undefined;
}

/** Validates `--since` and `--until`. */
export function validateTimeRange(words: CommandArgs): string | undefined {
  const mistake = validateTimes(words, ['since', 'until']);
  if (mistake !== undefined) return mistake;
  const { from, to } = timeRangeOf(words, Date.now());
  return from < to ? undefined : l10n.t('--since has to be before --until');
}

/**
 * Intersects `--since` and `--until` with the time terms of `--where`.
 * @param since the default start, in Unix ms
 */
export function timeRangeOf(words: CommandArgs, now: number, since = allTime.from): TimeRange {
  const { from, to } = parseWhere(words, now)?.time ?? allTimes;
  const isSince = from !== -Infinity;
  // The default lookback counts from the end of the range.
  const back = Math.min(0, Math.ceil(to / 1000) - now);
  const range = optionsRange(
    words,
    now,
    isSince ? allTime.from : Math.max(allTime.from, since + back),
  );
  return {
    from: isSince ? Math.max(range.from, Math.floor(from / 1000)) : range.from,
    to: Math.min(range.to, Math.ceil(to / 1000)),
  };
}

/**
 * The range from `--since` (inclusive) to `--until` (exclusive). An end such as `04:00` or `+10m`
 * is relative to the start. A start such as `2d` names no day, so `04:00` is then the most recent
 * one.
 * @param since the default start, in Unix ms
 */
function optionsRange(words: CommandArgs, now: number, since: number): TimeRange {
  const start = stringValue(words, 'since');
  const end = stringValue(words, 'until');
  const from = start === undefined ? undefined : parseTimeOption(start, now);
  if (end === undefined) return { from: from ?? since, to: allTime.to };
  const last = parseTimeOption(end, now) ?? allTime.to;
  if (start === undefined || from === undefined) {
    // The default lookback counts from the end of the range.
    return { from: Math.max(allTime.from, since + Math.min(0, last - now)), to: last };
  }
  const to = inMs(readEnd(end, start, from * 1000, clockOfNow(now * 1000)));
  return { from, to: to ?? allTime.to };
}

/** Prints how the times were interpreted, unless the range is the whole log. */
export function printRange(words: CommandArgs, io: Pick<Io, 'complain'>, range: TimeRange): void {
  if (range.from === allTime.from && range.to === allTime.to) return;
  const local =
    words.values.local === true ? (ms: number) => localClock(ms * 1000, 3) ?? '' : undefined;
  tell(io, l10n.t('Time: {0}.', formatIsoRange(range, local)));
}

/**
 * Warns if this machine's clock differs from the service's and the range depends on it, as `2h`
 * does.
 * @param back the default lookback, in ms
 */
export function clockNotes(
  words: CommandArgs,
  { clockAhead = 0 }: Pick<LogSource, 'clockAhead'>,
  back = Infinity,
): readonly string[] {
  const [one, other] = [0, 1].map((now) =>
    timeRangeOf(words, now + 1e12, Math.max(0, now + 1e12 - back)),
  );
  const minutes = Math.round(Math.abs(clockAhead) / 60_000);
  if (minutes === 0 || (one?.from === other?.from && one?.to === other?.to)) return [];
  const skew =
    clockAhead < 0
      ? l10n.t("This machine's clock is {0} minutes ahead of CloudWatch", minutes)
      : l10n.t("This machine's clock is {0} minutes behind CloudWatch", minutes);
  return [
    l10n.t('{0}, which shifts relative times. Correct the clock, or use absolute times.', skew),
  ];
}
