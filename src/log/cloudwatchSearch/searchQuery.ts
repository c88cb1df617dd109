import * as l10n from '@vscode/l10n';
import { partitionPoint } from '../collections/binarySearch';
import type { Outcome } from '../event/outcome';
import { userKey } from '../table/sender';
import { findMatchingRows } from '../search/matchingRows';
import {
  type Search,
  type TermCondition,
  isFailedWord,
  isGroup,
  narrowSearch,
  type GroupCondition,
  type Term,
} from '../search/search';
import { parseSearch } from '../search/parseSearch';
import { clockOfNow } from '../search/searchTimes';
import { hasWildcard } from '../search/searchTokens';
import { printable, quoted } from '../text/printable';
import { JoinedTexts } from '../table/joinedLog';
import { formatHex } from '../text/exactNumber';
import { wholeOpcodeName } from '../search/opcodeInput';
import { verbatimParts } from '../search/valueMatching';
import { findsOnlyLogins } from './searchCommands';

/** Search criteria. All must match. */
export interface SearchQuery {
  /** What options such as `--user`, or the address of a restored tab, ask for. */
  readonly filter?: Search;
  /** A case-sensitive substring of the raw entry, which need not be an audit event. */
  readonly text?: string;
  /** A CloudWatch Logs filter pattern, evaluated only by the service. */
  readonly pattern?: string;
  /** A search as it was typed. */
  readonly where?: Search;
  /**
   * Whether the result is not taken for complete, so that user names and the word `failed` are sent too. That misses a
   * name in another case, and a failure which prints only its code.
   */
  readonly mayMissEvents?: boolean;
}

/** The `filter` of a query from a search without relative times; none for an empty one. */
export function toQueryFilter(search: string): Pick<SearchQuery, 'filter'> {
  return search === '' ? {} : { filter: parseSearch(search, clockOfNow(0)) };
}

/** In characters. Source: CloudWatch Logs API Reference, FilterLogEvents. */
export const maxFilterPatternLength = 1024;

/**
 * Builds a filter pattern that narrows a query on the server. It may match too much, which
 * `filterByQuery` then removes. Returns `''` if no pattern is safe.
 *
 * Plain terms must all occur in an event, on any line. Terms prefixed with `?` are alternatives,
 * but only if every term has the prefix (User Guide, "Filter pattern syntax"). So a pattern can
 * express several values of one criterion, or one value each of several. Terms match inside words:
 * in the 2022 guide, `ERROR` finds `ERRORCODE`. Labels are omitted because spacing and line order
 * vary with the firmware.
 */
export function buildFilterPattern(query: SearchQuery): string {
  const { filter, text, pattern, where, mayMissEvents = false } = query;
  if (pattern !== undefined) return pattern;
  const isOfLogins = findsOnlyLogins([...(filter?.terms ?? []), ...(where?.terms ?? [])]);
  // A search for logins never sends a name: a failed login can print it in any case, and the opcode already narrows the search.
  const sent = { names: mayMissEvents && !isOfLogins, failedWord: mayMissEvents };
  const kinds = [
    ...termsOf(filter?.terms ?? [], sent),
    text === undefined ? [] : [patternTerm(text)],
    ...termsOf(where?.terms ?? [], sent),
  ];
  const expressible = preferRare(kinds.filter(isExpressible));
  const single = expressible.flatMap((terms) => (terms.length === 1 ? terms : [])).join(' ');
  if (single !== '' && single.length <= maxFilterPatternLength) return single;
  const several = expressible.map((terms) => terms.map((one) => `?${one}`).join(' '));
  return several.find((one) => one.length <= maxFilterPatternLength) ?? '';
}

/** Terms of a pattern, of which a matching event contains at least one. */
type Alternatives = readonly (string | undefined)[];

/** Which terms are sent although they may miss events. */
interface InexactTerms {
  readonly names: boolean;
  readonly failedWord: boolean;
}

/** Stands for a name, which an event may print in any case. */
const userNameLabel = 'User Name';

/** Every login has a name, so that criterion is used only if there is no other. */
function preferRare(criteria: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const rare = criteria.filter((terms) => !terms.includes(`"${userNameLabel}"`));
  return rare.length > 0 ? rare : criteria;
}

function isExpressible(terms: Alternatives): terms is readonly string[] {
  return terms.length > 0 && !terms.includes(undefined);
}

/** The alternatives for each criterion. What is negated gives none, because a term matches too much. */
function termsOf(terms: readonly Term[], sent: InexactTerms): readonly Alternatives[] {
  const conditions = terms.flatMap(({ isNot, wanted }) => (isNot ? [] : [wanted]));
  const first = <Value>(
    valuesOf: (wanted: TermCondition) => readonly Value[] | false,
  ): readonly Value[] => conditions.map(valuesOf).find((values) => values !== false) ?? [];
  const opcodes = first((wanted) => {
    if (wanted.kind !== 'opcode' || wanted.numbers.length > 0) return false;
    const names = wanted.values.map(wholeOpcodeName);
    return names.every((name) => name !== undefined) && names;
  });
  // Names have no case, but patterns do. If a name is sent, then also in lower case, as most are.
  const names = first(
    (wanted) =>
      (wanted.kind === 'user' || wanted.kind === 'by') &&
      !wanted.values.some(hasWildcard) &&
      wanted.values.flatMap(({ text }) => (sent.names ? [text, userKey(text)] : userNameLabel)),
  );
  const printed = [
    opcodes,
    [...new Set(names)],
    // No event prints a label.
    first((wanted) => wanted.kind === 'key' && !wanted.labels && wanted.numbers).map(String),
    first((wanted) => wanted.kind === 'session' && wanted.numbers).map((one) => formatHex(one)),
    // Blanks vary with the firmware.
    ...first((wanted) => wanted.kind === 'text' && !wanted.label && verbatimParts(wanted.text)).map(
      (part) => [part],
    ),
  ];
  const outcomes = first((wanted) => wanted.kind === 'is' && wanted.outcomes);
  const hasFailedWord = sent.failedWord && conditions.some(isFailedWord);
  return [
    failureTerms(hasFailedWord ? ['failure'] : outcomes, opcodes),
    ...printed.map((values) => values.map(patternTerm)),
    ...conditions.filter(isGroup).flatMap((group) => termsOfGroup(group, sent)),
  ];
}

/** An OR can be sent only if each of its sides can. */
function termsOfGroup(
  { kind, terms }: GroupCondition,
  sent: InexactTerms,
): readonly Alternatives[] {
  if (kind === 'all') return termsOf(terms, sent);
  const sides = terms.map((term) => {
    const criteria = preferRare(termsOf([term], sent).filter(isExpressible));
    // The longest term is likely the rarest.
    const length = (one: readonly string[]): number => one.join('').length / one.length;
    return criteria.toSorted((one, other) => length(other) - length(one))[0] ?? [undefined];
  });
  return [[...new Set(sides.flat())]];
}

/**
 * A failed command prints `HSM Error`. Certificate events, which have no `CN_` opcode, are matched
 * by `response`. Success is not worth filtering on: nearly every event succeeds.
 */
function failureTerms(outcomes: readonly Outcome[], opcodes: readonly string[]): readonly string[] {
  if (outcomes.length !== 1 || outcomes[0] !== 'failure') return [];
  const isHsmOnly = opcodes.length > 0 && opcodes.every((name) => name.startsWith('CN_'));
  return isHsmOnly ? ['"HSM Error"'] : ['"HSM Error"', '"response"'];
}

/** Quotes a term. Returns undefined if CloudWatch might interpret it differently. */
export function patternTerm(value: string): string | undefined {
  return /^[\x20-\x21\x23-\x5b\x5d-\x7e]+$/.test(value) && value.trim() === value
    ? `"${value}"`
    : undefined;
}

/**
 * Applies the exact query to the events that passed its filter pattern.
 * @param messageOf returns an event's full text
 * @param streamOf returns its log stream
 * @param senderOf returns who sent one of the audit events in it; by default, only printed names count
 */
export function filterByQuery<Message>(
  query: SearchQuery,
  events: readonly Message[],
  messageOf: (event: Message) => string,
  streamOf?: (event: Message) => string,
  senderOf?: (event: Message, index: number) => string | undefined,
): readonly Message[] {
  const { filter, text, where } = query;
  const found =
    text === undefined ? events : events.filter((event) => messageOf(event).includes(text));
  const searches = [filter, where].filter((search) => search !== undefined);
  if (searches.length === 0 || found.length === 0) return found;
  // Dropping an invalid term, such as an impossible key, would match too much.
  if (filter?.faults.some(({ isLeftOut }) => isLeftOut) === true) return [];
  const joined = new JoinedTexts(found.map(messageOf));
  const { log } = joined;
  const search = searches.reduce((narrowed, next) => narrowSearch(narrowed, next));
  const rows = findMatchingRows(search, {
    table: log.table,
    textOf: (row) => log.eventText(row),
    streamOf: (row) => {
      const event = found[joined.textIndexOf(row)];
      return event === undefined ? undefined : streamOf?.(event);
    },
    by:
      senderOf &&
      ((row) => {
        const at = joined.textIndexOf(row);
        const firstRow = partitionPoint(row, (one) => joined.textIndexOf(one) < at);
        return found[at] === undefined ? undefined : senderOf(found[at], row - firstRow);
      }),
  });
  const matched = new Set(rows.map((row) => joined.textIndexOf(row)));
  return found.filter((_, at) => matched.has(at));
}

/** A printable summary: `is:failed user:bob, text "DES"`. */
export function formatSearchQuery({ filter, text, pattern, where }: SearchQuery): string {
  const parts = [
    filter === undefined ? '' : printable(filter.text, 200),
    where === undefined ? '' : printable(where.text, 60),
    text === undefined ? '' : l10n.t('text {0}', quoted(text, 32)),
    pattern === undefined ? '' : l10n.t('pattern {0}', printable(pattern, 60)),
  ].filter((part) => part !== '');
  return parts.length === 0 ? l10n.t('all events') : parts.join(', ');
}
