/** What may have been meant by a term that matches nothing. */
import { distance as editDistance } from 'fastest-levenshtein';
import { opcodes } from '../reference/opcodes';
import { opcodeNames, wholeOpcodeName } from './opcodeInput';
import { likelyField, searchFieldOf, type SearchField } from './searchFields';
import { formatTerm } from './searchTerms';
import { outcomeValues } from './searchText';
import { hasWildcard, quoteSearchValue, type TypedValue, type TermToken } from './searchTokens';
import type { KnownValue } from './suggestions';
import { outcomeNamed, parsePastedNumber } from './valueMatching';

export interface Correction {
  /** Replaces the value. */
  readonly text: string;
  /** Whether it replaces the field too. */
  readonly isWholeTerm?: boolean;
  /** Whether it is so near that the term was hardly meant as typed. */
  readonly isSlip: boolean;
}

/** Allows one typo per this many letters. */
const lettersPerTypo = 3;
/** Longer values are not compared: the time grows with the square of the length. */
const maxValueLength = 128;

/** The words in which events are described. */
const describingWords = [
  ...new Set(
    opcodes.flatMap(
      ({ short, done, category }) =>
        `${short} ${done} ${category}`.toLowerCase().match(/[a-z]{3,}/g) ?? [],
    ),
  ),
];

/** The corrections of a value, the likeliest first. */
export function listCorrections(
  { field: name, pasted }: TermToken,
  value: TypedValue,
  values: readonly KnownValue[],
): readonly Correction[] {
  if (pasted?.label !== undefined) {
    const head = value.text.slice(0, -pasted.value.length);
    return findNearValues(pasted.value, values).map(({ known, isSlip }) => ({
      text: `${head}${known.value}`,
      isSlip,
    }));
  }
  const field = searchFieldOf(name ?? '');
  if (field !== undefined) return correctValue(field, value, values);
  if (name !== undefined) return correctField(name, value);
  // Without its quotes, a text is found in any case, and in descriptions.
  return value.isQuoted ? [{ text: value.text, isSlip: false }] : correctWord(value, values);
}

function correctField(name: string, { text, typed }: TypedValue): readonly Correction[] {
  const field = /^(?:date|day|time|timestamp|on)$/i.test(name) ? undefined : likelyField(name);
  const terms = [...(field === undefined ? [] : [`${field}:${typed}`]), text];
  return terms.map((term) => ({ text: term, isWholeTerm: true, isSlip: true }));
}

function correctValue(
  field: SearchField,
  value: TypedValue,
  values: readonly KnownValue[],
): readonly Correction[] {
  // A known command that did not occur is no misspelling of another.
  if (hasWildcard(value) || (field === 'opcode' && isKnownOpcode(value.text))) return [];
  const own = values.filter((known) => known.field === (field === 'by' ? 'user' : field));
  const near = findNearValues(value.text, own).map(({ known, isSlip }) => ({
    text: formatTerm(field, known.value).slice(field.length + 1),
    isSlip,
  }));
  const ofOtherField = values
    .filter(
      (known) => known.field !== field && known.value.toLowerCase() === value.text.toLowerCase(),
    )
    .map((known) => ({
      text: formatTerm(known.field, known.value),
      isWholeTerm: true,
      isSlip: false,
    }));
  const isWording = field === 'opcode' || field === 'what' || field === 'response';
  return [...(isWording ? listSingulars(value.text) : []), ...near, ...ofOtherField.slice(0, 1)];
}

function correctWord(value: TypedValue, values: readonly KnownValue[]): readonly Correction[] {
  const { text } = value;
  if (hasWildcard(value) || isKnownOpcode(text)) return [];
  const outcome =
    outcomeTerm(text.replace(/(?:es|s)$/i, '')) ?? outcomeTerm(text.replace(/s$/i, ''));
  const near = findNearValues(text, values).map(({ known, isSlip }) => ({
    text: formatTerm(known.field, known.value),
    isSlip,
  }));
  const words = describingWords.map((word) => ({ field: 'what' as const, value: word, count: 0 }));
  const [nearWord] = findNearValues(text, words);
  return [
    ...(outcome === undefined ? [] : [{ text: outcome, isSlip: true }]),
    ...listSingulars(text).map((one) =>
      isKnownOpcode(one.text) ? { ...one, text: `opcode:${one.text}` } : one,
    ),
    ...near,
    ...(nearWord === undefined ? [] : [{ text: nearWord.known.value, isSlip: false }]),
    // Only the raw text has times, labels of lines and punctuation.
    ...(/[^a-z_-]/i.test(text) && /\w/.test(text)
      ? [{ text: quoteSearchValue(text), isSlip: false }]
      : []),
  ];
}

function isKnownOpcode(text: string): boolean {
  return wholeOpcodeName({ text, typed: text, isQuoted: false }) !== undefined;
}

/** `is:ok` for a word such as `success`. */
export function outcomeTerm(word: string): string | undefined {
  const outcome = outcomeNamed(word);
  return outcome && `is:${outcomeValues[outcome]}`;
}

function listSingulars(word: string): readonly Correction[] {
  const lower = word.toLowerCase();
  const singulars = [lower.replace(/ies$/, 'y'), lower.replace(/s$/, ''), lower.replace(/es$/, '')];
  const text = singulars.find((one) => one !== lower && describingWords.includes(one));
  return text === undefined ? [] : [{ text, isSlip: true }];
}

/** The opcodes that any log may have, for when its own are not known. */
export function referenceValues(): readonly KnownValue[] {
  return opcodeNames.map((value) => ({ field: 'opcode', value, count: 0 }));
}

interface NearValue {
  readonly known: KnownValue;
  readonly isSlip: boolean;
}

/** The two values that are nearest to a typed one, if they are near enough. */
export function findNearValues(typed: string, values: readonly KnownValue[]): readonly NearValue[] {
  if (typed.length > maxValueLength) return [];
  const lower = typed.toLowerCase();
  const withoutDigits = (text: string): string => text.toLowerCase().replace(/\d/g, '');
  const number = parsePastedNumber(lower);
  // Neighbouring numbers are different keys, sessions or users.
  const isOtherNumber = ({ value }: KnownValue): boolean =>
    number !== undefined && (parsePastedNumber(value) ?? number) !== number;
  return values
    .filter((known) => !isOtherNumber(known))
    .map((known) => ({ known, typos: countTypos(lower, known) }))
    .filter(
      ({ typos }) =>
        Math.floor(typos) * lettersPerTypo <= lower.length && lower.length >= lettersPerTypo,
    )
    .sort((one, other) => one.typos - other.typos || other.known.count - one.known.count)
    .slice(0, 2)
    .map(({ known, typos }) => {
      // `app_01` is no misspelling of `app_02`, nor `backup_app` of `lookup_app`.
      const isSibling = typos > 0 && withoutDigits(typed) === withoutDigits(known.value);
      const maxTypos = lower.length < 12 ? 1 : 2;
      return { known, isSlip: Number.isInteger(typos) && typos <= maxTypos && !isSibling };
    });
}

/** A part of a value counts as a fraction: it was more likely meant than a name with two typos. */
function countTypos(lower: string, { field, value, handles }: KnownValue): number {
  const whole = value.toLowerCase();
  // A search may leave out `CN_` and `hsm-`, and the end of an HSM's id.
  const prefix =
    /^(?:cn_|hsm-)/.exec(field === 'opcode' || field === 'hsm' ? whole : '')?.[0] ?? '';
  const name = lower.includes(prefix.slice(0, -1)) ? whole : whole.slice(prefix.length);
  const known = field === 'hsm' && /\d/.test(lower) ? name.slice(0, lower.length) : name;
  if (known === lower) return 0;
  if (handles !== undefined && known.includes(lower)) return 0.5;
  const least = Math.abs(known.length - lower.length);
  if (least === 0 && hasSwappedLetters(lower, known)) return 1;
  const typos = least * lettersPerTypo > lower.length ? least : editDistance(lower, known);
  return typos > 1 && known.includes(lower) ? 1.5 : typos;
}

function hasSwappedLetters(one: string, other: string): boolean {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  return other === `${one.slice(0, at)}${one.charAt(at + 1)}${one.charAt(at)}${one.slice(at + 2)}`;
}
