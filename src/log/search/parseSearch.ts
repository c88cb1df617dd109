import * as l10n from '@vscode/l10n';
import { quoted } from '../text/printable';
import { parseHex } from '../syntax/values';
import { ambiguousTimeMessage } from '../time/ambiguousTimes';
import type { UsecsRange } from '../time/units';
import { parseTypedNumber, outcomeNamed } from './valueMatching';
import type { Search, SearchFault, Term, TermCondition } from './search';
import { likelyField, searchFieldOf, type SearchField } from './searchFields';
import { allTimes, parseSearchEnd, parseSearchTime, type SearchClock } from './searchTimes';
import { tokenizeSearch, type SearchToken } from './searchTokens';

/**
 * Parses words, `"exact text"` and `field:value`. All must match, and `-` negates one. Never
 * throws: errors are returned in `faults`, and the other terms still apply.
 */
export function parseSearch(text: string, clock: SearchClock): Search {
  const terms: Term[] = [];
  const faults: SearchFault[] = [];
  const times: { readonly field: 'since' | 'until'; readonly token: SearchToken }[] = [];
  for (const token of tokenizeSearch(text)) {
    const { from, to, isNot } = token;
    const offsets = { from, to };
    const warn = (sentence: string) => faults.push({ ...offsets, isLeftOut: false, sentence });
    const leaveOut = (sentence: string) => faults.push({ ...offsets, isLeftOut: true, sentence });
    if (text.slice(from, to) === 'OR') {
      leaveOut(
        l10n.t('There is no OR. Separate the values of a field with commas: user:alice,bob.'),
      );
      continue;
    }
    if (token.isOpen) warn(l10n.t('The closing quote is missing.'));
    const id = incidentIn(token);
    if (id !== undefined) {
      terms.push({ ...offsets, isNot, wanted: { kind: 'incident', id } });
      leaveOut(onlyInExplorer());
      continue;
    }
    const field = token.field === undefined ? undefined : searchFieldOf(token.field);
    if (field === 'since' || field === 'until') {
      if (isNot) leaveOut(negatedTimeMessage(field));
      else times.push({ field, token });
      continue;
    }
    if (token.field !== undefined && field === undefined) warn(unknownFieldMessage(token.field));
    const wanted = field === undefined ? parseWord(token) : parseValues(field, token);
    if (wanted === undefined) continue;
    if (typeof wanted === 'string') leaveOut(wanted);
    else terms.push({ ...offsets, isNot, wanted });
  }
  return { text, terms, time: parseTimeTerms(times, clock, faults), faults };
}

/** `20260417-183124-9f2c`, `log-changed-5d41402a` */
const incidentId = /^[\w.-]+-[\da-f]{4,8}(?:-\d+)?$/;

/** Anything else after `incident:` is a word, which a client's log may well contain. */
function incidentIn({ field, values }: SearchToken): string | undefined {
  const id = values.map(({ text }) => text).join(',');
  return field?.toLowerCase() === 'incident' && incidentId.test(id) ? id : undefined;
}

/** Parses a token without a known field; undefined for empty quotes. */
function parseWord({ field, values }: SearchToken): TermCondition | undefined {
  const [value] = values;
  if (field === undefined && value?.isQuoted === true) {
    return value.text === '' ? undefined : { kind: 'text', text: value.text };
  }
  const word = values.map(({ text }) => text).join(',');
  return { kind: 'word', word: field === undefined ? word : `${field}:${word}` };
}

/** Parses a field's values, or returns an error message. */
function parseValues(
  field: Exclude<SearchField, 'since' | 'until'>,
  { field: typed = field, values }: SearchToken,
): TermCondition | string {
  const name = typed.toLowerCase();
  if (values.length === 0) {
    return l10n.t('{0}: needs a value right after the colon, with no space.', name);
  }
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

function parseTimeTerms(
  times: readonly { readonly field: 'since' | 'until'; readonly token: SearchToken }[],
  clock: SearchClock,
  faults: SearchFault[],
): UsecsRange {
  let { from, to } = allTimes;
  let start: { readonly typed: string; readonly usecs: number } | undefined;
  for (const { field, token } of [...times].sort((one, other) =>
    one.field === other.field ? 0 : one.field === 'since' ? -1 : 1,
  )) {
    const typed = token.values.map(({ text }) => text).join(',');
    const usecs =
      field === 'until' && start !== undefined
        ? parseSearchEnd(typed, start.typed, start.usecs, clock)
        : parseSearchTime(typed, clock, field === 'until' ? clock.start : undefined);
    const offsets = { from: token.from, to: token.to, isLeftOut: true };
    if (usecs === undefined) {
      faults.push({
        ...offsets,
        sentence: ambiguousTimeMessage(typed) ?? invalidTimeMessage(field, typed),
      });
    } else if (field === 'since') {
      from = Math.max(from, usecs);
      start ??= { typed, usecs };
    } else if (usecs <= from) {
      faults.push({
        ...offsets,
        isReversed: true,
        sentence: l10n.t('until: must be later than since:. The end time is not included.'),
      });
    } else {
      to = Math.min(to, usecs);
    }
  }
  return { from, to };
}

function invalidTimeMessage(field: string, typed: string): string {
  return typed === ''
    ? l10n.t('{0}: needs a value right after the colon, with no space.', field)
    : l10n.t(
        '{0} is not a time. Use 2h, 03:05, 2026-03-12 or 2026-03-12T03:12:07Z, and quote a time that contains spaces.',
        quoted(typed, 32),
      );
}

function negatedTimeMessage(field: 'since' | 'until'): string {
  return l10n.t(
    'There is no -{0}:. Use {1}: instead.',
    field,
    field === 'since' ? 'until' : 'since',
  );
}

function onlyInExplorer(): string {
  return l10n.t(
    'incident: works only while these logs are open in the explorer. Here, search by user and time.',
  );
}

function unknownFieldMessage(name: string): string {
  if (name.toLowerCase() === 'incident')
    return l10n.t('This is not the id of an incident, so it is searched for as a word.');
  const likely = likelyField(name);
  return likely === undefined
    ? l10n.t('There is no field {0}:, so this is searched for as a word.', name)
    : l10n.t(
        'There is no field {0}:, so this is searched for as a word. Did you mean {1}:?',
        name,
        likely,
      );
}
