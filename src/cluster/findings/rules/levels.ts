import { atMost, rankOf, type Level, type Rule } from './rule';

/** Every reason for a level below that of the rule, with the highest level that it allows. */
const lowerings = {
  /** It happened on the cluster's first day. */
  'set-up': 'low',
  /** The routine began so early in the log that it may be older than the log. */
  'from-the-start': 'low',
  /** An earlier finding reports the same thing. */
  repeat: 'low',
  /** It is routine by itself, and was done in the login of another finding. */
  'same-login': 'low',
  /** A routine moved on to a new key, as it does from time to time. */
  rotation: 'low',
  /** The pause looks like a holiday of a routine that rests on weekends. */
  holiday: 'low',
  /** Another account took over the work. */
  handover: 'low',
  /** There is too little history to show that it is unusual. */
  'thin-past': 'low',
  /** There were too few commands, failures or refusals to matter. */
  few: 'low',
  /** It is part of how a new HSM joins the cluster. */
  'new-hsm': 'low',
  /** The key may be a copy from an HSM whose log is absent. */
  'unseen-hsm': 'low',
  /** The HSMs are only guessed, so the log may be an excerpt. `--fail-on` ignores this reason. */
  excerpt: 'low',
  /** No key left or was destroyed, and no one lost control. */
  harmless: 'medium',
  /** The refusals were spread out, or there was one too few for the highest level. */
  several: 'medium',
  /** It has become routine, but is too harmful to be dismissed. */
  habit: 'medium',
  /** The failure has ended. */
  over: 'medium',
  /** At least one HSM kept working. */
  'some-left': 'medium',
} as const satisfies Record<string, Level>;

export type Lowering = keyof typeof lowerings;

export const loweringNames = Object.keys(lowerings) as readonly Lowering[];

/** A rule, the level of one of its findings, and the reasons why that is lower than the rule's. */
export interface Grade {
  readonly rule: Rule;
  readonly level: Level;
  readonly lowered: readonly Lowering[];
}

/**
 * A level that the rules file sets applies to every finding of that rule, and is never lowered.
 * @param start the level before any lowering
 */
export function gradeOf(
  rule: Rule,
  reasons: readonly (Lowering | false)[] = [],
  start = rule.level,
): Grade {
  if (rule.isLevelSet === true) return { rule, level: rule.level, lowered: [] };
  const lowered = loweringNames.filter(
    (name) => reasons.includes(name) && rankOf(lowerings[name]) < rankOf(start),
  );
  const level = lowered.reduce((most, name) => atMost(most, lowerings[name]), start);
  return { rule, level, lowered };
}
