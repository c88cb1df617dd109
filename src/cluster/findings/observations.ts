/** Findings that come from outside the events, such as a checkpoint or a log group's settings. */
import type { Place } from '../record/recordLog';
import type { Match } from './match';
import type { RecordFacts } from './recordFacts';
import type { Level, Rule } from './rule';
import type { FactRow, FactTable } from './tables/factTable';
import type { NotTested } from './verdict';

/** Something that a rule of the method `observation` reports. Its sentences must be printable. */
export interface Observation {
  /** The id of the rule. */
  readonly rule: string;
  /**
   * What it is about, in the same words on every run. Observations with the same rule and subject
   * are one incident, whose id follows from the two. An exception can name it as `subject`.
   */
  readonly subject: string;
  /** Without a full stop. */
  readonly headline: string;
  readonly sentence: string;
  /** By default the rule's description. */
  readonly why?: string | undefined;
  /** By default the rule's level. A level in the rules file outranks both. */
  readonly level?: Level | undefined;
  /**
   * When it happened, Unix µs; it is left out of an audit of another period. Without a time it is
   * about how things stand, and belongs to every period.
   */
  readonly time?: number | undefined;
  readonly user?: string | undefined;
  /** A key handle in decimal. */
  readonly key?: string | undefined;
  readonly hsm?: string | undefined;
  /** Events that bear on it, in time order. */
  readonly events?: readonly Place[] | undefined;
}

/** What one look outside the events has shown. */
export interface Observed {
  /** The ids of the rules that it is for. A rule that no look names is not part of the verdict. */
  readonly rules: readonly string[];
  readonly observations: readonly Observation[];
  /** The cause is `log` by default, which does not fail a gate. */
  readonly notTested?: readonly {
    readonly rule: string;
    readonly reason: string;
    readonly cause?: NotTested['cause'];
  }[];
  /** Sentences for the verdict as a whole. */
  readonly notes?: readonly string[];
}

const columns = { subject: 'subject', user: 'user', key: 'key', hsm: 'hsm' } as const;
type Column = keyof typeof columns;

/** Gives exceptions their columns. The record has no such rows, so no rule can query it. */
export const observationTable: FactTable<Column> = {
  columns,
  subject: ['subject', 'user', 'key'],
  rows: () => [],
};

/** @param rules the active rules; what a disabled rule observed is dropped */
export function observedMatches(
  observed: readonly Observed[],
  rules: readonly Rule[],
  { end }: RecordFacts,
  to: number,
): readonly Match[] {
  const all = observed.flatMap(({ observations }) => observations);
  return all.flatMap((observation): Match | [] => {
    const { subject, headline, sentence, why, level, time, user, key, hsm } = observation;
    const rule = observingRule(rules, observation.rule);
    if (rule === undefined || (time ?? -Infinity) >= to) return [];
    const row: FactRow<Column> = {
      time: time ?? end,
      involved: { users: [user], keys: [key], hsms: hsm === undefined ? [] : [hsm] },
      value: (column) => observation[column],
      events: observation.events ?? [],
      sure: 'recorded',
      gaps: [],
      sentence,
    };
    const tell = () => ({ headline, sentence });
    const identity = { subject, isDated: time !== undefined };
    return { rule, level: level ?? rule.level, rows: [row], tell, why, joins: 'none', identity };
  });
}

export function observedNotTested(
  observed: readonly Observed[],
  rules: readonly Rule[],
): readonly NotTested[] {
  return observed
    .flatMap(({ notTested = [] }) => notTested)
    .flatMap(({ rule: id, reason, cause = 'log' }) => {
      const rule = observingRule(rules, id);
      return rule === undefined ? [] : { rule, cause, reason };
    });
}

function observingRule(rules: readonly Rule[], id: string): Rule | undefined {
  return rules.find((rule) => rule.id === id && rule.method === 'observation');
}
