/**
 * Guesses the ids that an incident had in earlier audits, where it may have had fewer findings or
 * another first event.
 */
import type { AuditContext } from '../activity/auditContext';
import { involvedIn, timeOf, type Finding } from '../detect/finding';
import type { Review } from '../rules/rule';
import { distinct, startOf, timesOf } from '../series';
import { coversOf, eventTimesOf, isOfRefusals } from './coverage';
import { idAfter, idAt, timeOfId } from './incidentIds';

/** Limits the logins, and the acts on either side of the start of a surge, that are tried. */
const maxNeighbours = 256;

/** The ids of an incident that began with any of these findings, their logins, or an act near the start of a surge. */
export function possibleIdsOf(
  findings: readonly Finding[],
  context: AuditContext,
): readonly string[] {
  const { burstWindow, spreeWindow } = context.thresholds;
  const idsOf = (finding: Finding): readonly string[] => {
    const { activity, question, rows, measure } = finding;
    // Each series of refusals may have been an incident of its own.
    const parts = isOfRefusals(finding)
      ? context.occasionsOf(rows).slice(0, maxNeighbours)
      : [rows];
    const times = [
      ...parts.map(startOf),
      ...timesOf(involvedIn(finding).logins.slice(0, maxNeighbours)),
    ];
    if (question === 'more' && activity !== undefined) {
      const start = timeOf(finding);
      const at = activity.indexAt(start);
      const reach = measure?.unit === 'occasions' ? spreeWindow : burstWindow;
      for (let near = Math.max(0, at - maxNeighbours); near < at + maxNeighbours; near++) {
        const time = activity.times[near] ?? Infinity;
        if (Math.abs(time - start) <= reach)
          times.push(time, activity.rowAt(near).login?.time ?? time);
      }
    }
    return [idAfter(finding, context), ...times.map((time) => idAt(time))];
  };
  return distinct(findings.flatMap(idsOf));
}

/**
 * The ids of the reviews that began with something that is no longer a finding, and end in these findings.
 * Unrelated incidents can end in the same second, so a review must also cover the same kinds of things,
 * and its first event must have expired or be an act of the same user.
 */
export function idsEndingIn(
  findings: readonly Finding[],
  reviews: readonly Review[],
  context: AuditContext,
): readonly string[] {
  const times = findings.map(eventTimesOf);
  return reviews.flatMap(({ incident, covers, through = NaN }) => {
    const isLast = (time: number): boolean => time < through && time >= through - 1e6;
    const last = findings.filter((_, at) => times[at]?.some(isLast));
    const isAlike = (one: Finding): boolean =>
      covers === undefined || Object.keys(coversOf([one], context)).every((kind) => kind in covers);
    if (!last.some(isAlike)) return [];
    const hasExpired = timeOfId(incident) < context.facts.expiredUntil;
    return hasExpired || findings.some((one) => namesActOf(one, incident, context)) ? incident : [];
  });
}

/** Whether an id is named after any act of a finding's users. */
function namesActOf(finding: Finding, id: string, context: AuditContext): boolean {
  const [second, kind] = [timeOfId(id), finding.joins === 'start' && finding.rule.id];
  const { users } = involvedIn(finding);
  return users
    .flatMap((user) => context.activitiesOf(context.subjectOf(user)))
    .flatMap((one) => [...one.times.subarray(one.indexAt(second), one.indexAt(second + 1e6))])
    .some((time) => idAt(time, kind) === id);
}
