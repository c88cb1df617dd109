/** What a single term of a search means. */
import * as l10n from '@vscode/l10n';
import type { FieldLabel } from '../syntax/labels';
import { parseHex } from '../syntax/values';
import { quoted } from '../text/printable';
import type { PastedText } from './pastedText';
import { termOf, type TermCondition } from './search';
import type { SearchField } from './searchFields';
import { parsePastedPeriod, type SearchClock } from './searchTimes';
import type { TermToken } from './searchTokens';
import { outcomeNamed, parseTypedNumber } from './valueMatching';
import { normaliseOpcode } from './opcodeInput';

/** `20260417-183124-9f2c`, `log-changed-5d41402a` */
const incidentId = /^[\w.-]+-[\da-f]{4,8}(?:-\d+)?$/;

/** Anything else after `incident:` is a word, which a client's log may well contain. */
export function incidentIn({ field, values }: TermToken): string | undefined {
  const id = values.map(({ text }) => text).join(',');
  return field?.toLowerCase() === 'incident' && incidentId.test(id) ? id : undefined;
}

/** Parses a token without a known field; undefined for empty quotes. */
export function parseWord({ field, values }: TermToken): TermCondition | undefined {
  const [value] = values;
  if (field === undefined && value?.isQuoted === true) {
    return value.text === '' ? undefined : { kind: 'text', text: value.text };
  }
  const word = values.map(({ text }) => text).join(',');
  if (field === undefined && word === '*') return { kind: 'all', terms: [] };
  return { kind: 'word', word: field === undefined ? word : `${field}:${word}` };
}

/** Parses a field's values, or returns an error message. */
export function parseValues(
  field: Exclude<SearchField, 'since' | 'until'>,
  { field: typed = field, values }: TermToken,
): TermCondition | string {
  const name = typed.toLowerCase();
  if (values.length === 0) return missingValueMessage(name);
  switch (field) {
    case 'user':
    case 'by':
    case 'hsm':
    case 'what':
      return { kind: field, values };
    case 'is': {
      const invalid = values.find(({ text }) => outcomeNamed(text) === undefined);
      if (invalid !== undefined) {
        return l10n.t('{0}: takes failed, ok or unknown, not {1}.', name, quoted(invalid.text, 32));
      }
      return {
        kind: field,
        outcomes: values.flatMap(({ text }) => outcomeNamed(text) ?? []),
      };
    }
    case 'opcode':
    case 'response': {
      const numbers = values.map(({ text, isQuoted }) =>
        isQuoted ? undefined : parseTypedNumber(text),
      );
      return {
        kind: field,
        numbers: numbers.filter((number) => number !== undefined),
        values: values.filter((_, index) => numbers[index] === undefined),
      };
    }
    case 'key': {
      if (values.some(({ typed }) => /^\*+$/.test(typed))) return { kind: 'anyKey' };
      const numbers = values.flatMap(({ text }) => parseTypedNumber(text) ?? []);
      const labels = values.filter(({ text }) => parseTypedNumber(text) === undefined);
      return { kind: field, numbers, ...(labels.length > 0 && { labels }) };
    }
    default: {
      const numbers = values.map(({ text }) => parseTypedNumber(text) ?? parseHex(`0x${text}`));
      const invalid = values.find((_, index) => numbers[index] === undefined);
      if (invalid !== undefined) {
        return l10n.t(
          '{0}: takes a number such as {1}, not {2}.',
          field,
          '0x1d',
          quoted(invalid.text, 32),
        );
      }
      return { kind: field, numbers: numbers.filter((number) => number !== undefined) };
    }
  }
}

export function missingValueMessage(field: string): string {
  return l10n.t('{0}: needs a value after the colon.', field);
}

/** Requires each word of a text. */
export function parseWords(text: string): TermCondition {
  const words = text.split(/[\s"“”]+/).filter((word) => word !== '');
  return { kind: 'all', terms: words.map((word) => termOf({ kind: 'word', word })) };
}

/** The events that print a pasted line or time; undefined for a date that does not exist. */
export function parsePasted(
  { label, value }: PastedText,
  clock: SearchClock,
): TermCondition | undefined {
  if (label === undefined) {
    const time = parsePastedPeriod(value, clock);
    return time && { kind: 'time', time };
  }
  const line = { kind: 'text', text: value, label } as const;
  const [indexed, isEnough] = findInIndex(label, value) ?? [];
  if (indexed === undefined) return line;
  return isEnough === true ? indexed : { kind: 'all', terms: [termOf(indexed), termOf(line)] };
}

/** What the index can say about a line, so that few texts or none have to be read. */
function findInIndex(
  { id }: FieldLabel,
  value: string,
): readonly [condition: TermCondition, isEnough: boolean] | undefined {
  const [name = ''] = value.split(/[ (:]/);
  const number = parseTypedNumber(name);
  const numbers = number === undefined ? [] : [number];
  const exactly = (text: string) => [{ text, isQuoted: true, typed: text }];
  switch (id) {
    case 'sequence':
      return [{ kind: 'seq', numbers }, true];
    case 'rebootCounter':
      return [{ kind: 'start', numbers }, true];
    case 'sessionHandle':
      return [{ kind: 'session', numbers }, true];
    case 'response':
      return [{ kind: 'response', numbers, values: [] }, true];
    case 'opcode':
      return [{ kind: 'opcode', numbers, values: exactly(normaliseOpcode(name)) }, true];
    case 'privateKey':
    case 'publicKey':
      return [{ kind: 'key', numbers }, false];
    // This is also the end of the other two labels.
    case 'key':
      return [{ kind: 'key', numbers }, true];
    case 'userName':
    case 'targetUserName':
      return [{ kind: 'user', values: exactly(value) }, false];
    case 'commandType':
    case 'logType':
    case 'userType':
      return [{ kind: 'word', word: name }, false];
    default:
      return undefined;
  }
}
