/** Short forms of a verdict that several front ends show. */
import type { Finding } from './detect/finding';
import type { Rule } from './rules/rule';
import { groupedBy } from './series';
import type { Verdict } from './verdict';

/** With more changes than this, each rule gets one line. */
const maxChanges = 8;

/**
 * Each change if there are few, otherwise the latest of each rule and how many it stands for.
 * @param changes newest first
 */
export function latestChanges(
  changes: readonly Finding[],
): readonly { readonly latest: Finding; readonly count: number }[] {
  const groupOf = (finding: Finding): unknown =>
    changes.length > maxChanges ? finding.rule.id : finding;
  return [...groupedBy(changes, groupOf).values()].flatMap((group) =>
    group.slice(0, 1).map((latest) => ({ latest, count: group.length })),
  );
}

/** The rules that were tested and found nothing. */
export function silentRules({ rules, findings, notTested }: Verdict): readonly Rule[] {
  const others = new Set([...findings, ...notTested].map(({ rule }) => rule.id));
  return rules.rules.filter(({ id }) => !others.has(id));
}
