import { weighHarm, isNotable, findingStartUsecs, type Finding } from '../detect/finding';
import {
  urgencyGroups,
  isSerious,
  isUrgent,
  rankOf,
  type UrgencyGroup,
  type Review,
} from '../rules/rule';
import { distinct } from '../../series';

/**
 * An incident is happening now if any of its findings is. It is only a change to confirm if it is
 * medium and rests on one rule, whose findings are nearly always planned.
 */
export function chooseGroup(findings: readonly Finding[]): UrgencyGroup {
  const notable = findings.filter(isNotable);
  if (notable.some(({ isOngoing, rule }) => isOngoing === true || rule.group === 'now'))
    return 'now';
  const isChange = ({ rule, level }: Finding): boolean =>
    rule.group === 'confirm' && !isUrgent(level) && rule === notable[0]?.rule;
  return notable.every(isChange) ? 'confirm' : 'attention';
}

/**
 * What ranks an incident, the most important first; a larger number ranks higher. Open incidents come
 * before reviewed ones, then the group counts, and then the level. Among equals: harm before a mere
 * oddity, more rules that agree, and then the newest occasion.
 * @param findings highest level first
 */
export function buildRankKeys(
  findings: readonly Finding[],
  review: Review | undefined,
): readonly number[] {
  const serious = findings.filter(({ level }) => isSerious(level));
  const start = findings.reduce((least, one) => Math.min(least, findingStartUsecs(one)), Infinity);
  return [
    Number(review === undefined),
    -urgencyGroups.indexOf(chooseGroup(findings)),
    rankOf(findings[0]?.level ?? 'informational'),
    serious.reduce((most, one) => Math.max(most, Math.sign(weighHarm(one))), -1),
    distinct(serious.map(({ rule }) => rule.id)).length,
    findings.reduce((most, { occasionUsecs = most }) => Math.max(most, occasionUsecs), start),
  ];
}

export function byRankKeys(one: readonly number[], other: readonly number[]): number {
  return one.reduce((order, key, at) => order || (other[at] ?? 0) - key, 0);
}
