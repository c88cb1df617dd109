/**
 * Guesses the ids that an incident had in earlier audits, where it may have had fewer findings or
 * another first event.
 */
import { floorToMs, secondUsecs } from '../../../log/time/units';
import type { AuditContext } from '../activity/auditContext';
import { listInvolved, findingStartUsecs, type Finding } from '../detect/finding';
import { incidentIdUsecs, type Review } from '../rules/rule';
import { distinct, endUsecsOf, startUsecsOf, itemTimesUsecs } from '../../series';
import { countCovered, listRowEndsUsecs, isOfRefusals } from './coverage';
import { idFromFinding, idFromTime } from './incidentIds';

/** Limits the logins, and the acts on either side of the start of a surge, that are tried. */
const maxNeighbours = 256;

/** The ids of an incident that began with any of these findings, their logins, or an act near the start of a surge. */
export function listPossibleIds(
  findings: readonly Finding[],
  context: AuditContext,
): readonly string[] {
  const { burstWindow, spreeWindow } = context.thresholds;
  const idsOf = (finding: Finding): readonly string[] => {
    const { activity, question, rows, measure } = finding;
    // Each series of refusals may have been an incident of its own.
    const parts = isOfRefusals(finding)
      ? context.splitOccasions(rows).slice(0, maxNeighbours)
      : [rows];
    const { logins } = listInvolved(finding);
    const times = [
      ...parts.map(startUsecsOf),
      ...(finding.aliases ?? []).map(({ timeUsecs }) => timeUsecs),
      ...itemTimesUsecs(logins.slice(0, maxNeighbours)),
      ...[rows[0], logins[0]].flatMap((one) => context.facts.events.listCopyTimes(one)),
    ];
    if (question === 'more' && activity !== undefined) {
      const start = findingStartUsecs(finding);
      const at = activity.indexAt(start);
      const reach = measure?.unit === 'occasions' ? spreeWindow : burstWindow;
      for (let near = Math.max(0, at - maxNeighbours); near < at + maxNeighbours; near++) {
        const time = activity.times[near] ?? Infinity;
        if (Math.abs(time - start) <= reach)
          times.push(time, activity.rowAt(near).login?.timeUsecs ?? time);
      }
    }
    const ids = [finding, { ...finding, content: '' }].map((one) => idFromFinding(one, context));
    // Up to version 0.15.2, a query's row could begin an incident beside its own event. It has only milliseconds.
    return [...ids, ...[...times, ...times.map(floorToMs)].map((time) => idFromTime(time))];
  };
  return distinct(findings.flatMap(idsOf));
}

/**
 * The ids of the reviews that end in these findings, if their first event has expired or they began with the
 * same silence. Unrelated incidents can end in the same second, so a review must also count the same kinds
 * of things. Any other review that has lost a finding is not matched: its counts could hide unseen events.
 */
export function matchReviewsByEnd(
  findings: readonly Finding[],
  reviews: readonly Review[],
  context: AuditContext,
): readonly string[] {
  const silences = new Set(findings.flatMap((one) => listSilenceIds(one, context)));
  const times = findings.map(listRowEndsUsecs);
  return reviews.flatMap(({ incident, covers, through = NaN }) => {
    const hasExpired = incidentIdUsecs(incident) < context.facts.expiredUntilUsecs;
    if (!hasExpired && !silences.has(incident)) return [];
    const isLast = (time: number): boolean => time < through && time >= through - secondUsecs;
    const isAlike = (one: Finding): boolean =>
      covers === undefined ||
      Object.keys(countCovered([one], context)).every((kind) => kind in covers);
    return findings.some((one, at) => times[at]?.some(isLast) && isAlike(one)) ? incident : [];
  });
}

/** A silence stops several kinds of a user's work, and may have been named after the last act of any. */
function listSilenceIds({ joins, activity, rule, rows }: Finding, context: AuditContext): string[] {
  const middle = (startUsecsOf(rows) + endUsecsOf(rows)) / 2;
  const work = joins === 'start' ? context.workOf(activity?.subject) : [];
  return work
    .filter(({ firstUsecs }) => firstUsecs < middle)
    .map((one) => idFromTime(one.usecsAt(one.indexAt(middle) - 1), rule.id));
}
