import * as l10n from '@vscode/l10n';
import type { Incident } from '../../../cluster/findings/words/incident';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { Search } from '../../../log/search/search';
import { stateOf, termOf, incidentTerm } from '../../../log/search/searchTerms';
import type { Steps } from '../../../log/slices';
import type { Clock } from '../clock';
import type { EventMarks } from '../columns/eventMarks';
import { searchAround } from '../surroundings';
import { incidentEvents, type IncidentEvents, type MergedLogs } from './incidentEvents';

/** An incident, located among the explorer's events. */
export interface OpenIncident extends IncidentEvents {
  readonly incident: Incident;
  /** The time of its last step, Unix µs. */
  readonly to: number;
  /** The search for its events. If it has none, like a call in CloudTrail, for those around its time. */
  readonly search: string;
}

export interface LocatedIncidents {
  /** The incidents that no review has closed, and the others. */
  readonly incidents: readonly OpenIncident[];
  readonly reviewed: readonly OpenIncident[];
}

/** Looks up the events of the incidents, once for all searches. Keeps the verdict's order. */
export function* locateIncidents(
  { incidents }: Verdict,
  explored: MergedLogs,
): Steps<LocatedIncidents> {
  const all: OpenIncident[] = [];
  for (const incident of incidents) {
    const own = yield* incidentEvents(incident, explored);
    const { id, last: to } = incident;
    const search = own.events.length > 0 ? incidentTerm(id) : searchAround(own.from, to);
    all.push({ ...own, incident, to, search });
  }
  return {
    incidents: all.filter(({ incident }) => incident.review === undefined),
    reviewed: all.filter(({ incident }) => incident.review !== undefined),
  };
}

/** The label of the link to an incident's `search`. */
export function showEventsLabel({ events: { length } }: OpenIncident, clock: Clock): string {
  if (length === 0) return l10n.t('Show surrounding events');
  return clock.counted(length, 'Show 1 event', 'Show {0} events');
}

/** What a search needs to know of an incident or a finding. */
export interface Located extends Pick<OpenIncident, 'places' | 'from' | 'to'> {
  readonly incident: Pick<Incident, 'users' | 'keys'>;
}

/**
 * Whether a search finds one of an incident's events or, if it has only times, overlaps it. An
 * incident without events is found by its users and keys, and always if it has neither.
 */
export function touches(
  { text, terms, time }: Search,
  found: EventMarks,
  { incident, places, from, to }: Located,
): boolean {
  const isInTime = to >= time.from && from < time.to;
  if (terms.length === 0) return isInTime;
  if (places.length > 0) return places.some((place) => found.has(place));
  const named = [
    ...incident.users.map((name) => termOf('user', name)),
    ...incident.keys.map((handle) => termOf('key', handle)),
  ];
  return isInTime && (named.length === 0 || named.some((term) => stateOf(text, term) === 'only'));
}
