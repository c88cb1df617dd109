import type { Gap } from '../record/hsms';
import type { Place } from '../record/recordLog';
import type { Exception, Level, Rule, Where } from './rule';

/** A match of a rule in a cluster's record. */
export interface Finding {
  readonly rule: Rule;
  /** The rule's level, or its raised level. */
  readonly level: Level;
  /** Describes this match. Contains untrusted names from the log. */
  readonly sentence: string;
  /** Unix µs. For a finding about state, the end of the audited period. */
  readonly time: number;
  /** The evidence, in time order. */
  readonly events: readonly Place[];
  /** The event at which it is shown. */
  readonly event: Place;
  readonly sure: 'recorded' | 'inferred';
  /** Gaps that could change the result. */
  readonly gaps: readonly Gap[];
  /** Its subject, as conditions for an exception. */
  readonly subject: Where;
  /** The exception that suppresses it, if any. */
  readonly exception: Exception | undefined;
}
