import { opcodeNames } from './opcodeInput';
import { userKey } from '../table/sender';
import { unprintable } from '../text/printable';
import { searchFieldOf, type SearchField } from './searchFields';
import {
  hasWildcard,
  quoteSearchValue,
  tokenizeSearch,
  type SearchToken,
  type TypedValue,
} from './searchTokens';
import { outcomeNamed } from './valueMatching';

/** Whether a search requires a term, excludes it or does not have it. */
export type TermState = 'only' | 'not' | 'none';

/** A value that needs no quotes. */
const plainValue = /^[^\s,*"“”]+$/;
/** Whether a name is a full HSM id. */
function isWholeHsm(name: string): boolean {
  return /^hsm-[0-9a-z]{11}$/.test(name);
}

/** The term that matches a value exactly, quoted if needed: `user:payments_app`, `user:"a b"`. */
export function formatTerm(field: SearchField | 'text', value: string | bigint | number): string {
  const text = String(value);
  if (field === 'text') return quoteSearchValue(text);
  const isPlain =
    plainValue.test(text) &&
    !text.startsWith('//') && // `user://x` is read as an address
    text.search(unprintable) < 0 &&
    (field !== 'hsm' || isWholeHsm(text)) &&
    (field !== 'opcode' || opcodeNames.includes(text));
  return `${field}:${isPlain ? text : quoteSearchValue(text)}`;
}

/**
 * Adds, excludes or removes a term. `only` replaces the field's other values, so clicking users in
 * turn shows each one.
 */
export function withTerm(search: string, term: string, state: TermState): string {
  const [asked] = tokenizeSearch(term);
  if (asked === undefined) return search;
  const kept: string[] = [];
  let isPlaced = state === 'none';
  const written = state === 'not' ? `-${term}` : term;
  for (const token of tokenizeSearch(search)) {
    const left = token.values.filter((value) => !isSame(token, value, asked));
    const isReplaced =
      state === 'only' && !token.isNot && asked.field !== undefined && isSameField(token, asked);
    if (left.length === token.values.length && !isReplaced) {
      kept.push(search.slice(token.from, token.to));
    } else if (!isReplaced && left.length > 0) {
      const values = left.map(({ typed }) => typed).join(',');
      kept.push(`${token.isNot ? '-' : ''}${token.field ?? ''}:${values}`);
    } else if (!isPlaced && token.isNot === (state === 'not')) {
      kept.push(written);
      isPlaced = true;
    }
  }
  if (!isPlaced) kept.push(written);
  return kept.join(' ');
}

/** The search term for the events of an incident, or for the lines of a client's failure. */
export function incidentTerm(id: string): string {
  return `incident:${id}`;
}

export function findTermState(search: string, term: string): TermState {
  const [asked] = tokenizeSearch(term);
  if (asked === undefined) return 'none';
  const found = tokenizeSearch(search).find((token) =>
    token.values.some((value) => isSame(token, value, asked)),
  );
  return found === undefined ? 'none' : found.isNot ? 'not' : 'only';
}

function isSame(token: SearchToken, value: TypedValue, asked: SearchToken): boolean {
  const [other] = asked.values;
  if (other === undefined || !isSameField(token, asked)) return false;
  // Quoted text and a bare word are different terms.
  if (asked.field === undefined)
    return value.text === other.text && value.isQuoted === other.isQuoted;
  const field = searchFieldOf(asked.field);
  return (
    hasWildcard(value) === hasWildcard(other) &&
    normaliseValue(field, value.text) === normaliseValue(field, other.text)
  );
}

/** Equal for the ways to write a value, so that `outcome:Succeeded` marks the filter `is:ok`. */
function normaliseValue(field: SearchField | undefined, text: string): string {
  switch (field) {
    case 'is':
      return outcomeNamed(text) ?? text;
    case 'user':
    case 'by':
      return userKey(text);
    case 'what':
      return text.toLowerCase();
    default:
      return text;
  }
}

function isSameField({ field }: SearchToken, { field: other }: SearchToken): boolean {
  if (field === undefined || other === undefined) return field === other;
  return (searchFieldOf(field) ?? field) === (searchFieldOf(other) ?? other);
}
