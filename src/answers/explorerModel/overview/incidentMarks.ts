import type { Incident } from '../../../cluster/findings/words/incident';
import { inBatches } from '../../../log/batches';
import type { Steps } from '../../../log/slices';
import type { Banner } from '../shown';
import type { EventFolds } from '../table/eventFolds';
import type { OpenIncident } from './openIncidents';

/** About a millisecond of work. */
const eventsPerStep = 262_144;
/** The answers for folds with at least this many events are cached. */
const manyEvents = 256;

/** Finds the open incident of an event or a fold: of several, the one that ranks first. */
export class IncidentMarks {
  private readonly ofFolds = new WeakMap<EventFolds, Map<number, number>>();

  /** @param ranks by position: 0 for no incident, otherwise its distance from the end of `incidents` */
  constructor(
    private readonly incidents: readonly OpenIncident[] = [],
    private readonly ranks = new Uint32Array(0),
  ) {}

  /** @param events the number of events */
  static *of(incidents: readonly OpenIncident[], events: number): Steps<IncidentMarks> {
    const ranks = new Uint32Array(incidents.length === 0 ? 0 : events);
    for (const [index, { events: places }] of incidents.toReversed().entries()) {
      const mark = (from: number, to: number): void => {
        for (const place of places.slice(from, to)) ranks[place] = index + 1;
      };
      yield* inBatches(0, places.length, mark, eventsPerStep);
    }
    return new IncidentMarks(incidents, ranks);
  }

  at(place: number): OpenIncident | undefined {
    return this.ranked(this.ranks[place] ?? 0);
  }

  inFold(folds: EventFolds, fold: number): OpenIncident | undefined {
    const { ranks, ofFolds } = this;
    if (ranks.length === 0) return undefined;
    const known = ofFolds.get(folds) ?? new Map<number, number>();
    const places = folds.shown.subarray(...folds.eventsOf(fold));
    const rank = known.get(fold) ?? highest(ranks, places);
    if (places.length >= manyEvents) ofFolds.set(folds, known.set(fold, rank));
    return this.ranked(rank);
  }

  private ranked(rank: number): OpenIncident | undefined {
    return rank === 0 ? undefined : this.incidents.at(-rank);
  }
}

function highest(ranks: Uint32Array, places: Uint32Array): number {
  let most = 0;
  for (const place of places) most = Math.max(most, ranks[place] ?? 0);
  return most;
}

/** The shape and colour of an incident's mark. */
export function toneOf({ level }: Incident): Banner['level'] {
  return level === 'critical' || level === 'high' ? level : 'medium';
}
