import type { Gap } from '../../record/hsms';
import type { Place } from '../../record/recordLog';
import type { RecordFacts } from '../recordFacts';
import type { Where } from '../rule';
import type { ColumnKind, Value } from '../values';

/** A row that rules look at. All that takes work is found out when it is asked for. */
export interface FactRow<Column extends string = string> {
  /** Unix µs. */
  readonly time: number;
  value(column: Column): Value;
  /** What it rests on, the event at which it is shown last. */
  readonly events: readonly Place[];
  readonly sure: 'recorded' | 'inferred';
  /** What is missing in the log and could change it. */
  readonly gaps: readonly Gap[];
  /** What the row says. */
  readonly sentence: string;
  /** The row as a rule with these conditions shows it, where it has several things to say. */
  shownFor?(where: Where): FactRow<Column>;
}

/** A table of the record as rules know it. */
export interface FactTable<Column extends string = string> {
  /** What each row is, for whoever writes a rule. */
  readonly about: string;
  readonly columns: Readonly<Record<Column, ColumnKind>>;
  /** The columns that say whom or what a row is about: an exception for one finding names them. */
  readonly subject: readonly Column[];
  /** The rows of the time that is looked at. */
  rows(facts: RecordFacts): Iterable<FactRow<Column>>;
}
