/** Says what has become of incidents that an earlier audit reported and this one does not. */
import * as l10n from '@vscode/l10n';
import { groupedBy } from '../../../log/maps';
import type { Activity } from '../activity/activity';
import { formatActivity, formatSubject } from '../activity/activityWords';
import type { AuditContext } from '../activity/auditContext';
import { ruleOf, weightOf } from '../activity/stakes';
import type { NotTested } from '../detect/needs';
import { idAt, timeOfId } from '../incidents/incidentIds';
import { formatSome } from '../phrases';
import type { RuleId } from '../rules/rule';
import { distinct } from '../series';
import type { Incident } from './incident';

/** How many acts of a routine are tried as the source of an earlier incident's id. */
const maxTried = 16;

/** @param ids of earlier incidents; those that it still has, or that are outside its time, are skipped */
export function formerIncidentNotes(
  {
    incidents,
    context,
    notTested,
  }: {
    readonly incidents: readonly Incident[];
    readonly context: AuditContext;
    readonly notTested: readonly NotTested[];
  },
  ids: readonly string[],
): readonly string[] {
  const { facts, thresholds } = context;
  const { from, isPart } = facts;
  const own = new Set(incidents.flatMap(({ id, formerIds }) => [id, ...formerIds]));
  const isInTime = (time: number): boolean =>
    time + 1e6 > Math.max(from, facts.first) && time <= facts.end;
  // An observation counts as resolved only if its rule was tested in this audit.
  const isTested = (id: string): boolean => {
    const rule = context.rule(id.replace(/-[\da-f]{8}$/, '') as RuleId);
    return rule !== undefined && notTested.every((one) => one.rule.id !== rule.id);
  };
  const absent = distinct(ids).filter(
    (id) => !own.has(id) && (isInTime(timeOfId(id)) || isTested(id)),
  );
  if (isPart || absent.length === 0) return [];
  const names = new Set(incidents.flatMap((incident) => incident.record.possibleIds()));
  const work = context.routines
    .filter((activity) => ruleOf(activity) !== undefined)
    .sort((one, other) => weightOf(one) - weightOf(other));
  const routineAt = (id: string): string | undefined => {
    const time = timeOfId(id);
    // On a busy cluster, other routines have work at that time too.
    const hasBegun = (activity: Activity): boolean => {
      const from = activity.indexAt(time);
      const to = Math.min(from + maxTried, activity.indexAt(time + thresholds.occasionPause));
      return activity
        .rows({ from, to })
        .some((row) => [row, row.login ?? row].some((one) => id.startsWith(idAt(one.time))));
    };
    const first = Number.isNaN(time) ? undefined : work.find(hasBegun);
    return first && `${formatSubject(first)} ${formatActivity(first)}`;
  };
  const gone = absent.filter((id) => !names.has(id));
  return Array.from(groupedBy(gone, routineAt), ([routine, some]) => {
    const listed = formatSome(some, (id) => id);
    return routine === undefined
      ? l10n.t('Reported earlier, and no longer an incident: {0}.', listed)
      : l10n.t('Reported earlier, and now part of the routine that {0}: {1}.', routine, listed);
  });
}
