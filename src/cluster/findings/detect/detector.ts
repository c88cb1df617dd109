import type { AuditContext } from '../activity/auditContext';
import type { FactRow } from '../activity/tables/factRow';
import type { Wording } from '../activity/wording';
import type { Grade, Lowering } from '../rules/levels';
import type { Level, RuleId } from '../rules/rule';
import type { Guidance } from '../rules/ruleWords';
import type { Finding, Reasons } from './finding';
import type { Need } from './needs';

/** What a detector reports. `detection.ts` adds the rule, the level and the words, which makes it a finding. */
export interface Detection<Row extends FactRow = FactRow> extends Omit<
  Finding<Row>,
  keyof Grade | 'describe' | 'why' | 'guidance'
> {
  readonly rule: RuleId;
  /** The level before any lowering, if it is not that of the rule. */
  readonly level?: Level | undefined;
  /** The reasons for a lower level that apply. */
  readonly lowered?: readonly (Lowering | false)[] | undefined;
}

/** Yields what it finds, with undefined between steps of about a millisecond. */
export type Search<Found> = Generator<Found | undefined, void, undefined>;

/** One way to find things. It runs only if the log has all that it needs. */
export interface Detector<Found extends Detection = Detection> {
  readonly rules: readonly RuleId[];
  readonly needs: readonly Need[];
  /** See `Finding.isCircumstantial`. */
  readonly isCircumstantial?: boolean;
  find(context: AuditContext): Search<Found>;
  /** Returns the headline and the sentence for some rows of a detection. */
  describe(found: Found, rows: Found['rows'], context: AuditContext): Wording;
  /** Why it stands out; by default the description of the rule. */
  why?(found: Found, context: AuditContext): Reasons;
  /** Replaces the advice or the innocent explanation of the rule where those do not fit. */
  guidance?(found: Found, context: AuditContext): Guidance | undefined;
}
