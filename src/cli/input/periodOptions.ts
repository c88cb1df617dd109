import { sinceOption, untilOption, printPeriod } from '../options/timeOption';
import { type CommandArgs, type CliOption, UnusableOption } from '../command';
import type { Io } from '../io';
import {
  dependsOnLog,
  findTypedConflict,
  isRecent,
  type ParsedPeriod,
  parsePeriodArgs,
} from '../options/period';
import { isGroupOperand } from './operands';
import type { LogTimes } from '../../log/time/timeInput';
import { withLogEnd } from '../../log/search/noMatchExplainer';

/** These options limit the output. Earlier events are still read if they can explain later ones. */
export const periodOptions: Readonly<Record<string, CliOption>> = {
  since: sinceOption(),
  until: untilOption,
};

/**
 * Resolves the period against the operands and the times of their events.
 * @throws UnusableOption if it is reversed as typed
 */
export function resolvePeriod(
  args: CommandArgs,
  io: Pick<Io, 'identify' | 'nowMs'>,
  times?: LogTimes,
  areMoments = false,
): ParsedPeriod {
  const now = io.nowMs?.() ?? Date.now();
  const log = Number.isFinite(times?.lastUsecs) ? times : undefined;
  const isLive = args.operands.some((word) =>
    word === '-' ? log && isRecent(log, now) : isGroupOperand(word, args, io),
  );
  const period = parsePeriodArgs(args, now, { log, areMoments, isLive });
  const { time, mistake = isLive ? findTypedConflict(args, now) : undefined } = period;
  if (mistake === undefined) return period;
  throw new UnusableOption(withLogEnd(mistake.replace(/\.?$/, '.'), time, log?.lastUsecs ?? NaN));
}

/** Like `resolvePeriod`, and prints how options and relative terms were understood. */
export function resolveAndPrintPeriod(args: CommandArgs, io: Io, times?: LogTimes): ParsedPeriod {
  const period = resolvePeriod(args, io, times);
  if (period.given !== undefined || dependsOnLog(args)) printPeriod(args, io, period.time);
  return period;
}
