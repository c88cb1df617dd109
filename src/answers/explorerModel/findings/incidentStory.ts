import * as l10n from '@vscode/l10n';
import { formatLevel } from '../../../cluster/findings/rules/ruleWords';
import { distinct } from '../../../cluster/findings/series';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { Incident } from '../../../cluster/findings/words/incident';
import { incidentChart } from '../../../cluster/findings/words/incidentChart';
import { formatReview, frameOf } from '../../../cluster/findings/words/incidentFrame';
import { exceptableFindings } from '../../../cluster/findings/words/proposedExceptions';
import { capitalised } from '../../../log/text/printable';
import type { ClientFinding } from '../client/clientFindings';
import type { Clock } from '../clock';
import { type OpenIncident, showEventsLabel } from '../overview/openIncidents';
import { linker } from './linkedSentence';
import type { ShownChart, ShownIncident, ShownStep } from './shownFindings';

/** Builds an incident's card, with the same text as `audit`. */
export function incidentStory(
  located: OpenIncident,
  verdict: Verdict,
  clock: Clock,
): ShownIncident {
  const { incident, events, search } = located;
  const { id, level, headline, review, group } = incident;
  const linked = linker(incident);
  const { remarks, explanations } = frameOf(incident);
  return {
    ...{ id, level, headline, group, remarks, isOfVerdict: true },
    levelName: capitalised(formatLevel(level)),
    reason: review && formatReview(review),
    reopened: incident.lapsedReview && l10n.t('Reopened: {0}', incident.news.join('; ')),
    canBeNormal: review === undefined && exceptableFindings(incident).length > 0,
    when: formatWhen(incident, clock),
    steps: stepsOf(incident, linked, clock),
    chart: chartOf(incident, verdict, clock),
    explanations: explanations.map(({ label, text }) => ({ label, words: linked(text) })),
    events: events.length === 0 ? undefined : { search, label: showEventsLabel(located, clock) },
  };
}

/** Builds the same card for a failure in a client log. */
export function failureStory(finding: ClientFinding, clock: Clock): ShownIncident {
  const { id, level, headline, isOngoing, since, sentence, meaning, search, link } = finding;
  const explanations = [
    [l10n.t('What to do'), finding.advice],
    [l10n.t('Possible causes'), finding.cause],
  ] as const;
  return {
    ...{ id, level, headline, group: finding.group, isOfVerdict: false },
    ...{ reason: undefined, chart: undefined, remarks: [] },
    levelName: capitalised(formatLevel(level)),
    when: Number.isFinite(since) ? formatWhen({ time: since, last: since, isOngoing }, clock) : '',
    steps: [
      {
        ...{ time: clock.time(since), day: '', fullTime: clock.full(since), isInferred: false },
        words: [{ text: sentence }],
        why: meaning === '' ? [] : [{ text: meaning }],
      },
    ],
    explanations: explanations.flatMap(([label, text]) =>
      text === '' ? [] : { label, words: [{ text }] },
    ),
    events: { search, label: link },
  };
}

function formatWhen(
  { time, last, isOngoing }: Pick<Incident, 'time' | 'last' | 'isOngoing'>,
  clock: Clock,
): string {
  if (isOngoing) return l10n.t('Since {0}', clock.moment(time));
  const span = clock.span(time, last);
  // Among other dates, a time alone does not read as today.
  const isToday = clock.dayStart(time) === clock.dayStart(clock.now() * 1000);
  return isToday ? l10n.t('Today {0}', span) : capitalised(span);
}

function stepsOf(
  { steps }: Incident,
  linked: ReturnType<typeof linker>,
  clock: Clock,
): readonly ShownStep[] {
  const days = steps.map(({ time }) => clock.date(time));
  const isOneDay = distinct(days).length === 1;
  return steps.map(({ time, sentence, why = '', sure }, index) => ({
    time: clock.time(time),
    day: isOneDay || days[index] === days[index - 1] ? '' : (days[index] ?? ''),
    fullTime: clock.full(time),
    words: linked(sentence, sure === 'inferred'),
    isInferred: sure === 'inferred',
    why: linked(why),
  }));
}

function chartOf(incident: Incident, verdict: Verdict, clock: Clock): ShownChart | undefined {
  const chart = incidentChart(incident, verdict);
  if (chart === undefined) return undefined;
  const { from, to, isHourly, ...shown } = chart;
  const end = (time: number): string =>
    isHourly ? clock.shortMoment(time) : clock.shortDate(time);
  return { ...shown, ends: [end(from), end(to)] };
}
