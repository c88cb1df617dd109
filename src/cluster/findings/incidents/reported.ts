import { timeOf, type Finding } from '../detect/finding';
import { rankOf, type Covers, type Level } from '../rules/rule';
import { endOf } from '../series';
import { isOfRefusals } from './coverage';

/** How far a finding had come when it was reported. */
export interface Reported {
  readonly level: Level;
  /** The time of its last event, Unix µs. */
  readonly last: number;
  /** When the latest occasion of its incident began, Unix µs; undefined for a state or a mere change. */
  readonly through: number | undefined;
  /** The id of its incident, if any. */
  readonly incident: string | undefined;
  /** How much there was of it; undefined in the first version. */
  readonly covers: Covers | undefined;
  /** Whether it is from a version that asked no general questions and graded differently. */
  readonly isOfFirstVersion?: boolean;
}

export type Novelty = 'new' | 'updated' | 'unchanged';

/**
 * Compares a finding that touches nothing further with an earlier report of it. As after a review,
 * it takes a further occasion, or else a higher level, to call for attention again.
 */
export function noveltyOf(finding: Finding, now: Reported, before: Reported): Novelty {
  const hasGrown = now.last > before.last;
  const hasRecurred =
    hasGrown && !isOfRefusals(finding) && (now.through ?? 0) > (before.through ?? Infinity);
  const isRegraded = before.isOfFirstVersion === true && finding.rule.isLevelSet !== true;
  const level = isRegraded ? (finding.lastingLevel ?? now.level) : now.level;
  const hasRisen = rankOf(level) > rankOf(before.level) && (hasGrown || !isRegraded);
  return hasRecurred || hasRisen ? 'updated' : 'unchanged';
}

/**
 * Whether the first version has reported all that a finding is about, under other names: it is a
 * circumstance of a reported incident, or a surge whose start is now drawn elsewhere.
 * @param reported what it has reported of that incident
 */
export function isCovered(finding: Finding, reported: readonly Reported[]): boolean {
  const last = reported.reduce((most, one) => Math.max(most, one.last), -Infinity);
  if (finding.isCircumstantial === true) return timeOf(finding) <= last;
  return finding.question === 'more' && endOf(finding.rows) <= last;
}
