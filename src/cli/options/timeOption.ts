import * as l10n from '@vscode/l10n';
import { minuteMs, type MsRange, msToUsecs, type UsecsRange } from '../../log/time/units';
import type { CommandArgs, CliOption } from '../command';
import { printNote, type Io } from '../io';
import { formatLocalIso } from '../terminal/localTime';
import type { LogSource } from '../../sources/model/logSource';
import { allTime, toMsRange, toUsecsRange } from '../../sources/model/timeRange';
import { parsePeriodArgs } from './period';
import { isoMicroseconds } from '../../log/time/moments';

/** @param usual the default to show in the help, such as `1d` */
export function sinceOption(usual?: () => string): CliOption {
  const about = (): string =>
    l10n.t(
      'the start time: 2h or 3d before now, 23:50, 2026-03-12, 2026-03-12T03:12:07Z, seconds since 1970; UTC unless an offset is given',
    );
  return {
    value: 'TIME',
    about: () => (usual === undefined ? about() : l10n.t('{0} (default: {1})', about(), usual())),
  };
}

export const untilOption: CliOption = {
  value: 'TIME',
  about: () => l10n.t('the end time, exclusive'),
};

/** Validates the times of a command that counts them all from now. */
export function validateTimeRange(args: CommandArgs): string | undefined {
  const { mistake, conflict } = parsePeriodArgs(args, Date.now());
  return mistake ?? conflict;
}

/**
 * The period as a range to ask CloudWatch for.
 * @param sinceMs the default start, in Unix ms. It moves back with an end in the past.
 * @param waits whether an end such as `17:00` means the next one after the default start, as for `tail`
 */
export function resolveFetchRange(
  args: CommandArgs,
  nowMs: number,
  sinceMs = allTime.from,
  waits = false,
): MsRange {
  const { time } = parsePeriodArgs(args, nowMs);
  if (time.from !== -Infinity) return toMsRange(time);
  const { to } = toMsRange(
    waits ? parsePeriodArgs(args, nowMs, { startUsecs: msToUsecs(sinceMs) }).time : time,
  );
  return { from: Math.max(allTime.from, sinceMs + Math.min(0, to - nowMs)), to };
}

/** Prints how the times were interpreted, unless the range is the whole log. */
export function printRange(args: CommandArgs, io: Pick<Io, 'complain'>, range: MsRange): void {
  if (range.from !== allTime.from || range.to !== allTime.to)
    printPeriod(args, io, toUsecsRange(range));
}

export function printPeriod(
  args: CommandArgs,
  io: Pick<Io, 'complain'>,
  { from, to }: UsecsRange,
): void {
  const clock = args.values.local === true ? formatLocalIso : isoMicroseconds;
  const formatTime = (usecs: number): string => clock(usecs)?.replace(/(\.\d{3})000/, '$1') ?? '';
  const start = from > 0 ? formatTime(from) : l10n.t('the start');
  printNote(
    io,
    l10n.t('Time: {0} to {1}.', start, to < Infinity ? formatTime(to) : l10n.t('the end')),
  );
}

/**
 * Warns if this machine's clock differs from the service's and the range depends on it, as `2h`
 * does.
 * @param back the default lookback, in ms
 */
export function clockSkewNotes(
  args: CommandArgs,
  { clockAhead = 0 }: Pick<LogSource, 'clockAhead'>,
  back = Infinity,
): readonly string[] {
  const [one, other] = [0, 1].map((now) =>
    resolveFetchRange(args, now + 1e12, Math.max(0, now + 1e12 - back)),
  );
  const minutes = Math.round(Math.abs(clockAhead) / minuteMs);
  if (minutes === 0 || (one?.from === other?.from && one?.to === other?.to)) return [];
  const skew =
    clockAhead < 0
      ? l10n.t("This machine's clock is {0} minutes ahead of CloudWatch", minutes)
      : l10n.t("This machine's clock is {0} minutes behind CloudWatch", minutes);
  return [
    l10n.t('{0}, which shifts relative times. Correct the clock, or use absolute times.', skew),
  ];
}
