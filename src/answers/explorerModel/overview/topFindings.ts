import * as l10n from '@vscode/l10n';
import { formatLevel } from '../../../cluster/findings/rules/ruleWords';
import { searchedIncident } from '../../../log/search/search';
import { clientFindings, type ClientFinding } from '../client/clientFindings';
import type { Clock } from '../clock';
import type { Explored } from '../explored';
import { spanSeveralClusters } from '../exploredLog';
import { incidentWith } from '../incidentSearch';
import type { Selection } from '../selection';
import type { Banner } from '../shown';
import { toneOf } from './incidentMarks';
import { type OpenIncident, showEventsLabel, touches } from './openIncidents';
import { subjectFinding, subjectOf } from './subjectFinding';

const maxFindings = 3;

/**
 * Chooses the banners at the top of the page: the history of the searched key or user, the
 * verdict's first incident that the search touches, then what failed in client logs. What is failing
 * now comes before what is over.
 */
export function topFindings(
  explored: Explored,
  { search, folds, found, clientRows }: Selection,
): readonly Banner[] {
  const { logs, record, incidents, clock } = explored;
  const subject = subjectOf(search);
  const life =
    subject === undefined || record === undefined || folds.length === 0 || spanSeveralClusters(logs)
      ? undefined
      : subjectFinding(subject, record, explored);
  const note = search.notes?.join(' ');
  const about: Banner | undefined = note
    ? { words: [{ text: note }], level: 'low', search: '', link: '' }
    : life;
  const lives = about === undefined ? [] : [about];
  const id = searchedIncident(search);
  const touched =
    id === undefined
      ? incidents.filter((one) => touches(search, found, one))
      : [incidentWith(id, explored) ?? []].flat();
  const ofClients = clientFindings(explored, clientRows, search.text);
  const shown = [
    ...touched.slice(0, 1).map((one) => [incidentBanner(one, clock), one.incident] as const),
    ...ofClients.map((one) => [clientBanner(one), one] as const),
  ]
    .sort(([, one], [, other]) => Number(other.isOngoing) - Number(one.isOngoing))
    .slice(0, maxFindings - lives.length)
    .map(([banner]) => banner);
  const left = touched.length + ofClients.length - shown.length;
  const more = left === 0 ? {} : { more: l10n.t('and {0} more', clock.count(left)) };
  return [...lives, ...shown.map((one) => (one === shown.at(-1) ? { ...one, ...more } : one))];
}

function incidentBanner(located: OpenIncident, clock: Clock): Banner {
  const { incident, search } = located;
  const { level, headline, time, isOngoing } = incident;
  return {
    incident: {
      badge: formatLevel(level),
      when: isOngoing ? l10n.t('{0}, ongoing', clock.dated(time)) : clock.dated(time),
    },
    words: [{ text: headline, look: 'strong' }],
    level: toneOf(incident),
    search,
    link: showEventsLabel(located, clock),
  };
}

function clientBanner(finding: ClientFinding): Banner {
  const { headline, sentence, meaning, advice, level, search, link } = finding;
  const text = `${sentence} ${meaning || advice}`.trim();
  return { words: [{ text: `${headline}: `, look: 'strong' }, { text }], level, search, link };
}
