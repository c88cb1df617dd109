/**
 * What the explorer shows, in words and numbers. All text in it may be hostile: whoever shows it keeps it text. All of
 * it survives structured cloning.
 */

/** How a part of a text is drawn. */
export type Look = 'strong' | 'quiet' | 'failed' | 'code' | 'inferred';

/** A part of a text. */
export interface Part {
  readonly text: string;
  readonly look?: Look;
  /** The key or user whose life a click on it shows: `user:payments_app`. */
  readonly term?: string;
  /** The search that a click on it shows, where it is no key or user. */
  readonly search?: string;
}

/** A sentence or a cell. */
export type Words = readonly Part[];

/** Something that a click does; `id` means something to the extension only. */
export interface Action {
  readonly id: string;
  readonly label: string;
}

/** A sentence on top, about what matters in the events that are shown. */
export interface Finding {
  readonly words: Words;
  readonly level: 'high' | 'medium' | 'low';
  /** The search that shows its events. */
  readonly search: string;
  /** `Show only these` */
  readonly link: string;
}

/** A remark on what is covered. */
export interface Note {
  readonly words: Words;
  readonly isWarning: boolean;
  readonly action?: Action;
}

/** What is covered: it is there with every answer. */
export interface Coverage {
  /** `79 of 96 events` */
  readonly count: string;
  readonly shown: number;
  /** `Both HSMs, since yesterday 03:14`, `None missing`: each a sentence of its own. */
  readonly notes: readonly Note[];
  /** `Read up to 03:14:20`, or how far the reading is. */
  readonly readTo: string;
  readonly isReading: boolean;
}

/** The events by time. */
export interface Chart {
  /** Unix ms of the first bar's beginning, and of the last one's end. */
  readonly from: number;
  readonly to: number;
  /** The time that the search chooses, Unix ms, where the bars show more than that. */
  readonly chosen?: readonly [from: number, to: number];
  /** Times that were not read, Unix ms. */
  readonly unread?: readonly (readonly [from: number, to: number])[];
  /** Whether the lanes say all, as they do of one key. */
  readonly hidesBars?: boolean;
  /** How many events each bar has, and how many of them failed. */
  readonly events: readonly number[];
  readonly failed: readonly number[];
  /** Times below the chart, each at its place. */
  readonly ticks: readonly { readonly time: number; readonly label: string }[];
  /** A line for each HSM (or for a key, where it existed): the times in which nothing is missing, in pairs. */
  readonly lanes: readonly {
    readonly name: string;
    readonly title: string;
    /** Whether it is where a key or user was, and not what is known of an HSM. */
    readonly isLife?: boolean;
    /** Whether no event says that it came to this HSM. */
    readonly isInferred?: boolean;
    /** What stands before and behind the line: `from a backup`, `HSM ended`. */
    readonly before?: string;
    readonly after?: string;
    readonly spans: readonly (readonly [from: number, to: number])[];
    readonly marks: readonly {
      readonly time: number;
      readonly title: string;
      /** A word above it: `exported`. */
      readonly label?: string | undefined;
      readonly isWarning: boolean;
    }[];
  }[];
  /** What a screen reader hears of each bar. */
  readonly labels: readonly string[];
}

/** A list of values to filter by. */
export interface Facet {
  readonly title: string;
  readonly values: readonly {
    readonly label: string;
    readonly count: string;
    /** The term of the search that shows only these: `is:failed`. */
    readonly term: string;
    readonly state: 'only' | 'not' | 'none';
    readonly isFailed?: boolean;
  }[];
  /** How many values there are beyond these. */
  readonly more: number;
}

/** Everything but the lines of the table. */
export interface Overview {
  /** Lines are asked for by it: those of an older one are of another selection. */
  readonly version: number;
  /** The search in force. The page takes it over unless somebody is typing. */
  readonly search: string;
  /** What of the search is not understood, by its place in it. */
  readonly faults: readonly {
    readonly from: number;
    readonly to: number;
    readonly sentence: string;
  }[];
  readonly findings: readonly Finding[];
  readonly coverage: Coverage;
  readonly chart: Chart | undefined;
  readonly facets: readonly Facet[];
  /** How many lines the table has. */
  readonly lines: number;
  /** Where among them failures are, from 0 to 1. */
  readonly marks: readonly number[];
  /** `UTC`, or the person's time zone: the head of the first column. */
  readonly clock: string;
  /** The columns that the settings add, with their widths in characters. */
  readonly columns: readonly { readonly title: string; readonly width: number }[];
  readonly order: 'newest' | 'oldest';
  /** What is said in the place of lines. */
  readonly empty: { readonly words: Words; readonly actions: readonly Action[] } | undefined;
  readonly live: 'off' | 'on' | 'paused' | 'unavailable';
  /** What the menu of times offers: searches such as `since:24h`. */
  readonly times: readonly {
    readonly label: string;
    readonly term: string;
    readonly isChosen: boolean;
  }[];
}

/** The heading of a day. */
export interface DayLine {
  readonly kind: 'day';
  readonly words: Words;
}

/** One event, or one line for many. */
export interface EventLine {
  readonly kind: 'event';
  /** The same for the same event in every selection. */
  readonly id: string;
  /** The day that it stands under, which stays on top while its heading is scrolled away. */
  readonly day: string;
  readonly time: string;
  /** The whole time, as a title. */
  readonly fullTime: string;
  readonly who: Words;
  readonly what: Words;
  /** `79×` and `since 03:05:07, every 7 s` */
  readonly repeated?: { readonly times: string; readonly words: string };
  readonly hsms: readonly { readonly name: string; readonly title: string }[];
  /** One for each of the overview's `columns`. */
  readonly cells?: readonly string[];
  readonly isFailed: boolean;
  /** The HSMs whose events are missing at its time. */
  readonly missing?: EventLine['hsms'];
  /** Whether it stands for several events; of those that it stands for, `inner`. */
  readonly fold: 'none' | 'closed' | 'open' | 'inner';
  /** What a screen reader hears. */
  readonly label: string;
}

/** Events that are missing. */
export interface GapLine {
  readonly kind: 'gap';
  readonly id: string;
  readonly words: Words;
  readonly actions: readonly Action[];
}

/** Something that is inferred to have happened between the events. */
export interface NoteLine {
  readonly kind: 'note';
  readonly time: string;
  readonly words: Words;
}

export type Line = DayLine | EventLine | GapLine | NoteLine;

/** How a part of the raw text is coloured. */
export type RawLook = 'label' | 'number' | 'constant' | 'string' | 'failed' | 'plain';

/** The event that is selected. */
export interface Details {
  readonly id: string;
  readonly title: string;
  readonly paragraphs: readonly Words[];
  readonly facts: readonly { readonly label: string; readonly value: Words }[];
  /** `Raw text, 79 of 79` */
  readonly rawTitle: string;
  readonly raw: readonly (readonly { readonly text: string; readonly look: RawLook }[])[];
  readonly actions?: readonly Action[];
}
