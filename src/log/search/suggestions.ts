import { editDistance } from '../text/editDistance';
import { printable } from '../text/printable';
import { formatEventCount } from '../text/quantities';
import type { Search, TermCondition } from './search';
import { fieldsByName, searchFieldOf, searchFields, type SearchField } from './searchFields';
import { hasWildcard, tokenizeSearchStart, wordToken, type TermToken } from './searchTokens';
import { formatTerm } from './searchTerms';
import { fragmentTest, outcomeNamed, wordValue } from './valueMatching';

/** A value that occurs in the logs. */
export interface KnownValue {
  readonly field: SearchField;
  /** As printed. Untrusted. */
  readonly value: string;
  readonly count: number;
  /** For a label: the handles of its keys, for people. */
  readonly handles?: string;
}

export interface Suggestions {
  /** A suggestion replaces the text from this offset to the caret. */
  readonly from: number;
  readonly items: readonly Suggestion[];
}

const maxSuggestions = 8;
const usualTimes = ['1h', '24h', '7d', '30d'];

/**
 * Completes the word before the caret: fields that start with it, then values that contain it, most
 * frequent first.
 */
export function suggestCompletions(
  text: string,
  caret: number,
  values: readonly KnownValue[],
): Suggestions {
  const token = tokenizeSearchStart(text.slice(0, caret)).at(-1);
  const isWord = token?.to === caret && /\w/.test(text.charAt(caret - 1));
  // `or` and `not` may be the start of a name.
  if (isWord && token.kind !== 'term') return completeTerm(wordToken(text, token), text, values);
  return token?.kind === 'term' && token.to === caret
    ? completeTerm(token, text, values)
    : { from: caret, items: suggestFields('') };
}

function completeTerm(token: TermToken, text: string, values: readonly KnownValue[]): Suggestions {
  const { from, to } = token;
  const end = /^[\s)]/.test(text.slice(to)) ? '' : ' ';
  const isNext = /[,|]/.test(text.charAt(to - 1)) && token.isOpen !== true;
  const last = (isNext ? undefined : token.values.at(-1)) ?? { ...wordValue(''), typed: '' };
  const typed = last.text.toLowerCase();
  const field = token.field === undefined ? undefined : searchFieldOf(token.field);
  if (field === 'since' || field === 'until') {
    const items = usualTimes
      .filter((time) => time.startsWith(typed))
      .map((time) => ({ label: `${field}:${time}`, detail: '', insert: `${field}:${time}${end}` }));
    return { from, items };
  }
  const contains = fragmentTest(last);
  const fitting = values
    .filter((known) => field === undefined || known.field === field)
    .filter((known) => contains(known.value) || (field === 'is' && isOutcome(known, typed)))
    .sort((one, other) => other.count - one.count);
  const items = fitting.slice(0, maxSuggestions).map((known) => {
    const whole = formatTerm(known.field, known.value);
    // Keeps what stands before the value: `who:` does not turn into `by:`, and a list stays.
    const head = text.slice(from, to - last.typed.length);
    const term = field === undefined ? whole : `${head}${whole.slice(known.field.length + 1)}`;
    return {
      label: printable(term, 80),
      detail: [known.handles ?? [], formatEventCount(known.count)].flat().join(' · '),
      insert: `${term}${end}`,
    };
  });
  const fields = token.field === undefined ? suggestFields(typed) : [];
  return { from, items: [...fields, ...items].slice(0, maxSuggestions) };
}

/** Suggests the fields that start with a text. An alias suggests its field: `who` gives `by:`. */
function suggestFields(typed: string): readonly Suggestion[] {
  const fields = [...fieldsByName].flatMap(([name, field]) =>
    name.startsWith(typed) ? field : [],
  );
  return [...new Set(fields)].map((field) => ({
    label: `${field}:`,
    detail: searchFields[field](),
    insert: `${field}:`,
  }));
}

/** The filter says Succeeded where the search says `ok`. */
function isOutcome({ value }: KnownValue, typed: string): boolean {
  return outcomeNamed(value) === 'success' && 'succeeded'.startsWith(typed);
}

/** A term that matches nothing, and the closest known value. */
export interface Correction {
  readonly typed: string;
  readonly known: KnownValue;
  /** The corrected search. */
  readonly search: string;
}

/** The text of a correction. A label keeps its `key:`, because a bare word does not find it. */
export function formatCorrection({ known: { field, value, handles } }: Correction): string {
  return printable(handles === undefined ? value : formatTerm(field, value), 64);
}

/** Allows one typo per this many letters. */
const lettersPerTypo = 3;

/** Corrects the first term that matches no known value but is close to one. */
export function findCorrection(
  search: Search,
  values: readonly KnownValue[],
): Correction | undefined {
  for (const { isNot, wanted, from, to } of search.terms) {
    const typed = typedIn(wanted);
    if (isNot || typed === undefined) continue;
    const lower = typed.toLowerCase();
    const ofField = values.filter(
      ({ field }) =>
        wanted.kind === 'word' ||
        field === wanted.kind ||
        (wanted.kind === 'by' && field === 'user'),
    );
    const isThere = ofField.some(({ value, handles }) =>
      wanted.kind === 'word' ? !handles && value.toLowerCase().includes(lower) : value === typed,
    );
    if (isThere) continue;
    const rated = ofField
      .map((known) => ({ known, letters: countTypos(lower, known) }))
      .filter(({ letters }) => letters * lettersPerTypo <= lower.length)
      .sort((one, other) => one.letters - other.letters || other.known.count - one.known.count);
    const [nearest] = rated;
    if (nearest === undefined) continue;
    const { known } = nearest;
    const { text } = search;
    const term = formatTerm(wanted.kind === 'by' ? 'by' : known.field, known.value);
    return { typed, known, search: `${text.slice(0, from)}${term}${text.slice(to)}` };
  }
  return undefined;
}

/** A part of a label counts as half a typo: it was more likely meant than another label. */
function countTypos(lower: string, { value, handles }: KnownValue): number {
  const known = value.toLowerCase();
  if (handles !== undefined && known !== lower && known.includes(lower)) return 0.5;
  const least = Math.abs(known.length - lower.length);
  return least * lettersPerTypo > lower.length ? least : editDistance(lower, known);
}

/** Undefined for a value with a wildcard, which is not a misspelt name. */
function typedIn(wanted: TermCondition): string | undefined {
  switch (wanted.kind) {
    case 'word':
      return hasWildcard(wordValue(wanted.word)) ? undefined : wanted.word;
    case 'user':
    case 'by':
    case 'hsm':
    case 'what':
    case 'opcode':
      return wanted.values.some(hasWildcard) ? undefined : wanted.values[0]?.text;
    case 'key': {
      const [label] = wanted.labelled?.length === 0 ? (wanted.labels ?? []) : [];
      return label === undefined || hasWildcard(label) ? undefined : label.text;
    }
    default:
      return undefined;
  }
}

export interface Suggestion {
  readonly label: string;
  readonly detail: string;
  /** Replaces the text from `from` to the caret. */
  readonly insert: string;
  /** Whether it replaces the whole search instead. */
  readonly replacesAll?: boolean;
}
