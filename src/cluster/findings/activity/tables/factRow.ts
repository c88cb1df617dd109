import type { EventRef } from '../../../record/recordLog';
import type { HsmGap } from '../../../record/tables/hsms';
import type { ReviewCounts } from '../../rules/rule';
import type { Guidance } from '../../rules/ruleWording';
import type { FactValue, Where } from '../../rules/values';

/** A login, by the event that recorded it first. */
export interface LoginEvent {
  readonly user: string;
  readonly timeUsecs: number;
  readonly event: EventRef;
}

/** Who and what a row is about. Names are untrusted. */
export interface Involved {
  readonly users?: readonly (string | undefined)[];
  readonly keys?: readonly (string | undefined)[];
  readonly hsms?: readonly string[];
  /** The login in which it happened. */
  readonly login?: LoginEvent | undefined;
}

/** A row that rules are tested against. Expensive values are computed on demand. */
export interface FactRow<Column extends string = string> {
  readonly timeUsecs: number;
  /** The end of a row that lasts, such as a gap. */
  readonly lastUsecs?: number | undefined;
  /** For a state: when it began, if that is known. A review from before then does not cover it. */
  readonly sinceUsecs?: number | undefined;
  /** What it adds to the numbers that a review records or compares. */
  readonly amounts?:
    | (Pick<ReviewCounts, 'refusals' | 'missing' | 'retentionDays'> & {
        readonly lockouts?: number;
      })
    | undefined;
  /** Undefined for a row about state. */
  readonly event?: EventRef | undefined;
  readonly involved: Involved;
  /** For a row that is an incident by itself: an id that is the same on every run, and a name to show. */
  readonly subject?: { readonly id: string; readonly name: string };
  value(column: Column): FactValue;
  /** The evidence, in time order. A finding is shown at `event`, or else at the last of these. */
  readonly events: readonly EventRef[];
  readonly sure: 'recorded' | 'inferred';
  /** Gaps that could change the result. */
  readonly gaps?: readonly HsmGap[];
  /** Only the rows of tables have one. Detectors describe their own rows. */
  readonly sentence?: string;
  /** The sentence in parts, if it is short enough for a headline. */
  readonly clause?: { readonly who: string; readonly action: string };
  /** Replaces the guidance of a built-in rule. */
  readonly guidance?: Guidance | undefined;
  /** Adapts the sentence and evidence to a rule's conditions. */
  adaptTo?(where: Where): FactRow<Column>;
}

/** The rows of a table up to the end of the audited period, in time order, with undefined between steps. */
export type TableRows = Iterable<FactRow | undefined>;
