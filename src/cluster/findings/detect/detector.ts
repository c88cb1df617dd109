import type { Steps } from '../../../log/collections/slices';
import type { AuditContext } from '../activity/auditContext';
import type { FactRow } from '../activity/tables/factRow';
import type { Grade, Lowering } from '../rules/levels';
import type { Level, RuleId } from '../rules/rule';
import type { Finding } from './finding';
import type { Need } from './needs';

/** What a detector reports. `detection.ts` adds the rule and the level, which makes it a finding. */
export interface Detection<Row extends FactRow = FactRow> extends Omit<Finding<Row>, keyof Grade> {
  readonly rule: RuleId;
  /** The level before any lowering, if it is not that of the rule. Do not set it if the finding can be ongoing. */
  readonly level?: Level | undefined;
  /** The reasons for a lower level that apply. */
  readonly lowered?: readonly (Lowering | false)[] | undefined;
}

/** Yields what it finds, with undefined between steps of about a millisecond. */
export type DetectorRun<Found> = Generator<Found | undefined, void, undefined>;

/** One way to find things. It runs only if the log has all that it needs. */
export interface Detector<Row extends FactRow = FactRow> {
  readonly rules: readonly RuleId[];
  readonly needs: readonly Need[];
  /** See `Finding.isCircumstantial`. */
  readonly isCircumstantial?: boolean;
  find(context: AuditContext): DetectorRun<Detection<Row>>;
  /** Describes the cases that it could not decide, so that its rules count as not fully tested. */
  undecided?(context: AuditContext): Steps<string | undefined>;
}
