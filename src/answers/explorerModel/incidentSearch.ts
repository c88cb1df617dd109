import * as l10n from '@vscode/l10n';
import {
  type IncidentCondition,
  type Search,
  type SearchFault,
  type Term,
  mapLeaves,
  searchedIncident,
} from '../../log/search/search';
import { eventIdAt, eventIdOfRow, findEventById } from './columns/eventIds';
import type { ExplorerFacts } from './explorerFacts';
import type { LocatedIncident, LocatedIncidents } from './overview/locatedIncidents';

/** Finds an incident by its id, or else by one that it had before the log grew. */
export function findIncidentById(
  id: string | undefined,
  { incidents, reviewed }: LocatedIncidents,
): LocatedIncident | undefined {
  if (id === undefined) return undefined;
  const all = [...incidents, ...reviewed];
  return (
    all.find(({ incident }) => incident.id === id) ??
    all.find(({ incident }) => incident.record.possibleIds().includes(id)) ??
    all.find(({ incident }) => incident.hasOutgrown(id))
  );
}

/**
 * Whether a link leads out of a stream's tab: to an incident, which belongs to the cluster, or to another HSM.
 * @param eventId the event that the link selects
 */
export function leavesScope(search: Search, facts: ExplorerFacts, eventId?: string): boolean {
  const { scope, logs, events } = facts;
  if (scope === undefined) return false;
  if (findIncidentById(searchedIncident(search), facts) !== undefined) return true;
  const position = eventId === undefined ? undefined : findEventById(eventId, logs, events);
  const hsm = position === undefined ? undefined : events.kindAt(position)?.hsm;
  return hsm !== undefined && !scope.createHsmTest(events.kinds)(hsm);
}

/** Looks up the `incident:` terms of a search. An unknown id is a fault and matches nothing. */
export function resolveIncidentTerms(search: Search, facts: ExplorerFacts): Search {
  const { verdict, clients, events, state } = facts;
  let faults: readonly SearchFault[] = search.faults;
  const terms = mapLeaves(search.terms, (term): Term => {
    const { wanted, from, to } = term;
    if (wanted.kind !== 'incident') return term;
    // The parser knows no incidents, so it has marked this term as a fault.
    faults = faults.filter((fault) => fault.from !== from);
    const located = findIncidentById(wanted.id, facts);
    const isKnown = located !== undefined || clients.rows.findFailure(wanted.id) !== undefined;
    const isSettled = !state.isReading && (verdict !== undefined || events.length === 0);
    if (!isKnown && isSettled)
      faults = [...faults, { from, to, isLeftOut: false, sentence: unknownMessage(facts) }];
    return { ...term, wanted: { ...wanted, events: eventsAt(located?.events ?? [], facts) } };
  });
  return { ...search, terms, faults };
}

function eventsAt(
  positions: readonly number[],
  { logs, events }: ExplorerFacts,
): NonNullable<IncidentCondition['events']> {
  let known: ReadonlySet<string | number> | undefined;
  const timesAndIds = () =>
    new Set(
      positions.flatMap((position) => [
        events.usecsAt(position),
        eventIdAt(logs, events, position),
      ]),
    );
  return {
    positions,
    // The time rules out nearly every event, and is far cheaper than the id.
    has: (table, row) =>
      (known ??= timesAndIds()).has(table.timeUsecs(row)) && known.has(eventIdOfRow(table, row)),
  };
}

function unknownMessage({ verdict }: ExplorerFacts): string {
  return verdict?.isPart === true
    ? l10n.t('The loaded part of the logs has no such incident. In Findings, choose Read the rest.')
    : l10n.t(
        'These logs have no such incident. It may have expired or become routine, or your rules may differ.',
      );
}
