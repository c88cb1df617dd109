/** Findings that come from outside the events, such as a checkpoint or a log group's settings. */
import type { Place } from '../../record/recordLog';
import type { AuditContext } from '../activity/auditContext';
import type { Routine } from '../activity/routine';
import type { FactRow } from '../activity/tables/factRow';
import type { Wording } from '../activity/wording';
import { gradeOf } from '../rules/levels';
import type { Level, Rule } from '../rules/rule';
import type { ColumnOf } from '../rules/tableSchemas';
import { hashOf } from '../series';
import type { Finding } from './finding';
import type { NotTested } from './needs';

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
  /**
   * For a state: a time at which it did not yet hold, Unix µs. A review from before that time does not
   * cover it.
   */
  readonly since?: number | undefined;
  readonly amounts?: FactRow['amounts'];
}

/** One of the keys or users that a group is about. */
export interface Member extends Pick<
  Observation,
  'time' | 'user' | 'key' | 'events' | 'since' | 'amounts'
> {
  /** Identifies it within its group, and is the same on every run. */
  readonly subject: string;
}

/**
 * Many similar observations as one finding. Exceptions apply to each member. The incident keeps its id
 * as long as the members stay the same.
 */
export interface ObservationGroup<Item extends Member = Member> extends Pick<
  Observation,
  'rule' | 'why' | 'level'
> {
  /** In time order, if they have times. Without members there is no finding. */
  readonly members: readonly Item[];
  readonly sure: FactRow['sure'];
  describe(members: readonly Item[]): Wording;
}

/** The result of checking one source outside the events, such as CloudTrail. */
export interface Observed {
  /** The ids of the rules that it tests. A rule that no source tests is not part of the verdict. */
  readonly rules: readonly string[];
  readonly observations: readonly Observation[];
  /** @param found the findings in the events, which may explain what was observed */
  groups?(found: readonly Finding[], context: AuditContext): readonly ObservationGroup[];
  /** Regular work that it has shown, which is no finding. */
  routine?(context: AuditContext): readonly Routine[];
  /** An empty reason means that it was tested. The cause is `log` by default, which does not fail a gate. */
  readonly notTested?: readonly {
    readonly rule: string;
    readonly reason: string;
    readonly cause?: NotTested['cause'];
  }[];
  /** Sentences for the verdict as a whole. */
  readonly notes?: readonly string[];
}

type Column = ColumnOf<'observations'>;

/** @param rules the active rules; what a disabled rule observed is dropped */
export function observedFindings(
  observed: readonly Observed[],
  rules: readonly Rule[],
  context: AuditContext,
  found: readonly Finding[],
): readonly Finding[] {
  const rowOf = (
    one: Member & Pick<Observation, 'hsm'>,
    sure: FactRow['sure'],
  ): FactRow<Column> => ({
    time: one.time ?? context.facts.end,
    since: one.since,
    amounts: one.amounts,
    involved: { users: [one.user], keys: [one.key], hsms: one.hsm === undefined ? [] : [one.hsm] },
    value: (column) => one[column],
    events: one.events ?? [],
    sure,
  });
  const all = observed.flatMap((one) => [
    ...one.observations.map(groupOfOne),
    ...(one.groups?.(found, context) ?? []),
  ]);
  return all.flatMap((group): Finding | [] => {
    const rule = observingRule(rules, group.rule);
    const members = group.members.filter(({ time = -Infinity }) => time < context.facts.to);
    const [first] = members;
    if (rule === undefined || first === undefined) return [];
    const byRow = new Map<FactRow, Member>(members.map((one) => [rowOf(one, group.sure), one]));
    const subjects = members.map(({ subject }) => subject).sort();
    const subject = members.length === 1 ? first.subject : hashOf(subjects.join('\n'));
    return {
      ...gradeOf(rule, [], group.level),
      rows: [...byRow.keys()],
      describe: (rows) => group.describe(rows.flatMap((row) => byRow.get(row) ?? [])),
      why: () => group.why,
      joins: 'none',
      anchor: { subject, isDated: first.time !== undefined, isGroup: members.length > 1 },
    };
  });
}

function groupOfOne(observation: Observation): ObservationGroup {
  const { rule, why, level, headline, sentence } = observation;
  const describe = () => ({ headline, sentence });
  return { rule, why, level, members: [observation], sure: 'recorded', describe };
}

export function observedNotTested(
  observed: readonly Observed[],
  rules: readonly Rule[],
): readonly NotTested[] {
  return observed
    .flatMap(({ notTested = [] }) => notTested)
    .flatMap(({ rule: id, reason, cause = 'log' }) => {
      const rule = observingRule(rules, id);
      return rule === undefined || reason === '' ? [] : { rule, cause, reason };
    });
}

function observingRule(rules: readonly Rule[], id: string): Rule | undefined {
  return rules.find((rule) => rule.id === id && rule.method === 'observation');
}
