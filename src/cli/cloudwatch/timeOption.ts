import * as l10n from '@vscode/l10n';
import type { CommandArgs, Option } from '../command';
import { tell, type Io } from '../io';
import { localClock } from '../localClock';
import type { LogSource } from '../../sources/logSource';
import { allTime, type TimeRange, searchedRange, inUsecs } from '../../sources/timeRange';
import { periodOf } from '../where/period';
import { isoMicroseconds } from '../../log/time/moments';
import type { SearchedTime } from '../../log/search/searchTimes';

/** @param usual the default to show in the help, such as `1d` */
export function sinceOption(usual?: () => string): Option {
  const about = (): string =>
    l10n.t(
      'the start time: 2h or 3d before now, 23:50, 2026-03-12, 2026-03-12T03:12:07Z, seconds since 1970; UTC unless an offset is given',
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

/** Validates the times of a command that counts them all from now. */
export function validateTimeRange(words: CommandArgs): string | undefined {
  const { mistake, conflict } = periodOf(words, Date.now());
  return mistake ?? conflict;
}

/**
 * The period as a range to ask CloudWatch for.
 * @param since the default start, in Unix ms. It moves back with an end in the past.
 * @param waits whether an end such as `17:00` means the next one after the default start, as for `tail`
 */
export function timeRangeOf(
  words: CommandArgs,
  now: number,
  since = allTime.from,
  waits = false,
): TimeRange {
  const { time } = periodOf(words, now);
  if (time.from !== -Infinity) return searchedRange(time);
  const { to } = searchedRange(waits ? periodOf(words, now, { start: since * 1000 }).time : time);
  return { from: Math.max(allTime.from, since + Math.min(0, to - now)), to };
}

/** Prints how the times were interpreted, unless the range is the whole log. */
export function printRange(words: CommandArgs, io: Pick<Io, 'complain'>, range: TimeRange): void {
  if (range.from !== allTime.from || range.to !== allTime.to)
    printPeriod(words, io, inUsecs(range));
}

export function printPeriod(
  words: CommandArgs,
  io: Pick<Io, 'complain'>,
  { from, to }: SearchedTime,
): void {
  const clock = words.values.local === true ? localClock : isoMicroseconds;
  const shown = (usecs: number): string => clock(usecs)?.replace(/(\.\d{3})000/, '$1') ?? '';
  const start = from > 0 ? shown(from) : l10n.t('the start');
  tell(io, l10n.t('Time: {0} to {1}.', start, to < Infinity ? shown(to) : l10n.t('the end')));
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
