import * as l10n from '@vscode/l10n';
import { parseSearch } from '../../log/search/parseSearch';
import { isEmptySearch, type Search } from '../../log/search/search';
import { fieldsByName, searchFields } from '../../log/search/searchFields';
import { clockOfNow, type SearchClock } from '../../log/search/searchTimes';
import type { LogTimes } from '../../log/time/timeInput';
import { type CommandArgs, type Option, stringValue } from '../command';
import { tell, type Io } from '../io';

/**
 * Parses `--where`, if given, with times relative to now.
 * @param now Unix ms
 */
export function parseWhere(words: CommandArgs, now: number): Search | undefined {
  const text = stringValue(words, 'where');
  return text === undefined ? undefined : parseSearch(text, clockOfNow(now * 1000));
}

/** The reference for relative times: the end of the logs, or now if they have no times. */
export function clockOfLogs(times: LogTimes | undefined, now = Date.now() * 1000): SearchClock {
  if (times === undefined || !Number.isFinite(times.last)) return clockOfNow(now);
  return { now, near: times.last, first: times.first, last: times.last };
}

/** Parses `--where`, if given, for logs that have been read, and prints its faults. */
export function whereInLogs(
  words: CommandArgs,
  times: LogTimes,
  io: Pick<Io, 'complain'>,
): Search | undefined {
  const text = stringValue(words, 'where');
  if (text === undefined) return undefined;
  const search = parseSearch(text, clockOfLogs(times));
  tell(io, ...search.faults.map(({ sentence }) => sentence));
  return search;
}

export const whereOption: Option = {
  value: 'SEARCH',
  about: () =>
    l10n.t(
      'only events that match: words, "exact text", user:, who:, key:, outcome:failed, what:, hsm:, opcode:, response:, since:, until:; * matches any characters, - excludes',
    ),
  prefixes: () =>
    Object.fromEntries(
      [...fieldsByName].map(([name, field]) => [`${name}:`, searchFields[field]()]),
    ),
  selects: true,
  validate(text) {
    const search = parseSearch(text, clockOfNow(Date.now() * 1000));
    const fault = search.faults.find(({ isLeftOut }) => isLeftOut);
    if (fault !== undefined) return l10n.t('is not understood: {0}', fault.sentence);
    return isEmptySearch(search) ? l10n.t('needs something to search for') : undefined;
  },
};
