import * as l10n from '@vscode/l10n';
import { atMost, rankOf, type Level, type Rule } from './rule';

/** Every reason for a level below that of the rule, with the highest level that it allows. */
const lowerings = {
  'set-up': ['low', 'It happened on the cluster’s first day.'],
  'from-the-start': ['low', 'The routine may have begun before the log did.'],
  repeat: ['low', 'An earlier finding reports the same thing.'],
  'same-login': ['low', 'It is routine work, in the same login as another finding.'],
  rotation: ['low', 'A routine moved on to a new key, as it does from time to time.'],
  holiday: ['low', 'The pause looks like a holiday of a routine that pauses on weekends.'],
  handover: ['low', 'Another account took over the work.'],
  'thin-past': ['low', 'There is too little history to show that it is unusual.'],
  few: ['low', 'There were too few commands, failures or refusals to matter.'],
  'new-hsm': ['low', 'It is part of how a new HSM joins the cluster.'],
  'unseen-hsm': ['low', 'The key may be a copy from an HSM whose log is absent.'],
  // `--fail-on` ignores this reason.
  excerpt: ['low', 'The HSMs are only guessed, so the log may be an excerpt.'],
  harmless: ['medium', 'No persistent key was exported or destroyed, and no one lost control.'],
  several: ['medium', 'The refusals were spread out, or too few for a higher level.'],
  habit: ['medium', 'It has become routine, but is too harmful to be dismissed.'],
  over: ['medium', 'The failure has ended.'],
  'some-left': ['medium', 'At least one HSM kept working.'],
} as const satisfies Record<string, readonly [Level, string]>;

export type Lowering = keyof typeof lowerings;

export const loweringNames = Object.keys(lowerings) as readonly Lowering[];

export function formatLowering(name: Lowering): string {
  return l10n.t(lowerings[name][1]);
}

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
export function gradeFinding(
  rule: Rule,
  reasons: readonly (Lowering | false)[] = [],
  start = rule.level,
): Grade {
  if (rule.isLevelSet === true) return { rule, level: rule.level, lowered: [] };
  const lowered = loweringNames.filter(
    (name) => reasons.includes(name) && rankOf(lowerings[name][0]) < rankOf(start),
  );
  const level = lowered.reduce((most, name) => atMost(most, lowerings[name][0]), start);
  return { rule, level, lowered };
}
