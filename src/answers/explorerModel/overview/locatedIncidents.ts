import * as l10n from '@vscode/l10n';
import type { Incident } from '../../../cluster/findings/wording/incident';
import type { Verdict } from '../../../cluster/findings/verdict';
import { type Search, decideTerms } from '../../../log/search/search';
import { formatTerm, incidentTerm } from '../../../log/search/searchTerms';
import type { Steps } from '../../../log/collections/slices';
import type { TimeFormatter } from '../timeFormatter';
import type { EventSet } from '../columns/eventSet';
import type { StreamScope } from '../streamScope';
import { searchAround } from '../surroundings';
import { locateIncidentEvents, type IncidentEvents, type MergedLogs } from './incidentEvents';
import { asksForTerm } from '../../../log/search/searchEdits';

/** An incident, located among the explorer's events. */
export interface LocatedIncident extends IncidentEvents {
  readonly incident: Incident;
  /** The time of its last step, Unix µs. */
  readonly toUsecs: number;
  /** The search for its events. If it has none, like a call in CloudTrail, for those around its time. */
  readonly search: string;
  /** Whether its link leads from a stream's tab to the cluster's. */
  readonly leavesScope: boolean;
}

export interface LocatedIncidents {
  /** The incidents that no review has closed, and the others. */
  readonly incidents: readonly LocatedIncident[];
  readonly reviewed: readonly LocatedIncident[];
}

/** Looks up the events of the incidents, once for all searches. Keeps the verdict's order. */
export function* locateIncidents(
  { incidents }: Verdict,
  facts: MergedLogs & { readonly scope?: StreamScope | undefined },
): Steps<LocatedIncidents> {
  const all: LocatedIncident[] = [];
  for (const incident of incidents) {
    const own = yield* locateIncidentEvents(incident, facts);
    const { id, lastUsecs: toUsecs } = incident;
    const search = own.events.length > 0 ? incidentTerm(id) : searchAround(own.fromUsecs, toUsecs);
    all.push({ ...own, incident, toUsecs, search, leavesScope: facts.scope !== undefined });
  }
  return {
    incidents: all.filter(({ incident }) => incident.review === undefined),
    reviewed: all.filter(({ incident }) => incident.review !== undefined),
  };
}

/** The label of the link to an incident's `search`. */
export function showEventsLabel(
  { events: { length }, leavesScope }: LocatedIncident,
  format: TimeFormatter,
): string {
  if (length === 0) return l10n.t('Show surrounding events');
  return leavesScope
    ? format.plural(length, 'Show 1 event in the cluster', 'Show {0} events in the cluster')
    : format.plural(length, 'Show 1 event', 'Show {0} events');
}

/** What a search needs to know of an incident or a finding. */
export interface LocatedFinding extends Pick<
  LocatedIncident,
  'positions' | 'fromUsecs' | 'toUsecs'
> {
  readonly incident: Pick<Incident, 'users' | 'keys'>;
}

/**
 * Whether a search finds one of an incident's events or, if it has only times, overlaps it. An
 * incident without events is found by its users and keys, and always if it has neither.
 */
export function matchesFinding(
  { text, terms, time }: Search,
  found: EventSet,
  { incident, positions, fromUsecs, toUsecs }: LocatedFinding,
): boolean {
  const isInTime = toUsecs >= time.from && fromUsecs < time.to;
  if (decideTerms(terms, () => undefined) === true) return isInTime;
  if (positions.length > 0) return positions.some((position) => found.has(position));
  const named = [
    ...incident.users.map((name) => formatTerm('user', name)),
    ...incident.keys.map((handle) => formatTerm('key', handle)),
  ];
  return isInTime && (named.length === 0 || named.some((term) => asksForTerm(text, term)));
}
