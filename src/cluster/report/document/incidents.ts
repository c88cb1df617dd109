import * as l10n from '@vscode/l10n';
import { incidentChart } from '../../findings/words/incidentChart';
import { frameOf } from '../../findings/words/incidentFrame';
import type { Incident } from '../../findings/words/incident';
import { dayOf } from '../../findings/series';
import { groupTitle, inGroups } from '../../findings/incidentGroups';
import { openIncidents } from '../../findings/verdict';
import { type Block, inlinesOf, type Section, type Story, type Text } from './document';
import { type DocumentFacts, hsmsNamed, isDated, sentenceOf } from './documentFacts';
import { clockOf, column, evidenceColumn, heading, levelOf, muted, note, tableOf } from './wording';

/** How many incidents are described step by step, and how many more get a line. */
const maxTold = 15;
const maxListed = 100;

export function incidentsSection(known: DocumentFacts): Section {
  const open = openIncidents(known.verdict);
  const blocks: Block[] = open.slice(0, maxTold).map((one, index) => story(one, index + 1, known));
  if (open.length === 0) blocks.push(note(l10n.t('The tested rules leave no incident open.')));
  if (open.length > maxTold) blocks.push(...incidentLines(known, maxTold));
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
    aside: l10n.t('Most urgent first. An incident is a reason to ask, not proof of a fault.'),
    blocks: [key, ...blocks],
  };
}

/** One line for each open incident in a range of ranks, under the titles of their groups. */
export function incidentLines(known: DocumentFacts, from: number, to?: number): readonly Block[] {
  const { verdict, calendar } = known;
  const open = openIncidents(verdict);
  const columns = [column('', 'short'), column('', 'short'), column(''), column('', 'number')];
  const line = (incident: Incident): readonly Text[] => [
    { kind: 'strong', text: String(open.indexOf(incident) + 1) },
    levelOf(incident.level),
    incident.headline,
    muted(daysOf(incident, known)),
  ];
  const clock = (time: number): string => calendar.moment(time);
  return inGroups(open, verdict, clock).flatMap(({ group, title, members, note: text }) => {
    const own = open.slice(from, to).filter((one) => one.group === group);
    if (own.length === 0 && from > 0) return [];
    const isCut = from === 0 && own.length < members.length;
    const top = heading(isCut ? l10n.t('{0}, listed in full from page 2', title) : title);
    const table = own.length === 0 ? [] : tableOf(columns, own, line, maxListed);
    return [top, ...(text === undefined ? [] : [note(text)]), ...table];
  });
}

export function daysOf(
  { findings, time, last }: Pick<Incident, 'findings' | 'time' | 'last'>,
  { facts, calendar }: DocumentFacts,
  hasYear = false,
): string {
  return findings.some((one) => isDated(one, facts)) ? calendar.days(time, last, hasYear) : '';
}

function story(incident: Incident, number: number, known: DocumentFacts): Story {
  const { id, level, headline, time, last, steps, lapsedReview } = incident;
  const { facts, calendar, evidence } = known;
  const isOneDay = [last, ...steps.map((step) => step.time)].every(
    (one) => dayOf(one) === dayOf(time),
  );
  const days = daysOf(incident, known, true);
  const minutes = [...new Set([time, last].map((one) => clockOf(one).slice(0, 5)))].join('–');
  const hasEvents = steps.some((step) => isDated(step, facts) || step.events.length > 0);
  const rows = steps.map((step) => {
    const said = inlinesOf(sentenceOf(step, facts));
    const sentence: Text = step.why ? [...said, ' ', { kind: 'why', text: step.why }] : said;
    if (!hasEvents) return [sentence];
    const moment = isOneDay ? clockOf(step.time) : calendar.moment(step.time);
    const [hsms, cited] = [hsmsNamed(step.events, facts), evidence.cite(step.events)];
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
      levelOf(level),
      groupTitle(incident.group),
      ...(days === '' ? [] : [isOneDay ? `${days}, ${minutes}` : days]),
      ...(incident.isOngoing ? [l10n.t('Ongoing')] : []),
      lapsedReview === undefined ? l10n.t('Not reviewed') : l10n.t('Has grown since its review'),
      id,
    ],
    steps: { kind: 'table', columns, rows },
    chart: chartOf(incident, known),
    ...frameOf(incident),
  };
}

function chartOf(incident: Incident, { verdict, calendar }: DocumentFacts): Story['chart'] {
  const chart = incidentChart(incident, verdict);
  if (chart === undefined) return undefined;
  const end = (time: number): string =>
    chart.isHourly ? calendar.moment(time).slice(0, -':00'.length) : calendar.day(time);
  return { ...chart, ends: [chart.from, chart.to].map(end) };
}
