import type { Gap } from '../record/hsms';
import type { Place } from '../record/recordLog';
import type { Exception, Level, Rule, Where } from './rule';

/** Something in the record of a cluster that a rule looks for. */
export interface Finding {
  readonly rule: Rule;
  /** That of the rule, or the one that it is raised to. */
  readonly level: Level;
  /** What was found, in words of the case; the rule's title says what it is called. Holds names of the log: hostile text. */
  readonly sentence: string;
  /** Unix µs: when it happened, or the end of the time that was looked at where it is about what was then. */
  readonly time: number;
  /** What it rests on, in the order of time. */
  readonly events: readonly Place[];
  /** The one of them at which it is shown. */
  readonly event: Place;
  /** Whether events print it, or it follows from several. */
  readonly sure: 'recorded' | 'inferred';
  /** What is missing in the log and could change it. */
  readonly gaps: readonly Gap[];
  /** Whom or what it is about, as the conditions of an exception. */
  readonly subject: Where;
  /** Why it alarms nobody; undefined where it does. */
  readonly exception: Exception | undefined;
}
