import * as l10n from '@vscode/l10n';
import { quoted } from '../text/printable';
import { parseHex } from '../text/values';
import { ambiguousTimeMessage } from '../time/ambiguousTimes';
import { exactNumberOf, outcomeNamed } from './valueMatching';
import type { Search, SearchFault, Term, TermCondition } from './search';
import { likelyField, searchFieldOf, type SearchField } from './searchFields';
import { allTimes, readEnd, readTime, type SearchClock, type SearchedTime } from './searchTimes';
import { searchTokens, type Token } from './searchTokens';

/**
 * Parses words, `"exact text"` and `field:value`. All must match, and `-` negates one. Never
 * throws: errors are returned in `faults`, and the other terms still apply.
 */
export function parseSearch(text: string, clock: SearchClock): Search {
  const terms: Term[] = [];
  const faults: SearchFault[] = [];
  const times: { readonly field: 'since' | 'until'; readonly token: Token }[] = [];
  for (const token of searchTokens(text)) {
    const { from, to, isNot } = token;
    const place = { from, to };
    const warn = (sentence: string) => faults.push({ ...place, isLeftOut: false, sentence });
    const leaveOut = (sentence: string) => faults.push({ ...place, isLeftOut: true, sentence });
    if (text.slice(from, to) === 'OR') {
      leaveOut(
        l10n.t('There is no OR. Separate the values of a field with commas: user:alice,bob.'),
      );
      continue;
    }
    if (token.isOpen) warn(l10n.t('The closing quote is missing.'));
    const id = incidentIn(token);
    if (id !== undefined) {
      terms.push({ ...place, isNot, wanted: { kind: 'incident', id } });
      leaveOut(onlyInExplorer());
      continue;
    }
    const field = token.field === undefined ? undefined : searchFieldOf(token.field);
    if (field === 'since' || field === 'until') {
      if (isNot) leaveOut(noOtherTimes(field));
      else times.push({ field, token });
      continue;
    }
    if (token.field !== undefined && field === undefined) warn(noField(token.field));
    const wanted = field === undefined ? wordOf(token) : valuesOf(field, token);
    if (wanted === undefined) continue;
    if (typeof wanted === 'string') leaveOut(wanted);
    else terms.push({ ...place, isNot, wanted });
  }
  return { text, terms, time: timeOf(times, clock, faults), faults };
}

/** `20260417-183124-9f2c`, `log-changed-5d41402a` */
const incidentId = /^[\w.-]+-[\da-f]{4,8}(?:-\d+)?$/;

/** Anything else after `incident:` is a word, which a client's log may well contain. */
function incidentIn({ field, values }: Token): string | undefined {
  const id = values.map(({ text }) => text).join(',');
  return field?.toLowerCase() === 'incident' && incidentId.test(id) ? id : undefined;
}

/** Parses a token without a known field; undefined for empty quotes. */
function wordOf({ field, values }: Token): TermCondition | undefined {
  const [value] = values;
  if (field === undefined && value?.isQuoted === true) {
    return value.text === '' ? undefined : { kind: 'text', text: value.text };
  }
  const word = values.map(({ text }) => text).join(',');
  return { kind: 'word', word: field === undefined ? word : `${field}:${word}` };
}

/** Parses a field's values, or returns an error message. */
function valuesOf(
  field: Exclude<SearchField, 'since' | 'until'>,
  { field: typed = field, values }: Token,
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
      const odd = values.find(({ text }) => outcomeNamed(text) === undefined);
      if (odd !== undefined) {
        return l10n.t('{0}: takes failed, ok or unknown, not {1}.', name, quoted(odd.text, 32));
      }
      return {
        kind: field,
        outcomes: values.flatMap(({ text }) => outcomeNamed(text) ?? []),
      };
    }
    case 'opcode':
    case 'response': {
      const numbers = values.map(({ text, isQuoted }) =>
        isQuoted ? undefined : exactNumberOf(text),
      );
      return {
        kind: field,
        numbers: numbers.filter((number) => number !== undefined),
        values: values.filter((_, index) => numbers[index] === undefined),
      };
    }
    case 'key': {
      const numbers = values.flatMap(({ text }) => exactNumberOf(text) ?? []);
      const labels = values.filter(({ text }) => exactNumberOf(text) === undefined);
      return { kind: field, numbers, ...(labels.length > 0 && { labels }) };
    }
    default: {
      const numbers = values.map(({ text }) => exactNumberOf(text) ?? parseHex(`0x${text}`));
      const odd = values.find((_, index) => numbers[index] === undefined);
      if (odd !== undefined) {
        return l10n.t(
          '{0}: takes a number such as {1}, not {2}.',
          field,
          '0x1d',
          quoted(odd.text, 32),
        );
      }
      return { kind: field, numbers: numbers.filter((number) => number !== undefined) };
    }
  }
}

function timeOf(
  times: readonly { readonly field: 'since' | 'until'; readonly token: Token }[],
  clock: SearchClock,
  faults: SearchFault[],
): SearchedTime {
  let { from, to } = allTimes;
  let start: { readonly typed: string; readonly usecs: number } | undefined;
  for (const { field, token } of [...times].sort((one, other) =>
    one.field === other.field ? 0 : one.field === 'since' ? -1 : 1,
  )) {
    const typed = token.values.map(({ text }) => text).join(',');
    const usecs =
      field === 'until' && start !== undefined
        ? readEnd(typed, start.typed, start.usecs, clock)
        : readTime(typed, clock, field === 'until' ? clock.start : undefined);
    const place = { from: token.from, to: token.to, isLeftOut: true };
    if (usecs === undefined) {
      faults.push({ ...place, sentence: ambiguousTimeMessage(typed) ?? noTime(field, typed) });
    } else if (field === 'since') {
      from = Math.max(from, usecs);
      start ??= { typed, usecs };
    } else if (usecs <= from) {
      faults.push({
        ...place,
        isReversed: true,
        sentence: l10n.t('until: must be later than since:. The end time is not included.'),
      });
    } else {
      to = Math.min(to, usecs);
    }
  }
  return { from, to };
}

function noTime(field: string, typed: string): string {
  return typed === ''
    ? l10n.t('{0}: needs a value right after the colon, with no space.', field)
    : l10n.t(
        '{0} is not a time. Use 2h, 03:05, 2026-03-12 or 2026-03-12T03:12:07Z, and quote a time that contains spaces.',
        quoted(typed, 32),
      );
}

function noOtherTimes(field: 'since' | 'until'): string {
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

function noField(name: string): string {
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
