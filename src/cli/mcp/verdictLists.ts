import * as l10n from '@vscode/l10n';
import type { LogSet } from '../../answers/logSet/logSet';
import { searchTextForEvent } from '../../answers/questions/events';
import type { IncidentStep } from '../../cluster/findings/activity/wording';
import { groupIncidents } from '../../cluster/findings/incidentGroups';
import { listUntestedReasons, openIncidents, type Verdict } from '../../cluster/findings/verdict';
import { mapLazily, type LazyList } from '../../log/collections/lazyList';
import { HumanError } from '../../sources/humanError';
import { formatMoment } from '../terminal/moments';

export const verdictParts = ['incidents', 'notTested', 'changes', 'routine'] as const;

export function verdictNotes(verdict: Verdict): readonly string[] {
  const [now] = groupIncidents(openIncidents(verdict), verdict, formatMoment);
  if (verdict.isUnmatched === true)
    return [l10n.t('An empty list says nothing about incidents here.'), ...verdict.notes];
  return verdict.notes.concat(now?.note ?? []);
}

/**
 * A verdict as lists, with the member names of `audit --format json`.
 * @param wanted the id of the only incident to list
 */
export function verdictLists(
  verdict: Verdict,
  set: LogSet,
  wanted: string | undefined,
): Readonly<Record<string, LazyList<object>>> {
  const { incidents, changes, routine } = verdict;
  const listed = incidents.filter(({ id }) => id === (wanted ?? id));
  if (wanted !== undefined && listed.length === 0)
    throw new HumanError(l10n.t('No incident has this id. Use one from overview.'));
  const stepOf = ({ timeUsecs, sentence, sure, event }: IncidentStep): object => ({
    time: formatMoment(timeUsecs),
    sentence,
    sure,
    event: event === undefined ? null : searchTextForEvent(set, event),
  });
  const lists = {
    incidents: mapLazily(listed, (incident) => {
      const { id, level, headline, moreFindings, why, innocent, advice, review } = incident;
      return {
        ...{ id, level, headline, ongoing: incident.isOngoing, review: review?.reason ?? null },
        group: incident.group,
        steps: incident.steps.map(stepOf),
        ...{ moreFindings, why, innocent, advice },
      };
    }),
    notTested: mapLazily(listUntestedReasons(verdict), ({ rule, reason }) => ({
      rule: rule.id,
      reason,
    })),
    changes: mapLazily(changes, (change) => ({ rule: change.rule.id, ...stepOf(change) })),
    routine: mapLazily(routine, ({ who, what, howOften, count, firstUsecs, lastUsecs }) => ({
      ...{ who, what, howOften, count },
      since: formatMoment(firstUsecs),
      last: formatMoment(lastUsecs),
    })),
  };
  return wanted === undefined ? lists : { incidents: lists.incidents };
}
