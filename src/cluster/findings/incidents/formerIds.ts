/**
 * Guesses the ids that an incident had in earlier audits, where it may have had fewer findings or
 * another first event.
 */
import type { AuditContext } from '../activity/auditContext';
import { involvedIn, timeOf, type Finding } from '../detect/finding';
import type { Review } from '../rules/rule';
import { distinct, once, startOf, timesOf } from '../series';
import { eventTimesOf, isOfRefusals } from './coverage';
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
 * The ids of the reviews whose last event is in these findings, and whose first came earlier: it may have
 * expired, or no longer be a finding. Reviews give their last event to the second.
 * @param findings in time order
 */
export function idsEndingIn(
  findings: readonly Finding[],
  reviews: readonly Review[],
): readonly string[] {
  const start = findings[0] === undefined ? NaN : timeOf(findings[0]);
  const times = once(() => findings.flatMap(eventTimesOf));
  return reviews.flatMap(({ incident, through = NaN }) => {
    const spans = through > start && timeOfId(incident) <= start;
    return spans && times().some((time) => time < through && time >= through - 1e6) ? incident : [];
  });
}
