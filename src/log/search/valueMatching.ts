import { categoryOf } from '../event/category';
import type { FormerNames } from './formerNames';
import type { Outcome } from '../event/outcome';
import { userKey } from '../table/sender';
import { groupBy } from '../collections/maps';
import { opcodeByCode } from '../reference/opcodes';
import type { ShapeFacts } from '../scan/shape';
import { normaliseOpcode, opcodeNames } from './opcodeInput';
import { parseDecimal, parseHex } from '../syntax/values';
import { escapePattern, wildcardTest, type TextTest } from '../text/wildcard';
import type { TermCondition, TextCondition } from './search';
import { hasWildcard, type TypedValue } from './searchTokens';
import { operationTexts, responseTexts } from './searchableTexts';
import type { LabelledKey } from '../event/keyLabel';
import type { ExactNumber } from '../text/exactNumber';
import { labelPattern, type FieldLabel } from '../syntax/labels';

/** Compares the values typed in a search with those of events. */

/** Parses a hex or decimal number. */
export function parseTypedNumber(text: string): bigint | undefined {
  return parseHex(text.toLowerCase()) ?? parseDecimal(text);
}

/** Parses a number that may be pasted with its punctuation: `(0xd)`. */
export function parsePastedNumber(word: string): bigint | undefined {
  return parseTypedNumber(word.replace(/^[([]|[)\],;]+$/g, ''));
}

const outcomes: ReadonlyMap<string, Outcome> = new Map([
  ['failed', 'failure'],
  ['failure', 'failure'],
  ['error', 'failure'],
  ['ok', 'success'],
  ['succeeded', 'success'],
  ['success', 'success'],
  ['unknown', 'unknown'],
]);

/** The outcome that a value of `is:` names. */
export function outcomeNamed(word: string): Outcome | undefined {
  return outcomes.get(word.toLowerCase());
}

type Value = Pick<TypedValue, 'text' | 'isQuoted'>;

const lowerCase = (text: string): string => text.toLowerCase();

/** The text between a value's wildcards. */
export function splitAtWildcards(value: Value): readonly string[] {
  return hasWildcard(value) ? value.text.split('*') : [value.text];
}

/**
 * Matches a whole name against any of the values. Without quotes, `*` stands for any characters.
 * @param fold makes the spellings of a name equal; by default, case is ignored
 */
export function wholeNameTest(values: readonly Value[], fold = lowerCase): TextTest {
  const tests = values.map((value) => wildcardTest(splitAtWildcards(value).map(fold)));
  return (name) => tests.some((test) => test(fold(name)));
}

/** Matches the values of `user:` or `by:`. */
export function userTest(values: readonly Value[]): TextTest {
  return wholeNameTest(values, userKey);
}

/** Tests whether a handle means one of the keys at a time, Unix µs. */
export function labelledTest(
  keys: readonly LabelledKey[],
): (handle: ExactNumber, timeUsecs: number) => boolean {
  const byHandle = groupBy(keys, ({ handle }) => handle);
  return (handle, time) =>
    byHandle.get(handle)?.some(({ from, to }) => from <= time && time < to) === true;
}

const apostrophe = /['‘’]/;

export function hasApostrophe(text: string): boolean {
  return apostrophe.test(text);
}

/** Matches any part of a text, ignoring case and the shape of apostrophes. */
export function fragmentTest(value: Value): TextTest {
  const fold = hasApostrophe(value.text)
    ? (text: string) => text.toLowerCase().replace(/[‘’]/g, "'")
    : lowerCase;
  const test = wildcardTest(['', ...splitAtWildcards(value).map(fold), '']);
  return (text) => test(fold(text));
}

/** The parts of a quoted text that every match has verbatim. */
export function verbatimParts(text: string): readonly string[] {
  return text.split(/[ \t\u00a0'‘’]+/).filter((part) => part !== '');
}

const foldBlanks = (text: string): string =>
  text.replace(/[ \t\u00a0]{2,}|[\t\u00a0]/g, ' ').replace(/[‘’]/g, "'");

/** Tests the raw text of an event or a client line. */
export function rawTextTest({ text, label }: TextCondition): TextTest {
  if (label !== undefined) return lineTest(label, text);
  if (verbatimParts(text)[0] === text) return (raw) => raw.includes(text);
  const folded = foldBlanks(text);
  if (folded.length > maxPatternLength) return (raw) => foldBlanks(raw).includes(folded);
  // A run of blanks at the start needs only its last one, which keeps the time linear.
  const source = escapePattern(folded)
    .replace(/ /g, (_, at: number) =>
      at === 0 ? String.raw`[ \t\u00a0]` : String.raw`[ \t\u00a0]+`,
    )
    .replaceAll("'", "['‘’]");
  const pattern = new RegExp(source);
  return (raw) => pattern.test(raw);
}

/** Tests for a line with a whole value. The number after a name may be left out. */
function lineTest(label: FieldLabel, value: string): TextTest {
  const name = labelPattern([label], String.raw`\s+`);
  const escaped = escapePattern(value.slice(0, maxPatternLength));
  const end = label.form === 'text' ? String.raw`[ \t\r]*$` : String.raw`(?![^\s(,])`;
  const start = String.raw`(?<!\S|Target )`;
  const line = new RegExp(String.raw`${start}(?:${name})[ \t]*:[ \t]*${escaped}${end}`, 'im');
  return (raw) => line.test(raw);
}

/** Longer than any value that an HSM prints, and short enough for a regular expression. */
const maxPatternLength = 1024;

/** A bare word as a value. Asterisks alone stand for themselves: client logs mask text with them. */
export function wordValue(word: string): Value {
  return { text: word, isQuoted: !/[^*]/.test(word) };
}

/** Whether a value of `hsm:` may be a guessed name, which has a partition, a file name or a bracket. */
export function mayBeGuessedName({ text }: Value): boolean {
  return /0x|[./\\\]]/i.test(text);
}

/** Matches an HSM by its name, or by one that was guessed for it in an earlier version. */
export function hsmTest(values: readonly Value[], formerNames?: FormerNames): TextTest {
  const guessed = values.filter(mayBeGuessedName);
  const [isNamed, wasNamed] = [hsmNameTest(values), hsmNameTest(guessed)];
  if (guessed.length === 0 || formerNames === undefined) return isNamed;
  return (hsm) => isNamed(hsm) || formerNames.matches(hsm, JSON.stringify(guessed), wasNamed);
}

/** Matches an HSM name: exactly if quoted, otherwise by its start, with or without `hsm-`. */
function hsmNameTest(values: readonly Value[]): TextTest {
  const exact = values.flatMap(({ text, isQuoted }) => (isQuoted ? text : []));
  const startsWith = wholeNameTest(
    values.flatMap(({ text, isQuoted }) =>
      isQuoted ? [] : [`${text}*`, `hsm-${text}*`].map((start) => ({ text: start, isQuoted })),
    ),
  );
  return (stream) => exact.includes(stream) || startsWith(stream);
}

const categories: ReadonlySet<string | undefined> = new Set(opcodeNames.map(categoryOf));

/** Matches a category by its full name, otherwise any part of the operation's wording. */
export function matchesCategory(facts: ShapeFacts, value: Value): boolean {
  const typed = value.text.toLowerCase();
  if (categories.has(typed)) return categoryOf(facts.opcode ?? '') === typed;
  return operationTexts(facts).some(fragmentTest(value));
}

/**
 * Matches an opcode by number or printed name. Unquoted, a short name or a fragment also matches.
 */
export function matchesOpcode(
  { opcode, opcodeCode }: ShapeFacts,
  { numbers, values }: Extract<TermCondition, { kind: 'opcode' | 'response' }>,
): boolean {
  const isNumber = (number: bigint): boolean =>
    opcodeCode === undefined
      ? opcode !== undefined && opcodeByCode(number)?.name === opcode
      : opcodeCode === number;
  return numbers.some(isNumber) || values.some((value) => isNamed(opcode, value));
}

function isNamed(opcode: string | undefined, value: Value): boolean {
  const { text, isQuoted } = value;
  if (opcode === undefined || isQuoted || opcode === text) return opcode === text;
  if (hasWildcard(value)) return [opcode, opcode.replace(/^CN_/, '')].some(wholeNameTest([value]));
  const name = normaliseOpcode(text);
  return opcodeNames.includes(name) ? opcode === name : fragmentTest(value)(opcode);
}

export function matchesResponse(facts: ShapeFacts, value: Value): boolean {
  const { responseText } = facts;
  return (
    responseText !== undefined && [responseText, ...responseTexts(facts)].some(fragmentTest(value))
  );
}
