import * as l10n from '@vscode/l10n';
import { formatLevel } from '../../../cluster/findings/rules/ruleWording';
import { distinct } from '../../../cluster/series';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { Incident } from '../../../cluster/findings/wording/incident';
import { buildIncidentChart } from '../../../cluster/findings/wording/incidentChart';
import {
  formatReview,
  buildIncidentFooter,
  describeEndedExceptions,
} from '../../../cluster/findings/wording/incidentFooter';
import { listExceptable } from '../../../cluster/findings/wording/proposedExceptions';
import type { UnreadEdges } from '../../../cluster/findings/wording/unreadEdges';
import { capitalised } from '../../../log/text/printable';
import { msToUsecs } from '../../../log/time/units';
import type { ClientFinding } from '../client/clientFindings';
import type { TimeFormatter } from '../timeFormatter';
import { type LocatedIncident, showEventsLabel } from '../overview/locatedIncidents';
import { createLinker } from './linkedSentence';
import type { IncidentChartView, IncidentView, StepView } from './findingsViewModel';

/** Builds an incident's card, with the same text as `audit`. */
export function buildIncidentView(
  located: LocatedIncident,
  verdict: Verdict,
  format: TimeFormatter,
): IncidentView {
  const { incident, events, search } = located;
  const { id, level, headline, review, group } = incident;
  const addLinks = createLinker(incident);
  const { remarks, explanations } = buildIncidentFooter(incident);
  return {
    ...{ id, level, headline, group, remarks, isOfVerdict: true },
    levelName: capitalised(formatLevel(level)),
    reason: review && formatReview(review),
    reopened: incident.lapsedReview && l10n.t('Reopened: {0}', incident.news.join('; ')),
    endedException: review === undefined ? describeEndedExceptions(incident)[0] : undefined,
    canBeNormal: review === undefined && listExceptable(incident).length > 0,
    when: formatWhen(incident, format, incident.unreadEdges),
    steps: buildSteps(incident, addLinks, format),
    chart: buildChart(incident, verdict, format),
    explanations: explanations.map(({ label, text }) => ({ label, content: addLinks(text) })),
    events: events.length === 0 ? undefined : { search, label: showEventsLabel(located, format) },
  };
}

/** Builds the same card for a failure in a client log. */
export function buildFailureView(finding: ClientFinding, format: TimeFormatter): IncidentView {
  const { id, level, headline, isOngoing, sinceUsecs, sentence, meaning, search, link } = finding;
  const explanations = [
    [l10n.t('What to do'), finding.advice],
    [l10n.t('Possible causes'), finding.cause],
  ] as const;
  return {
    ...{ id, level, headline, group: finding.group, isOfVerdict: false },
    ...{ reason: undefined, chart: undefined, remarks: [] },
    levelName: capitalised(formatLevel(level)),
    when: Number.isFinite(sinceUsecs)
      ? formatWhen({ timeUsecs: sinceUsecs, lastUsecs: sinceUsecs, isOngoing }, format)
      : '',
    steps: [
      {
        ...{
          time: format.time(sinceUsecs),
          day: '',
          fullTime: format.full(sinceUsecs),
          isInferred: false,
        },
        content: [{ text: sentence }],
        why: meaning === '' ? [] : [{ text: meaning }],
      },
    ],
    explanations: explanations.flatMap(([label, text]) =>
      text === '' ? [] : { label, content: [{ text }] },
    ),
    events: { search, label: link },
  };
}

function formatWhen(
  { timeUsecs, lastUsecs, isOngoing }: Pick<Incident, 'timeUsecs' | 'lastUsecs' | 'isOngoing'>,
  format: TimeFormatter,
  { mayBeOlder = false, mayBeLonger = false }: Partial<UnreadEdges> = {},
): string {
  if (isOngoing)
    return l10n.t(mayBeOlder ? 'Since at least {0}' : 'Since {0}', format.moment(timeUsecs));
  const span = format.span(timeUsecs, lastUsecs);
  if (mayBeOlder || mayBeLonger) return l10n.t('At least {0}', span);
  // Among other dates, a time alone does not read as today.
  const isToday =
    format.dayStartUsecs(timeUsecs) === format.dayStartUsecs(msToUsecs(format.nowMs()));
  return isToday ? l10n.t('Today {0}', span) : capitalised(span);
}

function buildSteps(
  { steps }: Incident,
  addLinks: ReturnType<typeof createLinker>,
  format: TimeFormatter,
): readonly StepView[] {
  const days = steps.map(({ timeUsecs }) => format.date(timeUsecs));
  const isOneDay = distinct(days).length === 1;
  return steps.map(({ timeUsecs, sentence, why = '', sure }, index) => ({
    time: format.time(timeUsecs),
    day: isOneDay || days[index] === days[index - 1] ? '' : (days[index] ?? ''),
    fullTime: format.full(timeUsecs),
    content: addLinks(sentence, sure === 'inferred'),
    isInferred: sure === 'inferred',
    why: addLinks(why),
  }));
}

function buildChart(
  incident: Incident,
  verdict: Verdict,
  format: TimeFormatter,
): IncidentChartView | undefined {
  const chart = buildIncidentChart(incident, verdict);
  if (chart === undefined) return undefined;
  const { from, to, isHourly, ...rest } = chart;
  const end = (time: number): string =>
    isHourly ? format.shortMoment(time) : format.shortDate(time);
  return { ...rest, ends: [end(from), end(to)] };
}
