import { floorToMs } from '../../../log/time/units';
import type { AuditContext } from '../activity/auditContext';
import { lastingLevelOf, findingStartUsecs, type Finding } from '../detect/finding';
import { isSerious, rankOf, incidentIdUsecs, type ReviewCounts, type Level } from '../rules/rule';
import { endUsecsOf } from '../../series';
import { listRowEndsUsecs, isOfRefusals } from './coverage';

/** The state of a finding when a baseline reported it. */
export interface BaselineEntry {
  readonly rule: string;
  readonly level: Level;
  /** The time of its last event, Unix µs. */
  readonly lastUsecs: number;
  /** When the latest occasion of its incident began, Unix µs; undefined for a state or a mere change. */
  readonly throughUsecs: number | undefined;
  /** The id of its incident, if any. */
  readonly incident: string | undefined;
  /** Its counts; undefined in a baseline of version 0.1.0. */
  readonly covers: ReviewCounts | undefined;
  /** Whether it is from version 0.1.0, which had fewer detectors and other levels. */
  readonly isOfFirstVersion?: boolean;
}

export type Novelty = 'new' | 'updated' | 'unchanged';

/**
 * Compares a finding with an earlier report of it, given that it involves no further key, user or HSM.
 * As after a review, it counts as updated only with a further occasion or a higher level.
 */
export function judgeNovelty(finding: Finding, now: BaselineEntry, before: BaselineEntry): Novelty {
  // The baseline may have had the same event from a query, without its microseconds.
  const hasRecurred =
    floorToMs(now.lastUsecs) > before.lastUsecs &&
    !isOfRefusals(finding) &&
    (now.throughUsecs ?? 0) > (before.throughUsecs ?? Infinity);
  const hasRisen = rankOf(now.level) > rankOf(before.level);
  return hasRecurred || hasRisen ? 'updated' : 'unchanged';
}

/**
 * Finds the baseline's entry for a finding by its last event, because its first has expired.
 * @param same the report that has the finding's fingerprint, which may be that of a mere repeat
 * @param ofRule all reports of the finding's rule
 */
export function findExpiredEntry(
  finding: Finding,
  same: BaselineEntry | undefined,
  ofRule: readonly BaselineEntry[],
  { facts }: AuditContext,
): BaselineEntry | undefined {
  const isAsHigh = ({ level }: BaselineEntry): boolean => rankOf(level) >= rankOf(finding.level);
  if (same !== undefined && (isAsHigh(same) || finding.isOngoing === true)) return undefined;
  const hasExpired = (one: BaselineEntry): boolean =>
    incidentIdUsecs(one.incident ?? '') < facts.expiredUntilUsecs;
  const isRepeat = finding.repeatOf !== undefined && !isSerious(finding.level);
  if (!isRepeat && !ofRule.some((one) => isAsHigh(one) && hasExpired(one))) return undefined;
  const times = new Set(listRowEndsUsecs(finding));
  const rest = ofRule.find(({ lastUsecs }) => times.has(lastUsecs));
  return rest && { ...rest, level: finding.level, covers: undefined };
}

/**
 * Gives an entry of version 0.1.0 the finding's present level, because that version had other levels.
 * The entry keeps its old level if the finding has since grown and risen, or if the rules file sets the level.
 */
export function regradeEntry(
  finding: Finding,
  now: BaselineEntry,
  before: BaselineEntry,
): BaselineEntry {
  if (before.isOfFirstVersion !== true || finding.rule.isLevelSet === true) return before;
  const level = finding.isOngoing === true ? lastingLevelOf(finding) : now.level;
  const hasRisen = now.lastUsecs > before.lastUsecs && rankOf(level) > rankOf(before.level);
  return hasRisen ? before : { ...before, level: now.level };
}

/**
 * Whether a baseline of version 0.1.0 covers a finding that it does not have. That is so for a
 * circumstance of a reported incident, and for a surge whose start is now dated differently.
 * @param reported what it has reported of that incident
 */
export function isCovered(finding: Finding, reported: readonly BaselineEntry[]): boolean {
  const last = reported.reduce((most, one) => Math.max(most, one.lastUsecs), -Infinity);
  if (finding.isCircumstantial === true) return findingStartUsecs(finding) <= last;
  return finding.question === 'more' && endUsecsOf(finding.rows) <= last;
}
