import { lastAtOrBefore, lastNotAbove } from '../../../log/collections/binarySearch';
import type { Steps } from '../../../log/collections/slices';
import type { EventColumns } from '../columns/eventColumns';
import { FoldBuilder } from './foldBuilder';
import { gatherLines, type GatheredLines } from './gatheredLines';
import { summariseFold, type FoldSummary } from './foldSummary';
import type { EventSet } from '../columns/eventSet';
import { inBatches } from '../../../log/collections/batches';
import type { TimeFormatter } from '../timeFormatter';
import { type Arrivals, findFoldLimitUsecs } from './arrivals';

/** About a millisecond of work. */
const eventsPerStep = 32_768;
/** Summaries of folds with at least this many events are cached. */
const manyEvents = 256;

export interface FoldOptions {
  /** With `newest`, a fold whose events are not adjacent is listed at its last events, otherwise at its first. */
  readonly order: 'newest' | 'oldest';
  /** The positions of failures that need their own line. */
  readonly alone: ReadonlySet<number>;
  /** Arrivals fold only with each other. */
  readonly arrivals?: Arrivals | undefined;
}

/** The matching events, grouped into folds of one table line each. `FoldBuilder` has the rules. */
export class EventFolds {
  private readonly summaries = new Map<number, FoldSummary>();

  private constructor(
    readonly events: EventColumns,
    private readonly lines: GatheredLines,
    private readonly order: 'newest' | 'oldest',
  ) {}

  /** The positions of the matching events, fold by fold. */
  get positions(): Uint32Array {
    return this.lines.positions;
  }

  static *build(
    { events, format }: { readonly events: EventColumns; readonly format: TimeFormatter },
    found: EventSet,
    { order, alone, arrivals }: FoldOptions,
  ): Steps<EventFolds> {
    const positions = yield* orderByAction(events, found);
    const findLimit = (usecs: number): number => findFoldLimitUsecs(usecs, format, arrivals);
    const builder = new FoldBuilder(events, positions, findLimit, alone);
    while (builder.next(eventsPerStep)) yield;
    const firsts = builder.firsts.subarray(0, builder.length);
    return new EventFolds(events, gatherLines(positions, firsts, builder.moved, order), order);
  }

  get length(): number {
    return this.lines.firsts.length;
  }

  /** A fold's range [from, to) in `positions`. */
  rangeOf(fold: number): readonly [from: number, to: number] {
    return [this.lines.firsts[fold] ?? 0, this.lines.firsts[fold + 1] ?? this.positions.length];
  }

  /** Summarises a fold. Its newest or oldest action represents it, depending on the sort order. */
  summarise(fold: number): FoldSummary {
    const [from, to] = this.rangeOf(fold);
    const summary =
      this.summaries.get(fold) ??
      summariseFold(this, from, to, this.order === 'newest' ? 'last' : 'first');
    if (to - from >= manyEvents) this.summaries.set(fold, summary);
    return summary;
  }

  foldOf(event: number): number {
    return lastAtOrBefore(this.lines.firsts, event);
  }

  /** The position that a fold is sorted by. */
  private anchorOf(fold: number): number {
    const { positions, firsts, anchors } = this.lines;
    const offset = anchors.size === 0 ? 0 : (anchors.get(fold) ?? 0);
    return positions[(firsts[fold] ?? 0) + offset] ?? 0;
  }

  /** The time that a fold is sorted by, Unix µs. */
  usecsOf(fold: number): number {
    return this.events.columns.times[this.anchorOf(fold)] ?? NaN;
  }

  firstPosition(fold: number): number {
    return this.positions[this.lines.firsts[fold] ?? 0] ?? 0;
  }

  /** The index of a position in `positions`, or undefined. */
  indexOf(position: number): number | undefined {
    const { rootDistance: distances } = this.events.columns;
    const root = position - (distances[position] ?? 0);
    const within = (fold: number): number | undefined => {
      const [from, to] = this.rangeOf(fold);
      const index = this.positions.subarray(from, to).indexOf(position);
      return index < 0 ? undefined : from + index;
    };
    // An event is in the same fold as the first shown event of its action.
    for (let first = root; first <= position; first++) {
      if (first - (distances[first] ?? 0) !== root) continue;
      const fold = lastNotAbove(this.length, (one) => this.anchorOf(one), first);
      const index = fold < 0 ? undefined : within(fold);
      if (index !== undefined) return index;
    }
    for (const fold of this.lines.anchors.keys()) {
      const index = within(fold);
      if (index !== undefined) return index;
    }
    return undefined;
  }
}

/** The positions of the matching events, sorted by time but with each action's events adjacent. */
export function* orderByAction({ columns }: EventColumns, found: EventSet): Steps<Uint32Array> {
  const positions = yield* found.positions();
  const gather = (from: number, to: number): void => {
    if (columns.mayHaveJoined(positions[from] ?? 0, positions[to - 1] ?? 0))
      gatherActions(positions, columns.rootDistance, from, to);
  };
  yield* inBatches(0, positions.length, gather, eventsPerStep);
  return positions;
}

/** Moves each event in [from, to) next to the earlier events of its action. */
function gatherActions(
  positions: Uint32Array,
  distances: Uint16Array,
  from: number,
  to: number,
): void {
  for (let index = from; index < to; index++) {
    const position = positions[index] ?? 0;
    const distance = distances[position] ?? 0;
    if (distance === 0) continue;
    const end = endOfAction(positions, distances, index, position - distance);
    for (let at = index; at > end; at--) positions[at] = positions[at - 1] ?? 0;
    positions[end] = position;
  }
}

/** The index after an action's last event among the first `count`, or `count` if it has none there. */
function endOfAction(
  positions: Uint32Array,
  distances: Uint16Array,
  count: number,
  first: number,
): number {
  for (let at = count; at > 0; at--) {
    const position = positions[at - 1] ?? 0;
    if (position - (distances[position] ?? 0) === first) return at;
    if (position < first) break;
  }
  return count;
}
