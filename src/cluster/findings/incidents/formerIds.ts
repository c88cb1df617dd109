/**
 * Guesses the ids that an incident had in earlier audits, where it may have had fewer findings or
 * another first event.
 */
import type { AuditContext } from '../activity/auditContext';
import { involvedIn, timeOf, type Finding } from '../detect/finding';
import type { Review } from '../rules/rule';
import { distinct, startOf, timesOf } from '../series';
import { eventTimesOf, isOfRefusals } from './coverage';
import { idAfter, idAt } from './incidentIds';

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

/** The ids of those reviews whose last event is in these findings. Reviews give it to the second. */
export function idsEndingIn(
  findings: readonly Finding[],
  reviews: readonly Review[],
): readonly string[] {
  const times = reviews.length === 0 ? [] : findings.flatMap(eventTimesOf);
  return reviews.flatMap(({ incident, through = NaN }) =>
    times.some((time) => time < through && time >= through - 1e6) ? incident : [],
  );
}
