import * as l10n from '@vscode/l10n';
import type { IncidentCondition, Search, SearchFault, Term } from '../../log/search/search';
import { idOf, idOfRow } from './columns/eventIds';
import type { Explored } from './explored';
import type { OpenIncident, LocatedIncidents } from './overview/openIncidents';

/** Finds an incident by its id, or else by one that it had before the log grew. */
export function incidentWith(
  id: string | undefined,
  { incidents, reviewed }: LocatedIncidents,
): OpenIncident | undefined {
  if (id === undefined) return undefined;
  const all = [...incidents, ...reviewed];
  return (
    all.find(({ incident }) => incident.id === id) ??
    all.find(({ incident }) => incident.record.possibleIds().includes(id))
  );
}

/** Looks up the `incident:` terms of a search. An unknown id is a fault and matches nothing. */
export function withIncidents(search: Search, explored: Explored): Search {
  const { verdict, clients, events, state } = explored;
  let faults: readonly SearchFault[] = search.faults;
  const terms = search.terms.map((term): Term => {
    const { wanted, from, to } = term;
    if (wanted.kind !== 'incident') return term;
    faults = faults.filter((fault) => fault.from !== from);
    const located = incidentWith(wanted.id, explored);
    const isKnown = located !== undefined || clients.rows.failureWith(wanted.id) !== undefined;
    const isSettled = !state.isReading && (verdict !== undefined || events.length === 0);
    if (!isKnown && isSettled)
      faults = [...faults, { from, to, isLeftOut: false, sentence: unknownMessage(explored) }];
    return { ...term, wanted: { ...wanted, events: eventsAt(located?.events ?? [], explored) } };
  });
  return { ...search, terms, faults };
}

function eventsAt(
  places: readonly number[],
  { logs, events }: Explored,
): NonNullable<IncidentCondition['events']> {
  let known: ReadonlySet<string | number> | undefined;
  const timesAndIds = () =>
    new Set(places.flatMap((place) => [events.timeAt(place), idOf(logs, events, place)]));
  return {
    places,
    // The time rules out nearly every event, and is far cheaper than the id.
    has: (table, row) =>
      (known ??= timesAndIds()).has(table.time(row)) && known.has(idOfRow(table, row)),
  };
}

function unknownMessage({ verdict }: Explored): string {
  return verdict?.isPart === true
    ? l10n.t('The loaded part of the logs has no such incident. In Findings, choose Read the rest.')
    : l10n.t(
        'These logs have no such incident. It may have expired or become routine, or your rules may differ.',
      );
}
