import { timeOf, type Finding } from '../detect/finding';
import { isRule, isSerious, rankOf, type Review } from '../rules/rule';
import { firstOfEach } from '../series';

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
  const leading = firstOfEach(findings, ({ rule }) => rule.id);
  const serious = leading.filter(({ level }) => isSerious(level));
  return [
    Number(review === undefined),
    serious.some(({ rule }) => isRule(rule, 'log-changed'))
      ? 2
      : Number(findings.some(({ level, isOngoing }) => isOngoing === true && isSerious(level))),
    rankOf(findings[0]?.level ?? 'informational'),
    serious.length,
    Number(
      serious.some(({ rule }) =>
        isRule(rule, 'key-exported', 'key-deleted', 'admin-changed', 'quorum-changed'),
      ),
    ),
    leading.length,
    serious.reduce((most, { measure }) => Math.max(most, measure?.days ?? 0), 0),
    findings.reduce((least, one) => Math.min(least, timeOf(one)), Infinity),
  ];
}

export function byRankKeys(one: readonly number[], other: readonly number[]): number {
  return one.reduce((order, key, at) => order || (other[at] ?? 0) - key, 0);
}
