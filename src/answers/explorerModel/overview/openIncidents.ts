import type { Incident } from '../../../cluster/findings/incidents';
import type { Verdict } from '../../../cluster/findings/verdict';
import { logOf, rowOf, type Place } from '../../../cluster/record/recordLog';
import { inBatches } from '../../../log/batches';
import { OutcomeCode } from '../../../log/event/outcome';
import { userKey } from '../../../log/event/who';
import type { Search } from '../../../log/search/search';
import { stateOf, termOf } from '../../../log/search/searchTerms';
import { timeTerms } from '../../../log/search/searchText';
import type { Steps } from '../../../log/slices';
import { placeOfRow } from '../columns/eventIds';
import type { EventKind } from '../columns/eventKinds';
import type { EventMarks } from '../columns/eventMarks';
import type { Explored } from '../explored';

/** An incident that no review has closed, located among the explorer's events. */
export interface OpenIncident {
  readonly incident: Incident;
  /** The places of its commands and its evidence. */
  readonly places: readonly number[];
  /** The time of its steps, Unix µs, inclusive. */
  readonly from: number;
  readonly to: number;
  /** A search that finds its steps, and little else. */
  readonly search: string;
}

/** About a millisecond of work. */
const eventsPerStep = 2048;
/** A search names at most this many users. */
const maxUsers = 4;
/** An incident without events, such as a call in CloudTrail, shows those around its time. */
const aroundUsecs = 3_600_000_000;

/** Looks up the events of the open incidents, once for all searches. Keeps the verdict's order. */
export function openIncidents(
  { incidents }: Verdict,
  explored: Pick<Explored, 'logs' | 'events'>,
): Steps<readonly OpenIncident[]> {
  const open = incidents.filter(({ review }) => review === undefined);
  return locateIncidents(open, explored);
}

/** Looks up the events of incidents, and makes the search that shows each. */
export function* locateIncidents(
  incidents: readonly Incident[],
  { logs, events }: Pick<Explored, 'logs' | 'events'>,
): Steps<readonly OpenIncident[]> {
  const { times, kinds } = events.columns;
  const placeOf = (event: Place | undefined): number | undefined =>
    event === undefined ? undefined : placeOfRow(logOf(event), rowOf(event), logs, events);
  const open: OpenIncident[] = [];
  for (const incident of incidents) {
    // A finding about state is dated at the end of the log, long after its event.
    const from = incident.steps
      .flatMap(({ event }) => times[placeOf(event) ?? -1] ?? [])
      .reduce((least, time) => (time > -Infinity ? Math.min(least, time) : least), incident.time);
    const places: number[] = [];
    const inTime = new Set<number>();
    for (const { allEvents } of incident.findings) {
      const locate = (first: number, end: number): void => {
        for (const event of allEvents.slice(first, end)) {
          const place = placeOf(event);
          if (place === undefined) continue;
          places.push(place);
          if ((times[place] ?? 0) >= from) inTime.add(kinds[place] ?? 0);
        }
      };
      yield* inBatches(0, allEvents.length, locate, eventsPerStep);
    }
    const own = [...inTime].flatMap((kind) => events.kinds.all[kind] ?? []);
    const margin = places.length === 0 ? aroundUsecs : 0;
    const search = [
      ...(incident.users.length === 0 ? [] : commonTerms(own)),
      ...timeTerms(from - margin, incident.isOngoing ? Infinity : incident.last + margin),
    ].join(' ');
    open.push({ incident, places, from, to: incident.last, search });
  }
  return open;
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

/** Search terms that every one of these kinds of event satisfies. */
function commonTerms(kinds: readonly EventKind[]): readonly string[] {
  if (kinds.length === 0) return [];
  const names = kinds.flatMap(({ who, user, target }) => who ?? user ?? target ?? []);
  const users = [...new Map(names.map((name) => [userKey(name), name])).values()];
  const values = users.map((name) => termOf('user', name).slice('user:'.length));
  const isNamed = names.length === kinds.length && users.length <= maxUsers;
  const isFailed = kinds.every(({ facts }) => facts.ended === OutcomeCode.failure);
  return [...(isNamed ? [`user:${values.join(',')}`] : []), ...(isFailed ? ['is:failed'] : [])];
}
