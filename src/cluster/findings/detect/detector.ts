import type { Activity } from '../activity/activity';
import type { AuditContext } from '../activity/auditContext';
import type { FactRow } from '../activity/tables/factTable';
import type { Lowering } from '../rules/levels';
import type { RuleId, Thresholds } from '../rules/rule';
import type { Telling } from './match';

/** The general questions, which are asked of every activity. */
export type Question =
  | 'new'
  | 'more'
  | 'stopped'
  | 'off-hours'
  | 'back'
  | 'longer'
  | 'failing'
  | 'differing';

/** The numbers that a finding rests on. A reader can count them again. */
export interface Measure {
  readonly unit: 'commands' | 'keys' | 'users' | 'occasions' | 'logins' | 'HSMs' | 'µs';
  readonly measured: number;
  /** What the past shows: its peak, its longest pause, or what comparable periods had. */
  readonly usual?: number | undefined;
  /** What it took to become a finding. */
  readonly limit?: number | undefined;
  /** How many days of history it was compared with. */
  readonly days?: number | undefined;
}

/** What a detector found on one occasion. It has no sentence and no level. */
export interface Facts<Row extends FactRow = FactRow> {
  readonly rule: RuleId;
  /** In time order, at least one. Exceptions and the audited period apply row by row. */
  readonly rows: readonly Row[];
  /** Further rows that its words count. */
  readonly evidence?: readonly FactRow[] | undefined;
  /** Whose acts the rows are. An act that several findings share is told by the highest. */
  readonly activity?: Activity | undefined;
  readonly question?: Question | undefined;
  readonly measure?: Measure | undefined;
  /** The reasons for a lower level that apply. */
  readonly lowered?: readonly (Lowering | false)[] | undefined;
  /** Another rule whose level says what is at stake. */
  readonly stake?: RuleId | undefined;
  /** When it began, if that is not the time of the first row. Unix µs. */
  readonly began?: number | undefined;
  /** Whether it was still failing at the end of the period. */
  readonly isOngoing?: boolean | undefined;
  /** Findings with the same rule, level and value here are told once if they keep coming back. */
  readonly habit?: unknown;
  /** What makes one of those larger than another; by default the number of rows. */
  readonly size?: number | undefined;
  /** The rows of its later occasions, if it is the start of a routine. */
  readonly repeats?: (() => readonly Row[]) | undefined;
  /** For the start of a routine: how often it has happened. */
  readonly occasions?: (() => number) | undefined;
  /** Findings with the same value here can be told as one. By default the kind of their act. */
  readonly deed?: string | undefined;
  /** A rule on the same table whose exceptions cover this too. */
  readonly alsoExcusedBy?: RuleId | undefined;
  /** Findings of different subjects with the same value here are one incident if they coincide. */
  readonly cause?: string | undefined;
  /**
   * - `hsm`: it is about the HSM as a whole.
   * - `start`: it lasts, and joins only what happened as it began.
   * - `none`: it sums up too long a time to join others.
   */
  readonly joins?: 'hsm' | 'start' | 'none' | undefined;
}

/** Sentences for the user, translated. */
export interface Guidance {
  readonly advice?: string | undefined;
  readonly innocent?: string | undefined;
}

/** What a detector cannot do without. A threshold names the length that the log must have. */
export type Need =
  | 'whole log'
  | 'separate HSMs'
  | 'named HSMs'
  | 'two HSMs'
  | ((thresholds: Thresholds) => number);

/** Yields what it finds, with undefined between steps of about a millisecond. */
export type Search<Found> = Generator<Found | undefined, void, undefined>;

/** One way to find things. It is run only if the log has all that it needs. */
export interface Detector<Found extends Facts = Facts> {
  readonly rules: readonly RuleId[];
  readonly needs: readonly Need[];
  /**
   * Whether its findings describe the circumstances of an incident, rather than what was done to
   * keys and users. A review of that incident covers them.
   */
  readonly isCircumstantial?: boolean;
  find(context: AuditContext): Search<Found>;
  /** Words any part of a finding's rows. */
  tell(found: Found, rows: Found['rows'], context: AuditContext): Telling;
  /** Why it stands out; by default the rule's description. */
  why?(found: Found, context: AuditContext): string | undefined;
  /** Replaces the rule's advice or innocent explanation where those do not fit. */
  guidance?(found: Found, context: AuditContext): Guidance | undefined;
}
