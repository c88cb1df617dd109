import type { Outcome } from '../event/outcome';
import type { UsecsRange } from '../time/units';
import { allTimes, type SearchClock } from './searchTimes';
import type { FieldLabel } from '../syntax/labels';
import type { Offsets, TypedValue } from './searchTokens';
import type { EventTable } from '../table/eventTable';
import type { LabelledKey } from '../event/keyLabel';

/** A syntax error. */
export interface SearchFault extends Offsets {
  readonly sentence: string;
  /** Whether the term cannot be applied. Otherwise it is searched for as typed. */
  readonly isLeftOut: boolean;
  /** Whether the term has a label that no key is known to have. */
  readonly isUnknownLabel?: true;
  /** Whether it is an end before the start, which may depend on the log. */
  readonly isReversed?: true;
  /** Whether it is an `incident:` term, which only the explorer can apply. */
  readonly isIncident?: true;
}

export interface KeyCondition {
  readonly kind: 'key';
  readonly numbers: readonly bigint[];
  /** The values that are no handles, if there are any. */
  readonly labels?: readonly TypedValue[];
  /** The keys that have these labels, once `withLabels` has looked them up. Until then none matches. */
  readonly labelled?: readonly LabelledKey[];
}

/** Only the explorer has a verdict to look the incident up in. Until it has done so, no event matches. */
export interface IncidentCondition {
  readonly kind: 'incident';
  readonly id: string;
  readonly events?: {
    /** Their positions in the explorer's timeline. */
    readonly positions: readonly number[];
    /** Recognises them in any reading of the same logs. */
    readonly has: (table: EventTable, row: number) => boolean;
  };
}

/** Occurs in the raw text. Any run of blanks matches any other, and so does an apostrophe. */
export interface TextCondition {
  readonly kind: 'text';
  readonly text: string;
  /** The line of an event whose whole value the text must be, ignoring case. */
  readonly label?: FieldLabel;
}

/** The inner nodes of a search's tree. */
export interface GroupCondition {
  readonly kind: 'all' | 'any';
  readonly terms: readonly Term[];
}

/** A term's condition. Any one of several values may match. */
export type TermCondition =
  /** Occurs in the printed values or their descriptions, ignoring case. May have wildcards. */
  | { readonly kind: 'word'; readonly word: string }
  | TextCondition
  | GroupCondition
  /** The day, minute or moment of a pasted time. */
  | { readonly kind: 'time'; readonly time: UsecsRange }
  | { readonly kind: 'user' | 'by' | 'hsm' | 'what'; readonly values: readonly TypedValue[] }
  | KeyCondition
  /** `key:*`. The handle 0 stands for no key. */
  | { readonly kind: 'anyKey' }
  | IncidentCondition
  | {
      readonly kind: 'session' | 'connection' | 'seq' | 'start';
      readonly numbers: readonly bigint[];
    }
  | { readonly kind: 'is'; readonly outcomes: readonly Outcome[] }
  | {
      readonly kind: 'opcode' | 'response';
      readonly numbers: readonly bigint[];
      readonly values: readonly TypedValue[];
    };

export type LeafCondition = Exclude<TermCondition, GroupCondition>;

/** A node of a search's tree. Its offsets include a minus or NOT. */
export interface Term extends Offsets {
  readonly isNot: boolean;
  readonly wanted: TermCondition;
  /** A search for this term alone. */
  readonly typed: string;
  /** For `session: 7`, with its blank: the words that find a client line too. */
  readonly clientWords?: Term;
  /** Whether it comes from the scope of the search, and not from its text. */
  readonly isScope?: true;
}

/** A parsed search. An event matches if it is in the time range and satisfies every term. */
export interface Search {
  readonly text: string;
  /** The root of the tree. What is among these is required; `leavesOf` lists all terms. */
  readonly terms: readonly Term[];
  readonly time: UsecsRange;
  readonly faults: readonly SearchFault[];
  /** What its times are relative to. */
  readonly clock?: SearchClock;
  /** The text with parentheses, if it mixes blanks and OR without them. */
  readonly reading?: string | undefined;
  /** Sentences that say which keys its labels matched. */
  readonly notes?: readonly string[];
}

/** A term that nobody typed. */
export function termOf(wanted: TermCondition, isNot = false): Term {
  return { wanted, isNot, typed: '', from: 0, to: 0 };
}

export function isGroup(wanted: TermCondition): wanted is GroupCondition {
  return wanted.kind === 'all' || wanted.kind === 'any';
}

/** Whether a condition is the plain word `failed`, which in an audit log stands for the outcome. */
export function isFailedWord(wanted: TermCondition): boolean {
  return wanted.kind === 'word' && wanted.word.toLowerCase() === 'failed';
}

/** The terms that are no groups, at any depth. `isNot` takes the groups around each into account. */
export function leavesOf(terms: readonly Term[], isNot = false): readonly Term[] {
  return terms.flatMap((term) =>
    isGroup(term.wanted)
      ? leavesOf(term.wanted.terms, isNot !== term.isNot)
      : { ...term, isNot: isNot !== term.isNot },
  );
}

/** The same tree with other leaves. */
export function mapLeaves(terms: readonly Term[], change: (leaf: Term) => Term): readonly Term[] {
  return terms.map((term) =>
    isGroup(term.wanted)
      ? { ...term, wanted: { ...term.wanted, terms: mapLeaves(term.wanted.terms, change) } }
      : change(term),
  );
}

/**
 * Restates a group by De Morgan's law, so that an evaluator needs only AND and NOT: the group holds
 * if all of `terms` do, or with `isNot` unless they all do.
 */
export function toConjunction({ kind, terms }: GroupCondition, isNot: boolean) {
  return kind === 'all'
    ? { terms, isNot }
    : { terms: terms.map((term): Term => ({ ...term, isNot: !term.isNot })), isNot: !isNot };
}

/**
 * Whether all terms hold, from what is known about some conditions.
 * @returns undefined if that depends on the others
 */
export function decideTerms(
  terms: readonly Term[],
  decide: (wanted: LeafCondition) => boolean | undefined,
): boolean | undefined {
  const answers = terms.map(({ wanted, isNot }) => {
    const inner = isGroup(wanted) ? toConjunction(wanted, isNot) : { terms: [], isNot };
    const answer = isGroup(wanted) ? decideTerms(inner.terms, decide) : decide(wanted);
    return answer === undefined ? undefined : answer !== inner.isNot;
  });
  if (answers.includes(false)) return false;
  return answers.includes(undefined) ? undefined : true;
}

/** Whether any leaf of a term is of one of these kinds. */
export function hasKind({ wanted }: Term, ...kinds: readonly LeafCondition['kind'][]): boolean {
  return isGroup(wanted)
    ? wanted.terms.some((term) => hasKind(term, ...kinds))
    : kinds.includes(wanted.kind);
}

/** Whether a search has labels that are yet to be looked up. */
export function needsLabels({ terms }: Pick<Search, 'terms'>): boolean {
  return leavesOf(terms).some(
    ({ wanted }) =>
      wanted.kind === 'key' && wanted.labels !== undefined && wanted.labelled === undefined,
  );
}

/** Whether a search asks for the events of a user. A term that excludes one does not count. */
export function searchesForUser({ terms }: Pick<Search, 'terms'>): boolean {
  return leavesOf(terms).some((term) => !term.isNot && hasKind(term, 'by', 'user'));
}

/** The id of the incident that a search is for, if any. */
export function searchedIncident({ terms }: Pick<Search, 'terms'>): string | undefined {
  return terms.flatMap(({ wanted, isNot }) =>
    wanted.kind === 'incident' && !isNot ? wanted.id : [],
  )[0];
}

/** Whether a search finds every event. */
export function isEmptySearch({ terms, time }: Search): boolean {
  return terms.length === 0 && time.from === -Infinity && time.to === Infinity;
}

/** Whether a search has a term of one of these kinds, at any depth. */
export function usesField(
  { terms }: Pick<Search, 'terms'>,
  ...kinds: readonly LeafCondition['kind'][]
): boolean {
  return terms.some((term) => hasKind(term, ...kinds));
}

/** The streams that a search names exactly; none unless those are all that it can show. */
export function searchedStreams({ terms }: Search): readonly string[] {
  const values = terms.flatMap(({ isNot, wanted }) =>
    wanted.kind === 'hsm' && !isNot ? wanted.values : [],
  );
  return values.every(({ isQuoted }) => isQuoted) ? values.map(({ text }) => text) : [];
}

export const noSearch: Search = { text: '', terms: [], time: allTimes, faults: [] };

/** Limits a search to a period. */
export function limitToPeriod(search: Search, { from, to }: UsecsRange = allTimes): Search {
  const { time } = search;
  return { ...search, time: { from: Math.max(from, time.from), to: Math.min(to, time.to) } };
}

/**
 * Limits a search to what another finds, such as the stream of a tab. The text, its faults and its
 * diagnosis remain those of the first.
 */
export function narrowSearch(search: Search, scope: Search): Search {
  const terms = scope.terms.map((term): Term => ({ ...term, isScope: true }));
  return limitToPeriod({ ...search, terms: [...search.terms, ...terms] }, scope.time);
}
