import * as l10n from '@vscode/l10n';
import { shortHsm } from '../../../log/event/hsmId';
import { formatLevel } from '../../../cluster/findings/finding';
import type { Incident } from '../../../cluster/findings/incidents';
import { ruleText } from '../../../cluster/findings/match';
import { distinct } from '../../../cluster/findings/series';
import { capitalised, printable } from '../../../log/text/printable';
import type { Clock } from '../clock';
import type { OpenIncident } from '../overview/openIncidents';
import { linker } from './linkedSentence';
import type { LocatedVerdict } from './locatedVerdict';
import type { ShownIncident, ShownStep } from './shownFindings';

/** Of an incident with very many findings, only this many are asked about gaps. */
const maxAsked = 20;

/** Tells an incident in the words of `audit`. */
export function incidentStory(
  { incident, places, from, search }: OpenIncident,
  located: LocatedVerdict,
  clock: Clock,
): ShownIncident {
  const { id, level, headline, why, innocent, advice, review } = incident;
  const linked = linker(incident);
  const reason = review && ruleText(review.reason);
  const said = review?.by === undefined ? reason : `${reason} (${ruleText(review.by)})`;
  // Its evidence may include a login of days before, which Show events leaves out.
  const { times } = located.explored.events.columns;
  const events = new Set(places.filter((place) => (times[place] ?? 0) >= from));
  const explanations = [
    [l10n.t('Why it stands out'), why],
    [l10n.t('Could be innocent'), innocent],
    said === undefined ? [l10n.t('What to do'), advice] : [l10n.t('Reviewed'), said],
  ] as const;
  return {
    id,
    level,
    levelName: capitalised(formatLevel(level)),
    headline,
    reason: said,
    when: formatWhen(incident, clock),
    steps: stepsOf(incident, linked, located, clock),
    remarks: remarksOn(incident, clock),
    explanations: explanations.flatMap(([label, text]) =>
      text === '' ? [] : { label, words: linked(text) },
    ),
    size: formatSize(incident.extent.findings, events.size, clock),
    search: places.length === 0 ? undefined : search,
  };
}

function formatWhen({ time, last, isOngoing }: Incident, clock: Clock): string {
  if (isOngoing) return l10n.t('Ongoing since {0}', clock.moment(time));
  const span = clock.span(time, last);
  // Among other dates, a time alone does not read as today.
  const isToday = clock.dayStart(time) === clock.dayStart(clock.now() * 1000);
  return isToday ? l10n.t('Today {0}', span) : capitalised(span);
}

function stepsOf(
  { steps, findings, level }: Incident,
  linked: ReturnType<typeof linker>,
  located: LocatedVerdict,
  clock: Clock,
): readonly ShownStep[] {
  const { columns, kinds } = located.explored.events;
  const days = steps.map(({ time }) => clock.date(time));
  const isOneDay = distinct(days).length === 1;
  const leading = findings.slice(0, maxAsked).filter((one) => one.level === level);
  const main = new Set(leading.flatMap((one) => one.steps.map(({ event }) => event)));
  return steps.map(({ time, sentence, sure, event, events }, index) => {
    const hsms = located
      .placesOf(events)
      .map((place) => kinds.all[columns.kinds[place] ?? -1]?.hsm);
    return {
      time: clock.time(time),
      day: isOneDay || days[index] === days[index - 1] ? '' : (days[index] ?? ''),
      fullTime: clock.full(time),
      words: linked(sentence, sure === 'inferred'),
      isInferred: sure === 'inferred',
      isMain: main.has(event),
      hsms: distinct(hsms)
        .sort()
        .map((name) => ({
          name: shortHsm(name),
          title: l10n.t('Recorded by {0}', printable(name, 64)),
        })),
    };
  });
}

function remarksOn(
  { moreFindings, findings, lapsedReview }: Incident,
  clock: Clock,
): readonly string[] {
  const hasGaps = findings.slice(0, maxAsked).some(({ gaps }) => gaps.length > 0);
  return [
    moreFindings === 1 && l10n.t('It has 1 more finding.'),
    moreFindings > 1 && l10n.t('It has {0} more findings.', clock.count(moreFindings)),
    hasGaps && l10n.t('Missing events could change it.'),
    lapsedReview !== undefined &&
      l10n.t('It has grown since this review: {0}', ruleText(lapsedReview.reason)),
  ].filter((remark) => remark !== false);
}

function formatSize(findings: number, events: number, clock: Clock): string {
  return [
    findings === 1 ? l10n.t('1 finding') : l10n.t('{0} findings', clock.count(findings)),
    events === 1 && l10n.t('1 event'),
    events > 1 && l10n.t('{0} events', clock.count(events)),
  ]
    .filter((part) => part !== false)
    .join(' · ');
}
