import type { Outcome } from '../event/outcome';
import type { SearchField } from './searchFields';
import type { SearchedTime } from './searchTimes';
import type { TypedValue } from './searchTokens';

interface Place {
  /** In the text of the search, a minus or NOT included. */
  readonly from: number;
  readonly to: number;
}

/** Something in a search that is not understood. */
export interface SearchFault extends Place {
  readonly sentence: string;
  /** Whether the search goes on without it; else it is searched for as a word. */
  readonly isLeftOut: boolean;
}

/** What a term asks of an event. Of several values any may match. */
export type Wanted =
  /** Stands in what is printed, or in the words for it; case does not count. */
  | { readonly kind: 'word'; readonly word: string }
  /** Stands in the raw text as it is. */
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'user' | 'by'; readonly names: readonly string[] }
  | { readonly kind: 'hsm' | 'what'; readonly values: readonly TypedValue[] }
  | {
      readonly kind: 'key' | 'session' | 'connection' | 'seq' | 'start';
      readonly numbers: readonly bigint[];
    }
  | { readonly kind: 'is'; readonly outcomes: readonly Outcome[] }
  | {
      readonly kind: 'opcode' | 'response';
      readonly numbers: readonly bigint[];
      readonly values: readonly TypedValue[];
    };

export interface Term extends Place {
  readonly isNot: boolean;
  readonly wanted: Wanted;
}

/** A search as it was understood. An event is found where every term says so, within the time. */
export interface Search {
  readonly text: string;
  readonly terms: readonly Term[];
  readonly time: SearchedTime;
  readonly faults: readonly SearchFault[];
}

/** Whether a search finds every event. */
export function isEmptySearch({ terms, time }: Search): boolean {
  return terms.length === 0 && time.from === -Infinity && time.to === Infinity;
}

/** Whether a search has a term of one of these fields. */
export function asksFor({ terms }: Search, ...fields: readonly SearchField[]): boolean {
  return terms.some(({ wanted }) => (fields as readonly string[]).includes(wanted.kind));
}

/** The text of a search without `since:` and `until:`. */
export function withoutTime({ terms, text }: Search): string {
  return terms.map(({ from, to }) => text.slice(from, to)).join(' ');
}

/** The search that finds what all of these do. */
export function allOf(...searches: readonly string[]): string {
  return [...new Set(searches)].filter((text) => text !== '').join(' ');
}
