import type { Suggestion } from '../../audit/search/suggestions';
import type { Details, Line, Overview } from '../../explorerModel/shown';

/** What the explorer's page and the extension say to each other. The page gets words and numbers, never a log. */

/** The page's own words, in the language of the editor. */
export type PageWords = Readonly<Record<WordName, string>>;
export type WordName =
  | 'searchHint'
  | 'search'
  | 'clearSearch'
  | 'suggestions'
  | 'filters'
  | 'filterHelp'
  | 'more'
  | 'time'
  | 'anyTime'
  | 'otherTime'
  | 'live'
  | 'livePaused'
  | 'matters'
  | 'chart'
  | 'chartHelp'
  | 'events'
  | 'who'
  | 'inferred'
  | 'unread'
  | 'what'
  | 'newestFirst'
  | 'oldestFirst'
  | 'newEvents'
  | 'details';

/** What keys and commands of VS Code do in the page. */
export type PageCommand = 'focusSearch' | 'focusTable' | 'focusTime';

export type ToPage =
  /** With `isEarly` it was sent before `ready`: what follows knows nothing of a state that the page has kept. */
  | { readonly type: 'words'; readonly words: PageWords; readonly isEarly?: boolean }
  | {
      readonly type: 'overview';
      readonly overview: Overview;
      /** The line that stands on top of the table. */
      readonly top: number;
      /** The line of the event that was selected, where it is among them. */
      readonly selected: number | undefined;
    }
  | {
      readonly type: 'lines';
      readonly version: number;
      readonly first: number;
      readonly lines: readonly Line[];
    }
  | { readonly type: 'details'; readonly details: Details | undefined }
  | {
      readonly type: 'suggestions';
      readonly text: string;
      readonly from: number;
      readonly items: readonly Suggestion[];
    }
  /** Selects a line, and shows it. */
  | { readonly type: 'reveal'; readonly version: number; readonly line: number }
  | { readonly type: 'command'; readonly command: PageCommand }
  /** Said to a screen reader, and shown for a moment. */
  | { readonly type: 'say'; readonly sentence: string };

/** What the page keeps over a reload. */
export interface PageState {
  readonly search: string;
  /** The event that is selected. */
  readonly selected: string | undefined;
  /** The event on top of the table; undefined: whichever is first. */
  readonly top: string | undefined;
  readonly order?: Overview['order'];
  readonly isLive?: boolean;
}

export type FromPage =
  | { readonly type: 'ready'; readonly state: PageState | undefined }
  | { readonly type: 'search'; readonly text: string }
  /** Adds a search to the history. */
  | { readonly type: 'remember'; readonly text: string }
  | { readonly type: 'suggest'; readonly text: string; readonly caret: number }
  /** Adds a term, takes it back where it is there, or shows all others (`not`). */
  | { readonly type: 'term'; readonly term: string; readonly not: boolean }
  /** A time of the menu, in the place of that in the search. */
  | { readonly type: 'time'; readonly term: string }
  /** A time chosen in the chart, Unix ms. */
  | { readonly type: 'range'; readonly from: number; readonly to: number }
  | {
      readonly type: 'lines';
      readonly version: number;
      readonly first: number;
      readonly count: number;
    }
  /** The event on top of the table, where the scrolling rests. */
  | { readonly type: 'top'; readonly id: string | undefined }
  | { readonly type: 'select'; readonly version: number; readonly line: number }
  /** Opens a line that stands for several events, or closes it. */
  | {
      readonly type: 'fold';
      readonly version: number;
      readonly line: number;
      readonly isOpen: boolean;
    }
  | { readonly type: 'order'; readonly order: 'newest' | 'oldest' }
  | { readonly type: 'live'; readonly state: 'on' | 'off' }
  /** Shows the life of the selected event's key or user, and with `toOrigin` goes to what made it. */
  | { readonly type: 'life'; readonly toOrigin: boolean }
  /** Copies lines of the table as text, up to the one before `end`. */
  | {
      readonly type: 'copy';
      readonly version: number;
      readonly first: number;
      readonly end: number;
    }
  /** An `Action` that the page was given. */
  | { readonly type: 'action'; readonly id: string };
