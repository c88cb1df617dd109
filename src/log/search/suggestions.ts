import * as l10n from '@vscode/l10n';
import { printable } from '../text/printable';
import { fieldsByName, searchFieldOf, searchFields, type SearchField } from './searchFields';
import { tokenizeSearchStart, wordToken, type TermToken } from './searchTokens';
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
    : { from: caret, items: [...suggestFields(''), ...suggestOperators('', text.slice(0, caret))] };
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
      detail: known.handles ?? '',
      insert: `${term}${end}`,
      isValue: true,
    };
  });
  const fields =
    token.field === undefined
      ? [...suggestOperators(last.typed, text.slice(0, from)), ...suggestFields(typed)]
      : [];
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

/** Suggests the operators that start with a text, in capitals, and can follow what stands before it. */
function suggestOperators(typed: string, before: string): readonly Suggestion[] {
  const last = tokenizeSearchStart(before).at(-1)?.kind;
  const operators = [
    ['OR', l10n.t('either of two terms'), last === 'term' || last === 'close'],
    ['NOT', l10n.t('without the next term or (group)'), last !== 'not'],
  ] as const;
  return operators.flatMap(([label, detail, fits]) =>
    fits && label.startsWith(typed) ? { label, detail, insert: `${label} ` } : [],
  );
}

/** The filter says Succeeded where the search says `ok`. */
function isOutcome({ value }: KnownValue, typed: string): boolean {
  return outcomeNamed(value) === 'success' && 'succeeded'.startsWith(typed);
}

export interface Suggestion {
  readonly label: string;
  readonly detail: string;
  /** Replaces the text from `from` to the caret. */
  readonly insert: string;
  /** Whether it completes a term with a value of the logs. */
  readonly isValue?: boolean;
  /** Whether it replaces the whole search instead. */
  readonly replacesAll?: boolean;
}
