import { msToUsecs } from '../time/units';
import { parseSearch } from './parseSearch';
import { namedField } from './searchFields';
import { clockOfNow } from './searchTimes';
import { quoteSearchValue } from './searchTokens';

/** Text in quotes, which stays as it is, or the start of a comparison such as `-user = 'a b'`. */
const comparison = /["“”](?:\\.|[^"“”])*["“”]?|(?<!\S)(-?)([a-z]+) *(!=|==?) *(?:'([^']*)')?/gi;

/**
 * Rewrites `opcode=X` as `opcode:X`. This is only ever offered, because a client log may well
 * contain such a word.
 * @returns undefined if there is nothing to rewrite, or the result would not work
 */
export function suggestColonSyntax(text: string): string | undefined {
  const rewrite = (typed: string, minus = '', name = '', sign = '', value?: string): string => {
    const field = namedField(name);
    if (field === undefined) return typed;
    const isNot = (minus === '-') !== (sign === '!=');
    return `${isNot ? '-' : ''}${field}:${value === undefined ? '' : quoteSearchValue(value)}`;
  };
  const meant = text.replace(comparison, rewrite);
  if (meant === text) return undefined;
  // Only the syntax is checked, so any reference time will do.
  const { faults } = parseSearch(meant, clockOfNow(msToUsecs(Date.UTC(2100, 0))));
  return faults.some(({ isLeftOut, isReversed }) => isLeftOut && !isReversed) ? undefined : meant;
}
