import * as l10n from '@vscode/l10n';
import { parseSearch } from '../../audit/search/parseSearch';
import { isEmptySearch, type Search } from '../../audit/search/search';
import { clockOfNow } from '../../audit/search/searchTimes';
import { type CommandArgs, type Option, stringValue } from '../command';

/**
 * Parses `--where`, if given, with times relative to now.
 * @param now Unix ms
 */
export function parseWhere(words: CommandArgs, now: number): Search | undefined {
  const text = stringValue(words, 'where');
  return text === undefined ? undefined : parseSearch(text, clockOfNow(now * 1000));
}

export const whereOption: Option = {
  value: 'SEARCH',
  about: () =>
    l10n.t(
      'only events that match: words, "exact text", user:, by:, key:, is:failed, what:, hsm:, opcode:, response:, since:, until:; - excludes',
    ),
  selects: true,
  validate(text) {
    const search = parseSearch(text, clockOfNow(Date.now() * 1000));
    const fault = search.faults.find(({ isLeftOut }) => isLeftOut);
    if (fault !== undefined) return l10n.t('is not understood: {0}', fault.sentence);
    return isEmptySearch(search) ? l10n.t('needs something to search for') : undefined;
  },
};
