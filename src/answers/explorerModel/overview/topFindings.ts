import * as l10n from '@vscode/l10n';
import { formatLevel } from '../../../cluster/findings/finding';
import { clientFindings } from '../client/clientFindings';
import type { Clock } from '../clock';
import type { Explored } from '../explored';
import { spanSeveralClusters } from '../exploredLog';
import type { Selection } from '../selection';
import type { Finding } from '../shown';
import { toneOf } from './incidentMarks';
import { type OpenIncident, touches } from './openIncidents';
import { subjectFinding, subjectOf } from './subjectFinding';

const maxFindings = 3;

/**
 * Chooses the banners at the top of the page: the history of the searched key or user, the
 * verdict's first incident that the search touches, then what failed in client logs.
 */
export function topFindings(
  explored: Explored,
  { search, folds, found, clientRows }: Selection,
): readonly Finding[] {
  const { logs, record, incidents, clock } = explored;
  const subject = subjectOf(search);
  const life =
    subject === undefined || record === undefined || folds.length === 0 || spanSeveralClusters(logs)
      ? undefined
      : subjectFinding(subject, record, explored);
  const note = search.notes?.join(' ');
  const about: Finding | undefined = note
    ? { words: [{ text: note }], level: 'low', search: '', link: '' }
    : life;
  const lives = about === undefined ? [] : [about];
  const [top, ...rest] = incidents.filter((one) => touches(search, found, one));
  const ofClients = clientFindings(explored, clientRows, search.text);
  const first = top === undefined ? [] : [incidentFinding(top, rest.length, clock)];
  return [...lives, ...first, ...ofClients].slice(0, maxFindings);
}

function incidentFinding({ incident, search }: OpenIncident, more: number, clock: Clock): Finding {
  const { level, headline, time, isOngoing } = incident;
  return {
    incident: {
      badge: formatLevel(level),
      when: isOngoing ? l10n.t('{0}, ongoing', clock.dated(time)) : clock.dated(time),
      more: more === 0 ? '' : l10n.t('and {0} more', clock.count(more)),
    },
    words: [{ text: headline, look: 'strong' }],
    level: toneOf(incident),
    search,
    link: l10n.t('Show events'),
  };
}
