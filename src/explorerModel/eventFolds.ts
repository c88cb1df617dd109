import { lastNotAbove } from '../audit/record/numberList';
import type { EventColumns } from './eventColumns';
import { Folding } from './folding';
import { gatheredLines, type GatheredLines } from './gatheredLines';
import { lineEvents, type LineEvents } from './lineEvents';

/** So many events are looked at between two steps: about a millisecond. */
const eventsOfStep = 32_768;
/** The summary of a line with so many events is kept. */
const manyEvents = 256;

/**
 * Events that are shown, and which of them one line stands for: an action on however many HSMs, and actions that follow
 * each other and say the same.
 */
export class EventFolds {
  private readonly summaries = new Map<number, LineEvents>();

  private constructor(
    readonly events: EventColumns,
    private readonly lines: GatheredLines,
    private readonly order: 'newest' | 'oldest' = 'newest',
  ) {}

  /** The places of the events that are shown, line by line. */
  get shown(): Uint32Array {
    return this.lines.shown;
  }

  static readonly none = (events: EventColumns): EventFolds =>
    new EventFolds(events, gatheredLines(new Uint32Array(0), new Uint32Array(0), [], 'newest'));

  /**
   * @param shown as `shownEvents` gives them
   * @param order whether a line has the place of its last events, or of its first ones
   * @param nextDay when the next day begins after a time
   * @param alone failures that no line may hide among others
   */
  static *of(
    events: EventColumns,
    shown: Uint32Array,
    order: 'newest' | 'oldest',
    nextDay: (usecs: number) => number,
    alone: ReadonlySet<number>,
  ): Generator<undefined, EventFolds, undefined> {
    const folding = new Folding(events, shown, nextDay, alone);
    while (folding.next(eventsOfStep)) yield;
    const firsts = folding.firsts.subarray(0, folding.length);
    return new EventFolds(events, gatheredLines(shown, firsts, folding.moved, order), order);
  }

  /** How many lines there are. */
  get length(): number {
    return this.lines.firsts.length;
  }

  /** The events of a line: from one index up to another, without that. */
  eventsOf(fold: number): readonly [from: number, to: number] {
    return [this.lines.firsts[fold] ?? 0, this.lines.firsts[fold + 1] ?? this.shown.length];
  }

  /** What the events of a line have in common. The newest or the oldest speaks for them, as the order is. */
  summaryOf(fold: number): LineEvents {
    const [from, to] = this.eventsOf(fold);
    const summary =
      this.summaries.get(fold) ??
      lineEvents(this, from, to, this.order === 'newest' ? 'last' : 'first');
    if (to - from >= manyEvents) this.summaries.set(fold, summary);
    return summary;
  }

  foldOf(event: number): number {
    return lastNotAbove(this.length, (fold) => this.lines.firsts[fold] ?? 0, event);
  }

  /** The place by which a line stands among the others: they ascend. */
  private anchorOf(fold: number): number {
    const { shown, firsts, anchors } = this.lines;
    const behind = anchors.size === 0 ? 0 : (anchors.get(fold) ?? 0);
    return shown[(firsts[fold] ?? 0) + behind] ?? 0;
  }

  /** The time by which a line stands among the others, Unix µs. */
  timeOf(fold: number): number {
    return this.events.columns.times[this.anchorOf(fold)] ?? NaN;
  }

  /** The place of a line's first event. */
  firstPlace(fold: number): number {
    return this.shown[this.lines.firsts[fold] ?? 0] ?? 0;
  }

  /** Where among those that are shown the event of a place stands; undefined where it is not shown. */
  indexOf(place: number): number | undefined {
    const { behind } = this.events.columns;
    const root = place - (behind[place] ?? 0);
    const within = (fold: number): number | undefined => {
      const [from, to] = this.eventsOf(fold);
      const index = this.shown.subarray(from, to).indexOf(place);
      return index < 0 ? undefined : from + index;
    };
    // It stands beside the first event of its action that is shown, which may be itself.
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
