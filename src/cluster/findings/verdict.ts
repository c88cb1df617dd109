import type { Place } from '../record/recordLog';
import type { AuditContext } from './activity/auditContext';
import type { History } from './activity/history';
import type { RecordFacts } from './activity/recordFacts';
import type { Routine } from './activity/routine';
import type { Assumption } from './detect/assumptions/assumptions';
import { byLevel, isOpen, isSerious, type Finding } from './detect/finding';
import type { Observed } from './detect/observations';
import { rankOf, type Level, type Rule, type RuleSet } from './rules/rule';
import { byRank, FindingsIncident, type Incident, type IncidentFacts } from './words/incident';

/** What a verdict covers. */
export interface VerdictScope {
  /** The audited period [from, to), Unix µs. Unbounded by default. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** True if only some of the cluster's logs, or only some of their time, were loaded. */
  readonly isPart?: boolean | undefined;
  /** The number of duplicates that differ from their first copy. */
  readonly differingCopies?: number | undefined;
  /** For a log group: when it was read, Unix µs. That nothing has arrived since is a fact too. */
  readonly readAt?: number | undefined;
  /** What was seen outside the events. */
  readonly observed?: readonly Observed[] | undefined;
}

/** A rule that could not be applied, wholly or in part. */
export interface NotTested {
  readonly rule: Rule;
  /**
   * - `rule`: the rules file must be corrected
   * - `input`: what was given for this test could not be used
   * - `log`: the log cannot decide
   */
  readonly cause: 'rule' | 'input' | 'log';
  /** Whole sentences, made printable. */
  readonly reason: string;
}

/** What the rules say about a cluster's record. Every front end presents this and nothing else. */
export interface Verdict {
  /** The audited period [from, to), Unix µs; infinite where it is unbounded. */
  readonly from: number;
  readonly to: number;
  readonly isPart: boolean;
  readonly differingCopies: number;
  /** The rules that were applied. */
  readonly rules: RuleSet;
  /** The active rules that were not applied, because they need more than the events. */
  readonly rulesWithoutInput: readonly Rule[];
  /** In rank order, reviewed ones last. Each has a finding of level medium or higher. */
  readonly incidents: readonly Incident[];
  /** The open findings that belong to no incident, newest first. */
  readonly changes: readonly Finding[];
  /** All findings: open ones first, by level, then in the order of their incidents. */
  readonly findings: readonly Finding[];
  /** Work on persistent keys and users first. */
  readonly routine: readonly Routine[];
  readonly notTested: readonly NotTested[];
  readonly assumptions: readonly Assumption[];
  /** What limits the verdict as a whole, in sentences. */
  readonly notes: readonly string[];
  /** Whether findings that were reported before are left out. */
  readonly isNews?: boolean;
  /** What it was derived from. Only the reports and baselines read these. */
  readonly facts: RecordFacts;
  readonly history: History;
  readonly context: AuditContext;
}

/** Ranks findings, and the incidents that they belong to. */
export function ranked(
  all: readonly Finding[],
  incidentFacts: readonly IncidentFacts[],
): Pick<Verdict, 'incidents' | 'changes' | 'findings'> {
  const members = new Map(incidentFacts.map(({ id }): [string, Finding[]] => [id, []]));
  for (const finding of all) members.get(finding.incident ?? '')?.push(finding);
  const incidents = incidentFacts
    .map((facts) => new FindingsIncident(facts, members.get(facts.id) ?? []))
    .filter(({ level }) => isSerious(level))
    .sort(byRank);
  const ids = new Set<string | undefined>(incidents.map(({ id }) => id));
  const others = all
    .filter(({ incident }) => !ids.has(incident))
    .sort((one, other) => other.time - one.time);
  const standing = (finding: Finding): number => (isOpen(finding) ? 0 : finding.review ? 1 : 2);
  const findings = [...incidents.flatMap((incident) => incident.findings), ...others].sort(
    (one, other) => standing(one) - standing(other) || byLevel(one, other),
  );
  return { incidents, changes: others.filter(isOpen), findings };
}

/**
 * Keeps what rests on at least one of the given events, and what was observed about the log as a
 * whole. Incidents keep their ids and reviews.
 */
export function narrowed(verdict: Verdict, hasEvent: (place: Place) => boolean): Verdict {
  const has = (place: Place): boolean => hasEvent(place);
  const findings = verdict.findings.filter(({ event, users, keys, allEvents }) =>
    event === undefined ? users.length + keys.length === 0 : allEvents.some(has),
  );
  const facts = verdict.incidents.flatMap((one) =>
    one instanceof FindingsIncident ? one.facts : [],
  );
  const routine = verdict.routine.filter(({ events }) => events.some(has));
  return { ...verdict, ...ranked(findings, facts), routine };
}

/**
 * Decides `--fail-on`. A wrongly written rule or an unusable input outranks a finding, because the
 * run did not test what was asked. A log that is too short for a rule does not.
 */
export function gate(verdict: Verdict, level: Level): 'pass' | 'fail' | 'untested' {
  if (verdict.notTested.some(({ cause }) => cause !== 'log')) return 'untested';
  const fails = (finding: Finding): boolean =>
    isOpen(finding) && rankOf(finding.level) >= rankOf(level);
  return verdict.findings.some(fails) ? 'fail' : 'pass';
}
