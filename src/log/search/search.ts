import type { Outcome } from '../event/outcome';
import type { UsecsRange } from '../time/units';
import type { SearchField } from './searchFields';
import { allTimes } from './searchTimes';
import type { TypedValue } from './searchTokens';
import type { EventTable } from '../table/eventTable';
import type { LabelledKey } from '../event/keyLabel';

interface Offsets {
  /** Offsets in the search text, including a minus or NOT. */
  readonly from: number;
  readonly to: number;
}

/** A syntax error. */
export interface SearchFault extends Offsets {
  readonly sentence: string;
  /** Whether the term cannot be applied. Otherwise it is searched for as typed. */
  readonly isLeftOut: boolean;
  /** Whether the term has a label that no key is known to have. */
  readonly isUnknownLabel?: true;
  /** Whether it is an end before the start, which may depend on the log. */
  readonly isReversed?: true;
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

/** A term's condition. Any one of several values may match. */
export type TermCondition =
  /** Occurs in the printed values or their descriptions, ignoring case. May have wildcards. */
  | { readonly kind: 'word'; readonly word: string }
  /** Occurs verbatim in the raw text. */
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'user' | 'by' | 'hsm' | 'what'; readonly values: readonly TypedValue[] }
  | KeyCondition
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

export interface Term extends Offsets {
  readonly isNot: boolean;
  readonly wanted: TermCondition;
}

/** A parsed search. An event matches if it is in the time range and satisfies every term. */
export interface Search {
  readonly text: string;
  readonly terms: readonly Term[];
  readonly time: UsecsRange;
  readonly faults: readonly SearchFault[];
  /** Sentences that say which keys its labels matched. */
  readonly notes?: readonly string[];
}

/** Whether a search has labels that are yet to be looked up. */
export function needsLabels({ terms }: Pick<Search, 'terms'>): boolean {
  return terms.some(
    ({ wanted }) =>
      wanted.kind === 'key' && wanted.labels !== undefined && wanted.labelled === undefined,
  );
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

export function usesField({ terms }: Search, ...fields: readonly SearchField[]): boolean {
  return terms.some(({ wanted }) => (fields as readonly string[]).includes(wanted.kind));
}

/** The streams that a search names exactly; none unless those are all that it can show. */
export function searchedStreams({ terms }: Search): readonly string[] {
  const values = terms.flatMap(({ isNot, wanted }) =>
    wanted.kind === 'hsm' && !isNot ? wanted.values : [],
  );
  return values.every(({ isQuoted }) => isQuoted) ? values.map(({ text }) => text) : [];
}

/** The text of a search without `since:` and `until:`. */
export function withoutTime({ terms, text }: Search): string {
  return terms.map(({ from, to }) => text.slice(from, to)).join(' ');
}

/** Combines searches with AND. */
export function joinSearches(...searches: readonly string[]): string {
  return [...new Set(searches)].filter((text) => text !== '').join(' ');
}

export const noSearch: Search = { text: '', terms: [], time: allTimes, faults: [] };

/** Limits a search to a period. */
export function limitToPeriod(search: Search, { from, to }: UsecsRange = allTimes): Search {
  const { time } = search;
  return { ...search, time: { from: Math.max(from, time.from), to: Math.min(to, time.to) } };
}
