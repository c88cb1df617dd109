import * as l10n from '@vscode/l10n';
import { buildIncidentChart } from '../../findings/wording/incidentChart';
import {
  buildIncidentFooter,
  describeEndedExceptions,
} from '../../findings/wording/incidentFooter';
import type { Incident } from '../../findings/wording/incident';
import { dayOf } from '../../series';
import { groupTitle, groupIncidents, formatOngoing } from '../../findings/incidentGroups';
import { openIncidents } from '../../findings/verdict';
import {
  type DocBlock,
  inlinesOf,
  type DocSection,
  type StoryBlock,
  type DocText,
} from './document';
import { type DocumentFacts, nameHsms, isDated, markInferred } from './documentFacts';
import {
  formatUtcClock,
  column,
  evidenceColumn,
  heading,
  levelBadge,
  muted,
  note,
  buildDocTable,
} from './wording';
import { capitalised } from '../../../log/text/printable';

/** How many incidents are described step by step, and how many more get a line. */
const maxStories = 15;
const maxListed = 100;

export function buildIncidentsSection(input: DocumentFacts): DocSection {
  const open = openIncidents(input.verdict);
  const blocks: DocBlock[] = open
    .slice(0, maxStories)
    .map((one, index) => buildStory(one, index + 1, input));
  if (open.length === 0) blocks.push(note(l10n.t('The tested rules leave no incident open.')));
  if (open.length > maxStories) blocks.push(...buildIncidentLines(input, maxStories));
  const key = note([
    `${l10n.t('E1, E2 and so on are the events in')} `,
    { kind: 'link', target: 'evidence', text: l10n.t('Appendix D') },
    '. ',
    { kind: 'inferred', text: l10n.t('A name marked like this') },
    ` ${l10n.t('is not in the event: it is inferred from the login of the same client.')}`,
  ]);
  return {
    id: 'incidents',
    title: l10n.t('Incidents'),
    aside: l10n.t('Most pressing first. An incident is a reason to ask, not proof of a fault.'),
    blocks: [key, ...blocks],
  };
}

/** One line for each open incident in a range of ranks, under the titles of their groups. */
export function buildIncidentLines(
  input: DocumentFacts,
  from: number,
  to?: number,
): readonly DocBlock[] {
  const { verdict, calendar } = input;
  const open = openIncidents(verdict);
  const columns = [column('', 'short'), column('', 'short'), column(''), column('', 'number')];
  const line = (incident: Incident): readonly DocText[] => [
    { kind: 'strong', text: String(open.indexOf(incident) + 1) },
    levelBadge(incident.level),
    // The front page has no room, and leads to the stories.
    [
      incident.headline,
      ...(from > 0 ? describeEndedExceptions(incident).map((text) => muted(` ${text}`)) : []),
    ],
    muted(formatIncidentDays(incident, input)),
  ];
  const formatTime = (time: number): string => calendar.moment(time);
  return groupIncidents(open, verdict, formatTime).flatMap(
    ({ group, title, members, note: text }) => {
      const own = open.slice(from, to).filter((one) => one.group === group);
      if (own.length === 0 && from > 0) return [];
      const isCut = from === 0 && own.length < members.length;
      const top = heading(isCut ? l10n.t('{0}, listed in full from page 2', title) : title);
      const table = own.length === 0 ? [] : buildDocTable(columns, own, line, maxListed);
      return [top, ...(text === undefined ? [] : [note(text)]), ...table];
    },
  );
}

export function formatIncidentDays(
  { findings, timeUsecs, lastUsecs }: Pick<Incident, 'findings' | 'timeUsecs' | 'lastUsecs'>,
  { facts, calendar }: DocumentFacts,
  hasYear = false,
): string {
  return findings.some((one) => isDated(one, facts))
    ? calendar.days(timeUsecs, lastUsecs, hasYear)
    : '';
}

function buildStory(incident: Incident, number: number, input: DocumentFacts): StoryBlock {
  const { id, level, headline, timeUsecs, lastUsecs, steps, lapsedReview } = incident;
  const { facts, calendar, evidence } = input;
  const { endsAt } = input.verdict;
  const isOneDay = [lastUsecs, ...steps.map((step) => step.timeUsecs)].every(
    (one) => dayOf(one) === dayOf(timeUsecs),
  );
  const days = formatIncidentDays(incident, input, true);
  const minutes = [
    ...new Set([timeUsecs, lastUsecs].map((one) => formatUtcClock(one).slice(0, 5))),
  ].join('–');
  const hasEvents = steps.some((step) => isDated(step, facts) || step.events.length > 0);
  const rows = steps.map((step) => {
    const inlines = inlinesOf(markInferred(step, facts));
    const sentence: DocText = step.why
      ? [...inlines, ' ', { kind: 'why', text: step.why }]
      : inlines;
    if (!hasEvents) return [sentence];
    const moment = isOneDay ? formatUtcClock(step.timeUsecs) : calendar.moment(step.timeUsecs);
    const [hsms, cited] = [nameHsms(step.events, facts), evidence.cite(step.events)];
    return [isDated(step, facts) ? moment : '', sentence, hsms, cited];
  });
  const what = column(l10n.t('What happened'));
  const columns = hasEvents
    ? [column(l10n.t('Time'), 'short'), what, column(l10n.t('HSM'), 'short'), evidenceColumn()]
    : [what];
  return {
    kind: 'story',
    number,
    headline,
    facts: [
      levelBadge(level),
      groupTitle(incident.group, endsAt),
      ...(days === '' ? [] : [isOneDay ? `${days}, ${minutes}` : days]),
      ...(incident.isOngoing ? [capitalised(formatOngoing(endsAt))] : []),
      lapsedReview === undefined ? l10n.t('Not reviewed') : l10n.t('Has grown since its review'),
      id,
    ],
    steps: { kind: 'table', columns, rows },
    chart: buildChart(incident, input),
    ...buildIncidentFooter(incident),
  };
}

function buildChart(incident: Incident, { verdict, calendar }: DocumentFacts): StoryBlock['chart'] {
  const chart = buildIncidentChart(incident, verdict);
  if (chart === undefined) return undefined;
  const end = (time: number): string =>
    chart.isHourly ? calendar.moment(time).slice(0, -':00'.length) : calendar.day(time);
  return { ...chart, ends: [chart.from, chart.to].map(end) };
}
