import { lastAtOrBefore, lastNotAbove } from '../../../log/ordering/binarySearch';
import type { Steps } from '../../../log/slices';
import type { EventColumns } from '../columns/eventColumns';
import { Folding } from './folding';
import { gatheredLines, type GatheredLines } from './gatheredLines';
import { lineEvents, type LineEvents } from './lineEvents';
import type { EventMarks } from '../columns/eventMarks';
import { inBatches } from '../../../log/batches';
import type { Clock } from '../clock';

/** About a millisecond of work. */
const eventsPerStep = 32_768;
/** Summaries of folds with at least this many events are cached. */
const manyEvents = 256;

export interface FoldOptions {
  /** With `newest`, a fold whose events are not adjacent is listed at its last events, otherwise at its first. */
  readonly order: 'newest' | 'oldest';
  /** The positions of failures that need their own line. */
  readonly alone: ReadonlySet<number>;
}

/** The matching events, grouped into folds of one table line each. `Folding` has the rules. */
export class EventFolds {
  private readonly summaries = new Map<number, LineEvents>();

  private constructor(
    readonly events: EventColumns,
    private readonly lines: GatheredLines,
    private readonly order: 'newest' | 'oldest',
  ) {}

  /** The positions of the matching events, fold by fold. */
  get shown(): Uint32Array {
    return this.lines.shown;
  }

  static *of(
    { events, clock }: { readonly events: EventColumns; readonly clock: Clock },
    found: EventMarks,
    { order, alone }: FoldOptions,
  ): Steps<EventFolds> {
    const shown = yield* shownEvents(events, found);
    const folding = new Folding(events, shown, (time) => clock.nextDay(time), alone);
    while (folding.next(eventsPerStep)) yield;
    const firsts = folding.firsts.subarray(0, folding.length);
    return new EventFolds(events, gatheredLines(shown, firsts, folding.moved, order), order);
  }

  get length(): number {
    return this.lines.firsts.length;
  }

  /** A fold's range [from, to) in `positions`. */
  eventsOf(fold: number): readonly [from: number, to: number] {
    return [this.lines.firsts[fold] ?? 0, this.lines.firsts[fold + 1] ?? this.shown.length];
  }

  /** Summarises a fold. Its newest or oldest action represents it, depending on the sort order. */
  summaryOf(fold: number): LineEvents {
    const [from, to] = this.eventsOf(fold);
    const summary =
      this.summaries.get(fold) ??
      lineEvents(this, from, to, this.order === 'newest' ? 'last' : 'first');
    if (to - from >= manyEvents) this.summaries.set(fold, summary);
    return summary;
  }

  foldOf(event: number): number {
    return lastAtOrBefore(this.lines.firsts, event);
  }

  /** The position that a fold is sorted by. */
  private anchorOf(fold: number): number {
    const { shown, firsts, anchors } = this.lines;
    const behind = anchors.size === 0 ? 0 : (anchors.get(fold) ?? 0);
    return shown[(firsts[fold] ?? 0) + behind] ?? 0;
  }

  /** The time that a fold is sorted by, Unix µs. */
  timeOf(fold: number): number {
    return this.events.columns.times[this.anchorOf(fold)] ?? NaN;
  }

  firstPlace(fold: number): number {
    return this.shown[this.lines.firsts[fold] ?? 0] ?? 0;
  }

  /** The index of a position in `positions`, or undefined. */
  indexOf(place: number): number | undefined {
    const { rootDistance: behind } = this.events.columns;
    const root = place - (behind[place] ?? 0);
    const within = (fold: number): number | undefined => {
      const [from, to] = this.eventsOf(fold);
      const index = this.shown.subarray(from, to).indexOf(place);
      return index < 0 ? undefined : from + index;
    };
    // An event is in the same fold as the first shown event of its action.
    for (let first = root; first <= place; first++) {
      if (first - (behind[first] ?? 0) !== root) continue;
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
export function* shownEvents({ columns }: EventColumns, found: EventMarks): Steps<Uint32Array> {
  const shown = yield* found.places();
  const gather = (from: number, to: number): void => {
    if (columns.mayHaveJoined(shown[from] ?? 0, shown[to - 1] ?? 0))
      gatherActions(shown, columns.rootDistance, from, to);
  };
  yield* inBatches(0, shown.length, gather, eventsPerStep);
  return shown;
}

/** Moves each event in [from, to) next to the earlier events of its action. */
function gatherActions(shown: Uint32Array, behind: Uint16Array, from: number, to: number): void {
  for (let index = from; index < to; index++) {
    const place = shown[index] ?? 0;
    const distance = behind[place] ?? 0;
    if (distance === 0) continue;
    const end = endOfAction(shown, behind, index, place - distance);
    for (let at = index; at > end; at--) shown[at] = shown[at - 1] ?? 0;
    shown[end] = place;
  }
}

/** The index after an action's last event among the first `count`, or `count` if it has none there. */
function endOfAction(
  shown: Uint32Array,
  behind: Uint16Array,
  count: number,
  first: number,
): number {
  for (let at = count; at > 0; at--) {
    const place = shown[at - 1] ?? 0;
    if (place - (behind[place] ?? 0) === first) return at;
    if (place < first) break;
  }
  return count;
}
