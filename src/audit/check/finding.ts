import type { FieldId } from '../event/auditEvent';
import type { CheckCode, Severity } from './checks';

/** Something that a check noticed about a log. */
export interface Finding {
  /** Stable: settings, suppressions and SARIF rules refer to it. */
  readonly code: CheckCode;
  readonly severity: Severity;
  readonly row: number;
  /** Undefined if the finding is about the whole event. */
  readonly field?: FieldId;
  /** The row it was compared with. */
  readonly related?: number;
  /** A short explanation. May contain sanitised text from the log. */
  readonly sentence: string;
}
