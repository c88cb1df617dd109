/** Says what has become of incidents that an earlier audit reported and this one does not. */
import * as l10n from '@vscode/l10n';
import { distinct, groupedBy } from './series';
import { formatSome } from './names';
import { timeOfId } from './reviews';
import { ruleOf, weightOf } from './stakes';
import { formatActivity, formatSubject } from './activityWords';
import type { Verdict } from './verdict';

/** @param ids of earlier incidents; those that it still has, or that are outside its time, are skipped */
export function formerIncidentNotes(
  { incidents, context, from, isPart }: Pick<Verdict, 'incidents' | 'context' | 'from' | 'isPart'>,
  ids: readonly string[],
): readonly string[] {
  const { facts, thresholds } = context;
  const own = new Set(incidents.flatMap(({ id, formerIds }) => [id, ...formerIds]));
  const isInTime = (time: number): boolean =>
    time + 1e6 > Math.max(from, facts.first) && time <= facts.end;
  const absent = distinct(ids).filter((id) => !own.has(id) && isInTime(timeOfId(id)));
  if (isPart || absent.length === 0) return [];
  const names = new Set(incidents.flatMap((incident) => incident.names()));
  const work = context.routines.filter((activity) => ruleOf(activity) !== undefined);
  const routineAt = (id: string): string | undefined => {
    const time = timeOfId(id);
    const [first] = work
      .map((activity) => ({ activity, next: activity.times[activity.tally.indexAt(time)] ?? NaN }))
      .filter(({ next }) => next - time <= thresholds.occasionPause)
      .sort(
        (one, other) => weightOf(one.activity) - weightOf(other.activity) || one.next - other.next,
      );
    return first && `${formatSubject(first.activity)} ${formatActivity(first.activity)}`;
  };
  const gone = absent.filter((id) => !names.has(id));
  return Array.from(groupedBy(gone, routineAt), ([routine, some]) => {
    const listed = formatSome(some, (id) => id);
    return routine === undefined
      ? l10n.t('Reported earlier, and no longer an incident: {0}.', listed)
      : l10n.t('Reported earlier, and now part of the routine that {0}: {1}.', routine, listed);
  });
}
