/** Keeps one finding where several report the same thing. */
import { addTo, getOrAdd, groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import type { EventRef } from '../../record/recordLog';
import type { AuditContext } from '../activity/auditContext';
import { ruleForAct, rankAct } from '../activity/actRules';
import type { FactRow } from '../activity/tables/factRow';
import {
  lastingLevelOf,
  listReasons,
  type FindingAlias,
  type Finding,
  type Departure,
} from '../detect/finding';
import { rankOf, usesCondition, type Rule } from '../rules/rule';
import { endUsecsOf, flatMapInSteps, startUsecsOf } from '../../series';

export function* dropDuplicates(
  findings: readonly Finding[],
  context: AuditContext,
): Steps<readonly Finding[]> {
  // The sort is stable, so the order of the detectors decides between equal levels.
  const distinctActs = yield* dedupeByAct(findings.toSorted(byLastingLevel));
  return dropFallbacks(distinctActs, context.thresholds.occasionPause);
}

/** Highest first. The same finding must win while a failure lasts and after it has ended. */
function byLastingLevel(one: Finding, other: Finding): number {
  return rankOf(lastingLevelOf(other)) - rankOf(lastingLevelOf(one));
}

/** Gives each act to the first finding that has it. Later findings keep only their other acts. */
function dedupeByAct(findings: readonly Finding[]): Steps<Finding[]> {
  /**
   * The events that are already reported, by rule. The first event of a finding maps to its
   * `aliases`, to which later duplicates are added.
   */
  const taken = new Map<string, Map<EventRef | undefined, FindingAlias[] | undefined>>();
  return flatMapInSteps(findings, (finding) => {
    const { activity, question, rule } = finding;
    if (activity === undefined || question === 'stopped') return [finding];
    // Work on keys and users is reported by one rule only. Other acts, such as logins, can be in one finding of
    // each rule.
    const scope = ruleForAct(activity) ?? rule.id;
    const events = getOrAdd(taken, scope, () => new Map());
    events
      .get(finding.rows[0]?.event)
      ?.push({ rule: rule.id, timeUsecs: startUsecsOf(finding.rows) });
    const rows = finding.rows.filter(({ event }) => !events.has(event));
    // Drop a surge that has lost acts to another finding, because the rest may be below the threshold.
    const isSpoiled =
      rule.isFallback === true && question === 'more' && rows.length < finding.rows.length;
    if (rows.length === 0 || isSpoiled) return [];
    const aliases: FindingAlias[] = [];
    for (const [at, { event }] of rows.entries()) events.set(event, at === 0 ? aliases : undefined);
    return [{ ...finding, rows, aliases }];
  });
}

/**
 * One change shows in many activities: an application that stops no longer logs in, creates keys or
 * deletes them. A finding of a fallback rule is dropped if a better one answers the same question
 * about the same subject and time.
 * @param pause how far apart two findings may be, in µs
 */
function dropFallbacks(findings: readonly Finding[], pause: number): readonly Finding[] {
  const isFallback = ({ rule }: Finding): boolean => rule.isFallback === true;
  // Prefer the finding that logins have stopped, because it explains why the other work has stopped.
  const weight = ({ activity, question }: Finding): number =>
    activity === undefined || (question === 'stopped' && activity.verb === 'login')
      ? -100
      : rankAct(activity);
  const dropped = new Set<Finding>();
  for (const [subject, own] of groupBy(findings, ({ activity }) => activity?.subject)) {
    if (subject === undefined || !own.some(isFallback)) continue;
    own.sort(
      (one, other) =>
        byLastingLevel(one, other) ||
        Number(isFallback(one)) - Number(isFallback(other)) ||
        weight(one) - weight(other),
    );
    const kept = new Map<Departure | undefined, Finding[]>();
    for (const finding of own) {
      const { rows, question } = finding;
      const topic = question === 'new' ? 'more' : question;
      const overlaps = (other: Finding): boolean =>
        startUsecsOf(other.rows) <= endUsecsOf(rows) + pause &&
        endUsecsOf(other.rows) >= startUsecsOf(rows) - pause;
      if (isFallback(finding) && kept.get(topic)?.some(overlaps) === true) dropped.add(finding);
      else addTo(kept, topic, finding);
    }
  }
  return findings.filter((finding) => !dropped.has(finding));
}

/**
 * Where a rules file asks for every match of a rule, its detector finds some of them again. The
 * match is kept, and gets the detector's reason.
 */
export function dropRequested(findings: readonly Finding[]): readonly Finding[] {
  const keyOf = ({ id }: Rule, { event }: FactRow): string => `${id} ${event}`;
  const isAffected = ({ rule }: Finding): boolean => rule.method === 'both' && usesCondition(rule);
  const matches = new Map<string, Finding>();
  for (const one of findings.filter(isAffected))
    if (one.isByCondition === true)
      for (const row of one.rows) matches.set(keyOf(one.rule, row), one);
  const detected = new Map<Finding | undefined, Finding>();
  const rest = findings.flatMap((finding) => {
    if (!isAffected(finding) || finding.isByCondition === true) return finding;
    const matchOf = (row: FactRow): Finding | undefined => matches.get(keyOf(finding.rule, row));
    for (const match of finding.rows.map(matchOf))
      if (!detected.has(match)) detected.set(match, finding);
    const rows = finding.rows.filter((row) => matchOf(row) === undefined);
    return rows.length === 0 ? [] : { ...finding, rows };
  });
  return rest.map((finding) => {
    const same = detected.get(finding);
    return same === undefined ? finding : { ...finding, why: () => listReasons(same) };
  });
}
