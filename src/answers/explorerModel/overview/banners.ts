import * as l10n from '@vscode/l10n';
import { formatLevel } from '../../../cluster/findings/rules/ruleWording';
import { searchedIncident } from '../../../log/search/search';
import { incidentTerm } from '../../../log/search/searchTerms';
import { listClientFindings, type ClientFinding } from '../client/clientFindings';
import { type ExplorerFacts, findLogsEnd } from '../explorerFacts';
import { spanSeveralClusters } from '../exploredLog';
import { findIncidentById } from '../incidentSearch';
import type { SearchSelection } from '../selection';
import type { Banner } from '../viewModel';
import { toneOf } from './incidentMarks';
import { type LocatedIncident, showEventsLabel, matchesFinding } from './locatedIncidents';
import { buildSubjectBanner, searchSubjectOf } from './subjectBanner';
import { formatOngoing } from '../../../cluster/findings/incidentGroups';

const maxBanners = 3;

/**
 * Chooses the banners at the top of the page: the history of the searched key or user, the
 * verdict's first incident that the search touches, then what failed in client logs. What is failing
 * now comes before what is over.
 */
export function chooseBanners(
  facts: ExplorerFacts,
  { search, folds, found, clientRows }: SearchSelection,
): readonly Banner[] {
  const { logs, record, incidents, format } = facts;
  const subject = searchSubjectOf(search);
  const history =
    subject === undefined || record === undefined || folds.length === 0 || spanSeveralClusters(logs)
      ? undefined
      : buildSubjectBanner(subject, record, facts);
  const note = search.notes?.join(' ');
  const about: Banner | undefined = note
    ? { content: [{ text: note }], level: 'low', search: '', link: '' }
    : history;
  const leading = about === undefined ? [] : [about];
  const id = searchedIncident(search);
  const matching =
    id === undefined
      ? incidents.filter((one) => matchesFinding(search, found, one))
      : [findIncidentById(id, facts) ?? []].flat();
  const ofClients = listClientFindings(facts, clientRows, search.text);
  const headline = matching.find((one) => id !== undefined || isInScope(one, facts));
  const visible = [
    ...[headline ?? []].flat().map((one) => [incidentBanner(one, facts), one.incident] as const),
    ...ofClients.map((one) => [clientBanner(one), one] as const),
  ]
    .sort(([, one], [, other]) => Number(other.isOngoing) - Number(one.isOngoing))
    .slice(0, maxBanners - leading.length)
    .map(([banner]) => banner);
  const left = matching.length + ofClients.length - visible.length;
  const more = left === 0 ? {} : { more: l10n.t('and {0} more', format.count(left)) };
  return [
    ...leading,
    ...visible.map((one) => (one === visible.at(-1) ? { ...one, ...more } : one)),
  ];
}

/** Whether an incident happened on an HSM of the scope. One about the whole cluster did not. */
function isInScope(located: LocatedIncident, { scope, events }: ExplorerFacts): boolean {
  if (scope === undefined) return true;
  const isOwn = (stream = ''): boolean => scope.streams.includes(stream);
  return located.events.length === 0
    ? located.incident.hsms.some(scope.createHsmTest(events.kinds))
    : located.events.some((position) => isOwn(events.kindAt(position)?.sourceName));
}

function incidentBanner(located: LocatedIncident, facts: ExplorerFacts): Banner {
  const { format } = facts;
  const { incident, search } = located;
  const { level, headline, timeUsecs, isOngoing } = incident;
  const time = format.dayAndTime(timeUsecs);
  const openStart = isOngoing ? 'since at least {0}' : '{0} or earlier';
  const start = incident.unreadEdges.mayBeOlder ? l10n.t(openStart, time) : time;
  return {
    incident: {
      badge: formatLevel(level),
      when: isOngoing ? l10n.t('{0}, {1}', start, formatOngoing(findLogsEnd(facts))) : start,
    },
    card: incidentTerm(incident.id),
    content: [{ text: headline, look: 'strong' }],
    level: toneOf(incident),
    search,
    link: showEventsLabel(located, format),
  };
}

function clientBanner(finding: ClientFinding): Banner {
  const { headline, sentence, meaning, advice, level, search, link } = finding;
  const text = `${sentence} ${meaning || advice}`.trim();
  const content = [{ text: `${headline}: `, look: 'strong' } as const, { text }];
  return { card: search, content, level, search, link };
}
