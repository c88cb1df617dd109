/** The view model of the Findings view. All text is untrusted, and there are no run-time imports. */
import type { UrgencyGroup, Level } from '../../../cluster/findings/rules/rule';
import type { PageNote, RichText } from '../viewModel';

/** The lists that can be long. */
export type FindingsListName =
  | 'incidents'
  | 'failures'
  | 'reviewed'
  | 'changes'
  | 'excepted'
  | 'routine';

/** How many items the user has asked for, where that is more than a list shows at first. */
export type ListLengths = Readonly<Partial<Record<FindingsListName, number>>>;

/** The beginning of a list. */
export interface TruncatedList<Item> {
  /** The size of the whole list: `11 low findings`. */
  readonly total: string;
  readonly items: readonly Item[];
  /** The link that lengthens the list, and the length that it asks for. */
  readonly more: { readonly label: string; readonly length: number } | undefined;
}

export interface StepView {
  /** `18:31:24`, and the day if the incident spans several and this step begins one. */
  readonly time: string;
  readonly day: string;
  readonly fullTime: string;
  readonly content: RichText;
  readonly isInferred: boolean;
  /** Why it stands out; may be empty. */
  readonly why: RichText;
}

/** An `IncidentChart`, with the labels for both ends of its axis. */
export interface IncidentChartView {
  readonly title: string;
  readonly scale: string;
  readonly bars: readonly number[];
  readonly marked: readonly { readonly bar: number; readonly count: number }[];
  readonly text: string;
  readonly ends: readonly [first: string, last: string];
}

/** An incident, or a failure in a client log. */
export interface IncidentView {
  readonly id: string;
  readonly level: Level;
  /** `High` */
  readonly levelName: string;
  readonly headline: string;
  /** The reason of its review; undefined while it is open. */
  readonly reason: string | undefined;
  /** `Reopened: keys 7 and 8`, if it has grown since a review. */
  readonly reopened?: string | undefined;
  /** Says that an exception for it has ended. It is also among the `remarks`, which a collapsed card hides. */
  readonly endedException?: string | undefined;
  readonly canBeNormal?: boolean;
  /** `12 April, 03:12 – 03:20` */
  readonly when: string;
  readonly group: UrgencyGroup;
  readonly steps: readonly StepView[];
  readonly chart: IncidentChartView | undefined;
  /** What the steps leave out, or what could change them. */
  readonly remarks: readonly string[];
  /** What to do, and what else could explain it. */
  readonly explanations: readonly { readonly label: string; readonly content: RichText }[];
  /** The search that shows its events, and `Show 81 events`; undefined if it has none. */
  readonly events: { readonly search: string; readonly label: string } | undefined;
  /** False for a client failure, which can be neither reviewed nor linked to. */
  readonly isOfVerdict: boolean;
}

/** A finding that belongs to no incident. */
export interface ChangeView {
  readonly day: string;
  readonly fullTime: string;
  /** The search that shows its events; undefined if it has none. */
  readonly search: string | undefined;
  readonly content: RichText;
  readonly isInferred: boolean;
}

export interface RoutineView {
  readonly who: RichText;
  readonly what: string;
  readonly howOften: string;
  readonly when: string;
  /** Commands by day, from the first day of the log to its last. A long log has several days in a bar. */
  readonly perDay: readonly number[];
  /** The chart's text alternative. */
  readonly perDayText: string;
}

/** Rules that could not be tested for the same reason, or an assumption and whether it holds. */
export interface UntestedView {
  readonly titles: readonly string[];
  readonly reason: string;
  /** Whether the user can do something about it. */
  readonly isWarning: boolean;
}

export interface VerdictView {
  /** Stands in for the incidents if none is open. */
  readonly allClear: { readonly title: string; readonly text: string } | undefined;
  /** In rank order. */
  readonly incidents: TruncatedList<IncidentView>;
  readonly reviewed: TruncatedList<IncidentView>;
  readonly changes: TruncatedList<ChangeView>;
  /** Findings that the rules file excepts. */
  readonly excepted: TruncatedList<ChangeView>;
  readonly routine: TruncatedList<RoutineView>;
  readonly notTested: TruncatedList<UntestedView>;
  /** The titles of the rules that found nothing. */
  readonly lookedFor: TruncatedList<string>;
  /** One sentence on how far the log confirms the audit's assumptions. */
  readonly assumptions: string;
  readonly assumed: readonly UntestedView[];
}

export interface FindingsViewModel {
  /** What limits the verdict, or why there is none. */
  readonly notes: readonly PageNote[];
  /** What can wait until the incidents have been read: one line, which opens if it has notes. */
  readonly smallPrint?: { readonly line: string; readonly notes: readonly string[] } | undefined;
  readonly verdict: VerdictView | undefined;
  /** The headings of the open incidents and the failures. A note stands in for an empty list. */
  readonly groups: readonly { group: UrgencyGroup; title: string; note?: string }[];
  /** What failed in the client logs. It needs no verdict. */
  readonly failures: TruncatedList<IncidentView>;
  /** The id of the incident that the search is for. */
  readonly chosen: string | undefined;
}
