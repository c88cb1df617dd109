/** Recognises what people copy from a log into a search: a line of an event, or a time with its date. */
import { matchAt } from '../text/matchAt';
import { fieldLabels, labelPattern, type FieldLabel, type ValueForm } from '../syntax/labels';
import { isMonthName } from '../time/calendarNames';
import { searchFieldOf } from './searchFields';

export interface PastedText {
  /** Undefined for a time. */
  readonly label: FieldLabel | undefined;
  readonly value: string;
  /** The offset after it. */
  readonly to: number;
}

const month = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}';
const date = String.raw`\d{4}-\d\d-\d\d|\d\d/\d\d/\d\d|(?:[a-z]{3,6}day, )?(?:\d\d? ${month}|${month} \d\d?)(?:,? 20\d\d)?`;
const zone = String.raw`Z|[+-]\d\d:?\d\d| UTC(?:[+-]\d\d?(?::\d\d)?)?`;
const timeOfDay = String.raw`(?:T|,?[ \t]+| at )\d\d:\d\d(?::\d\d(?:[.,]\d{1,9})?)?(?:${zone})?`;
const time = String.raw`(?:${date})(?:${timeOfDay})?(?:, usecs:\d+)?|usecs:\d+|\d{4}-\d\d(?:-\d\dT\d\dZ?)?|\d{8}T\d{6}Z?`;
const word = String.raw`[^\s|()"“”]+`;

const toPattern = (source: string): RegExp =>
  new RegExp(String.raw`(?:${source})(?=$|[\s|)]|&&)`, 'iy');

/** A value ends where the HSM would end it, so that other terms can follow. */
const valuePatterns: Readonly<Record<ValueForm, RegExp>> = {
  time: toPattern(time),
  named: toPattern(String.raw`${word}(?: ?\((?:0x[\da-f]+|\d+)\))?`),
  response: toPattern(String.raw`\w+ ?: ?HSM (?:Return|Error) ?: ?${word}|${word}`),
  hex: toPattern(word),
  decimal: toPattern(word),
  text: toPattern(word),
};

const labelled = new RegExp(String.raw`(${labelPattern(fieldLabels)})(\s*):\s*`, 'iy');
const labels = new Map(fieldLabels.map((label) => [label.text.toLowerCase(), label]));

const monthWord = new RegExp(String.raw`\b${month}`, 'i');

/** `mark 13` and `2 decrypt` only begin like a month. */
function hasFalseMonth(time: string): boolean {
  const word = monthWord.exec(time)?.[0] ?? '';
  return word.length > 3 && word.toLowerCase() !== 'sept' && !isMonthName(word);
}

/** The pasted text that begins at an offset, if any. */
export function readPastedText(text: string, from: number): PastedText | undefined {
  const [head = '', name = '', gap] = matchAt(labelled, text, from) ?? [];
  const label = labels.get(name.toLowerCase());
  const pattern = valuePatterns[label?.form ?? 'time'];
  const value = matchAt(pattern, text, from + head.length)?.[0];
  if (value === undefined || (pattern === valuePatterns.time && hasFalseMonth(value)))
    return undefined;
  // `opcode:login` and `response: 163` are fields of the search.
  const isField = gap === '' && searchFieldOf(name) !== undefined;
  if (isField && (head.endsWith(':') || !value.includes(' '))) return undefined;
  return { label: label?.id === 'time' ? undefined : label, value, to: pattern.lastIndex };
}
