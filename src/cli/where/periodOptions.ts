import { sinceOption, untilOption, printPeriod } from '../cloudwatch/timeOption';
import { type CommandArgs, type Option, UnusableOption } from '../command';
import type { Io } from '../io';
import { dependsOnLog, findTypedConflict, isRecent, type Period, periodOf } from './period';
import { isGroup } from '../operands';
import type { LogTimes } from '../../log/time/timeInput';
import { withLogEnd } from '../../log/search/nothingFound';

/** These options limit the output. Earlier events are still read if they can explain later ones. */
export const periodOptions: Readonly<Record<string, Option>> = {
  since: sinceOption(),
  until: untilOption,
};

/**
 * Resolves the period against the operands and the times of their events.
 * @throws UnusableOption if it is reversed as typed
 */
export function periodIn(
  words: CommandArgs,
  io: Pick<Io, 'identify' | 'now'>,
  times?: LogTimes,
  areMoments = false,
): Period {
  const now = io.now?.() ?? Date.now();
  const log = Number.isFinite(times?.last) ? times : undefined;
  const isLive = words.words.some((word) =>
    word === '-' ? log && isRecent(log, now) : isGroup(word, words, io),
  );
  const period = periodOf(words, now, { log, areMoments, isLive });
  const { time, mistake = isLive ? findTypedConflict(words, now) : undefined } = period;
  if (mistake === undefined) return period;
  throw new UnusableOption(withLogEnd(mistake.replace(/\.?$/, '.'), time, log?.last ?? NaN));
}

/** Like `resolvePeriod`, and prints how options and relative terms were understood. */
export function toldPeriod(words: CommandArgs, io: Io, times?: LogTimes): Period {
  const period = periodIn(words, io, times);
  if (period.given !== undefined || dependsOnLog(words)) printPeriod(words, io, period.time);
  return period;
}
