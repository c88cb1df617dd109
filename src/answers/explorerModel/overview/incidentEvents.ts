import { distinct, visitInSteps } from '../../../cluster/series';
import type { Incident } from '../../../cluster/findings/wording/incident';
import { logOf, rowOf, type EventRef } from '../../../cluster/record/recordLog';
import type { Steps } from '../../../log/collections/slices';
import type { EventColumns } from '../columns/eventColumns';
import { findRowPosition } from '../columns/eventIds';
import type { ExploredLog } from '../exploredLog';

/** The explorer's logs, and their events in time order. */
export interface MergedLogs {
  readonly logs: readonly ExploredLog[];
  readonly events: EventColumns;
}

/** Where an incident is among the explorer's events. */
export interface IncidentEvents {
  /** The positions of its `events` and its evidence, which may include a login of days before. */
  readonly positions: readonly number[];
  /** The positions of its own events and their copies on other HSMs, without earlier evidence. */
  readonly events: readonly number[];
  /** The time of its first step, Unix µs. */
  readonly fromUsecs: number;
}

/** About a millisecond of work. */
const eventsPerStep = 1024;

export function* locateIncidentEvents(
  { steps, findings, timeUsecs }: Incident,
  { logs, events }: MergedLogs,
): Steps<IncidentEvents> {
  const { times } = events.columns;
  const positionOf = (event: EventRef | undefined): number | undefined =>
    event === undefined ? undefined : findRowPosition(logOf(event), rowOf(event), logs, events);
  // A finding about state is dated at the end of the log, long after its event.
  const fromUsecs = steps
    .flatMap(({ event }) => times[positionOf(event) ?? -1] ?? [])
    .reduce((least, own) => (own > -Infinity ? Math.min(least, own) : least), timeUsecs);
  const earlier: number[] = [];
  const own = new Set<number>();
  /** The events on either side of a gap or a silence, whose copies say nothing about it. */
  const edges = new Set<number>();
  for (const finding of findings) {
    const kept = finding.plain.joins === 'hsm' ? edges : own;
    const cite = (event: EventRef | undefined): void => {
      const position = positionOf(event);
      if (position === undefined) return;
      // Keep earlier evidence only for a finding about a silence or a state, which has no other events.
      if (finding.isState || !(events.usecsAt(position) < fromUsecs)) kept.add(position);
      else earlier.push(position);
    };
    yield* visitInSteps(finding.allEvents, cite, eventsPerStep);
  }
  yield* addCopies(own, events);
  const all = distinct([...own, ...edges]);
  return { positions: all.concat(earlier), events: all, fromUsecs };
}

/** Adds the other events of each event's action, except for the connections that precede a login. */
export function* addCopies(own: Set<number>, events: EventColumns): Steps<void> {
  const { rootDistance, longestAction } = events.columns;
  const rootOf = (position: number): number => position - (rootDistance[position] ?? 0);
  const roots = new Set(Uint32Array.from(own, rootOf).sort());
  let position = 0;
  const scanFrom = (root: number): void => {
    const end = Math.min(events.length, root + longestAction + 1);
    for (position = Math.max(position, root); position < end; position++) {
      if (roots.has(rootOf(position)) && events.kindAt(position)?.command !== 'connect')
        own.add(position);
    }
  };
  yield* visitInSteps([...roots], scanFrom, eventsPerStep);
}
