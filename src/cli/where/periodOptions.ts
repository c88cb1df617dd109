import type { SearchedTime } from '../../log/search/searchTimes';
import { printRange, sinceOption, timeRangeOf, untilOption } from '../cloudwatch/timeOption';
import type { CommandArgs, Option } from '../command';
import type { Io } from '../io';

/** They choose what is shown. Earlier events are still read if they can explain later ones. */
export const periodOptions: Readonly<Record<string, Option>> = {
  since: sinceOption(),
  until: untilOption,
};

/** The time of `--since` and `--until`, which it prints; undefined without them. */
export function givenPeriod(
  words: CommandArgs,
  io: Pick<Io, 'complain' | 'now'>,
): SearchedTime | undefined {
  const { since, until } = words.values;
  if (since === undefined && until === undefined) return undefined;
  const range = timeRangeOf({ words: [], values: { since, until } }, io.now?.() ?? Date.now());
  printRange(words, io, range);
  return {
    from: since === undefined ? -Infinity : range.from * 1000,
    to: until === undefined ? Infinity : range.to * 1000,
  };
}
