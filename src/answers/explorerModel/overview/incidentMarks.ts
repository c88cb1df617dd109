import type { Incident } from '../../../cluster/findings/wording/incident';
import { inBatches } from '../../../log/collections/batches';
import type { Steps } from '../../../log/collections/slices';
import type { Banner } from '../viewModel';
import type { EventFolds } from '../table/eventFolds';
import type { LocatedIncident } from './locatedIncidents';

/** About a millisecond of work. */
const eventsPerStep = 262_144;
/** The answers for folds with at least this many events are cached. */
const manyEvents = 256;

/** Finds the open incident of an event or a fold: of several, the one that ranks first. */
export class IncidentMarks {
  private readonly foldRanks = new WeakMap<EventFolds, Map<number, number>>();

  /** @param ranks by position: 0 for no incident, otherwise its distance from the end of `incidents` */
  constructor(
    private readonly incidents: readonly LocatedIncident[] = [],
    private readonly ranks = new Uint32Array(0),
  ) {}

  /** @param events the number of events */
  static *build(incidents: readonly LocatedIncident[], events: number): Steps<IncidentMarks> {
    const ranks = new Uint32Array(incidents.length === 0 ? 0 : events);
    for (const [index, { events: positions }] of incidents.toReversed().entries()) {
      const mark = (from: number, to: number): void => {
        for (const position of positions.slice(from, to)) ranks[position] = index + 1;
      };
      yield* inBatches(0, positions.length, mark, eventsPerStep);
    }
    return new IncidentMarks(incidents, ranks);
  }

  at(position: number): LocatedIncident | undefined {
    return this.atRank(this.ranks[position] ?? 0);
  }

  inFold(folds: EventFolds, fold: number): LocatedIncident | undefined {
    const { ranks, foldRanks } = this;
    if (ranks.length === 0) return undefined;
    const known = foldRanks.get(folds) ?? new Map<number, number>();
    const positions = folds.positions.subarray(...folds.rangeOf(fold));
    const rank = known.get(fold) ?? highest(ranks, positions);
    if (positions.length >= manyEvents) foldRanks.set(folds, known.set(fold, rank));
    return this.atRank(rank);
  }

  private atRank(rank: number): LocatedIncident | undefined {
    return rank === 0 ? undefined : this.incidents.at(-rank);
  }
}

function highest(ranks: Uint32Array, positions: Uint32Array): number {
  let most = 0;
  for (const position of positions) most = Math.max(most, ranks[position] ?? 0);
  return most;
}

/** The shape and colour of an incident's mark. */
export function toneOf({ level }: Incident): Banner['level'] {
  return level === 'critical' || level === 'high' ? level : 'medium';
}
