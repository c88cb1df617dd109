import type { Verb } from '../../../log/reference/opcode';
import { isDoubtfulHsmId } from '../../../log/syntax/hsmId';
import { msToUsecs } from '../../../log/time/units';
import { opcodesWithVerbs } from '../../record/commands';
import { parseAmount, type Where } from './values';

import rules from './rules.json';
import thresholds from './thresholds.json';

/** The id of a built-in rule. */
export type RuleId = keyof typeof rules;

/** Sigma's severity levels, lowest first. */
export const levels = ['informational', 'low', 'medium', 'high', 'critical'] as const;
export type Level = (typeof levels)[number];

/** 0 for the lowest level. */
export function rankOf(level: Level): number {
  return levels.indexOf(level);
}

export function atMost(level: Level, limit: Level): Level {
  return rankOf(level) > rankOf(limit) ? limit : level;
}

export function atLeast(level: Level, limit: Level): Level {
  return rankOf(level) < rankOf(limit) ? limit : level;
}

/** Whether findings of a level make an incident. Lower ones alone are only changes. */
export function isSerious(level: Level): boolean {
  return rankOf(level) >= rankOf('medium');
}

export function isUrgent(level: Level): boolean {
  return rankOf(level) >= rankOf('high');
}

/** Highest first. */
export function byLevel(one: { readonly level: Level }, other: { readonly level: Level }): number {
  return rankOf(other.level) - rankOf(one.level);
}

/** How urgently an incident needs action, the most urgent first. This is independent of its level. */
export const urgencyGroups = ['now', 'attention', 'confirm'] as const;
export type UrgencyGroup = (typeof urgencyGroups)[number];

/** A detection rule. Its field names follow Sigma. */
export interface Rule {
  readonly id: string;
  readonly level: Level;
  readonly title: string;
  readonly description: string;
  /** Harmless activity that also matches. */
  readonly falsepositives: readonly string[];
  /** What to do about a finding. */
  readonly advice?: string | undefined;
  readonly references: readonly string[];
  /** A key of `tableSchemas`. */
  readonly table: string;
  readonly where: Where;
  /** Overrides the level if these conditions also hold. */
  readonly raise?: { readonly level: Level; readonly where: Where } | undefined;
  /**
   * How a built-in rule finds things. A team's rule has none: each matching row is a finding.
   * - `condition`: the rows that match `where`, one finding for each occasion.
   * - `detector`: code that is listed in `registry.ts`, and uses the thresholds.
   * - `both`: a detector, and also the condition if the rules file sets the level.
   * - `observation`: what is seen outside the events. See `observations.ts`.
   */
  readonly method?: 'condition' | 'detector' | 'both' | 'observation' | undefined;
  /** Whether the rules file sets the level, which then applies to every finding. */
  readonly isLevelSet?: boolean | undefined;
  /** The group that its findings call for; `attention` by default. See `chooseGroup`. */
  readonly group?: UrgencyGroup;
  /**
   * How much harm its findings show, among those of one level: 2 for a loss of keys, control or HSMs,
   * 1 for a refusal or an exposure, and -1 for a mere oddity. By default 1 for a high rule, or else 0.
   */
  readonly weight?: number;
  /** Whether it applies to any command, so that a more specific finding replaces its own. */
  readonly isFallback?: boolean;
  /** Whether even its routine commands are shown as steps of a nearby incident. */
  readonly isBackground?: boolean;
  /** Whether its findings cannot be avoided while a cluster is being set up. */
  readonly isNormalInSetUp?: boolean;
  /** Whether an event that another HSM has yet to deliver can explain its findings. */
  readonly waitsForHsms?: boolean;
  /** Overrides the opcode's verb for this rule's commands. */
  readonly amountsTo?: Verb;
}

/** Whether a rule finds the rows that match its `where`. */
export function usesCondition({ method, isLevelSet }: Rule): boolean {
  return method === 'both' ? isLevelSet === true : method === undefined || method === 'condition';
}

/** Suppresses known findings. They stay in the report with the reason, but raise no alert. */
export interface Exception {
  /** The id of a rule. */
  readonly rule: string;
  /** The rows it covers; empty for all. */
  readonly where: Where;
  readonly reason: string;
  /** The end of the period it covers, Unix µs, exclusive. */
  readonly until: number;
  /** The start of that period, Unix µs, inclusive; unbounded by default. */
  readonly since?: number | undefined;
}

export const reviewCountNames = [
  'keys',
  'users',
  'hsms',
  'refusals',
  'missing',
  'retentionDays',
] as const;

/** The size of an incident when it was reviewed. A missing member means 0. */
export type ReviewCounts = Readonly<Partial<Record<(typeof reviewCountNames)[number], number>>>;

/** Closes one incident, for as long as it does not grow. At least one limit is given. */
export interface Review {
  /** The id of the incident. */
  readonly incident: string;
  readonly reason: string;
  /** Ids of its cluster and of that cluster's HSMs. */
  readonly cluster?: readonly string[];
  /** Who reviewed it. */
  readonly by?: string | undefined;
  /** The UTC day of the review: `2026-04-02`. */
  readonly date?: string | undefined;
  /** How many findings the incident had. */
  readonly findings?: number | undefined;
  /** The end of the time that was reviewed, Unix µs, exclusive. */
  readonly through?: number | undefined;
  readonly covers?: ReviewCounts | undefined;
}

/** The second that an incident's id names, Unix µs; NaN if it is named after a subject. */
export function incidentIdUsecs(id: string): number {
  const stamp = /^(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)-.*$/;
  return stamp.test(id) ? msToUsecs(Date.parse(id.replace(stamp, '$1-$2-$3T$4:$5:$6Z'))) : NaN;
}

/** The rule in the id of an incident that is named after its subject; undefined for any other id. */
export function ruleOfIncidentId(id: string): string | undefined {
  return /^(.+)-[\da-f]{8}$/.exec(id)?.[1];
}

/** Whether a review applies here. It does unless both name a cluster, or both name HSMs, and no id is shared. */
export function isOfCluster({ cluster = [], incident }: Review, ids: readonly string[]): boolean {
  // Of two ids in a record, an earlier version may have taken the other. A dated incident is the same anyway.
  const counts = (id: string): boolean =>
    !isDoubtfulHsmId(id) || Number.isNaN(incidentIdUsecs(incident));
  const kinds = new Set(ids.filter(counts).map((id) => id.startsWith('hsm-')));
  const comparable = cluster.filter((id) => counts(id) && kinds.has(id.startsWith('hsm-')));
  return comparable.length === 0 || cluster.some((id) => ids.includes(id));
}

export interface RuleThreshold {
  /** As a rules file writes it. */
  readonly default: string | number;
  readonly description: string;
  /** `offered` ones are in the manual and the completions. `retired` ones are accepted and have no effect. */
  readonly status?: string;
}

/** The numbers and durations that a team can change. Use each only for what its description says. */
export const bundledThresholds: Readonly<Record<keyof typeof thresholds, RuleThreshold>> =
  thresholds;

/** Durations are in µs. */
export type Thresholds = Readonly<Record<keyof typeof bundledThresholds, number>>;

export interface RuleSet {
  readonly rules: readonly Rule[];
  readonly exceptions: readonly Exception[];
  readonly reviews?: readonly Review[] | undefined;
  /** The thresholds that the rules file sets. */
  readonly thresholds?: Partial<Thresholds> | undefined;
}

/** The active rules and the rules file, if any. */
export interface LoadedRules {
  readonly rules: RuleSet;
  readonly rulesFile: { readonly name: string; readonly sha256: string } | undefined;
}

/** A rule in `rules.json`. It names verbs instead of opcodes, so that a new opcode needs no change there. */
type BundledRule = Omit<Rule, 'id'> & { readonly verbs?: readonly Verb[] };

export const bundledRules = Object.entries(rules as unknown as Record<RuleId, BundledRule>).map(
  ([id, { verbs, ...rule }]): Rule => ({
    id,
    ...rule,
    where: { ...(verbs && { opcode: opcodesWithVerbs(verbs) }), ...rule.where },
  }),
);

/** Whether a rule has one of these built-in ids. */
export function isRule({ id }: Pick<Rule, 'id'>, ...ids: readonly RuleId[]): boolean {
  return ids.some((one) => one === id);
}

/** Used when there is no rules file. */
export const defaultRules: LoadedRules = {
  rules: { rules: bundledRules, exceptions: [] },
  rulesFile: undefined,
};

export function resolveThresholds({ thresholds: own }: RuleSet): Thresholds {
  const defaults = Object.entries(bundledThresholds).map(([name, one]) => [
    name,
    parseAmount(one.default),
  ]);
  return { ...(Object.fromEntries(defaults) as Thresholds), ...own };
}
