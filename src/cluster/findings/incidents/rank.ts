import { timeOf, type Finding } from '../detect/finding';
import { groups, isSerious, rankOf, type Group, type Review } from '../rules/rule';
import { distinct } from '../series';

/**
 * An incident is happening now if any of its findings is. It is only a change to confirm if it is
 * medium and rests on one rule, whose findings are nearly always planned.
 */
export function groupOf(findings: readonly Finding[]): Group {
  const serious = findings.filter(({ level }) => isSerious(level));
  if (serious.some(({ isOngoing, rule }) => isOngoing === true || rule.group === 'now'))
    return 'now';
  const isChange = ({ rule, level }: Finding): boolean =>
    rule.group === 'confirm' && level === 'medium' && rule === serious[0]?.rule;
  return serious.every(isChange) ? 'confirm' : 'attention';
}

/**
 * What ranks an incident, the most important first; a larger number ranks higher. Open incidents come
 * before reviewed ones, then the group counts, and then the level. Among equals: more rules that agree,
 * and then the newest.
 * @param findings highest level first
 */
export function rankKeysOf(
  findings: readonly Finding[],
  review: Review | undefined,
): readonly number[] {
  const serious = findings.filter(({ level }) => isSerious(level));
  return [
    Number(review === undefined),
    -groups.indexOf(groupOf(findings)),
    rankOf(findings[0]?.level ?? 'informational'),
    distinct(serious.map(({ rule }) => rule.id)).length,
    findings.reduce((least, one) => Math.min(least, timeOf(one)), Infinity),
  ];
}

export function byRankKeys(one: readonly number[], other: readonly number[]): number {
  return one.reduce((order, key, at) => order || (other[at] ?? 0) - key, 0);
}
