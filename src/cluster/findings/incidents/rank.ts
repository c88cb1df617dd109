import { timeOf, type Finding } from '../detect/finding';
import { isRule, isSerious, rankOf, type Review } from '../rules/rule';
import { distinct } from '../series';

/**
 * What ranks an incident, the most important first; a larger number ranks higher. Open incidents come
 * before reviewed ones. Then a changed log, because everything else rests on the log, then what is
 * failing now, then the level. Among equals: more rules that agree, and then the newest.
 * @param findings highest level first
 */
export function rankKeysOf(
  findings: readonly Finding[],
  review: Review | undefined,
): readonly number[] {
  const serious = findings.filter(({ level }) => isSerious(level));
  return [
    Number(review === undefined),
    serious.some(({ rule }) => isRule(rule, 'log-changed'))
      ? 2
      : Number(serious.some(({ isOngoing }) => isOngoing === true)),
    rankOf(findings[0]?.level ?? 'informational'),
    distinct(serious.map(({ rule }) => rule.id)).length,
    findings.reduce((least, one) => Math.min(least, timeOf(one)), Infinity),
  ];
}

export function byRankKeys(one: readonly number[], other: readonly number[]): number {
  return one.reduce((order, key, at) => order || (other[at] ?? 0) - key, 0);
}
